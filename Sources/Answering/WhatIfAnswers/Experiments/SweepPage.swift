package import Documents
import Wording

/// Alternatives side by side (`rehearse.sweep/v1`) as a report: a chart for each statistic.
///
/// A factor is a setting that the sweep varies, and an alternative is one combination of their values. Each is compared
/// with the baseline alternative. A `name` parameter is the name of a statistic.
struct SweepPage {
    private typealias Alternative = SweepTable.Alternative

    let result: SweepTable

    private var alternatives: [Alternative] { result.alternatives }
    private var factors: [String] { result.vary.keys }

    /// Each statistic has a one-sentence answer. This many are joined into the report's first line.
    private static let headlineAnswerCount = 2

    var screen: [Report.Section] {
        let tables: [Report.Section] = statistics.map { Report.Section($0, numbers($0, withIntervals: false)) }
        return frame.text(around: tables)
    }

    var report: Report {
        var report: Report = frame
        report.sections += statistics.map(section)
        return report.headed(by: result.dashboard(for: report)).interrupted(if: !result.complete)
    }

    /// The report without the statistics' sections.
    private var frame: Report {
        let title = "\(result.model): \(result.scenario)"
        let answers = statistics.map(answer)
        var report = Report(
            title: "\(title), by \(varied)", question: result.question,
            answer: [answers.prefix(SweepPage.headlineAnswerCount).joined(separator: " ")] + meanings
                + answers.dropFirst(SweepPage.headlineAnswerCount))
        if answers.isEmpty { report.answer = ["The result contains no statistics."] }
        if !result.complete { report.answer.append("The sweep was stopped. These alternatives are complete.") }
        Envelope(result.header, result.provenance, seed: result.seed, engine: result.engine, settings: result.set).fill(
            &report)
        let verdicts = VerdictTable.sections(
            alternatives.flatMap { alternative in
                alternative.expectations.map {
                    [fullName(alternative)] + VerdictTable.cells($0)
                }
            })
        report.opening = verdicts.opening + [heading]
        report.opensWithSettings = true
        report.sections = verdicts.sections
        report.closing = alternatives.compactMap { alternative in
            alternative.precision.map { precision in
                let replications = alternative.replications
                let phrase = StatisticValue.precision(precision, replications: replications)
                return .line("\(fullName(alternative)): \(phrase)")
            }
        }
        return report
    }

    private var baseline: String { result.baseline }

    /// The heading, which says how the alternatives are compared.
    private var heading: Report.Section {
        let counts = alternatives.map { $0.replications }
        let fewestRuns = counts.min() ?? 0
        let mostRuns = counts.max() ?? 0
        let runsText =
            fewestRuns == mostRuns
            ? "\(Phrase.count(mostRuns, "run")) each"
            : "\(Digits.grouped(fewestRuns)) to \(Phrase.count(mostRuns, "run"))"
        var blocks: [Report.Block] = [
            .line(
                "\(Phrase.count(alternatives.count, "alternative")), \(runsText), "
                    + "seed \(result.seed), \(result.engine)"),
            .paragraph(result.question),
        ]
        if !result.set.isEmpty { blocks.append(.line("With " + result.set.joined(separator: ", "))) }
        blocks.append(
            .line("Differences from \(baseline) compare runs with the same random numbers, and have 95 % intervals."))
        return Report.Section("\(result.model), \(result.scenario): " + factors.joined(separator: " and "), blocks)
    }

    /// The name that `--baseline` accepts.
    private func fullName(_ alternative: Alternative) -> String {
        settings(alternative).map { "\($0.key)=\($0.value)" }.joined(separator: ", ")
    }

    private func numbers(_ name: String, withIntervals: Bool) -> [Report.Block] {
        factors.count == 2 && result.complete ? grid(name, withIntervals: withIntervals) : [.table(table(name))]
    }

    private func section(_ name: String) -> Report.Section {
        let figure = figure(name, textFallback: numbers(name, withIntervals: true))?.undrawn(if: !result.varies(name))
        return Report.Section(StatisticText(name).title, [figure.map(Report.Block.figure) ?? .table(table(name))])
            .prominent(if: name == result.leadingStatistic)
    }

    /// The names of the varied settings as a list, such as "servers and load".
    private var varied: String {
        let names = factors.map(SweepPage.short)
        guard let last = names.last, names.count > 1 else { return names.first ?? "nothing" }
        return "\(names.dropLast().joined(separator: ", ")) and \(last)"
    }

    private var statistics: [String] { alternatives.first?.statistics.keys ?? [] }

    /// An explanation of the varied settings; empty if their names are clear.
    private var meanings: [String] {
        let meanings = factors.compactMap { key in meaning(of: key).map { "\(SweepPage.short(key)) (\($0))" } }
        return meanings.isEmpty ? [] : ["Varied: \(meanings.joined(separator: ", "))."]
    }

    private func meaning(of key: String) -> String? { result.meanings[key].flatMap(\.self) }

    // MARK: Names

    /// Shortens `scenario.for` to "for".
    private static func short(_ key: String) -> String {
        for section in ["scenario.", "environment."] where key.hasPrefix(section) {
            return String(key.dropFirst(section.count))
        }
        return key
    }

    private func settings(_ alternative: Alternative) -> [(key: String, value: String)] {
        alternative.set.entries
    }

    private func name(_ settings: [(key: String, value: String)]) -> String {
        settings.map { "\(SweepPage.short($0.key))=\($0.value)" }.joined(separator: ", ")
    }

    // MARK: The answer

    private func statistic(_ name: String, of alternative: Alternative) -> StatisticValue {
        let statistic = alternative.statistics[name]
        return StatisticValue(statistic, unit: statistic?.unit ?? .count)
    }

    /// The largest value and the settings that produce it, and the settings for which the value is 0.
    private func answer(_ name: String) -> String {
        let text = StatisticText(name)
        let values = alternatives.map { statistic(name, of: $0) }
        let numbers = values.map(\.number)
        guard let largestIndex = numbers.indices.max(by: { numbers[$0] < numbers[$1] }) else {
            return "\(name) is unknown."
        }
        let largest = values[largestIndex]
        if largest.number == 0 {
            let highest = values.compactMap { $0.ends?.high }.max() ?? 0
            let bound = highest > 0 ? " (95 %: at most \(largest.unit.phrase(highest)))" : ""
            return "\(text.none.capitalizedFirst) in any of these cases\(bound)."
        }
        let value = largest.number.isFinite ? largest.value : "longer than was simulated"
        let interval = largest.ends.map { _ in "95 %: \(largest.interval)" }
        if Set(numbers).count == 1 {
            let valueWithInterval = interval.map { "\(value) (\($0))" } ?? value
            return "\(text.some(valueWithInterval).capitalizedFirst) in every case."
        }
        let label = [self.name(settings(alternatives[largestIndex])), interval].compactMap(\.self).joined(
            separator: "; ")
        let settingsWithZero = zeroSettings(numbers)
        return "\(text.some("up to \(value)").capitalizedFirst) (\(label))"
            + (settingsWithZero.isEmpty
                ? "" : ", and not at all with \(settingsWithZero.joined(separator: " or with "))") + "."
    }

    /// Settings for which the value is 0 regardless of the other settings: `load=0`, `for=2s, 5s`.
    private func zeroSettings(_ values: [Double]) -> [String] {
        guard values.contains(0) else { return [] }
        return result.vary.entries.compactMap { factor, list in
            let alwaysZero = list.filter { value in
                alternatives.indices.allSatisfy { index in
                    values[index] == 0
                        || !settings(alternatives[index]).contains { $0.key == factor && $0.value == value }
                }
            }
            return alwaysZero.isEmpty ? nil : "\(SweepPage.short(factor))=\(alwaysZero.joined(separator: ", "))"
        }
    }

    /// One row per alternative.
    private func table(_ name: String) -> Report.Table {
        let rows = alternatives.map { alternative -> [String] in
            let value = statistic(name, of: alternative)
            let isBaseline = fullName(alternative) == baseline
            return settings(alternative).map(\.value) + [
                value.value, value.interval,
                isBaseline ? "-" : StatisticValue.difference(alternative.statistics[name]?.difference, value.unit),
            ]
        }
        let columns = factors.count
        return Report.Table(
            header: factors + ["value", "95 %", "vs. \(baseline)"], rows: rows,
            left: Set(0..<columns).union([columns + 1, columns + 2]))
    }

    /// A grid with the first factor as rows and the second as columns.
    private func grid(_ name: String, withIntervals: Bool) -> [Report.Block] {
        let rowValues = result.vary.values[0]
        let columnValues = result.vary.values[1]
        var hasMarkedCell = false
        let rows = rowValues.enumerated().map { row, value in
            [value]
                + columnValues.indices.map { column in
                    let index = row * columnValues.count + column
                    guard alternatives.indices.contains(index) else { return "-" }
                    let cell = statistic(name, of: alternatives[index])
                    let isLikeBaseline =
                        fullName(alternatives[index]) != baseline
                        && alternatives[index].statistics[name]?.difference?.visible == false
                    hasMarkedCell = hasMarkedCell || isLikeBaseline
                    return (isLikeBaseline ? "~ " : "") + cell.value + (withIntervals ? " (\(cell.interval))" : "")
                }
        }
        return [
            .line("Rows: \(factors[0]). Columns: \(factors[1])."),
            .table([""] + columnValues, rows),
        ] + (hasMarkedCell ? [.line("~ no visible difference from \(baseline)")] : [])
    }

    // MARK: Charts

    private struct Row {
        var settings: [(key: String, value: String)]
        var bar: Chart.Bar
    }

    /// Curves over a numeric factor, one for each setting of the other factors, or else a row for each alternative.
    private func figure(_ name: String, textFallback: [Report.Block]) -> Report.Picture? {
        guard let unit = alternatives.first?.statistics[name]?.unit else { return nil }
        let (scale, label): (Double, String) =
            switch unit {
            case .ms: (1e-3, "time, s")
            case .share: (100, "% of runs")
            case .count: (1, "per run")
            }
        let points = alternatives.compactMap { alternative -> Row? in
            let bar = alternative.statistics[name].flatMap { Chart.Bar($0, scale: scale) }
            return bar.map { Row(settings: settings(alternative), bar: $0) }
        }
        guard points.count > 1 else { return nil }
        let text = StatisticText(name)
        let valueAxis = Chart.Axis(label, low: 0)
        return Report.Picture(
            title: text.title, description: "With 95 % intervals. \(answer(name))",
            chart: SweepCurves(points.map { ($0.settings, $0.bar) }, name: SweepPage.short, meaning: meaning)?
                .chart(valueAxis)
                ?? rows(points, valueAxis),
            numbers: table(name), textFallback: textFallback)
    }

    private func rows(_ points: [Row], _ valueAxis: Chart.Axis) -> Chart {
        let maxRows = 30
        return .horizontal(points.prefix(maxRows).reversed().map { (name($0.settings), $0.bar) }, axis: valueAxis)
    }
}

extension SweepTable: Reportable {
    package var document: Document {
        let page = SweepPage(result: self)
        return Document(screen: page.screen, report: page.report)
    }
}

extension SweepTable {
    /// Whether a statistic differs between the alternatives. One that does not gets no chart.
    func varies(_ statistic: String) -> Bool { Set(alternatives.map { $0.statistics[statistic]?.value }).count > 1 }

    /// The statistic with which the page opens: one that differs visibly, and preferably a duration.
    var leadingStatistic: String? {
        let names = alternatives.first?.statistics.keys ?? []
        let visible = names.filter { name in
            alternatives.contains { $0.statistics[name]?.difference?.visible == true }
        }
        let duration = visible.first { alternatives.first?.statistics[$0]?.unit == .ms }
        let byPreference = [duration, visible.first, names.first(where: varies), names.first]
        return byPreference.compactMap(\.self).first
    }

    package func dashboard(for report: Report) -> Dashboard {
        let expectations = alternatives.flatMap(\.expectations)
        let names = alternatives.first?.statistics.keys ?? []
        let varyingFirst = names.filter(varies) + names.filter { !varies($0) }
        let maxTiles = 4
        let tiles = varyingFirst.prefix(maxTiles).map { name in
            Tile(range(of: name), StatisticText(name).title + (varies(name) ? "" : ", in all alternatives"))
        }
        let tone: Tone = expectations.map { Tone($0.verdict) }.max() ?? .neutral
        var dashboard = Dashboard(statement: report.answer[0], tone: tone, tiles: tiles)
        dashboard.explanation.append(expectations.summary ?? question)
        return dashboard.depending(on: header.roles)
    }

    /// The lowest and highest value of a statistic across the alternatives, as text.
    private func range(of name: String) -> String {
        let values = alternatives.compactMap { $0.statistics[name] }.map { StatisticValue($0, unit: $0.unit) }
            .sorted { $0.number < $1.number }
        guard let low = values.first, let high = values.last else { return "unknown" }
        return low.number == high.number ? low.value : low.unit.phrase(low: low.number, high: high.number)
    }
}
