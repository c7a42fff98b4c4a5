import Results
import Wording

/// The result of `what-if` as a page: the table, and a chart for each figure that changes.
struct WhatIfPage {
    let result: DiffResult
    let room: Report.Room

    private var comparisons: [ComparisonNotes] { result.clusters.byName.map(ComparisonNotes.init) }

    var report: Report {
        let names = Phrase.list(result.clusters.byName.map { $0[0].name })
        let question = result.new.isEmpty ? "What happens today?" : "What if \(result.new)?"
        var report = Report(title: "\(names): what if", question: question, answer: [result.answer])
        Envelope(
            version: result.version, roles: result.roles, command: result.command, seed: result.seed,
            replications: result.replications, provenance: result.basis.provenance(command: result.command)
        ).fill(&report)
        report.sections = room == .file ? fileSections : comparisons.map { figures($0, titled: "All figures") }
        return report.headed(by: dashboard, in: room)
    }

    /// Markdown has no dashboard, so it needs the gate and the main figures as sections.
    private var fileSections: [Report.Section] {
        var sections: [Report.Section] = []
        if let conditions = result.gate?.conditions, !conditions.isEmpty {
            let lines: [String] = conditions.map {
                "\($0.verdict.rawValue.uppercased()) \($0.id): \($0.found) (allowed: \($0.allowed))"
            }
            sections.append(Report.Section("Gate", [.list(lines)]).onDashboard())
        }
        for notes in comparisons {
            sections.append(figures(notes, titled: "Main figures").onDashboard())
            if let others = otherFigures(notes) { sections.append(others) }
        }
        return sections
    }

    private func figures(_ notes: ComparisonNotes, titled title: String) -> Report.Section {
        let table = notes.table.table(of: room == .wide ? notes.table.allRows : notes.table.mainRows)
        var blocks: [Report.Block] = notes.changes.isEmpty ? [] : [.list(notes.changes)]
        if !table.rows.isEmpty { blocks.append(.table(table)) }
        blocks += remarks(notes).map { .paragraph($0) }
        return Report.Section("\(title) of \(notes.clusters[0].name)", blocks, isPlain: true)
    }

    /// The rows that the dashboard leaves out; nil if it has all.
    private func otherFigures(_ notes: ComparisonNotes) -> Report.Section? {
        let shownIDs = notes.table.mainRows.map(\.first.id)
        let rows = notes.table.allRows.filter { !shownIDs.contains($0.first.id) }
        guard !rows.isEmpty else { return nil }
        return Report.Section(
            "Other figures of \(notes.clusters[0].name)", [.table(notes.table.table(of: rows))], isPlain: true)
    }

    private func remarks(_ notes: ComparisonNotes) -> [String] {
        notes.explanations + [notes.table.legend, notes.unchanged, notes.assumed].compactMap(\.self) + notes.details
            + notes.clusters.flatMap(\.costSentences) + notes.findings(isFull: false) + notes.caveats(with: notes.notes)
            + [notes.fix, notes.nextCommand.map { "Try: \($0)" }].compactMap(\.self)
    }

    private var dashboard: Dashboard {
        let cards = comparisons.flatMap { notes -> [Card] in
            let rows = notes.table.mainRows
            let table = rows.isEmpty ? "" : Markup.table(notes.table.table(of: rows))
            return [Card(notes.clusters[0].name, [table] + remarks(notes).map(Markup.note))]
                + rows.compactMap { chart(of: $0, in: notes.table) }
        }
        // The key figures replace an answer that is too long for a headline, which then follows them.
        let groups = result.clusters.byName
        let figures = groups.count == 1 ? groups[0].keyFigures : nil
        var verdict = result.answer
        var explanation = [figures.map { "\($0)." }].compactMap(\.self).filter { !verdict.contains($0) }
        if result.answer.count > 120 {
            let harm: String? = groups.count == 1 ? groups[0].firstHarm : nil
            let firstFigure: String? = figures?.split(separator: "; ").first.map(String.init)
            verdict =
                [harm, broadImprovement, figures, firstFigure].compactMap(\.self).first { $0.count <= 150 }
                ?? "Today's cluster, and what would change"
            explanation = [result.answer.replacing(" \(verdict).", with: "")]
        }
        explanation += comparisons.flatMap(\.changes).map { "\($0)." }
        return Dashboard(tone: tone, verdict: verdict, explanation: explanation, cards: cards)
            .gated(by: result.gate?.conditions)
    }

    /// A headline for one change that improves several events and worsens none. No single figure sums that up.
    private var broadImprovement: String? {
        guard result.clusters.count == 1, let cluster = result.clusters.first, let label = cluster.alternative?.label,
            cluster.changes.count > 1, cluster.changes.allSatisfy({ $0.verdict == .better }), tone != .unknown
        else { return nil }
        let hasCost: Bool = tone == .warn || (cluster.figures ?? []).contains { $0.verdict == .worse }
        return "With \(label), \(cluster.changes.count) events get better" + (hasCost ? ", but at a cost" : "")
    }

    /// A comparison is never green: that nothing gets worse does not make a cluster healthy.
    private var tone: Tone {
        if result.conditions.contains(where: { $0.verdict == .failed }) { return .warn }
        return result.conditions.contains { $0.verdict == .undecided } ? .unknown : .neutral
    }

    private func chart(of row: ComparisonTable.Row, in table: ComparisonTable) -> Card? {
        guard !table.hasNoChange, row.first.kind != .limit, row.first.kind != .resource else { return nil }
        let verdicts = [nil] + row.figures.map { $0?.verdict }
        let bars = table.cells(of: row).enumerated().compactMap { index, cell -> BarChart.Row? in
            guard let cell else { return nil }
            let tone: Tone =
                switch verdicts[index] {
                case .worse?: .warn
                case .better?: .ok
                case nil: .neutral
                }
            let hasBar = cell.value != nil || cell.isDown == true
            return BarChart.Row(
                label: table.names[index], value: cell.text, tone: cell.isDown == true ? .down : tone,
                marks: hasBar ? [.bar(cell.value)] : [])
        }
        let title = row.first.kind == .event ? "\(row.first.words): median downtime" : row.first.words.capitalizedFirst
        return Card(title, width: .half, [BarChart(rows: bars).markup])
    }
}
