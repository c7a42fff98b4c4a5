import Capacity
import ClusterAnswers
import Documents
import Indirection
import SystemModel
import Wording

/// The summary of `capacity`, for the person who pays: when the cluster is full, and what to order by when.
struct PurchaseSummary {
    @Indirect private(set) var result: CapacityResult
    /// The limit that the verdict is about.
    let firstLimit: CapacityLimit?

    private static let maxLimits: Int = 4

    private var calendar: PlanCalendar { PlanCalendar(result) }
    private var plannedMonths: Double { result.later?.months ?? 0 }
    private var option: CapacityCure? { result.order == nil ? nil : result.cures.first }
    private var period: String { plannedMonths > 0 ? " \(calendar.until(plannedMonths))" : " today" }

    var summary: ReportSummary {
        var summary = ReportSummary(
            title: "Capacity of \(result.model)", chart: CapacityCards(result: result).limitChart(rows: Self.maxLimits),
            table: growthTable, advice: advice, certainty: certainty)
        let series: HistorySummary.Series? = result.history?.series.first { series in
            !series.forecast.isEmpty && series.limits.contains { $0.name == firstLimit?.name }
        }
        let drawing: String =
            series.map { HistoryChart(result: result, series: $0).markup }
            ?? GrowthChart(result).markup(marking: firstLimit)
        summary.drawing = drawing.isEmpty || firstLimit?.unit == .seconds && series == nil ? nil : drawing
        if result.growthCases.isEmpty {
            summary.table = limitTable
        } else {
            summary.tableNote =
                (result.monthlyGrowth.map { "\($0) " } ?? "")
                + (result.history == nil
                    ? "Low and high growth are half and one and a half times that."
                    : "Low and high growth are the ends of the forecast's range.")
                + " Each column has sizes that last at least\(period)."
                + shardNote
        }
        return summary
    }

    // MARK: The decision

    var decision: String {
        // Results of earlier releases have only their sentence.
        guard let order = result.order, result.summary != nil else {
            return result.summary?.outcome == .unknown ? verdict : result.verdict
        }
        switch order.outcome {
        case .needed:
            guard let prerequisite else { return "\(verdict) \(instruction)" }
            return "\(verdict) Before you resize it, \(prerequisite)."
        case .nothingHelps: return "\(verdict) No larger sizes remove that limit."
        case .later, .nothingNeeded:
            return result.outcome == .fits ? "\(verdict) Nothing has to be bought for that." : verdict
        }
    }

    /// The repair that must come before the resizing, in the imperative.
    private var prerequisite: String? {
        if result.defect != nil { return "repair its configuration" }
        if result.restartRisk != nil, option?.changes?.isEmpty == false { return "correct its start script" }
        let isRestartFatal: Bool = option?.risk.hasSuffix(CureText.restartWarning) == true
        return isRestartFatal ? "make restarts safe: today it may not recover from one" : nil
    }

    private var verdict: String {
        if result.outcome == .fits { return "The cluster is large enough\(period)." }
        if result.outcome == .unknown, result.fits == true, plannedMonths > 0 {
            return "The cluster is large enough today. The input does not show whether it lasts\(period)."
        }
        if result.outcome == .unknown { return "The input does not show whether the cluster is large enough\(period)." }
        guard let limit = firstLimit, limit.monthsLeft <= plannedMonths + 0.1 else {
            return result.outcome == .atRisk
                ? "The cluster may be too small\(period)."
                : "The workload is too large for the cluster to recover from every failure\(period)."
        }
        if limit.name == LatencyChart.limitName {
            return
                "We estimate that the cluster misses its latency target "
                + "\(limit.exceeded ? "already" : calendar.when(limit.monthsLeft))."
        }
        let subject: String =
            switch limit.name.prefix(while: { $0 != "." }) {
            case "memory": "memory"
            case "storage" where limit.unit == .bytes: limit.kind == .hard ? "disk space" : "its share of the disk"
            case "cpu": "throughput"
            case "resync": "buffer space"
            case "clients": "connections"
            case "network": "network bandwidth"
            default: "capacity"
            }
        return limit.exceeded
            ? "The cluster is short of \(subject) already."
            : "The cluster runs out of \(subject) \(calendar.when(limit.monthsLeft))."
    }

    private var instruction: String {
        guard let step = result.order?.schedule.first else { return result.order?.summary ?? "" }
        return "\(step.deadline.capitalizedFirst), \(step.cure.order)."
    }

    var reasons: [String] {
        var sentences: [String?] = [
            result.header.roles?.outage, result.defect.map { "The cluster can't work as configured: \($0)." }, bounds,
        ]
        if prerequisite != nil, result.order?.outcome == .needed, let step = result.order?.schedule.first {
            sentences.append(result.restartRisk.map { "Otherwise \($0)." })
            sentences.append("After that repair, \(step.cure.order). That is due \(step.deadline).")
        }
        if let limit = firstLimit, result.outcome != .unknown, !limit.undecided {
            let when: String =
                limit.exceeded
                ? "already"
                : limit.months.map(calendar.when) ?? "at \(Phrase.factor(limit.factor ?? 1)) times today's workload"
            sentences.append("The first limit is the \(limit.subject), reached \(when). Then \(limit.consequence).")
        }
        if let limit = firstLimit, limit.name == LatencyChart.limitName, let target = result.demand.expectations.latency
        {
            let isStated: Bool = result.provenance.assumptions.contains {
                $0.subject.hasPrefix("demand.expect.latency") && $0.kind != .default
            }
            let origin: String = isStated ? "" : ", which is Rehearse's default: check that it is yours"
            sentences.append("That target is \(Phrase.duration(target * 1e9))\(origin).")
        }
        if let steps = result.order?.schedule, result.order?.outcome == .needed, steps.count > 1 {
            sentences.append("Further resizing is due \(Phrase.list(steps.dropFirst().map(\.deadline))).")
        }
        if let option, result.order?.outcome == .needed, let cost = yearlyCost(of: option) {
            sentences.append("In all, that \(cost).")
        }
        return sentences.compactMap(\.self)
    }

    /// The largest workload that fits, if the real one is unknown.
    private var bounds: String? {
        guard let data = result.summary?.mostData else { return nil }
        let traffic: String? = result.summary?.mostTraffic.map {
            ", and with half of that about \(Phrase.estimate($0.amount)) requests a second"
        }
        return "It holds up to \(KubernetesUnits.approximate(data.amount)) of data\(traffic ?? "")."
    }

    /// The scheduler reserves the requests, which can rise by more than the limits. In bytes, for all servers.
    private func addedMemory(by option: CapacityCure) -> Double {
        let request: ResourceSize? = option.changes?.first { $0.resource == SizedResource.memoryRequest.rawValue }
        let servers = Double(result.servers.count)
        let factor: Double = Double(option.shards) / Double(max(1, Set(result.servers.map(\.shard)).count))
        return max(option.addedMemory, request.map { servers * (factor * $0.needed - ($0.today ?? 0)) } ?? 0)
    }

    /// Such as "adds 504 EUR a year"; nil without prices.
    private func yearlyCost(of option: CapacityCure) -> String? {
        guard let added = option.addedMonthlyCost, let total = option.monthlyCost else { return nil }
        let amount: String = OptionText.money(12 * added.magnitude, of: result)
        let change: String = added == 0 ? "adds no cost" : "\(added > 0 ? "adds" : "saves") \(amount) a year"
        return "\(change), for a total of \(OptionText.money(12 * total, of: result)) a year"
    }

    // MARK: The table

    /// Explains why some columns have more shards than others.
    private var shardNote: String {
        let counts: [Double] = result.growthCases.map { growth in
            growth.cure?.changes?.first { $0.resource == SizedResource.shards.rawValue }?.needed ?? 0
        }
        guard let most = counts.max(), Set(counts).count > 1 else { return "" }
        let limit: String? = zip(counts, result.growthCases).first { $0.0 == most }?.1.limitOfShards
        return (limit.map { " The \($0) calls for the \(Int(most)) shards." } ?? "")
            + " With more shards, each server can be smaller."
    }

    private var growthTable: Report.Table {
        let cases: [GrowthCase] = result.growthCases
        let sizes: [ResourceSize] = cases.flatMap { $0.cure?.changes ?? [] }.filter {
            $0.resource != SizedResource.backlog.rawValue
        }
        var rows: [[String]] = [
            ["today's cluster is full", ""] + cases.map { $0.months.map(calendar.when) ?? "never" }
        ]
        if sizes.isEmpty || cases.contains(where: { $0.cure == nil }) {
            rows.append(
                ["new sizes are needed", ""]
                    + cases.map { $0.cure != nil ? "yes" : $0.outcome == .nothingHelps ? "no size helps" : "no" })
        }
        for name in sizes.map(\.name).distinct {
            let today: String? = sizes.first { $0.name == name }.flatMap { size in
                size.today.map { KubernetesUnits.text($0, size.unit) }
            }
            let needed: [String] = cases.map { growth in
                growth.cure?.changes?.first { $0.name == name }.map { KubernetesUnits.text($0.needed, $0.unit) }
                    ?? "as today"
            }
            rows.append([name, today ?? "not set"] + needed)
        }
        if let today = result.order?.monthlyCostToday {
            let added: [String] = cases.map { growth in
                let amount: Double = 12 * (growth.cure?.addedMonthlyCost ?? 0)
                return "\(amount < 0 ? "-" : "+")\(OptionText.money(amount.magnitude, of: result))"
            }
            rows.append(["cost a year", OptionText.money(12 * today, of: result)] + added)
        } else if case let added = cases.map({ $0.cure.map(addedMemory) ?? 0 }), added.contains(where: { $0 > 0 }) {
            rows.append(["added memory, in all", ""] + added.map { $0 > 0 ? KubernetesUnits.approximate($0) : "none" })
        }
        return Report.Table(
            header: ["", "today"] + cases.map { "\($0.growth.rawValue) growth" }, rows: rows, left: Set(0...4))
    }

    private var limitTable: Report.Table {
        let (header, rows): ([String], [[String]]) = CapacityAnswer(result: result, workload: "", settings: nil).table
        return Report.Table(header: header, rows: rows, left: Set(header.indices))
    }

    // MARK: The advice

    private var advice: [Report.Block] {
        var blocks: [Report.Block] = []
        if let order = result.order, let option {
            let steps: [String] = order.schedule.map { "\($0.deadline.capitalizedFirst), \($0.cure.order)." }
            let high: Double = result.growthCases.last?.months ?? .infinity
            let sooner: String =
                high < order.schedule.first?.months ?? 0
                ? ": with high growth, today's cluster is full \(calendar.when(high))" : ""
            let basis: String? = result.growthCases.isEmpty ? nil : "That is for the expected growth\(sooner)."
            let lasts: String? = option.months.map { "The cluster then lasts \(calendar.until($0))." }
            let plan: String = (steps + [lasts, basis].compactMap(\.self)).joined(separator: " ")
            blocks.append(
                order.outcome == .needed
                    ? .line(lead: "We recommend: ", plan) : .line(lead: "Optional, or for later: ", order.summary))
            blocks.append(.line(lead: "Cost. ", costs(of: option).joined(separator: " ")))
            if let free = order.deferral {
                let lasts: String? = free.months.map { ", which lasts \(calendar.until($0)), without a margin" }
                blocks.append(.line(lead: "To put it off for free: ", "\(free.order)\(lasts ?? "")."))
            }
        } else if let smaller = result.order?.smaller {
            let saving: String = yearlyCost(of: smaller).map { " That \($0)." } ?? ""
            blocks.append(.line(lead: "A smaller cluster would do: ", Phrase.statement(smaller.order) + saving))
        }
        let risks: [String] = [
            result.failingEvents.isEmpty
                ? nil
                : "Apart from its size, the cluster may not recover from "
                    + "\(EventName.list(result.failingEvents, "or")).",
            option?.holdsWithoutZone == false ? "The order does not cover the loss of a zone." : nil,
            result.cache?.fitsWhenFull == false
                ? "With today's sizes, a server with a full cache can be killed." : nil,
            result.cache?.months.map {
                $0 > 0
                    ? "With today's sizes, the cache begins to evict keys \(calendar.when($0)), and goes on working."
                    : "The cache is full, and evicts keys."
            },
        ].compactMap(\.self)
        return blocks + (risks.isEmpty ? [] : [.line(lead: "What is left. ", risks.joined(separator: " "))])
    }

    private func costs(of option: CapacityCure) -> [String] {
        let memory: String =
            addedMemory(by: option) > 0
            ? "It takes \(KubernetesUnits.approximate(addedMemory(by: option))) more memory in all. " : ""
        let sentences: [String?] = [
            yearlyCost(of: option).map { "It \($0)." } ?? "\(memory)No prices were given.",
            option.seconds > 0
                ? "The change takes \(RolloutResult.time(option.seconds)). Risk: \(option.risk)." : nil,
            option.slowerEvents.isEmpty
                ? nil : "There is then more downtime from \(EventName.list(option.slowerEvents)).",
            result.storage.nfs && option.changes?.contains { $0.resource == SizedResource.volume.rawValue } == true
                ? "A larger claim adds no space on NFS, so check that the server's disk has room for it." : nil,
            option.leavesPodPending ? "A drain then leaves a pod Pending." : nil,
        ]
        return sentences.compactMap(\.self)
    }

    // MARK: How sure we are

    private var certainty: ReportSummary.Certainty {
        func origin(_ subject: String) -> ValueOrigin {
            ValueOrigin(result.provenance.assumptions.first { $0.subject == subject }?.source)
        }
        var known: [String] = ["The sizes and settings come from the cluster's description."]
        var assumed: [String] = []
        if let days = result.history?.series.map(\.days.count).max() {
            known.append("The workload and its growth come from \(Phrase.count(days, "day")) of monitoring.")
            assumed.append("That growth continues.")
        } else if [.measurement, .statedMeasurement].contains(origin("demand.keys")) {
            known.append("Today's workload was measured.")
            assumed.append(result.trends.isEmpty ? "It does not grow." : "Its growth is an estimate.")
        } else if result.lacksKeys || result.lacksRequests {
            assumed.append("The workload is unknown.")
        } else {
            assumed.append(
                "The workload\(result.trends.isEmpty ? " is" : " and its growth are") as stated, and not measured.")
        }
        if plannedMonths > 0, result.trends.isEmpty, result.outcome == .unknown {
            assumed.append("Its growth is unknown.")
        }
        if let peak = result.demand.peak {
            assumed.append("The sizes are for a peak of \(Phrase.factor(peak)) times the normal load.")
        }
        if !result.unknown.isEmpty {
            assumed.append("We don't know the workers' \(Phrase.list(result.unknown, "or")).")
        }
        let undecided: [String] = result.limits.filter(\.undecided).map { "the \($0.noun ?? $0.subject)" }.distinct
        if !undecided.isEmpty {
            assumed.append("Only a measurement can show whether the workload reaches \(Phrase.list(undecided, "or")).")
        }
        if result.header.roles?.notice != nil { assumed.append("The input does not show which servers are masters.") }
        if let order = result.order, option != nil {
            let delivery: String = order.leadTime > 0 ? "" : ". Order any hardware before the date"
            assumed.append("The new sizes keep a margin of \(Phrase.use(order.headroom))\(delivery).")
        }
        let backtest: String? = result.history?.checks.first { $0.kind == .forecast }?.agrees.map {
            "A forecast from the older days \($0 ? "matched" : "missed") the later ones. "
        }
        return ReportSummary.Certainty(
            known: known, assumed: assumed,
            drills: "\(backtest ?? "")No drill or load test has checked these limits on this cluster.")
    }
}
