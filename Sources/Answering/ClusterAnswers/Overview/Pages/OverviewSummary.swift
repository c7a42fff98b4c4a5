import Documents
import Indirection
import SystemModel
import Wording

/// The summary of an overview, or of the failover times of some of its events.
struct OverviewSummary {
    @Indirect private(set) var cluster: ClusterOverview
    @Indirect private(set) var result: OverviewResult

    private static let maxRisks: Int = 3

    private var times: EventTimes { EventTimes(cluster, ids: result.asked ?? []) }

    var summary: ReportSummary {
        let times: EventTimes = times
        var summary = ReportSummary(
            title: "\(result.asked == nil ? "Failures" : "Failover time") of \(cluster.name)", chart: times.chart,
            table: times.table, advice: advice, certainty: certainty)
        summary.tableNote = ([times.tableNote] + times.absences).joined(separator: " ")
        return summary
    }

    // MARK: The decision

    var decision: String {
        let plan: String =
            cluster.fixes.isEmpty ? "" : " We recommend \(Phrase.count(cluster.fixes.count, "change"))."
        let action: String = plan + (cluster.plan?.prerequisite == nil ? "" : " Do not restart any pod yet.")
        if let defect = cluster.defect {
            return "The cluster can't work as configured: \(defect). Repair that first, and then plan again."
        }
        guard let slo = cluster.slo, cluster.roles.outage == nil else { return worst + action }
        let target: String = "its target of \(YearFormat.target(slo.target))"
        return switch slo.verdict {
        case .failed: "The cluster is expected to miss \(target).\(action)"
        case .passed: "The cluster meets \(target).\(action)"
        case .undecided: "It is uncertain whether the cluster meets \(target).\(action)"
        }
    }

    /// The worst outcome of the events in the summary.
    private var worst: String {
        guard result.asked != nil, cluster.roles.outage == nil else { return Phrase.sentence(cluster.headline) }
        return Phrase.statement(times.worstOutcome)
    }

    /// The events that were not asked about, and that the cluster does not survive.
    private var otherRisks: String? {
        let shown: [String] = times.events.map(\.id)
        let ids: [String] = cluster.events.filter { $0.status == .down && $0.accepted == nil && !shown.contains($0.id) }
            .map(\.id)
        return ids.isEmpty
            ? nil : "Outside this report's events, it may not recover from \(EventName.list(ids.distinct, "or"))."
    }

    var reasons: [String] {
        var sentences: [String?] = [
            cluster.plan?.prerequisite,
            cluster.slo == nil || cluster.roles.outage != nil || cluster.defect != nil ? nil : worst, otherRisks,
        ]
        if let year = cluster.year {
            let allowed: String? = cluster.slo.map {
                ", and the target allows \(YearFormat.time(minutes: (1 - $0.target) * YearSummary.minutesPerYear))"
            }
            sentences.append(
                "We expect \(YearFormat.time(minutes: year.downtimeMinutes)) without writes a year\(allowed ?? "").")
            if let first = cluster.causes.first, first.minutes > year.downtimeMinutes / 2 {
                sentences.append("Most of it comes from \(first.words).")
            }
        }
        return sentences.compactMap(\.self) + [cluster.sizeNote].map { "The cluster has \($0)" }
    }

    // MARK: The advice

    private var advice: [Report.Block] {
        guard let plan = cluster.plan, !cluster.fixes.isEmpty else {
            let lead: String =
                cluster.plan == nil
                ? "No changes were examined."
                : cluster.plan?.meetsGoal == true
                    ? "No change is needed."
                    : "No change that we can plan helps. The section for engineers says what is missing."
            return [.line(lead: lead, ""), .paragraph((risks + [capacity].compactMap(\.self)).joined(separator: " "))]
        }
        let steps: [String] = cluster.fixes.map { fix in
            let marks: [String] = [fix.isPurchase ? "a purchase" : nil, fix.movesData ? "moves the data" : nil]
                .compactMap(\.self)
            return (fix.brief ?? fix.title).replacing(/\s\(CLUSTER [^)]*\)/, with: "")
                + (marks.isEmpty ? "" : " (\(marks.joined(separator: ", ")))")
        }
        let remarks: KeyValuePairs<String, [String]> = [
            "Take care. ": plan.mainCautions, "What is left. ": risks,
            "Capacity before this plan. ": [capacity].compactMap(\.self),
        ]
        let blocks: [Report.Block] = [
            .line(
                lead: "We recommend this plan. ", [gain(of: plan), urgency].compactMap(\.self).joined(separator: " ")),
            .list(steps), .line(lead: "Cost. ", cost(of: plan).joined(separator: " ")),
        ]
        return blocks + remarks.filter { !$1.isEmpty }.map { .line(lead: $0, $1.joined(separator: " ")) }
    }

    private func gain(of plan: PlanSummary) -> String? {
        guard let year = plan.year else { return nil }
        let isInDoubt: Bool = plan.left.contains { $0.id == "availability" }
        let condition: String =
            cluster.missing.isEmpty ? " unless failures are more frequent than usual" : " if the assumptions below hold"
        let verdict: String? = cluster.slo.map { slo in
            guard year.availability >= slo.target else { return ", which still misses the target" }
            return ", which meets the target of \(YearFormat.target(slo.target))\(isInDoubt ? condition : "")"
        }
        return "We then expect \(YearFormat.time(minutes: year.downtimeMinutes)) a year\(verdict ?? "")."
    }

    private var urgency: String? {
        let down: [String] = cluster.events.filter { $0.status == .down && $0.accepted == nil && $0.fix != nil }.map(
            \.id)
        return cluster.roles.outage == nil && cluster.defect == nil ? Urgency.sentence(curing: down) : "Start now."
    }

    private func cost(of plan: PlanSummary) -> [String] {
        let buys: Bool = cluster.fixes.contains(where: \.isPurchase)
        let price: String =
            plan.cost ?? (buys ? "The price of the purchase is not known." : "Nothing has to be bought.")
        let downtime: Double = plan.rolloutDowntimeSeconds ?? 0
        let clients: String? = ClientWaitText.worst(plan.rolloutClients?.pairs ?? [], downtime: downtime)
        let rollout: String? = plan.rolloutSeconds.map { seconds in
            let subject: String = cluster.fixes.contains { $0.stage != nil } ? "The first rollout" : "The rollout"
            return "\(subject) takes about \(Phrase.workingTime(seconds * 1e9)), and the servers stop writes for "
                + ClientWaitText.time(downtime) + (clients.map { ", but \($0)." } ?? ".")
        }
        let move: String? = cluster.fixes.contains { $0.stage != nil } ? "The later stages take more time." : nil
        return [price, "Working time is not counted.", rollout, move].compactMap(\.self)
            + cluster.fixes.compactMap(\.price).map(Phrase.statement)
    }

    private var risks: [String] {
        guard let plan = cluster.plan else { return [] }
        let left: [PlanSummary.Leftover] = plan.leftByStatus.filter { $0.id != "availability" && $0.status != .unknown }
        let shown: Int = max(Self.maxRisks, left.count { $0.status == .down })
        let others: [String] = left.dropFirst(shown).map(\.id)
        let cured: [String] = cluster.events.filter { $0.status == .down && $0.fix != nil }.map(\.id)
        let wearOff = WearOff(
            workerExposure: plan.year?.workerExposure, zoneExposure: plan.year?.zoneExposure, afterCuring: cured)
        return left.prefix(shown).map { Phrase.statement($0.finding) }
            + [others.isEmpty ? nil : "Smaller problems remain with \(EventName.list(others)).", wearOff?.sentence]
            .compactMap(\.self)
    }

    /// The first limit, if the workload reaches it within a year.
    private var capacity: String? {
        guard let growth = cluster.growth, growth.undecided == nil else { return nil }
        if growth.status == .warn { return "The workload already exceeds the \(growth.what)." }
        guard let months = growth.months, months <= 12 else { return nil }
        let when: String = PlanCalendar(start: growth.asOf.flatMap(CivilDate.init)).when(months)
        return
            "The workload outgrows the \(growth.what) "
            + "\(when)\(growth.enforced == false ? ", and then fills the disk behind it" : "")."
    }

    // MARK: How sure we are

    private var certainty: ReportSummary.Certainty {
        let assumptions: [ResultProvenance.Assumption] = result.basis.assumptions ?? []
        var certainty = ReportSummary.Certainty(
            roles: cluster.roles, isPlacementAssumed: cluster.topology?.observed == false, assumptions: assumptions)
        certainty.add(missing: cluster.missing.map(\.id))
        if cluster.topology?.nfs.map({ !$0.stated && !$0.redundant }) == true {
            certainty.assumed.append("The NFS server is a single host.")
        }
        if cluster.year?.estimate != nil {
            let range: String? = cluster.slo?.availability.map { range in
                let ends: [String] = [range.high, range.low].map {
                    YearFormat.time(minutes: (1 - $0) * YearSummary.minutesPerYear)
                }
                return " With low or high rates, today's downtime is \(ends[0]) to \(ends[1]) a year."
            }
            certainty.assumed.append(
                "The rates of failures and maintenance are general averages, not this cluster's.\(range ?? "")")
        }
        if let drills = times.drillSentence {
            let isLearned: Bool = !Envelope.learned(in: assumptions).isEmpty
            certainty.drills =
                drills
                + (isLearned ? " The forecast has learned from these drills, so they are no independent check." : "")
        }
        return certainty
    }
}

extension EventTimes {
    /// A clause on the worst of the events.
    var worstOutcome: String {
        let accepted: [String] = events.filter { $0.accepted != nil }.map(\.id)
        guard !accepted.isEmpty, accepted.count < events.count else { return worstJudgedOutcome }
        return "apart from the accepted risk of \(EventName.list(accepted)), \(worstJudgedOutcome)"
    }

    private var worstJudgedOutcome: String {
        let judged: [Event] = events.filter { $0.accepted == nil }
        guard let worst = judged.first else {
            return events.isEmpty ? "none of these events was simulated" : "these events are accepted risks"
        }
        let name: String = EventName.noun(worst.id)
        switch worst.ends {
        case .afterAction: return "\(name) stops writes until someone repairs the cluster"
        case .withTheFault: return "\(name) stops writes until it is back"
        case .never: return "\(name) never finishes"
        case .alone: break
        }
        if (worst.withoutKeys?.value ?? 0) > 0, worst.status == .down { return "\(name) can lose keys" }
        if worst.status == .down { return "the cluster may not recover from \(name)" }
        let doubt: String = judged.contains(where: \.isUndecided) ? ", as far as is known" : ""
        guard let slow = judged.first(where: { $0.status == .warn && $0.downtime.p99 ?? 0 > $0.limit }) else {
            let longest: Double? = judged.compactMap(\.downtime.p99).max()
            return "writes resume by themselves within \(EventTime.precise(longest)) \(doubt)"
        }
        return "writes resume by themselves\(doubt), but \(EventName.noun(slow.id)) stops them for up to "
            + "\(EventTime.precise(slow.downtime.p99)), which is over the limit of \(slow.limitText)"
    }
}
