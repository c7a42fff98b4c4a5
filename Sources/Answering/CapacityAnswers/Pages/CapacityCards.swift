import ClusterAnswers
import Documents
import Indirection
import SystemModel
import Wording

/// The cards below the verdict of `capacity`. A card is empty if the result has no data for it.
struct CapacityCards {
    @Indirect private(set) var result: CapacityResult

    private static let maxLimits: Int = 6
    private static let maxShards: Int = 6
    private static let mebibyte: Double = 1_048_576

    private var calendar: PlanCalendar { PlanCalendar(result) }
    private var plannedMonths: Double { result.later?.months ?? 0 }

    // MARK: The order

    /// The cures of earlier releases were not checked against every limit, so they stay among the details.
    var options: Report.Section {
        guard let order = result.order else { return Report.Section("", []) }
        var named: [(label: String, option: CapacityCure)] = result.cures.enumerated().map { index, option in
            (index == 0 ? "Recommended" : "Alternative", option)
        }
        if let smaller = order.smaller { named.append(("Would be enough", smaller)) }
        guard !named.isEmpty else {
            return Report.Section(
                "The basis of this answer", [.drawing(Markup.note(order.details.joined(separator: " ")))])
        }
        let items = named.map { label, option in
            // The order's details say whether the first option holds with a zone lost, and on which condition.
            let text = OptionText(option: option, result: result, namesZone: option.order != named[0].option.order)
            let changes = text.changes.map { (name: $0.name, value: "\($0.today) → \($0.new)") }
            let facts = (changes + text.facts).map { name, value in
                Markup.element("div", [Markup.text("dt", name), Markup.text("dd", value)])
            }
            let title = [Markup.text("small", label), Markup.text("b", option.order.capitalizedFirst)]
            return Markup.element("li", title + [Markup.element("dl", facts)])
        }
        let title: String = order.outcome == .needed ? "The order" : "Options for later"
        let cautions: [String] = order.cautions
        let basis: String = Markup.note(order.details.filter { !cautions.contains($0) }.joined(separator: " "))
        // The answer has the cautions, except in a result of an earlier release.
        let unsaid: [Report.Block] = result.summary?.headline == nil ? cautions.map { .paragraph($0) } : []
        let list: String = Markup.element("ul", class: "options", items)
        return Report.Section(
            order.smaller == nil ? title : "A smaller cluster", [.drawing(list)] + unsaid + [.drawing(basis)])
    }

    /// The sizes that are too small, for a result without an order.
    var sizes: Report.Section {
        guard result.order == nil else { return Report.Section("", []) }
        let rows = SizeSections(result: result).sizes.filter(\.isShort).map { size in
            [size.name, Self.text(size.today ?? 0, size.unit), Self.text(size.needed, size.unit), size.reason]
        }
        let table = Report.Table(header: ["", "today", "needed", "reason"], rows: rows, left: [0, 3])
        return Report.Section("Sizes to raise", [.table(table)])
    }

    /// Bytes are in binary units even if the manifest says `200M`, so that the figures of a row can be compared.
    private static func text(_ value: Double, _ unit: ResourceSize.Unit) -> String {
        let needsRounding = unit == .bytes && value.truncatingRemainder(dividingBy: mebibyte) != 0
        return needsRounding ? KubernetesUnits.approximate(value) : KubernetesUnits.text(value, unit)
    }

    // MARK: Limits

    func growth(marking limit: CapacityLimit?) -> Report.Section {
        let chart = GrowthChart(result)
        let numbers: [Report.Block] = chart.isEmpty ? [] : SizeSections(result: result).trends.blocks
        return Report.Section(
            "Growth against the limits", width: .half, [.drawing(chart.markup(marking: limit), text: numbers)])
    }

    var nearestLimits: Report.Section {
        Report.Section("The nearest limits", width: .half, [.bars(limitChart(rows: Self.maxLimits))])
    }

    func limitChart(rows count: Int) -> BarChart {
        let rows = result.distinctLimits.prefix(count).map { limit in
            let factor: Double = limit.factor ?? .infinity
            let used: Double = limit.exceeded ? 1 : 1 / max(1, factor)
            let isEviction: Bool = limit.kind == .eviction
            let when: String = limit.months.map(calendar.when) ?? "at \(Phrase.factor(factor)) times this workload"
            return BarChart.Row(
                label: limit.subject.capitalizedFirst,
                value: limit.exceeded ? (isEviction ? "full" : "exceeded") : Phrase.use(used), tone: tone(of: limit),
                marks: [.bar(used)],
                detail: limit.exceeded && !isEviction ? "" : "\(isEviction ? "evicts" : "reached") \(when)")
        }
        let isRed: Bool = plannedMonths > 0 && rows.contains { $0.tone == .down }
        let note: String =
            "A full bar is the workload that reaches the limit."
            + (rows.contains { $0.tone == .warn }
                ? " Nothing enforces an orange limit, so the cluster can exceed it." : "")
            + (isRed ? " A red limit causes errors within \(Phrase.months(plannedMonths))." : "")
        return BarChart(rows: rows, note: note, end: 1)
    }

    /// A limit that is reached within the planning period is coloured by its kind.
    private func tone(of limit: CapacityLimit) -> Tone {
        guard limit.monthsLeft <= plannedMonths else { return .neutral }
        return switch limit.kind {
        case .hard: .down
        case .agreed: .warn
        case .eviction: .neutral
        }
    }

    var latency: Report.Section {
        Report.Section("Latency against traffic", width: .half, [.drawing(LatencyChart(result: result).markup)])
    }

    // MARK: Shards

    var shards: Report.Section {
        let byShard = Dictionary(grouping: result.servers, by: \.shard).sorted { $0.key < $1.key }.map(\.value)
        guard byShard.count > 1 else { return Report.Section("", []) }
        let memory = shares("Memory", byShard) { servers in servers.first { $0.role == .master }?.memory.used ?? 0 }
        // A replica repeats its master's writes.
        let requests = shares("Requests", byShard) { servers in
            servers.reduce(0) { $0 + $1.readsPerSecond + ($1.role == .master ? $1.writesPerSecond : 0) }
        }
        let omitted: String = byShard.count > Self.maxShards ? " These are the largest of \(byShard.count) shards." : ""
        let note = Markup.note("Shards are named after their masters. The line marks an even share.\(omitted)")
        return Report.Section("Each shard's share", width: .half, memory + requests + [.drawing(note)])
    }

    /// Empty if all amounts are 0.
    private func shares(_ title: String, _ shards: [[ServerUsage]], amount: ([ServerUsage]) -> Double) -> [Report.Block]
    {
        let total: Double = shards.map(amount).reduce(0, +)
        guard total > 0 else { return [] }
        let shown = shards.count > Self.maxShards ? shards.sorted { amount($0) > amount($1) } : shards
        let rows = shown.prefix(Self.maxShards).map { servers in
            let share: Double = amount(servers) / total
            return BarChart.Row(
                label: (servers.first { $0.role == .master } ?? servers[0]).name, value: Phrase.use(share),
                marks: [.bar(share), .rule(1 / Double(shards.count))])
        }
        let largest: Double = (shards.map(amount).max() ?? total) / total
        return [.bars(BarChart(title: title, rows: rows, end: min(1, max(1.1 * largest, 2 / Double(shards.count)))))]
    }

    // MARK: A cache

    var cache: Report.Section {
        guard let cache = result.cache else { return Report.Section("", []) }
        let rows = (cache.hitRate?.sizes ?? []).map { size in
            let name: String =
                [0.5: "With half the memory", 1: "Today", 2: "With twice the memory"][size.factor]
                ?? "\(Phrase.factor(size.factor))x"
            let misses: String = size.missesPerSecond.map { ", \(Phrase.estimate($0.rounded())) misses a second" } ?? ""
            let bounds: String = "\(Digits.fixed(size.low * 100, 0)) to \(Phrase.use(size.high))"
            return BarChart.Row(
                label: name, value: size.hitRate.map(Phrase.percent) ?? bounds,
                marks: [.range(from: size.low, to: size.high), .bar(size.hitRate ?? size.low)]
                    + [cache.hitRate.map { BarChart.Mark.rule($0.ceiling) }].compactMap(\.self),
                detail: "\(KubernetesUnits.approximate(size.maxmemory)) a server\(misses)")
        }
        let chart = BarChart(rows: rows, note: "The line marks the hit rate that no memory exceeds.", end: 1)
        let sentences: [String] = cache.allSentences.filter { !result.verdict.contains($0) }
        return Report.Section(rows.isEmpty ? "The cache" : "The cache's hit rate", [.bars(chart), .list(sentences)])
    }
}

extension CacheSummary {
    var allSentences: [String] { sentences + (hitRate?.sentences ?? []).filter { !sentences.contains($0) } }
}
