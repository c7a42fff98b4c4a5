import Documents
import Wording

/// A tornado chart of the assumptions that affect the answer most. It shows the change of the mean downtime when each
/// is lowered and raised, largest first.
struct Tornado {
    let sensitivity: SensitivityTable

    /// The number of assumptions shown. The rest have smaller effects.
    private static let maxChartRows = 12

    private struct Setting {
        var name: String
        /// The change of the mean downtime, in seconds, with the lower value; nil if that was not simulated.
        var low: Chart.Bar?
        /// The same with the higher value.
        var high: Chart.Bar?
        var cells: [String]
    }

    private var settings: [Setting] {
        sensitivity.settings.map { setting in
            Setting(
                name: setting.setting, low: bar(setting.low), high: bar(setting.high),
                cells: [setting.setting, setting.value] + cells(setting.low) + cells(setting.high))
        }
    }

    private func bar(_ effect: SensitivityTable.Effect?) -> Chart.Bar? {
        Chart.Bar(effect?.difference, within: effect?.interval, scale: 1e-3)
    }

    private func cells(_ effect: SensitivityTable.Effect?) -> [String] {
        guard let effect, let difference = effect.difference else { return ["-", "-"] }
        return [effect.value, Amounts.change(difference, effect.interval)]
    }

    var figure: Report.Picture? {
        let settings = settings
        let drawn = Array(settings.prefix(Tornado.maxChartRows))
        guard !drawn.isEmpty else { return nil }
        var loweredBoxes: [Chart.Box] = []
        var raisedBoxes: [Chart.Box] = []
        var intervals: [Chart.Bar] = []
        for (index, setting) in drawn.enumerated() {
            let row = Double(drawn.count - index)
            for (bar, isHigh) in [(setting.low, false), (setting.high, true)] {
                guard var bar else { continue }
                // Both bars may be on the same side of zero, so each gets half of the row.
                let barHeight = 0.32
                let y = isHigh ? row...(row + barHeight) : (row - barHeight)...row
                let box = Chart.Box(x: min(0, bar.value)...max(0, bar.value), y: y)
                if isHigh { raisedBoxes.append(box) } else { loweredBoxes.append(box) }
                bar.at = (y.lowerBound + y.upperBound) / 2
                intervals.append(bar)
            }
        }
        return Report.Picture(
            title: "Effect of each estimate on the mean downtime",
            description: "The largest effect is first. \(largestEffectSentence(settings))",
            chart: .rows(
                drawn.reversed().map { Tornado.short($0.name) }, x: Chart.Axis("change in mean downtime, s"),
                marks: [
                    .boxes(loweredBoxes, .first, faint: false, name: "half, or boolean flipped"),
                    .boxes(raisedBoxes, .second, faint: false, name: "double"),
                    .horizontalBars(intervals, .text, name: "95 % intervals"),
                ]),
            numbers: Report.Table(
                header: ["Estimate", "value", "lower", "changes the mean by", "higher", "changes the mean by"],
                rows: settings.map(\.cells), left: [0, 1, 2, 4]), textFallback: textFallback)
    }

    /// The number of rows in the text version.
    private static let maxTextRows = 5

    private var textFallback: [Report.Block] {
        let rows = sensitivity.settings.prefix(Tornado.maxTextRows).map { setting in
            [setting.setting]
                + [setting.low, setting.high].flatMap { effect -> [String] in
                    guard let effect, let change = effect.difference else { return ["", ""] }
                    return [effect.value, (change < 0 ? "-" : "+") + Amounts.duration(change.magnitude)]
                }
        }
        let count = Phrase.count(sensitivity.replications, "run")
        return [
            .line(
                lead: "Estimates that affect the mean downtime most",
                " (one at a time, in \(count) with the same "
                    + "random numbers)"),
            .table([], rows, left: [0, 1, 3]),
        ]
    }

    /// Removes the prefix that all names share.
    private static func short(_ name: String) -> String {
        name.hasPrefix("environment.") ? String(name.dropFirst("environment.".count)) : name
    }

    private func largestEffectSentence(_ settings: [Setting]) -> String {
        guard let first = settings.first else { return "" }
        let ends = [first.low, first.high].compactMap(\.self)
        guard let largest = ends.max(by: { $0.value.magnitude < $1.value.magnitude }) else { return "" }
        let intervalIncludesZero = largest.low <= 0 && largest.high >= 0
        if intervalIncludesZero { return "No estimate has a significant effect." }
        let change = Amounts.duration(largest.value.magnitude * 1e3)
        return "\(first.name) has the largest effect: \(change) \(largest.value > 0 ? "longer" : "shorter")."
    }
}
