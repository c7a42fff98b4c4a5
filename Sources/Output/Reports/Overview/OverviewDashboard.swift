import Answers
import Wording

/// An overview as the body of an HTML page: verdicts, availability and topology first, then events, fixes and capacity.
package struct OverviewDashboard: Sendable, Equatable {
    let markup: String
    let hasStories: Bool

    init(_ result: OverviewResult) {
        let clusters = result.clusters.map { ClusterDashboard(cluster: $0, result: result).markup }
        markup = clusters.joined(separator: "\n")
        hasStories = result.clusters.contains { $0.events.contains { $0.example != nil } }
    }
}

private struct ClusterDashboard {
    let cluster: ClusterOverview
    let result: OverviewResult

    var markup: String {
        let top = [AvailabilityCard(cluster: cluster).markup, TopologyCard(cluster: cluster).markup]
        let events = EventBars(cluster: cluster, id: "\(result.clusters.firstIndex { $0.name == cluster.name } ?? 0)")
        return Markup.element(
            "div", class: "dashboard",
            [
                heading, unknowns, tiles, gate, Markup.element("div", class: "cards", top),
                section("Events", [events.markup]), section("Problems in the input", problems), section("Plan", fixes),
                section("Capacity", capacity),
                section("Clients", [cluster.applicationNote.map { Markup.text("p", $0) } ?? ""]),
                section("Method", method),
            ])
    }

    private func section(_ title: String, _ parts: [String]) -> String {
        parts.allSatisfy(\.isEmpty) ? "" : Markup.element("section", [Markup.text("h2", title)] + parts)
    }

    // MARK: Verdicts

    private var heading: String {
        Markup.element(
            "header", class: "verdict \(status.rawValue)",
            [
                Markup.text("p", class: "subject", "\(cluster.name): \(cluster.sizeNote)"),
                Markup.text("h1", cluster.headline.capitalizedFirst),
                misses.isEmpty ? "" : Markup.text("p", misses.joined(separator: " ")),
            ])
    }

    private var conditions: [OverviewResult.Condition] {
        (result.gate?.conditions ?? []).filter { $0.cluster == cluster.name }
    }

    /// The worst of the events, the gate and the SLO.
    private var status: ClusterOverview.Status {
        let all = [cluster.status] + conditions.map(\.verdict.status) + [cluster.slo?.status].compactMap(\.self)
        return ClusterOverview.Status.allCases.last(where: all.contains) ?? .unknown
    }

    /// A sentence for each goal that is not met.
    private var misses: [String] {
        let gate = conditions.filter { $0.verdict != .passed }.map { condition in
            "The gate on \(condition.id) \(condition.verdict == .failed ? "failed" : "is undecided")."
        }
        guard let slo = cluster.slo, slo.verdict != .passed else { return gate }
        return gate + ["The SLO of \(slo.summary)."]
    }

    private var unknowns: String {
        let gaps = (cluster.missing ?? []).flatMap { gap in
            let text = "Unknown: \(gap.text).\(gap.command == nil ? "" : " To find out:")"
            return [Markup.text("p", text)] + (gap.command.map { [Markup.code([$0])] } ?? [])
        }
        let roles = [cluster.roles.notice, cluster.roles.survivedOnlyIf?.value].compactMap(\.self)
        let parts = roles.map { Markup.text("p", $0) } + gaps
        return parts.isEmpty ? "" : Markup.element("div", class: "notice unknown", parts)
    }

    private var tiles: String {
        let tiles = cluster.statusCounts.map { status, count in
            Markup.element(
                "li", class: count > 0 ? status.rawValue : "none",
                [Markup.text("b", "\(count) \(status.rawValue.uppercased())"), Markup.text("span", status.meaning)])
        }
        return Markup.element("ul", class: "tiles", tiles)
    }

    private var gate: String {
        let lines = conditions.map { condition in
            let text = "\(condition.id): \(condition.found) (allowed: \(condition.allowed))"
            return Markup.statusLine(condition.verdict.status, label: condition.verdict.rawValue.uppercased(), text)
        }
        return section("Gate", lines)
    }

    // MARK: Fixes and capacity

    private var problems: [String] {
        guard let problems = cluster.problems else { return [] }
        let items = problems.map { Markup.text("li", $0) }
        return [Markup.element("ul", items), Markup.text("p", class: "muted", "rehearse check explains each of them.")]
    }

    private var fixes: [String] {
        let remarks = cluster.planNotes.map { Markup.text("p", $0) }
        let gate = cluster.keepGreen.map { [Markup.text("p", "To keep it so, run this in CI:"), Markup.code([$0])] }
        guard !cluster.fixes.isEmpty else { return remarks + (gate ?? []) }
        let steps = cluster.fixes.map { fix in
            let notes = fix.notes.isEmpty ? "" : Markup.text("p", fix.notes.joined(separator: " "))
            return Markup.element("li", [Markup.text("b", fix.heading), notes, Self.foldedIfLong(fix.apply)])
        }
        let files =
            result.patch == nil
            ? [Markup.text("p", "To write the plan as files:"), Markup.code(["\(result.command) --patch fix"])]
            : [Markup.text("p", OverviewScreen.whereFilesAre(result.patch))]
        return [Markup.element("ol", class: "fixes", steps)] + remarks + files
    }

    private static func foldedIfLong(_ lines: [String]) -> String {
        guard lines.count > 8 else { return Markup.code(lines) }
        return Markup.element(
            "details", [Markup.text("summary", "The change (\(lines.count) lines)"), Markup.code(lines)])
    }

    private var capacity: [String] {
        guard let limits = cluster.limits, !limits.isEmpty else {
            return [Markup.statusLine(cluster.growthNote.status, cluster.growthNote.text.capitalizedFirst)]
        }
        let rows = limits.map { limit in
            let bar = Markup.bar(1 / (limit.factor ?? 1), limit.status, label: "", value: "")
            return Markup.element("li", [Markup.text("p", "The \(limit.what): reached \(limit.distance)"), bar])
        }
        let note = "Each bar is today's workload as a part of the workload that reaches the limit."
        return cluster.loadNotes.map { Markup.text("p", $0) } + [
            Markup.text("p", class: "muted", note), Markup.element("ul", class: "limits", rows),
        ]
    }

    private var method: [String] {
        let assumptions = cluster.assumptionNote.map { note in
            let check = note.command.map { [Markup.text("p", "To check the live servers:"), Markup.code([$0])] }
            return [Markup.text("p", note.text)] + (check ?? [])
        }
        return [Markup.text("p", cluster.methodNote)] + (assumptions ?? [])
    }
}

extension Markup {
    static func statusLine(_ status: ClusterOverview.Status, label: String? = nil, _ sentence: String) -> String {
        element("p", class: "status", [badge(status, label: label), text("span", sentence)])
    }

    static func badge(_ status: ClusterOverview.Status, label: String? = nil) -> String {
        text("b", class: "badge \(status.rawValue)", label ?? status.rawValue.uppercased())
    }

    /// - Parameter fraction: the bar's length; nil for one that has no end.
    static func bar(
        _ fraction: Double?, _ status: ClusterOverview.Status, label: String, value: String, limit: Double? = nil
    ) -> String {
        let fill = "<i\(fraction == nil ? " class=\"endless\"" : "") style=\"width:\(percent(fraction ?? 1))\"></i>"
        let mark = limit.map { "<u style=\"left:\(percent($0))\"></u>" } ?? ""
        let track = element("span", class: "track", [fill + mark])
        return element("div", class: "bar \(status.rawValue)", [text("span", label), track, text("b", value)])
    }

    /// A fraction as a CSS length.
    static func percent(_ fraction: Double) -> String { "\(Digits.fixed(min(max(fraction, 0), 1) * 100, 1))%" }
}
