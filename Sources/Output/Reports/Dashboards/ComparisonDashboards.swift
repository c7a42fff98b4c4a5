import Results
import Wording

// The dashboards (the top of a page) of the results that compare versions, models or settings. A difference is
// "visible" if it is larger than sampling noise. The tone `.unknown` is also used for its grey colour.

extension DiffResult {
    var dashboard: Dashboard {
        let regressions = conditions.count { $0.verdict == .failed }
        let undecided = conditions.count { $0.verdict == .undecided }
        let stillDown = clusters.reduce(0.0) { $0 + Double($1.stillDown) }
        let improvements = clusters.flatMap(\.changes).count { $0.verdict == .better }
        var tone: Tone = roles?.notice == nil ? .ok : .unknown
        if regressions > 0 {
            tone = .down
        } else if undecided > 0 || clusters.isEmpty {
            tone = .unknown
        } else if stillDown > 0 {
            tone = .warn
        }
        let tiles = [
            Tile(count: regressions, "regressions", .down), Tile(count: undecided, "undecided points", .unknown),
            Tile(count: improvements, "events get better", .ok),
            Tile(Amounts.grouped(stillDown), "unchanged events are DOWN", stillDown > 0 ? .warn : .unknown),
        ]
        var dashboard = Dashboard(statement: answer, tone: tone, tiles: tiles)
        dashboard.explanation += clusters.compactMap(\.rollout?.summary)
        return dashboard.gated(by: gate?.conditions)
    }
}

extension ModelComparisonResult {
    func dashboard(for report: Report) -> Dashboard {
        let differingCount = scenarios.count { $0.statistics.values.contains { $0.difference?.visible == true } }
        let cards = scenarios.map { scenario in
            let unequal = scenario.statistics.entries.filter { $0.value.first.value != $0.value.second.value }
            let charts = unequal.map { name, statistic in
                let rows = [(first, statistic.first), (second, statistic.second)].map { model, estimate in
                    let tone: Tone = statistic.difference?.visible == true ? .neutral : .unknown
                    let value = StatisticValue(estimate, unit: statistic.unit).value
                    return BarChart.Row(label: model, value: value, tone: tone, marks: [.bar(estimate.value)])
                }
                return Report.Block.bars(BarChart(title: StatisticText(name).title, rows: rows))
            }
            let note = "Equal statistics are left out, and grey bars differ by no more than chance."
            return Report.Section(scenario.scenario, width: .half, charts + [.drawing(Markup.note(note))])
        }
        return Dashboard(
            statement: report.answer.joined(separator: " "), tone: scenarios.isEmpty ? .unknown : .neutral,
            tiles: [
                Tile("\(differences.count)", "settings differ"),
                Tile("\(differingCount) of \(scenarios.count)", "scenarios have different results"),
            ], cards: cards)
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

    func dashboard(for report: Report) -> Dashboard {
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
