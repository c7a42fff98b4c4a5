import Results
import Wording

/// One cluster of an overview in HTML: the verdict, today's problems, and then the plan and its result.
struct OverviewDashboard {
    let cluster: ClusterOverview
    let result: OverviewResult

    var dashboard: Dashboard {
        let events = EventBars(cluster: cluster, id: "\(result.clusters.firstIndex { $0.name == cluster.name } ?? 0)")
        let cards = [
            AvailabilityCard(cluster: cluster).card, TopologyCard(cluster: cluster).card,
            Card("Events", [events.markup]), Card("Problems in the input", problems),
        ]
        let clients = Card("Clients", cluster.applicationNotes.map { Markup.text("p", $0) })
        let objective: Tone = cluster.slo.map { Tone($0.status) } ?? .ok
        var dashboard = Dashboard(
            result.answer(for: cluster), tone: max(Tone(cluster.status), objective), tiles: tiles,
            cards: cards + PlanCards(cluster: cluster, result: result).cards + [Card("Capacity", capacity)])
        dashboard.details = [clients, Card("Method", method)]
        if let slo = cluster.slo, slo.verdict != .passed { dashboard.lead = "The SLO of \(slo.summary)." }
        return dashboard.gated(by: result.gate?.conditions.filter { $0.cluster == cluster.name })
    }

    private var tiles: [Tile] {
        cluster.statusCounts.filter { $0.count > 0 }.map { status, count in
            Tile("\(count) \(status.rawValue.uppercased())", status.meaning, Tone(status))
        }
    }

    private var problems: [String] {
        guard let problems = cluster.problems else { return [] }
        let items = problems.map { Markup.text("li", $0) }
        return [Markup.element("ul", items), Markup.text("p", class: "muted", "rehearse check explains each of them.")]
    }

    private var capacity: [String] {
        guard let limits = cluster.limits, !limits.isEmpty else {
            return [Markup.statusLine(cluster.growthNote.status, cluster.growthNote.text.capitalizedFirst)]
        }
        let rows = limits.map { limit in
            let usedFraction = 1 / (limit.factor ?? .infinity)
            return BarChart.Row(
                label: "The \(limit.what): reached \(limit.distance)", value: Phrase.use(usedFraction),
                tone: Tone(limit.status), marks: [.bar(usedFraction)])
        }
        let note = "Each bar is this workload as a part of the one that reaches the limit."
        let sentences = [cluster.cache].compactMap(\.self) + cluster.loadNotes
        return sentences.map { Markup.text("p", $0) } + [BarChart(rows: rows, note: note, end: 1).markup]
    }

    private var method: [String] {
        let sentences: [String?] = [cluster.methodNote, cluster.roles.notice, cluster.roles.survivedOnlyIf?.value]
        var parts: [String] = sentences.compactMap(\.self).map { Markup.text("p", $0) }
        guard let note = cluster.assumptionNote else { return parts }
        parts.append(Markup.text("p", note.text))
        if let command = note.command {
            parts += [Markup.text("p", "To check the live servers:"), Markup.code([command])]
        }
        return parts
    }
}
