import Documents
import Indirection
import Wording

/// The events of an overview. In HTML, each has its downtime as bars and a run to replay. Other formats get a table.
struct EventBars {
    private typealias Event = ClusterOverview.Event

    @Indirect private(set) var cluster: ClusterOverview
    /// Distinguishes the clusters of one page.
    let id: String

    /// The downtime of a full-width bar, in ms. It is 20 % above the longest median (at least 1 s), so that only a
    /// downtime that never ends fills the width.
    private var scale: Double {
        let times = cluster.events.flatMap { [$0.downtime.p50, $0.fix?.downtime.p50] }.compactMap(\.self)
        return 1.2 * max(times.max() ?? 0, 1000)
    }

    var blocks: [Report.Block] {
        let footnotes: [Report.Block] = cluster.verdictNotes.map { note in
            .status(
                note.isAccepted ? .unknown : note.status, label: note.isAccepted ? "ACCEPTED" : nil,
                "\(note.text.capitalizedFirst).")
        }
        let events = Report.Block.drawing(markup, text: [table, .note(cluster.legend)])
        return [events] + footnotes + cluster.sharedNotes.map { .note("Note on \($0).") }
    }

    /// In HTML, the commands are folded below their events instead.
    var recovery: Report.Section {
        Report.Section("Commands to recover", [.drawing("", text: cluster.eventsByStatus.flatMap(recoveryBlocks))])
    }

    private var table: Report.Block {
        let rows = cluster.eventsByStatus.map { event -> [String] in
            var status = event.accepted == nil ? event.status.label : ClusterOverview.acceptedLabel
            if event.isUndecided { status += " *" }
            let tail: String = event.tailText.isEmpty ? "" : "\(event.tailText) (\(event.downtime.tailName))"
            let figures = [event.downtimeText, tail, event.limitText, event.fixColumn ?? ""]
            return [status, event.words, event.id] + figures + [cluster.explanation(of: event) ?? ""]
        }
        return .table(
            ["", "event", "ID", "downtime, p50", "tail", "limit", "with fix", "notes"], rows, left: [0, 1, 2, 7])
    }

    private func recoveryBlocks(_ event: Event) -> [Report.Block] {
        event.recoverySteps.flatMap { [.paragraph($0.lead), .code($0.commands)] } + [.paragraph(event.then?.risk ?? "")]
    }

    private var markup: String {
        let note =
            "Each bar is the median write downtime, or hatched if the event is not survived. The vertical mark is "
            + "the default limit: 1 s for maintenance, and 3 node timeouts for a failure."
        var needingAttention: [String] = []
        var passed: [String] = []
        for (index, event) in cluster.eventsByStatus.enumerated() {
            let row = row(event, id: "\(id)-\(index)")
            if event.status == .ok, !event.isUndecided { passed.append(row) } else { needingAttention.append(row) }
        }
        let passedList = Markup.group("ul", class: "events", passed)
        let lists = [
            Markup.group("ul", class: "events", needingAttention),
            needingAttention.isEmpty ? passedList : Markup.folded("Events that are OK (\(passed.count))", [passedList]),
        ]
        return ([Markup.note(note)] + lists).joined(separator: "\n")
    }

    private func row(_ event: Event, id: String) -> String {
        let label = event.status == .unknown ? nil : event.label
        let title = [
            event.accepted == nil
                ? Markup.badge(event.status, label: label) : Markup.badge(.unknown, label: "ACCEPTED"),
            Markup.text("b", event.words.capitalizedFirst),
            Markup.text("code", event.id),
        ]
        let undecided = event.isUndecided ? "undecided: with the missing input, it could be worse" : nil
        let clauses = [
            event.limitClause, cluster.explanation(of: event), event.subjectClause(beside: event.words), undecided,
        ]
        .compactMap(\.self)
        let explanation =
            clauses.isEmpty
            ? "" : Markup.text("p", class: "muted", "\(clauses.joined(separator: "; ").capitalizedFirst).")
        let text = Markup.element("div", [Markup.element("p", class: "status", title), explanation])
        let summary = Markup.element("div", class: "event", [text, Markup.element("div", bars(event))])
        return Markup.element("li", [summary, recovery(event), replay(event, id: id)])
    }

    /// The bar of today's downtime and, if a fix helps, the bar after the plan.
    private func bars(_ event: Event) -> [String] {
        let limitFraction = event.limit < scale ? event.limit / scale : nil
        let barFraction = event.ends == .alone ? event.downtime.p50.map { $0 / scale } : nil
        let barToday = bar(
            barFraction, event.status, label: "now",
            value: event.status == .down ? event.outcomeText : event.downtimeText, limit: limitFraction)
        guard let fix = event.fix, let downtimeAfterFix = fix.downtime.p50 else { return [barToday] }
        let status: EventStatus = cluster.statusAfterPlan(of: event)
        let value = "\(EventTime.rounded(downtimeAfterFix)) (fix \(fix.step))"
        let remark: String? = fix.remark.map {
            Markup.text("p", class: "muted", "After the plan (\(status.label)): \($0).")
        }
        return [
            barToday, bar(downtimeAfterFix / scale, status, label: "fixed", value: value, limit: limitFraction), remark,
        ]
        .compactMap(\.self)
    }

    /// - Parameters:
    ///   - fraction: the bar's length, as a fraction of the width; nil for a downtime that does not end by itself.
    ///   - limit: the position of the limit's mark, also as a fraction; nil if it is off the scale.
    private func bar(
        _ fraction: Double?, _ status: EventStatus, label: String, value: String, limit: Double?
    ) -> String {
        let track = BarChart.track([.bar(status == .down ? nil : fraction)] + (limit.map { [.rule($0)] } ?? []))
        return Markup.element(
            "div", class: "bar \(status.rawValue)", [Markup.text("span", label), track, Markup.text("b", value)])
    }

    private func recovery(_ event: Event) -> String {
        guard let action = event.then, !action.commands.isEmpty else { return "" }
        let risk = action.risk.map { Markup.text("p", $0) } ?? ""
        let steps: [String] = event.recoverySteps.map { step in
            Markup.text("p", step.lead) + (step.commands.isEmpty ? "" : Markup.code(step.commands))
        }
        let parts: [String] = [Markup.text("summary", "Commands to recover"), risk] + steps
        return Markup.element("details", parts)
    }

    private func replay(_ event: Event, id: String) -> String {
        guard let example = event.example else { return "" }
        var builder = StoryPlaybackBuilder(example.scene, before: [], story: example.story, horizon: example.horizon)
        let end =
            example.downtime.map { "Downtime in this run: \(EventTime.rounded($0))." } ?? "Writes have not resumed."
        let story = StoryDrawing(playback: builder.playback(end: end), name: id).markup
        let note = cluster.topology?.observed == false ? Markup.note(Envelope.exampleNote) : ""
        return Markup.element(
            "details", class: "replay", [Markup.text("summary", "Replay a typical run"), note + story])
    }
}
