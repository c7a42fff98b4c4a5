import InputFields
import SavedText
import SystemModel

/// Reads the settings of a workload that say how its history is used.
enum HistorySettingsReader {
    static func read(_ spec: Fields, into demand: inout Demand, _ log: DiagnosticLog) {
        // A growth from --set leaves the source of its amount as it is, but must win over a history.
        for (key, _) in Demand.growingAmounts {
            guard case .option = spec.node[alike: key]?["growth"]?.location else { continue }
            var use = demand.historyUse ?? HistoryUse()
            use.typed.insert("\(key).growth")
            demand.historyUse = use
        }
        guard let node = spec.take("ignoreDays") else { return }
        for element in node.elements ?? [node] {
            let texts = element.text?.split(separator: ",").map(\.trimmed) ?? [""]
            let days = texts.compactMap(Self.days)
            if days.count < max(1, texts.count) {
                log.error(
                    at: element.location, "\(element.displayName) as ignoreDays",
                    "it must list days of the calendar, with the year first",
                    instead: "write 2026-11-27 or 2026-11-27..2026-11-30, or several with commas between them")
            }
            demand.ignoredDays += days.joined()
        }
    }

    /// The days of `DATE` or `FIRST..LAST`; nil for any other text, and for more than ten years.
    private static func days(of text: String) -> [CivilDate]? {
        let ends: [CivilDate?] = text.split(separator: "..", omittingEmptySubsequences: false).map {
            CivilDate($0.trimmed)
        }
        guard (1...2).contains(ends.count), let first = ends[0], let last = ends[ends.count - 1],
            (0...3653).contains(last.days - first.days)
        else { return nil }
        return (first.days...last.days).map(CivilDate.init(days:))
    }
}
