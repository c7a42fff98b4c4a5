import Assessment
package import Availability
package import Capacity
import Dataset
package import Documents
package import Indirection
import InputFields
package import ModelFile
import Planning
import RedisCluster
import Requests
import Statistics
package import Studies
import Survival
import SystemModel
import Wording

/// One cluster as `rehearse CLUSTER` shows it.
///
/// `OverviewSurvey` fills in the stored properties as its simulations finish. `overview` converts them to the result.
///
/// A `Verdict` says whether an event is survived. A status (DOWN, WARN and so on) labels the event's line, and also
/// reflects its downtime limit and role drift. A condition is the outcome of one part of `--fail-on`.
package struct OverviewReport {
    @Indirect package private(set) var loaded: LoadedModel
    @Indirect package private(set) var envelope: ResultEnvelope
    /// Nil if no workload is given.
    @Indirect package private(set) var capacity: CapacityVerdict?
    package var study: OverviewStudy
    @Indirect package var doubt: LimitDoubt?
    var imminent: HistoryOutlook.Doubt?
    /// The recovery of each client library after a master hangs.
    var applications: [ClusterOverview.Application] = []
    /// The longest wait of each client library in a rolling restart today.
    var restartWaits: [ClientWait]?
    var restartWaitsAfterPlan: [ClientWait]?
    /// The result of `--fail-on clients:LIMIT`.
    package var clientCondition: GateCondition?
    /// The results of the gate's (`--fail-on`) conditions on events.
    var requirements: [RequirementResult] = []
    package var year: YearForecast?
    /// The gate's availability targets, and the forecast that they are compared with.
    var availability: (targets: [Double], study: AvailabilityStudy?) = ([], nil)
    var problems: [Finding] = []
    var storageLimits: StorageLimits?
    var drills: [ClusterOverview.Drill] = []
    @Indirect var plan: PlanReport?
    /// The user's reason for each accepted risk.
    var accepted: [FaultKind: String] = [:]
    /// The user's reason for accepting the loss of keys; nil if it is not accepted.
    var acceptedLostKeys: String?
    /// The command for this cluster, without options.
    var command = ""
    /// The command that writes the plan, or that explains a defect, which no patch repairs. And the one that asks about
    /// an event.
    var followUps: (plan: String, whatIf: @Sendable (FaultKind) -> String)?
    /// The commands that replay its runs.
    var replay: RunReplay?
    /// The availability objective, a fraction.
    var objective: Double?
    /// One example run for the HTML page per event, in the order of `study.events`.
    var examples: [ClusterOverview.Example] = []
    /// The kinds of event that are still to be simulated.
    var pending: [FaultKind] = []
    /// Only the events of the gate are simulated.
    var isGateOnly = false
    /// A gate or a goal names the loss of a zone.
    var asksAboutZones: Bool = false
    package var isComplete = false

    var conditions: [GateCondition] {
        GateReport(state: state, cluster: clusterName, evidence: evidence, replay: replay)
            .conditions(requirements, targets: availability.targets, year: availability.study)
            + [clientCondition].compactMap(\.self)
    }

    package var limits: [LimitForecast] { capacity?.limits ?? [] }
    private var model: SystemModel { loaded.model }
    private var state: ClusterState { study.assessment.state }
    package var headline: OverviewHeadline {
        OverviewHeadline(
            study: study, pending: pending, accepted: Set(accepted.keys),
            ignoresZones: state.hasNoZones && !asksAboutZones)
    }
    package var evidence: MissingEvidenceText {
        MissingEvidenceText(state: state, rolesCommand: envelope.header.roles?.command)
    }

    package var decidedLimits: [LimitForecast] { limits.filter { doubt?.names.contains($0.limit.name) != true } }

    /// An undecided limit comes first, unless a known one is exceeded.
    private var firstLimit: ClusterOverview.Growth? {
        let known: LimitForecast? = decidedLimits.mostUrgent
        guard let doubt, known?.isExceeded != true else { return known.map(growth) }
        return growth(doubt.first)
    }

    private func growth(_ forecast: LimitForecast) -> ClusterOverview.Growth {
        let name: LimitUse.Name = forecast.limit.name
        var months: Double? = forecast.months?.finite(decimals: 1)
        if let imminent, imminent.limit.name == name { months = imminent.months.finite(decimals: 2) }
        return ClusterOverview.Growth(
            what: forecast.limit.subject.text, noun: forecast.limit.subject.noun,
            factor: forecast.factor.finite(decimals: 3), months: months,
            resource: name.resource, enforced: forecast.limit.kind == .hard,
            undecided: doubt?.names.contains(name) == true ? doubt?.reason : nil,
            asOf: (model.workload?.demand.asOf ?? loaded.today)?.description)
    }

    private var clusterName: String { model.name }

    /// Whether the half-width of each median's interval is within this fraction of the median. Below 1 s any interval
    /// is accepted.
    func isKnown(within width: Double) -> Bool {
        study.events.allSatisfy { event in
            let median = event.result.downtime.p50
            guard median.value.isFinite, median.value > 1e9 else { return true }
            return median.interval.high - median.interval.low <= 2 * width * median.value
        }
    }

    package var overview: ClusterOverview {
        let verdictsByKind = verdictsByKind
        let losses = study.losses
        let needs = Set(study.events.flatMap(\.verdict.needs))
        let counts: ClusterOverview.Counts = counts(verdictsByKind)
        let slo: ClusterOverview.Objective? = objective.map(judge)
        let summary: PlanSummary? = plan?.summary
        let isGreen: Bool = hasNothingToFix(counts, slo: slo, summary: summary)
        let events: [ClusterOverview.Event] = study.events.enumerated().map { index, simulated in
            event(simulated, example: examples.dropFirst(index).first)
        }
        let roles: RoleSource = envelope.header.roles ?? RoleSource(source: model.evidence.roles.source.rawValue)
        let problems: [String] = problems.map { "\($0.object): \($0.headline)" }
        let points: [EventLimit] = study.breakingPoints.map { EventLimit($0, in: model, events: study.events) }
        let nearestLimits: [ClusterOverview.Growth]? = limits.isEmpty ? nil : limits.nearest.map(growth)
        let keepGreen: String? = isGreen ? gateCommand : nil
        let emptyWorkers: Int? = state.emptyWorkers.isEmpty ? nil : state.emptyWorkers.count
        return ClusterOverview(
            name: clusterName, headline: headlineText(hasNothingToFix: isGreen),
            platform: state.kubernetes == nil ? .processes : .kubernetes, roles: roles, counts: counts,
            masters: model.shape.masters, servers: model.shape.nodes, machines: state.usableWorkers.count,
            events: events, fixes: plan?.fixes ?? [], applications: applications, growth: firstLimit,
            guesses: loaded.guessed.count, complete: isComplete, verdicts: verdictsByKind,
            workers: losses.losses.map(loss), zones: losses.domains.map(loss),
            missing: evidence.joined(MissingEvidence.allCases.filter(needs.contains)), assumed: assumptions,
            crashDowntime: crashDowntime, year: year.map { YearSummary($0, of: model) }, problems: problems,
            holds: LargestWorkloadText.room(in: model), slo: slo, topology: ClusterOverview.Topology(state),
            limits: nearestLimits, breakingPoints: points, plan: summary, cache: cacheNote,
            acceptedLostKeys: acceptedLostKeys, keepGreen: keepGreen, next: keepGreen ?? nextCommand,
            emptyWorkers: emptyWorkers, restartWaits: restartWaits, restartWaitsAfterPlan: restartWaitsAfterPlan,
            connections: ClientForecasts(study.assessment).inUse, storage: storageLimits.map(StorageRoom.init),
            defect: model.defect?.rawValue, causes: year.map(ClusterOverview.YearlyCause.all) ?? [], drills: drills)
    }

    private func headlineText(hasNothingToFix: Bool) -> String {
        let text: String = headline.text + (isGateOnly ? "; only the gate's events were simulated" : "")
        guard hasNothingToFix else { return text }
        let slowInRestart = ClientWaitText.slow(restartWaits?.pairs ?? [], downtime: 0)
        let clientsNeedFixes: Bool = applications.contains { $0.cure != nil } || !slowInRestart.isEmpty
        return "nothing left to fix\(clientsNeedFixes ? " on the servers" : ""): \(text)"
    }

    /// The command that writes the plan, or else the one that asks about the worst event.
    private var nextCommand: String? {
        if plan?.isApplicable == true { return followUps?.plan }
        let worst: OverviewEvent? = study.events.first {
            [.down, .warn].contains($0.status) && accepted[$0.kind] == nil
        }
        return (worst ?? study.events.first).flatMap { followUps?.whatIf($0.kind) }
    }

    private var cacheNote: String? {
        let text = CapacityModel(model, placesPods: false).flatMap { CacheText($0, limits: limits, months: 0) }
        let losesKeys = study.events.contains { $0.result.aftermath.withoutKeys.value > 0 }
        let advice =
            "If you can afford to lose the keys, add --accept \(AcceptedRisk.lostKeys): downtime is still judged."
        let isAdvised = model.looksLikeCache && losesKeys && acceptedLostKeys == nil
        var sentences: [String] = []
        if let text { sentences.append(text.eviction) }
        if isAdvised { sentences.append(advice) }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    /// Everything was simulated and decided, and neither the events, the input nor a goal asks for a change.
    private func hasNothingToFix(
        _ counts: ClusterOverview.Counts, slo: ClusterOverview.Objective?, summary: PlanSummary?
    ) -> Bool {
        let isDecided = !study.events.contains { $0.status == .unknown && accepted[$0.kind] == nil }
        guard isComplete, isDecided, counts.down + counts.warn == 0, problems.isEmpty else { return false }
        guard plan?.plan.steps.isEmpty == true, summary?.meetsGoal == true else { return false }
        if let slo, slo.verdict != .passed { return false }
        guard conditions.allSatisfy({ $0.verdict == .passed }) else { return false }
        return CurrentDowntime(state) == nil && model.initialState.unownedSlots == 0
    }

    /// The command for CI that fails if any event, except for the accepted risks, stops passing.
    private var gateCommand: String {
        let conditions = FaultKind.allCases.filter { accepted[$0] == nil }.compactMap { kind -> String? in
            guard let event = study.events.first(where: { $0.kind == kind }) else { return nil }
            let isSlowRestart = kind == .restartAll && 2 * event.result.downtime.p99.value > event.limit
            let needsOwnLimit = event.status == .close || event.isSlowByNature || isSlowRestart
            return needsOwnLimit ? event.result.generousCondition : kind.rawValue
        }
        return "\(command) --no-advice --fail-on \(conditions.joined(separator: ","))"
    }

    /// The user's reason if a risk is accepted. An outage that has already begun can't be accepted.
    private func acceptance(of kind: FaultKind, _ status: EventStatus?) -> String? {
        guard [.down, .warn, .unknown].contains(status) else { return nil }
        if state.isDownAlready || study.assessment.overload?.isCertain == true { return nil }
        return accepted[kind]
    }

    private func judge(objective target: Double) -> ClusterOverview.Objective {
        .init(target, in: availability.study, of: state, rolesCommand: envelope.header.roles?.command)
    }

    /// The number of the overview's lines with each status. Accepted risks are counted separately.
    private func counts(_ verdictsByKind: [ClusterOverview.Kind]) -> ClusterOverview.Counts {
        // The capacity line counts unless it is OK.
        let capacity = firstLimit?.status ?? .unknown
        var lines = study.events.map { (kind: $0.kind, status: EventStatus($0.status)) }
        for line in verdictsByKind {
            if let kind = FaultKind(rawValue: line.id), let status = line.status { lines.append((kind, status)) }
        }
        let unaccepted = lines.filter { acceptance(of: $0.kind, $0.status) == nil }.map(\.status)
        var statuses = unaccepted
        if capacity != .ok { statuses.append(capacity) }
        func count(_ status: EventStatus) -> Int { statuses.count { $0 == status } }
        return ClusterOverview.Counts(
            down: count(.down), warn: count(.warn), close: count(.close), ok: count(.ok), unknown: count(.unknown),
            accepted: unaccepted.count < lines.count ? lines.count - unaccepted.count : nil)
    }

    /// The verdict on each kind of event that applies. Only those with a remark get a status and a line of their own.
    private var verdictsByKind: [ClusterOverview.Kind] {
        FaultKind.allCases.filter { $0.applies(to: state) }.map { kind in
            let verdict = study.verdict(of: kind)
            let remark = headline.remark(on: kind)
            let status: EventStatus? = remark == nil ? nil : status(ofRemarkOn: kind, verdict)
            return ClusterOverview.Kind(
                id: kind.rawValue, verdict: VerdictValue(verdict), simulated: study.results[kind] != nil,
                remark: remark, status: status, accepted: acceptance(of: kind, status))
        }
    }

    private func status(ofRemarkOn kind: FaultKind, _ verdict: Verdict) -> EventStatus {
        guard let harm = verdict.harm else { return .unknown }
        return pending.contains(kind) && harm.stopsWrites ? .down : .warn
    }

    /// Converts a simulated event to its line in the result.
    package func event(_ event: OverviewEvent, example: ClusterOverview.Example? = nil) -> ClusterOverview.Event {
        let result = event.result
        let aftermath = event.result.aftermath
        let fix: ClusterOverview.EventWithFix? = event.fix.map(eventWithFix)
        let diagnosis = Diagnosis(of: event, in: state)
        let status: EventStatus = EventStatus(event.status)
        let onlyDrifts: Bool = if case .drifts? = event.problem() { true } else { false }
        let lostShards: Int? = result.emptiedShards > 0 ? result.emptiedShards : nil
        let lostWrites: Double? = result.lostWrites > 0 ? result.lostWrites : nil
        return ClusterOverview.Event(
            id: event.kind.rawValue, words: event.phrase, subject: event.subjects.first, subjects: event.subjects,
            alike: max(1, event.subjects.count), of: event.total, status: status,
            verdict: VerdictValue(event.verdict), survived: ShareValue(aftermath.recovered),
            downtime: DurationSummary(result.downtime), ends: .init(event), limit: (event.limit / 1e6).rounded(),
            withoutReplica: ShareValue(aftermath.withoutReplica), withoutPod: ShareValue(aftermath.withoutPod),
            withoutKeys: ShareValue(aftermath.withoutKeys), lostShards: lostShards, lostWrites: lostWrites,
            onlyDrifts: onlyDrifts,
            dependsOnRoles: event.verdict.needs.contains { $0 == .roles || $0 == .replicaCount },
            then: event.rescue.map(OperatorAction.init), fix: fix, restoredAfter: result.restoredAfter?.inMilliseconds,
            notSimulated: event.notSimulated > 0 ? event.notSimulated : nil,
            consequence: headline.consequence(of: event, diagnosis), diagnosis: diagnosis,
            drift: event.drift.map { RoleDrift($0, model) }, example: example,
            accepted: acceptance(of: event.kind, status))
    }

    /// The outcome of an event after the plan's step that fixes it.
    private func eventWithFix(_ fix: OverviewEvent.Fix) -> ClusterOverview.EventWithFix {
        var remark: String?
        if let problem = fix.problem {
            remark = DeficitText(state: state).consequence(problem)
        } else if fix.isSlowByNature, fix.result.downtime.p50.value > study.assessment.defaultLimit(of: fix.result.kind)
        {
            remark = "over the limit, but unavoidable: \(fix.result.kind.unavoidableDelay)"
        }
        return ClusterOverview.EventWithFix(
            step: fix.step, survived: ShareValue(fix.result.aftermath.recovered),
            downtime: DurationSummary(fix.result.downtime), status: EventStatus(fix.status), remark: remark)
    }

    private func loss(_ loss: WorkerLosses.Loss) -> ClusterOverview.Loss {
        .init(name: loss.name, verdict: VerdictValue(loss.verdict), survival: loss.survived.value.rounded(decimals: 6))
    }

    /// With `--strict` nothing is assumed: the same facts are listed as missing.
    private var assumptions: [EvidenceGap] {
        var gaps: [EvidenceGap] = []
        // Don't claim that memory and disks have room if the workload overloads the servers.
        let assumed = state.assumptions.filter { $0 != .writeHealth || study.assessment.overload == nil }
        if !state.isStrict { gaps += assumed.map(evidence.assumption) }
        gaps += evidence.vouched
        gaps += PlatformAssumptions(model).all
        if let history = model.workload?.demand.historyClause {
            gaps.append(EvidenceGap(id: "history", text: history, command: nil))
        }
        if model.evidence.hasChosenRoles {
            gaps.append(EvidenceGap(id: "roles", text: "rehearse apply has made the roles safe", command: nil))
        }
        for case let text? in [datasetAssumption, model.workload?.demand.unexplainedClause] {
            gaps.append(EvidenceGap(id: "dataset", text: text, command: nil))
        }
        return gaps
    }

    private var datasetAssumption: String? {
        guard let workload = model.workload else { return "the dataset takes only the stated times (set demand.keys)" }
        if workload.isSizeKnown {
            let source = workload.demand.provenance.first { $0.path == "writes" }?.source
            let isLight = model.environment.load <= SystemModel.defaultLoad && ValueOrigin(source) != .option
            guard isLight else { return nil }
            return "each shard takes \(Phrase.amount(model.environment.load)) writes a second (--set demand.writes)"
        }
        guard let fullest = model.fullest else {
            return "the dataset is empty, since no memory limit bounds it (set demand.keys)"
        }
        return "the times are for an empty dataset, and a full one was tried with "
            + "\(Phrase.amount(fullest.environment.load)) writes a second per shard (set demand.keys and demand.writes)"
    }

    /// The p5 and p95 of the downtime after a master's crash.
    private var crashDowntime: Bounds? {
        guard let summary = Summary((study.results[.crash] ?? []).flatMap(\.runs).map(\.downtime)) else { return nil }
        let quantiles = [0.05, 0.95].map { summary.unboundedQuantileEstimate($0).value.inMilliseconds }
        return Bounds(low: quantiles[0], high: quantiles[1])
    }
}

extension EventStatus {
    fileprivate init(_ status: OverviewEvent.Status) {
        switch status {
        case .down: self = .down
        case .warn: self = .warn
        case .unknown: self = .unknown
        case .close: self = .close
        case .ok: self = .ok
        }
    }
}

extension ClusterOverview.Event.Ending {
    fileprivate init(_ event: OverviewEvent) {
        if event.result.hangs {
            self = .never
        } else if !event.result.isDown {
            self = .alone
        } else if event.endsWithFault {
            self = .withTheFault
        } else {
            self = .afterAction
        }
    }
}

extension LimitUse.Name {
    /// The label of `watch`'s metric. It names no server, so that a series survives changes of roles.
    fileprivate var resource: String {
        let byID: [LimitUse.Name: String] = [.thread: "thread", .resyncBuffer: "buffer", .storageBandwidth: "network"]
        let byGroup = ["memory": "memory", "storage": "disk", "cpu": "cpu", "network": "network"]
        return byID[self] ?? byGroup[String(rawValue.prefix { $0 != "." })] ?? "other"
    }
}

extension FaultKind {
    fileprivate func applies(to state: ClusterState) -> Bool {
        !state.faults(of: self).isEmpty
            && isExpected(in: state.model)
    }
}
