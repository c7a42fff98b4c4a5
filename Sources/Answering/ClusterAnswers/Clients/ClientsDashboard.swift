package import Documents
import Wording

// The dashboards (the top of a page) of the studies of node timeouts, restarts, maintenance, lost writes and
// clients. These have no goal to pass or fail, so none of them is ever green. Times are in ms.

extension Dashboard {
    fileprivate init(_ header: ResultHeader, _ study: StudySummary, tone: Tone, tiles: [Tile], cards: [Report.Section])
    {
        self.init(statement: study.answer, tone: tone, tiles: tiles, cards: cards)
        notice = Envelope(roles: header.roles).notices
    }
}

extension Tile {
    /// A downtime in ms; nil if it does not end.
    fileprivate init(downtime: Double?, _ meaning: String) {
        self.init(downtime.map(Amounts.duration) ?? "No recovery", meaning, downtime == nil ? .down : .neutral)
    }
}

extension ClientsResult {
    package var dashboard: Dashboard {
        // After a failure, `back` is a client's time to recover. In a planned event, the time since its start is no
        // downtime, so the chart shows the busy client's longest gap in its place.
        let plannedEvent = planned.first { $0.scenario == scenario }
        let servers = plannedEvent?.downtime ?? self.servers
        var clients: [(client: Client, back: DurationSummary)] = self.clients.map { ($0, $0.back) }
        if let plannedEvent {
            clients = plannedEvent.clients.compactMap { waits in
                self.clients.last { $0.client == waits.client }.map { ($0, waits.busy.longest) }
            }
        }
        let sorted = clients.sorted { ($0.back.p50 ?? .infinity) < ($1.back.p50 ?? .infinity) }
        let hasSeveralSeedKinds = Set(clients.map(\.client.access)).count > 1
        let rows = sorted.map { client, back in
            let seedKind = hasSeveralSeedKinds ? " (\(client.words ?? client.access.rawValue))" : ""
            let untestedMark = unmeasuredClients.contains(client.client) ? " *" : ""
            var row = BarChart.Row(client.client + untestedMark + seedKind, downtime: back.p50)
            if let recovery = servers?.p50 { row.marks.append(.rule(recovery)) }
            return row
        }
        var tiles = servers.map { [Tile(downtime: $0.p50, "for the servers, at the median")] } ?? []
        if let fastest = sorted.first, let slowest = sorted.last {
            tiles.append(Tile(downtime: fastest.back.p50, "with \(fastest.client.client)"))
            if sorted.count > 1 {
                tiles.append(Tile(downtime: slowest.back.p50, "with \(slowest.client.client), the slowest"))
            }
        }
        let recoveries = clients.map(\.back) + (others ?? []).filter { $0.client != nil }.map(\.back)
        let stuckCount = recoveries.count { $0.unended > 0 }
        let tone: Tone = stuckCount > 0 ? .warn : .neutral
        tiles.append(
            Tile("\(stuckCount) of \(recoveries.count)", "pairs of client and fault don't always recover", tone))
        let note = "The median of each client. The vertical mark is that of the servers."
        let chart = BarChart(rows: rows, note: unmeasuredClients.isEmpty ? note : "\(note) \(ClientsPage.untestedNote)")
        // The page draws the times after a failure itself.
        let card = Report.Section("Application downtime after \(scenario)", [.bars(chart)])
        return Dashboard(
            header, study, tone: rows.map(\.tone).reduce(tone, max), tiles: tiles,
            cards: plannedEvent == nil ? [] : [card])
    }
}
