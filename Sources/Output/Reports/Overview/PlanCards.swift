import Results
import Wording

/// The steps of an overview's plan, beside their result.
struct PlanCards {
    let cluster: ClusterOverview
    let result: OverviewResult

    var cards: [Card] {
        guard let plan = cluster.plan, !cluster.fixes.isEmpty else {
            let remarks = cluster.planNotes.map { Markup.text("p", $0) }
            return [Card("Plan", [Self.steps(cluster.fixes)] + remarks + nextCommand)]
        }
        let remarks = Markup.folded("Notes on the plan", plan.remarks.map { Markup.text("p", $0) })
        return [Card("Plan", width: .twoThirds, [Self.steps(cluster.fixes)] + nextCommand + [remarks]), outcome(plan)]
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

    private var nextCommand: [String] {
        guard !cluster.fixes.isEmpty else {
            guard let gateCommand = cluster.keepGreen else { return [] }
            return [Markup.text("p", "To catch regressions, run this in CI:"), Markup.code([gateCommand])]
        }
        guard result.patch == nil else { return [Markup.note(OverviewAnswer.whereFilesAre(result.patch))] }
        return [Markup.note("To write the plan as files:"), Markup.code(["\(result.command) --patch fix"])]
    }

    private func outcome(_ plan: PlanSummary) -> Card {
        let worstLeft = plan.left.map { Tone($0.status) }.max() ?? .unknown
        let tone = plan.meetsGoal ? .ok : max(worstLeft, .close)
        var parts: [String] = []
        if let before = cluster.year, let after = plan.year {
            let rows = [
                BarChart.Row("Today", minutes: before.downtimeMinutes, tone: .unknown),
                BarChart.Row("After the plan", minutes: after.downtimeMinutes, tone: .neutral),
            ]
            let note = "Write downtime in a year. Availability would be \(YearFormat.availability(after.availability))."
            parts = [BarChart(rows: rows, note: note).markup]
        }
        let sentence = plan.outcome(yearBefore: nil, hasSteps: true) ?? ""
        parts.append(plan.meetsGoal ? tone.line("OK", sentence) : Markup.text("p", sentence))
        parts += plan.leftByStatus.map { Markup.statusLine($0.status, $0.finding) }
        return Card("After the plan", width: .third, parts)
    }
}
