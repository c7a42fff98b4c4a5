import Documents
import Wording

/// The result of `what-if` as a page: the answer, one chart of all events, and one for each other figure that changes.
struct WhatIfPage {
    let result: DiffResult

    private var comparisons: [ComparisonNotes] { result.clusters.byName.map(ComparisonNotes.init) }

    var report: Report {
        let names = Phrase.list(result.clusters.byName.map { $0[0].name })
        let question = result.new.isEmpty ? "What happens today?" : "What if \(result.new)?"
        var report = Report(title: "\(names): what if", question: question, answer: [result.answer])
        Envelope(
            version: result.version, roles: result.roles, command: result.command, seed: result.seed,
            replications: result.replications, provenance: result.basis.provenance(command: result.command)
        ).fill(&report)
        report.sections = comparisons.flatMap(sections)
        report.dashboards = comparisons.map(dashboard)
        return report
    }

    private func sections(_ notes: ComparisonNotes) -> [Report.Section] {
        let name: String = notes.clusters[0].name
        guard !notes.table.allRows.isEmpty else { return [] }
        let remarks: [String] =
            notes.explanations + notes.details + notes.findings(isFull: true) + notes.caveats
            + [notes.assumed, notes.fix].compactMap(\.self)
        let legend: [Report.Block] = notes.table.legend.map { [.paragraph($0)] } ?? []
        return [
            Report.Section("All figures of \(name)", [.table(notes.table.table(of: notes.table.allRows))] + legend),
            Report.Section("All causes and remarks", remarks.map { .paragraph($0) }),
        ].filter { !$0.isEmpty }
    }

    private func dashboard(_ notes: ComparisonNotes) -> Dashboard {
        let table: ComparisonTable = notes.table
        let events: [BarChart.Row] = table.allRows.filter { $0.first.kind == .event }.flatMap {
            bars(of: $0, in: table)
        }
        let note: String = "All bars have the same scale. A hatched bar is an event that the cluster does not survive."
        let others: [Report.Section] = table.mainRows.filter {
            $0.differs && ![.event, .goal, .limit, .resource].contains($0.first.kind)
        }.map {
            Report.Section(
                $0.first.words.capitalizedFirst, width: .half, [.bars(BarChart(rows: bars(of: $0, in: table)))])
        }
        let cards: [Report.Section] =
            [Report.Section("Median downtime", [.bars(BarChart(rows: events, note: note))])] + others
        return Dashboard(WhatIfAnswer(result: result, notes: notes).answer, tone: tone, cards: cards)
            .gated(by: result.gate?.conditions)
    }

    /// A comparison is never green: that nothing gets worse does not make a cluster healthy.
    private var tone: Tone {
        if result.clusters.allSatisfy({ $0.askedEvents.contains { $0.after.isDown == true } }) { return .down }
        if result.conditions.contains(where: { $0.verdict == .failed }) { return .warn }
        return result.conditions.contains { $0.verdict == .undecided } ? .unknown : .neutral
    }

    /// One bar for each column, or one for all if the figure does not change.
    private func bars(of row: ComparisonTable.Row, in table: ComparisonTable) -> [BarChart.Row] {
        let verdicts = [nil] + row.figures.map { $0?.verdict }
        let cells: [DiffResult.Figure.Cell?] = table.cells(of: row)
        let differs: Bool = row.differs || Set(cells.map { $0?.isDown }).count > 1
        return cells.prefix(differs ? cells.count : 1).enumerated().compactMap { index, cell -> BarChart.Row? in
            guard let cell else { return nil }
            let tone: Tone =
                switch verdicts[index] {
                case .worse?: .warn
                case .better?: .ok
                case nil: .neutral
                }
            let column: String = differs || table.hasNoChange ? table.names[index] : "no change"
            let isEvent: Bool = row.first.kind == .event
            return BarChart.Row(
                label: isEvent ? row.first.words : column, value: cell.brief ?? cell.text,
                tone: cell.isDown == true ? .down : tone,
                marks: cell.isDown == true ? [.bar(nil)] : cell.value.map { [.bar($0)] } ?? [],
                detail: isEvent ? column : "")
        }
    }
}
