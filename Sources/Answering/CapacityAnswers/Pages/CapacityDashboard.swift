import ClusterAnswers
import Documents
import Indirection
import Wording

/// The top of the page of `capacity`, for the person who pays: the verdict, and what to buy by when.
///
/// A limit's `factor` is the multiple of today's workload that reaches it, and its `months` is the time until then.
struct CapacityDashboard {
    @Indirect private(set) var result: CapacityResult
    /// Nil for a result of an earlier release.
    let answer: ShortAnswer?

    private var calendar: PlanCalendar { PlanCalendar(result) }
    /// The planning period of `--in`; 0 if only today's workload is sized.
    private var plannedMonths: Double { result.later?.months ?? 0 }

    /// The limit that the verdict is about.
    private var firstLimit: CapacityLimit? {
        let limits = result.limitsByDate.filter { $0.kind != .eviction }
        if let cause = limits.first(where: { $0.exceeded && $0.kind == .hard && $0.name != LatencyChart.limitName }) {
            return cause
        }
        return result.outcome == .doesNotFit ? limits.first { $0.kind == .hard } : limits.first
    }

    /// The verdict comes from a simulated event, and not from one of the limits.
    private var failsOnlyInEvent: Bool {
        result.outcome == .doesNotFit && firstLimit?.monthsLeft ?? .infinity > plannedMonths + 0.1
    }

    var dashboard: Dashboard {
        let cards = CapacityCards(result: result)
        let charts: [Report.Section] = (result.history?.series ?? []).map {
            HistoryChart(result: result, series: $0).card
        }
        let shown: [Report.Section] =
            [cards.options, cards.cache] + charts + [
                result.historySection, cards.growth(marking: firstLimit), cards.nearestLimits, cards.latency,
                cards.shards, cards.sizes,
            ]
        let tone = Tone(result.outcome)
        var dashboard = Dashboard(statement: result.verdict, tone: tone, tiles: tiles, cards: shown)
        dashboard.lead = result.order?.summary
        if let answer { dashboard = Dashboard(answer, tone: tone, tiles: tiles, cards: shown) }
        // The command that reads the real roles is a detail.
        let roles: RoleSource? = result.header.roles
        let caveats: [String] = [roles?.outage].compactMap(\.self) + (result.summary?.caveats ?? [])
        if answer == nil { dashboard.notice = caveats.map { .paragraph($0) } }
        if let notice = roles?.notice, let command = roles?.command {
            let text = Report.Block.paragraph("\(notice) To use the real roles:")
            dashboard.details = [Report.Section("The roles of the servers are assumed", [text, .code([command])])]
        }
        return dashboard.gated(by: result.gate?.conditions)
    }

    private var tiles: [Tile] {
        var tiles: [Tile] = []
        let option: CapacityCure? = result.order == nil ? nil : result.cures.first
        if let months = result.order?.months, option != nil {
            let meaning: String = months > 0 ? "is the latest date to act" : "is the time to act"
            // The order's months are rounded, but its date is not.
            let exact: Double = result.order?.date.flatMap(calendar.months(until:)) ?? months
            let deadline: String? = result.order?.schedule.first?.deadline
            let label: String = deadline.map { String($0.trimmingPrefix("by ")) } ?? calendar.label(exact)
            tiles.append(Tile(label, meaning, Tone(result.outcome)))
        } else if let limit = firstLimit, let factor = limit.factor, !limit.exceeded, !failsOnlyInEvent {
            let meaning: String = "today's workload reaches the first known limit"
            tiles.append(Tile("\(Phrase.factor(factor))x", meaning, Tone(result.outcome)))
        }
        if let months = option?.months {
            tiles.append(Tile(calendar.label(months), "is when the changed cluster is full"))
        }
        let demand = result.demand
        let requests: Double = (demand.readsPerSecond + demand.writesPerSecond) * (demand.peak ?? 1)
        let meaning: String = "requests a second \(demand.peak == nil ? "today" : "at today's peak")"
        if let cost = costTile(of: option ?? result.order?.smaller) { tiles.append(cost) }
        guard !result.lacksRequests else { return tiles }
        let keys: String = result.lacksKeys ? "" : ", on \(Phrase.amount(demand.keys)) keys"
        return tiles + [Tile(Phrase.amount(requests), "\(meaning)\(keys)\(growthClause)")]
    }

    /// The growth of the requests and of the keys in the planning period; empty if there is none.
    private var growthClause: String {
        guard let later = result.later else { return "" }
        let demand = result.demand
        let requestsLater: Double = (later.readsPerSecond ?? 0) + (later.writesPerSecond ?? 0)
        let factors: [(String, Double)] = [
            ("requests", requestsLater / (demand.readsPerSecond + demand.writesPerSecond)),
            ("keys", (later.keys ?? 0) / demand.keys),
        ]
        let parts: [String] = factors.filter { $1.isFinite && $1 > 1.01 }.map { "\($0) +\(Phrase.use($1 - 1))" }
        return parts.isEmpty ? "" : ". In \(Phrase.months(later.months)): \(parts.joined(separator: ", "))"
    }

    /// Nil without prices.
    private func costTile(of option: CapacityCure?) -> Tile? {
        guard let today = result.order?.monthlyCostToday.map({ OptionText.money($0, of: result) }) else { return nil }
        guard let added = option?.addedMonthlyCost, added != 0 else { return Tile(today, "a month is today's cost") }
        let amount: String = OptionText.money(added.magnitude, of: result)
        return added < 0
            ? Tile(amount, "a month can be saved, of today's \(today)")
            : Tile("+\(amount)", "a month, on top of today's \(today)")
    }
}

extension Tone {
    init(_ outcome: CapacitySummary.Outcome) {
        switch outcome {
        case .fits: self = .ok
        case .atRisk: self = .warn
        case .doesNotFit: self = .down
        case .unknown: self = .unknown
        }
    }
}

extension CapacityLimit {
    /// Infinite if growth does not reach it.
    var monthsLeft: Double { exceeded ? 0 : months ?? .infinity }
}

extension CapacityResult {
    /// An amount that the input does not show is stored as 0, and then the workload is not said to fit.
    var lacksKeys: Bool { fits != true && demand.keys == 0 }
    var lacksRequests: Bool { fits != true && demand.readsPerSecond + demand.writesPerSecond == 0 }

    /// `limitsByDate`, with one of the limits that the same workload reaches, such as a request and an equal limit.
    var distinctLimits: [CapacityLimit] {
        limitsByDate.reduce(into: []) { distinct, limit in
            if !distinct.contains(where: { $0.factor == limit.factor && $0.use?.value == limit.use?.value }) {
                distinct.append(limit)
            }
        }
    }

    /// The limits that some workload reaches, the earliest first. Those without a date are in the order of `limits`.
    var limitsByDate: [CapacityLimit] {
        limits.filter { $0.exceeded || $0.factor != nil }.sorted { $0.monthsLeft < $1.monthsLeft }
    }
}
