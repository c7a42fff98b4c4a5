import ClusterAnswers
import Documents
import Wording

/// The result of `what-if` as a page: its summary, the layouts, and the charts and figures behind the answer.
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
        for notes in comparisons {
            let (events, others): (Report.Section, [Report.Section]) = (
                eventChart(notes.table), otherCharts(notes.table)
            )
            let (figures, causes): (Report.Section, Report.Section) = (allFigures(notes), remarks(notes))
            let summary = ChoiceSummary(result: result, notes: notes)
            report.sections += notes.table.allRows.isEmpty ? [] : [figures, causes].filter { !$0.isEmpty }
            report.dashboards.append(
                Dashboard(
                    summary.summary, tone: tone, decision: summary.decision, reasons: summary.reasons,
                    answer: WhatIfAnswer(result: result, notes: notes).answer, cards: [events] + others
                ).gated(by: result.gate?.conditions))
            report.questions += [
                Report.Question("Where do the servers run?", layouts(notes)),
                Report.Question("How long do writes stop in each event?", [], details: [events]),
                Report.Question("What else changes?", others, details: [figures]),
                Report.Question("Why?", [], details: [causes]),
            ]
        }
        return report
    }

    private func layouts(_ notes: ComparisonNotes) -> [Report.Section] {
        let names = OptionNames(notes.clusters)
        let today: ClusterOverview.Topology? = notes.table.clusters.first?.alternative?.layoutBefore
        let changed: [DiffResult.Cluster] = notes.table.hasNoChange ? [] : notes.table.clusters
        let all: [(String, ClusterOverview.Topology?)] =
            [("today", today)] + changed.map { (names.name(of: $0), $0.alternative?.layout) }
        return all.compactMap { name, layout in
            layout.map { Report.Section(name.capitalizedFirst, width: .half, [LayoutPicture($0).block]) }
        }
    }

    private func allFigures(_ notes: ComparisonNotes) -> Report.Section {
        let legend: [Report.Block] = notes.table.legend.map { [.paragraph($0)] } ?? []
        let table: [Report.Block] =
            notes.table.allRows.isEmpty ? [] : [.table(notes.table.table(of: notes.table.allRows))]
        return Report.Section("All figures of \(notes.clusters[0].name)", table + legend)
    }

    private func remarks(_ notes: ComparisonNotes) -> Report.Section {
        let remarks: [String] =
            notes.explanations + notes.details + notes.findings(isFull: true) + notes.caveats
            + [notes.assumed, notes.fix].compactMap(\.self)
        return Report.Section("All causes and remarks", remarks.map { .paragraph($0) })
    }

    private func eventChart(_ table: ComparisonTable) -> Report.Section {
        let events: [BarChart.Row] = table.allRows.filter { $0.first.kind == .event }.flatMap {
            bars(of: $0, in: table)
        }
        let note: String = "All bars have the same scale. A hatched bar is an event that the cluster does not survive."
        return Report.Section("Median downtime", [.bars(BarChart(rows: events, note: note))])
    }

    private func otherCharts(_ table: ComparisonTable) -> [Report.Section] {
        table.mainRows.filter { $0.differs && ![.event, .goal, .limit, .resource].contains($0.first.kind) }.map {
            Report.Section(
                $0.first.words.capitalizedFirst, width: .half, [.bars(BarChart(rows: bars(of: $0, in: table)))])
        }
    }

    /// A comparison is never green: that nothing gets worse does not make a cluster healthy.
    private var tone: Tone {
        if result.clusters.allSatisfy({ $0.askedEvents.contains { $0.after.isDown == true } }) { return .down }
        let chosen: [DiffResult.Figure] = result.clusters.filter { $0.alternative?.isChosen == true }.flatMap(\.figures)
        if chosen.contains(where: { $0.kind == .event && $0.after.isDown == true }) { return .warn }
        // Among several alternatives, a bad one is only rejected.
        guard comparisons.allSatisfy({ $0.clusters.count == 1 }) else { return .neutral }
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
                label: isEvent ? EventName.clause(row.first.id) : column, value: cell.brief ?? cell.text,
                tone: cell.isDown == true ? .down : tone,
                marks: cell.isDown == true ? [.bar(nil)] : cell.value.map { [.bar($0)] } ?? [],
                detail: isEvent ? column : "")
        }
    }
}
