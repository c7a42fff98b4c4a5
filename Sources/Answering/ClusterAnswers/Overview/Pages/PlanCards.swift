import Documents
import Indirection
import Wording

/// The steps of an overview's plan, beside their result.
struct PlanCards {
    @Indirect private(set) var cluster: ClusterOverview
    @Indirect private(set) var result: OverviewResult

    var cards: [Report.Section] {
        let text: [Report.Block] = cluster.fixes.flatMap {
            [.paragraph("[\($0.id)] \($0.sentences)"), .code($0.apply)]
        }
        let steps = Report.Block.drawing(Self.steps(cluster.fixes), text: text)
        guard let plan = cluster.plan, !cluster.fixes.isEmpty else {
            return [Report.Section("Plan", [steps] + cluster.planNotes.map { .paragraph($0) } + nextCommand)]
        }
        let remarks = Report.Block.folded("Notes on the plan", cluster.planNotes.map { .paragraph($0) })
        return [Report.Section("Plan", width: .twoThirds, [steps] + nextCommand + [remarks]), outcome(plan)]
    }

    /// One line for each step, which opens to its reasons and commands.
    static func steps(_ fixes: [ClusterOverview.Fix]) -> String {
        let steps = fixes.map { fix in
            let notes = fix.notes.isEmpty ? "" : Markup.text("p", fix.notes.joined(separator: " "))
            let summary = Markup.element("summary", [Markup.escaped(fix.heading), saving(of: fix)])
            let parts = [summary, notes, Markup.code(fix.apply)]
            return Markup.element("li", [Markup.element("details", parts)])
        }
        return Markup.group("ol", class: "fixes", steps)
    }

    private static func saving(of fix: ClusterOverview.Fix) -> String {
        fix.savingClause.map { Markup.text("b", "(\($0))") } ?? ""
    }

    private var nextCommand: [Report.Block] {
        guard !cluster.fixes.isEmpty else {
            return cluster.keepGreen.map { [.paragraph("To catch regressions, run this in CI:"), .code([$0])] } ?? []
        }
        guard result.patch == nil else { return [.note(OverviewAnswer.whereFilesAre(result.patch))] }
        return [.note("To write the plan as files:"), .code(["\(result.command) --patch fix"])]
    }

    private func outcome(_ plan: PlanSummary) -> Report.Section {
        let worstLeft = plan.left.map { Tone($0.status) }.max() ?? .unknown
        let tone = plan.meetsGoal ? .ok : max(worstLeft, .close)
        var parts: [Report.Block] = []
        if let before = cluster.year, let after = plan.year {
            let rows = [
                BarChart.Row("Today", minutes: before.downtimeMinutes, tone: .unknown),
                BarChart.Row("After the plan", minutes: after.downtimeMinutes, tone: .neutral),
            ]
            let note = "Write downtime in a year. Availability would be \(YearFormat.availability(after.availability))."
            parts = [.bars(BarChart(rows: rows, note: note))]
        }
        let sentence = plan.outcome(yearBefore: cluster.year, hasSteps: true) ?? ""
        parts.append(plan.meetsGoal ? .status(tone, label: "OK", sentence) : .paragraph(sentence))
        // The notes on the plan have these risks too, with their reasons.
        parts.append(.drawing(plan.leftByStatus.map { Tone($0.status).line($0.status.label, $0.finding) }.joined()))
        return Report.Section("After the plan", width: .third, parts)
    }
}
