import Results

/// A chart of each client's recovery time after a fault, beside the servers': the median and the 90th percentile.
struct ClientsFigure {
    let servers: DurationSummary?
    let clients: [ClientsPage.Row]
    /// In s.
    let horizon: Double
    /// A client's name in the table.
    let name: (ClientsPage.Row) -> String

    /// If a client was simulated in two ways, only the one that knows the servers' addresses is drawn.
    private var drawn: [ClientsPage.Row] {
        let direct = clients.filter { $0.access == .addresses }
        return direct.isEmpty ? clients : direct
    }

    /// Nil if no client ever recovers, or none was affected.
    func figure(_ numbers: Report.Table) -> Report.Picture? {
        let rows = Array(drawn.reversed())
        let back = (servers.map { [$0] } ?? []) + rows.map(\.back)
        let known = back.flatMap { [seconds($0, .p50), seconds($0, .p90)] }
        guard rows.contains(where: { seconds($0.back, .p50) != nil }), let longest = known.compactMap(\.self).max(),
            longest > 0
        else { return nil }
        let edge = known.contains(nil) ? max(horizon, longest) : longest * 1.05
        var halves: [Chart.Box] = []
        var most: [Chart.Box] = []
        var endless: [Chart.Box] = []
        for (index, row) in rows.enumerated() {
            let height = (Double(index) + 0.7)...(Double(index) + 1.3)
            let half = seconds(row.back, .p50)
            if let half { halves.append(Chart.Box(x: 0...half, y: height)) }
            if let nine = seconds(row.back, .p90) {
                most.append(Chart.Box(x: min(half ?? 0, nine)...nine, y: height))
            } else {
                endless.append(Chart.Box(x: (half ?? 0)...max(edge, half ?? 0), y: height))
            }
        }
        let boxes: [([Chart.Box], Chart.Ink, String)] = [
            (halves, .first, "median"), (most, .second, "p90"),
            (endless, .alert, "not recovered by the end"),
        ]
        let served = servers.flatMap { seconds($0, .p50) }
        let rule = served.map { [Chart.Mark.verticalRule($0, "", .text)] } ?? []
        let line = served.map {
            "The line marks the median recovery time of the servers, \(Amounts.duration($0 * 1e3)). "
        }
        return Report.Picture(
            title: "Application recovery time by client",
            description: (line ?? "") + phrase(rows),
            chart: .rows(
                rows.map(name), x: Chart.Axis("time after the fault, s", low: 0, high: edge),
                marks: boxes.filter { !$0.0.isEmpty }.map { .boxes($0.0, $0.1, faint: false, name: $0.2) } + rule),
            numbers: numbers, textFallback: [.table(numbers)])
    }

    private func seconds(_ back: DurationSummary, _ quantile: SummaryStatistic) -> Double? {
        back[quantile].map { max(0, $0) / 1e3 }
    }

    private func phrase(_ rows: [ClientsPage.Row]) -> String {
        let known = rows.compactMap { row in
            seconds(row.back, .p50).map { (name: row.client, seconds: $0) }
        }
        guard let first = known.min(by: { $0.seconds < $1.seconds }) else { return "" }
        return "\(first.name) recovers first, after \(Amounts.duration(first.seconds * 1e3)) (median)."
    }
}
