import Results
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

extension TradeoffResult {
    var dashboard: Dashboard {
        let current = Amounts.setting(Double(modelTimeout))
        var tiles = [Tile(current, "node timeout today")]
        if let knee { tiles.append(Tile(Amounts.setting(Double(knee)), "best trade-off")) }
        if let point = points.first(where: { $0.timeout == (knee ?? modelTimeout) }) {
            let timeout = Amounts.setting(Double(point.timeout))
            tiles.append(Tile(downtime: point.outage.p50, "median downtime at \(timeout)"))
            tiles.append(Tile(Self.rate(point), "false failovers a month at \(timeout)"))
        }
        return Dashboard(header, study, tone: .neutral, tiles: tiles, cards: [])
    }

    private static func rate(_ point: Point) -> String {
        point.falseFailoversPerMonth.value.map(Phrase.small) ?? "unknown"
    }
}

extension RestartResult {
    var dashboard: Dashboard {
        var tiles: [Tile] = []
        for curve in curves {
            let address = curve.words ?? Amounts.phrase(for: curve.returns)
            if let crossing = curve.crossing?.value {
                tiles.append(Tile(Amounts.duration(crossing), "down, and back \(address): half of the runs fail over"))
            }
        }
        for (outcome, faults) in [(asModelled, "pod deletions"), (crashed, "crashes")] {
            guard let promoted = outcome?.promoted.value else { continue }
            tiles.append(Tile(Phrase.percent(promoted), "of a master's \(faults) cause a failover"))
        }
        return Dashboard(header, study, tone: .neutral, tiles: tiles, cards: [])
    }
}

extension MaintenanceResult {
    var dashboard: Dashboard {
        // The other variants have safeguards that the cluster lacks today.
        let operationsToday = works.filter { !$0.failoverFirst && !$0.budget }
        let rows = works.map { operation in
            let isEndless = operation.end == .hangs || operation.end == .stillRunning
            return BarChart.Row(
                label: operation.name.capitalizedFirst, value: downtimeText(operation), tone: tone(operation),
                marks: [.bar(isEndless ? nil : operation.anySlot.p50)])
        }
        let note =
            "The median, summed over the whole operation. Orange operations leave a problem behind, and red ones hang "
            + "or don't always recover."
        return Dashboard(
            header, study, tone: operationsToday.map(tone).max() ?? .unknown,
            tiles: operationsToday.prefix(4).map { Tile(downtimeText($0), "downtime: \($0.name)", tone($0)) },
            cards: [Report.Section("Write downtime of each operation", [.bars(BarChart(rows: rows, note: note))])])
    }

    private func tone(_ operation: Operation) -> Tone {
        switch operation.end {
        case .hangs: return .down
        case .stillRunning, .nothingReplaced: return .unknown
        case .done:
            let alwaysRecovers = operation.aftermath.recovered.value == 1
            let losesKeys = (operation.aftermath.withoutKeys?.value ?? 0) > 0
            if !alwaysRecovers || losesKeys { return .down }
            let leavesProblem = operation.remains != nil || operation.drift != nil
            return leavesProblem ? .warn : .neutral
        }
    }

    private func downtimeText(_ operation: Operation) -> String {
        switch operation.end {
        case .done: operation.anySlot.p50.map(Amounts.duration) ?? "no recovery"
        case .hangs: "hangs"
        case .stillRunning: "not finished"
        case .nothingReplaced: "replaces no pod"
        }
    }
}

extension LossesResult {
    var dashboard: Dashboard {
        func meanLost(_ row: Row) -> Double { row.lost.mean.value ?? .infinity }
        let unprotected = rows.filter { $0.protection == "none" }
        let lossy = unprotected.filter { meanLost($0) > 0 }
        let tone: Tone = lossy.isEmpty ? .neutral : .warn
        var tiles = [Tile("\(lossy.count) of \(unprotected.count)", "faults lose acknowledged writes", tone)]
        var cards: [Report.Section] = []
        if let worst = lossy.max(by: { meanLost($0) < meanLost($1) }) {
            let meaning: String = "writes are lost to it \(Phrase.atTail(runs: worst.unavailable.count))"
            tiles.append(Tile(Phrase.small(worst.lost.p99.value ?? .infinity), meaning, tone))
            func bar(_ label: String, _ row: Row) -> BarChart.Row {
                BarChart.Row(
                    label: label, value: Phrase.small(meanLost(row)), tone: meanLost(row) > 0 ? .warn : .neutral,
                    marks: [.bar(row.lost.mean.value)])
            }
            let faults = BarChart(rows: unprotected.map { bar($0.fault, $0) })
            let protections = BarChart(
                rows: rows.filter { $0.fault == worst.fault }.map { bar($0.words ?? $0.protection, $0) })
            cards = [
                Report.Section("Mean writes lost, by fault", width: .half, [.bars(faults)]),
                Report.Section("The worst fault, by protection", width: .half, [.bars(protections)]),
            ]
        }
        tiles.append(Tile(Phrase.amount(load), "writes per second on each master"))
        if let wait = waitLatency.p50 { tiles.append(Tile(Amounts.duration(wait), "median latency of WAIT")) }
        return Dashboard(header, study, tone: tone, tiles: tiles, cards: cards)
    }
}

extension ClientsResult {
    var dashboard: Dashboard {
        // After a failure, `back` is a client's time to recover. In a planned event, the time since its start is no
        // downtime, so the chart shows the busy client's longest gap in its place.
        let plannedEvent = planned?.first { $0.scenario == scenario }
        let servers = plannedEvent?.downtime ?? self.servers
        var clients = self.clients
        if let plannedEvent {
            clients = plannedEvent.clients.compactMap { waits in
                var client = self.clients.last { $0.client == waits.client }
                client?.back = waits.busy.longest
                return client
            }
        }
        let sorted = clients.sorted { ($0.back.p50 ?? .infinity) < ($1.back.p50 ?? .infinity) }
        let hasSeveralSeedKinds = Set(clients.map(\.access)).count > 1
        let rows = sorted.map { client in
            let seedKind = hasSeveralSeedKinds ? " (\(client.words ?? client.access.rawValue))" : ""
            let untestedMark = unmeasuredClients.contains(client.client) ? " *" : ""
            var row = BarChart.Row(client.client + untestedMark + seedKind, downtime: client.back.p50)
            if let recovery = servers?.p50 { row.marks.append(.rule(recovery)) }
            return row
        }
        var tiles = servers.map { [Tile(downtime: $0.p50, "for the servers, at the median")] } ?? []
        if let fastest = sorted.first, let slowest = sorted.last {
            tiles.append(Tile(downtime: fastest.back.p50, "with \(fastest.client)"))
            if sorted.count > 1 {
                tiles.append(Tile(downtime: slowest.back.p50, "with \(slowest.client), the slowest"))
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
