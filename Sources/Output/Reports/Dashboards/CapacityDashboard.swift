import Results
import Wording

/// The top of the HTML page of `capacity`: how long the workload fits, and which resources to raise.
///
/// A limit's `factor` is the multiple of today's workload that reaches it, and its `months` is the time until then. A
/// size is the configured and the needed amount of one resource, such as the memory limit.
struct CapacityDashboard {
    let result: CapacityResult

    private static let maxLimits = 6
    private static let mebibyte: Double = 1_048_576

    /// The planning period of `--in`; 0 if only today's workload is sized.
    private var plannedMonths: Double { result.later?.months ?? 0 }
    private var isUnknown: Bool { result.fits == nil || !result.unknown.isEmpty || outgrowsRequest }
    /// The resources that are smaller than the workload needs.
    private var undersized: [ResourceSize] { SizeSections(result: result).sizes.filter(\.isShort) }

    /// Whether a pod will need more than its request, on a worker of unknown size. Only the request is guaranteed, so
    /// it is then unknown whether the workload fits.
    private var outgrowsRequest: Bool {
        let usedWorkers = result.workers.filter { worker in result.servers.contains { $0.worker == worker.name } }
        let outgrown = plannedMonths > 0 ? undersized.map(\.resource) : []
        let isMemoryUnknown = outgrown.contains("memory.request") && usedWorkers.contains { $0.memory == nil }
        let isCPUUnknown = outgrown.contains("cpu.request") && usedWorkers.contains { $0.cores == nil }
        return isMemoryUnknown || isCPUUnknown
    }

    /// The earliest first. Limits without a date keep their order, which is by workload.
    private var limits: [CapacityLimit] {
        result.limits.filter { $0.kind != .eviction && ($0.exceeded || $0.factor != nil) }.sorted {
            monthsLeft($0) < monthsLeft($1)
        }
    }

    private func monthsLeft(_ limit: CapacityLimit) -> Double { limit.exceeded ? 0 : limit.months ?? .infinity }

    private func tone(of limit: CapacityLimit) -> Tone {
        if monthsLeft(limit) <= plannedMonths { return limit.kind == .hard ? .down : .warn }
        let hasLittleHeadroom = (limit.factor ?? .infinity) < 1.1
        if hasLittleHeadroom || monthsLeft(limit) < 1 { return .close }
        return isUnknown ? .neutral : .ok
    }

    /// The events that are no longer survived within the period.
    private var fatalEvents: [EventLimit] {
        (result.breakingPoints ?? []).filter { event in
            let failsToday = (event.factor ?? 1) < 1
            let failsInPeriod = (event.months ?? .infinity) <= plannedMonths
            return failsToday || failsInPeriod
        }
    }

    private var tone: Tone {
        var tones = limits.map(tone(of:))
        if result.fits == false { tones.append(.down) }
        if isUnknown { tones.append(.unknown) }
        if !fatalEvents.isEmpty { tones.append(.warn) }
        // Without sizes, the result does not say which period was asked about.
        if result.sizes == nil { tones.append(.neutral) }
        return tones.max() ?? .neutral
    }

    var dashboard: Dashboard {
        Dashboard(
            tone: tone, verdict: verdict,
            explanation: [result.verdict] + BreakingPointSection(fatalEvents).sentences.prefix(1)
                + BreakingPointSection([], failing: result.failingEvents).sentences, tiles: tiles,
            cards: [growthCard, sizesCard, nearestLimits]
        ).gated(by: result.gate?.conditions).interrupted(if: result.interrupted == true)
    }

    private var verdict: String {
        if result.fits == false {
            return "The workload does not fit \(result.demand.peak == nil ? "today" : "at its peak")"
        }
        if isUnknown, tone != .down { return "The input does not show whether the workload fits" }
        if !fatalEvents.isEmpty, limits.allSatisfy({ monthsLeft($0) > plannedMonths }) {
            return "The workload fits while nothing fails, but is too large for some failures"
        }
        guard let firstLimit = limits.first else { return "The workload fits, and no limit is in sight" }
        if firstLimit.exceeded { return "The workload already exceeds the \(firstLimit.subject)" }
        guard let monthsToLimit = firstLimit.months else {
            return "The workload fits, up to \(Phrase.factor(firstLimit.factor ?? .infinity)) times its size today"
        }
        let period = firstLimit.date.map { "until \($0)" } ?? "for \(SizeSections.span(monthsToLimit))"
        return monthsToLimit <= plannedMonths
            ? "The workload fits only \(period), short of the \(SizeSections.span(plannedMonths)) planned"
            : "The workload fits \(period)"
    }

    private var tiles: [Tile] {
        var tiles: [Tile] = []
        if let first = limits.first {
            let tone = tone(of: first)
            let time = first.exceeded ? "Now" : first.months.map(SizeSections.span)
            let meaning = first.exceeded ? "a limit is exceeded" : "until the first known limit"
            tiles = [
                time.map { Tile($0, meaning, tone) } ?? Tile("No date", "no limit is reached at the stated growth"),
                Tile("\(Phrase.factor(first.factor ?? 0))x", "this workload reaches the \(first.subject)", tone),
            ]
        }
        if result.sizes != nil {
            let period = plannedMonths > 0 ? "the next \(SizeSections.span(plannedMonths))" : "this workload"
            let count = Phrase.count(undersized.count, "size")
            tiles.append(Tile(count, "to raise for \(period)", undersized.isEmpty ? .neutral : .warn))
        }
        let demand = result.demand
        let rates = "\(Phrase.amount(demand.readsPerSecond)) reads and \(Phrase.amount(demand.writesPerSecond)) writes"
        return tiles + [Tile(Phrase.amount(demand.keys), "keys today, with \(rates) per second")]
    }

    private var nearestLimits: Card {
        let rows = limits.prefix(Self.maxLimits).map { limit in
            let date = limit.months.map { ", \(SizeSections.when($0, date: limit.date))" } ?? ""
            let factor = limit.factor ?? .infinity
            let used = limit.exceeded ? 1 : 1 / max(1, factor)
            return BarChart.Row(
                label: limit.subject.capitalizedFirst, value: limit.exceeded ? "exceeded" : Phrase.use(used),
                tone: tone(of: limit), marks: [.bar(used)],
                detail: limit.exceeded ? "" : "reached at \(Phrase.factor(factor))x\(date)")
        }
        let note = "Each bar is this workload as a part of the one that reaches the limit."
        return Card("What breaks first", width: .half, [BarChart(rows: rows, note: note, end: 1).markup])
    }

    private var growthCard: Card {
        Card("Growth against the limits", width: .half, [GrowthChart(result).markup(marking: limits.first)])
    }

    /// The tables of the sizes that are too small or not set.
    private var sizesCard: Card {
        let period = plannedMonths > 0 ? SizeSections.span(plannedMonths) : "this workload"
        let sizes = SizeSections(result: result).sizes
        // Don't suggest a memory limit that is below the memory request suggested for next year.
        let requests = (sizes + outgrownSizes).filter { $0.resource == "memory.request" }
        let largestRequest = requests.map { max($0.needed, $0.today ?? 0) }.max() ?? 0
        let unset = sizes.filter { $0.today == nil && ($0.resource != "memory.limit" || $0.needed >= largestRequest) }
        var parts = [table(of: undersized + unset, "for \(period)", "needed")]
        if case .table(let cures)? = SizeSections(result: result).cures.blocks.first {
            parts.insert(Markup.table(cures), at: 0)
        } else if let span = GrowthChart(result).curves.first?.last.months {
            parts.insert(table(of: outgrownSizes, "for \(SizeSections.span(span))", "at least"), at: 0)
        }
        if result.sizes != nil, parts.allSatisfy(\.isEmpty) {
            parts = [Markup.text("p", "No size has to be raised for \(period).")]
        } else if !parts.allSatisfy(\.isEmpty) {
            parts.append(Markup.note("Each size is for one server or worker. \"Whole cluster\" is the sum to add."))
        }
        if plannedMonths == 0 {
            parts.append(Markup.note("For a year's sizes with a safety margin, add --in 12months."))
        }
        return Card("Sizes to raise or set", width: .half, parts)
    }

    /// Without `--in`, the sizes that are too small by the end of the growth chart. They have no safety margin, so they
    /// are lower bounds.
    private var outgrownSizes: [ResourceSize] {
        guard plannedMonths == 0 else { return [] }
        let curves = GrowthChart(result).curves.filter { $0.size.unit == .bytes && $0.last.limit == $0.size.today }
        let sizes = curves.map { curve in
            var size = curve.size
            size.needed = (curve.last.use / Self.mebibyte).rounded(.up) * Self.mebibyte
            return size
        }
        return sizes.filter(\.isShort)
    }

    private func table(of sizes: [ResourceSize], _ title: String, _ neededHeader: String) -> String {
        let rows = sizes.map { size in
            let today = size.today.map { Self.text($0, size.unit) } ?? "-"
            return [size.name, today, Self.text(size.needed, size.unit), addition(for: size)]
        }
        return Markup.table(Report.Table(header: [title, "today", neededHeader, "whole cluster"], rows: rows))
    }

    /// Bytes are in binary units even if the manifest says `200M`, so that the figures of a row can be compared.
    private static func text(_ value: Double, _ unit: ResourceSize.Unit) -> String {
        let needsRounding = unit == .bytes && value.truncatingRemainder(dividingBy: mebibyte) != 0
        return needsRounding ? KubernetesUnits.approximate(value) : KubernetesUnits.text(value, unit)
    }

    /// The amount that the whole cluster needs in addition, with the servers and workers that it will then have.
    private func addition(for size: ResourceSize) -> String {
        if ["maxmemory", "repl-backlog-size", "replica-buffer"].contains(size.resource) { return "a setting" }
        guard let today = size.today else { return "-" }
        if size.unit == .count { return "+\(KubernetesUnits.text(size.needed - today, .count))" }
        let isWorker = size.resource.hasPrefix("worker.")
        let countResource = isWorker ? "workers" : "shards"
        let countToday = isWorker ? result.workers.count : result.servers.count
        let raisedCount = undersized.first { $0.resource == countResource }
        let countFactor = raisedCount.map { $0.needed / max(1, $0.today ?? 1) } ?? 1
        let added = (size.needed * countFactor - today) * Double(countToday)
        return "+" + (size.unit == .bytes ? KubernetesUnits.approximate(added) : "\(Digits.shortest(added, 2)) cores")
    }
}
