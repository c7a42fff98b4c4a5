import Results
import Wording

/// The answer of `capacity` on one screen: the verdict, the order, the next limits, one alternative, the assumptions.
struct CapacityScreen {
    let result: CapacityResult
    let order: CapacityOrder
    /// The sentence on today's workload.
    let workload: String

    /// A labelled statement. If the screen is full, those of the lowest priority are left to `-o wide`.
    private typealias Item = (priority: Int, text: String?)

    private static let maxLines: Int = 30
    /// The width to which a terminal of 110 columns wraps an item, at the least.
    private static let width: Int = 104

    private var calendar: PlanCalendar { PlanCalendar(result) }
    private var option: CapacityCure? { result.cures?.first ?? order.smaller }

    /// The sentences that qualify the verdict. They are listed below the order.
    private var caveats: [String] { (result.summary?.caveats ?? []).filter { result.verdict.contains(" \($0)") } }
    private var verdict: String { caveats.reduce(result.verdict) { $0.replacing(" \($1)", with: "") } }

    func fill(_ report: inout Report) {
        let rows: [[String]] = option.map { OptionText(option: $0, result: result).changes } ?? []
        let above: [String] = [verdict, order.summary, report.settingsLine, result.header.roles?.notice]
            .compactMap(\.self)
        // The title, the closing line, and the blank lines.
        var room: Int = Self.maxLines - above.map(Self.lines).reduce(rows.count + 7 + report.notice.count, +)
        let items: [Item] = items
        var shown: Set<Int> = []
        for index in items.indices.sorted(by: { items[$0].priority > items[$1].priority }) {
            guard let lines = items[index].text.map(Self.lines), lines <= room || items[index].priority == .max else {
                continue
            }
            room -= lines
            shown.insert(index)
        }
        let table: [Report.Block] = rows.isEmpty ? [] : [.table(["size", "today", "", "new"], rows, left: [0, 2, 3])]
        report.opening = [
            Report.Section(report.title, [.paragraph(verdict), .paragraph(order.summary)] + table)
        ]
        report.sections = [Report.Section("", [.list(shown.sorted().compactMap { items[$0].text })], isPlain: true)]
        report.change = []
        report.closing = [.line(patchHint + "Use -o wide for all sizes, limits and options.")]
    }

    private static func lines(_ text: String) -> Int { Phrase.wrapped(text, width: width, hanging: 0).count }

    private var items: [Item] {
        let cache: [String] = (result.cache?.allSentences ?? []).filter { !result.verdict.contains($0) }
        let arguments: String? = option.flatMap { OptionText(option: $0, result: result).arguments }
        var items: [Item] = (order.cautions ?? []).map { (.max, $0) }
        if !caveats.isEmpty { items.append((.max, caveats.joined(separator: " "))) }
        items += [(3, arguments.map { "To try it: \($0)" }), (5, alternative), (6, nextLimits), (.max, failures)]
        items += cache.map { (result.cache?.hitRate?.sentences.contains($0) == true ? 8 : 2, $0) }
        // A workload that has grown since it was written down may be the cause of the verdict.
        let hasOutgrown: Bool = result.demand.grownSince != nil && result.fits == false
        return items + [(hasOutgrown ? 7 : 2, workload), (4, assumptions)]
    }

    private var patchHint: String {
        switch order.outcome {
        case .needed: result.patch == nil ? "To write the plan, add --patch fix. " : ""
        case .later: result.cache == nil ? "To write the plan, add --in 12months --patch fix. " : ""
        case .nothingNeeded, .nothingHelps: ""
        }
    }

    private var alternative: String? {
        // A purchase that holds no more than the free setting does is no alternative.
        let free: Double? = order.deferral?.months == nil ? order.deferral?.headroomPercent : nil
        let others: ArraySlice<CapacityCure> = (result.cures ?? []).dropFirst()
        guard let other = others.first(where: { $0.headroomPercent ?? .infinity > free ?? -1 }) else { return nil }
        let facts: [String?] = [
            other.months.map { "lasts \(calendar.until($0))" },
            other.headroomPercent.map { "margin \(Phrase.amount($0.rounded())) %" },
            OptionText(option: other, result: result).cost,
            other.slowerEvents.map { "more downtime in \(Phrase.list($0))" },
        ]
        let known: String = facts.compactMap(\.self).joined(separator: "; ")
        return "Alternative: \(other.order)\(known.isEmpty ? "" : " (\(known))")."
    }

    private var nextLimits: String? {
        let texts: [String] = result.distinctLimits.filter { $0.kind != .eviction }.prefix(4).map { limit in
            let estimate: String =
                limit.months.map(calendar.when) ?? "at \(Phrase.factor(limit.factor ?? 1))x this workload"
            let when: String = limit.undecided == true ? "is undecided" : estimate
            return "\(limit.subject.replacing(/\s\((?!if )[a-zA-Z0-9 ]+\)$|,.*/, with: "")) \(when)"
        }
        return texts.isEmpty ? nil : "Next limits of today's cluster: \(texts.joined(separator: "; "))."
    }

    /// The events that fail today, and the first one that fails before a limit is reached.
    private var failures: String? {
        let firstLimit: Double = result.limits.filter { $0.kind == .hard }.compactMap(\.factor).min() ?? .infinity
        let early: [EventLimit] = (result.breakingPoints ?? []).filter { $0.factor ?? .infinity < 0.9 * firstLimit }
        let sentences: [String] = BreakingPointSection(Array(early.prefix(1)), failing: result.failingEvents).sentences
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    private var assumptions: String? {
        guard let option else { return nil }
        var clauses: [String] = ["a margin of \(Digits.shortest(order.headroom * 100, 1)) % (demand.headroom)"]
        if order.months ?? 0 > 0, order.leadTime == 0 { clauses.append("no time for a delivery (demand.leadTime)") }
        if order.months ?? 0 > 0, result.history != nil { clauses.append("the early end of the history's forecast") }
        let thread: CapacityLimit? = result.limits.first { $0.name == "cpu.thread" }
        if let factor = thread?.factor, let low = thread?.interval?.low, factor < 4, low > 0, low < 0.6 * factor {
            clauses.append(
                "a server speed that may be off by a factor of \(Digits.shortest(factor / low, 1)) (--from measures it)"
            )
        }
        return "The order assumes \(Phrase.list(clauses))."
            + (option.holdsWithoutZone == false ? " It does not cover the loss of a zone." : "")
    }
}
