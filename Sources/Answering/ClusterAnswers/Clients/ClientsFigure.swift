import Documents

/// A chart of each client's recovery time after a fault, beside the servers': the median and the 90th percentile.
struct ClientsFigure {
    let servers: DurationSummary?
    let clients: [ClientsPage.Row]
    /// The simulated time, in seconds.
    let horizon: Double
    /// A client's name in the table.
    let name: (ClientsPage.Row) -> String

    /// A client may be simulated both with the servers' addresses and through a Service. Only the first is drawn.
    private var drawn: [ClientsPage.Row] {
        let direct = clients.filter { $0.access == .addresses }
        return direct.isEmpty ? clients : direct
    }

    /// Nil if no client ever recovers, or none was affected.
    func figure(_ numbers: Report.Table) -> Report.Picture? {
        let rows = Array(drawn.reversed())
        let recoveryTimes = (servers.map { [$0] } ?? []) + rows.map(\.back)
        let quantiles = recoveryTimes.flatMap { [seconds($0, .p50), seconds($0, .p90)] }
        guard rows.contains(where: { seconds($0.back, .p50) != nil }), let longest = quantiles.compactMap(\.self).max(),
            longest > 0
        else { return nil }
        let axisEnd = quantiles.contains(nil) ? max(horizon, longest) : longest * 1.05
        var upToMedian: [Chart.Box] = []
        var upToP90: [Chart.Box] = []
        var endless: [Chart.Box] = []
        for (index, row) in rows.enumerated() {
            let height = Chart.extent(ofRow: index)
            let median = seconds(row.back, .p50)
            if let median { upToMedian.append(Chart.Box(x: 0...median, y: height)) }
            if let p90 = seconds(row.back, .p90) {
                upToP90.append(Chart.Box(x: min(median ?? 0, p90)...p90, y: height))
            } else {
                endless.append(Chart.Box(x: (median ?? 0)...max(axisEnd, median ?? 0), y: height))
            }
        }
        let series: [(boxes: [Chart.Box], ink: Chart.Ink, name: String)] = [
            (upToMedian, .first, "median"), (upToP90, .second, "p90"),
            (endless, .alert, "not recovered by the end"),
        ]
        let serverMedian = servers.flatMap { seconds($0, .p50) }
        let rule = serverMedian.map { [Chart.Mark.verticalRule($0, "", .text)] } ?? []
        let line = serverMedian.map {
            "The line marks the median recovery time of the servers, \(Amounts.duration($0 * 1e3)). "
        }
        return Report.Picture(
            title: "Application recovery time by client",
            description: (line ?? "") + phrase(rows),
            chart: .rows(
                rows.map(name), x: Chart.Axis("time after the fault, s", low: 0, high: axisEnd),
                marks: series.filter { !$0.boxes.isEmpty }.map { .boxes($0.boxes, $0.ink, faint: false, name: $0.name) }
                    + rule),
            numbers: numbers, textFallback: [.table(numbers)])
    }

    private func seconds(_ recoveryTime: DurationSummary, _ quantile: SummaryStatistic) -> Double? {
        recoveryTime[quantile].map { max(0, $0) / 1e3 }
    }

    private func phrase(_ rows: [ClientsPage.Row]) -> String {
        let known = rows.compactMap { row in
            seconds(row.back, .p50).map { (name: row.client, seconds: $0) }
        }
        guard let first = known.min(by: { $0.seconds < $1.seconds }) else { return "" }
        return "\(first.name) recovers first, after \(Amounts.duration(first.seconds * 1e3)) (median)."
    }
}
