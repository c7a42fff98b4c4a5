import Results
import Wording

/// Downtime against false failovers (`rehearse.tradeoff/v1`) as a report.
struct TradeoffPage {
    let result: TradeoffResult
    let room: Report.Room

    /// One node timeout, prepared for the chart. Its times are in seconds, whereas the result has ms.
    private struct Point {
        var timeout: Double
        var outage: Chart.Bar
        /// Per month.
        var falseFailovers: Double
    }

    private var points: [Point] {
        result.points.compactMap { point in
            let timeout = Double(point.timeout)
            guard let outage = Amounts.medianBar(point.outage, at: timeout / 1e3),
                let failovers = point.falseFailoversPerMonth.value
            else { return nil }
            return Point(timeout: timeout / 1e3, outage: outage, falseFailovers: failovers)
        }
    }

    var report: Report {
        StudyFrame(result.header, result.study, result.advice, result.provenance).report(
            "cluster-node-timeout", question: "What does a shorter cluster-node-timeout gain, and what does it risk?",
            subject: "cluster-node-timeout of", details: comparisonSentences,
            sections: [
                Report.Section(
                    "Failover downtime versus false failovers",
                    [curve.map(Report.Block.figure) ?? .table(numbers)]
                ).prominent(),
                causes,
            ])
    }

    /// Sentences on the current timeout and on the best trade-off, which is at the knee of the curve.
    private var comparisonSentences: [String] {
        result.points.filter { $0.timeout == result.modelTimeout || $0.timeout == result.knee }.map { point in
            "With \(TradeoffPage.timeout(point)) the median downtime is "
                + "\(Amounts.estimate(point.outage.estimate(.p50))), and the monthly rate of false failovers is "
                + "\(Amounts.amount(point.falseFailoversPerMonth))."
        }
    }

    /// Lower monthly rates of false failovers are drawn at this value, because a logarithmic axis has no zero.
    private static let lowestDrawnRate = 1e-3

    private var knee: Point? {
        result.knee.flatMap { knee in points.first { $0.timeout == Double(knee) / 1e3 } }
    }

    private var curve: Report.Picture? {
        let points = points
        guard points.count > 1 else { return nil }
        let positions = points.map {
            Chart.Point($0.outage.value, max($0.falseFailovers, TradeoffPage.lowestDrawnRate))
        }
        let downtimes = positions.map(\.x)
        let rates = positions.map(\.y)
        // The factors leave a margin around the points.
        let xAxis = Chart.Axis(
            "median write downtime, s", low: (downtimes.min() ?? 0) * 0.8, high: (downtimes.max() ?? 1) * 1.05)
        let yAxis = Chart.Axis(
            "false failovers per month", low: (rates.min() ?? 1) / 2, high: (rates.max() ?? 1) * 2, isLogarithmic: true)
        var marks: [Chart.Mark] = [
            .line(positions, .first, dashed: false, name: nil), .points(positions, .first, name: nil),
        ]
        marks += CurveLabels(positions, x: xAxis, y: yAxis).marks(
            points.map { point in
                let text = Amounts.setting(point.timeout * 1e3)
                if point.timeout == knee?.timeout { return ("\(text): best", .alert) }
                return isCurrentTimeout(point) ? ("\(text): current", .text) : (text, .muted)
            })
        if let index = points.firstIndex(where: { $0.timeout == knee?.timeout }) {
            marks.append(.points([positions[index]], .alert, name: nil))
        }
        return Report.Picture(
            title: "Failover downtime versus false failovers",
            description:
                "Each point is a node timeout. Rates below 0.001 per month are drawn at 0.001. "
                + (knee.map {
                    "The best trade-off is \(Amounts.setting($0.timeout * 1e3)), where the curve bends: shorter "
                        + "timeouts save little downtime and cause many more false failovers."
                } ?? "The curve has no clear best trade-off."),
            chart: Chart(x: xAxis, y: yAxis, marks: marks, rightMargin: 0.08),
            numbers: numbers, textFallback: [.table(numbers)])
    }

    private func isCurrentTimeout(_ point: Point) -> Bool {
        Double(result.modelTimeout) / 1e3 == point.timeout
    }

    private static func timeout(_ point: TradeoffResult.Point) -> String { Amounts.setting(Double(point.timeout)) }

    private var tail: String { Phrase.tail(runs: result.points.map(\.outage.count)) }

    /// The table for 80 columns, which has room for the intervals of only one column.
    private var briefNumbers: Report.Table {
        let rows = result.points.map { point -> [String] in
            let times = [point.outage.p50, point.outage.p99].map { Amounts.duration($0 ?? .infinity) }
            return [TradeoffPage.timeout(point)] + times + [
                point.promoted.value.map(Phrase.percent) ?? "-", Amounts.amount(point.falseFailoversPerMonth),
                result.knee == point.timeout ? "<- best" : "",
            ]
        }
        return Report.Table(
            header: ["timeout", "downtime p50", tail, "promoted", "false failovers a month", ""], rows: rows,
            left: [0, 4, 5])
    }

    private var numbers: Report.Table {
        guard room != .narrow else { return briefNumbers }
        let rows = result.points.map { point in
            [
                TradeoffPage.timeout(point), Amounts.estimate(point.outage.estimate(.p50)),
                Amounts.estimate(point.outage.estimate(.p99)), Amounts.share(point.promoted),
                Amounts.amount(point.falseFailoversPerMonth),
                result.knee == point.timeout ? "<- best trade-off" : "",
            ]
        }
        return Report.Table(
            header: ["timeout", "downtime p50", "downtime \(tail)", "promoted", "false failovers per month", ""],
            rows: rows,
            left: [0, 5])
    }

    /// A rate that rounds to zero is still shown as positive.
    private func rate(_ cause: TradeoffResult.Cause) -> String {
        let wasRoundedToZero = cause.eventsPerMonth > 0 && cause.perMonth.interval?.high == 0
        if wasRoundedToZero { return Phrase.small(.leastNonzeroMagnitude) }
        return room == .narrow ? Phrase.small(cause.perMonth.value ?? .infinity) : Amounts.amount(cause.perMonth)
    }

    private var causes: Report.Section {
        let points = result.points
        let names = points.first?.causes.map { $0.words ?? Amounts.phrase(for: $0.cause) } ?? []
        let rows = names.isEmpty ? [] : points.map { [TradeoffPage.timeout($0)] + $0.causes.map(rate) }
        // A terminal wraps the headings of left-aligned columns only.
        let left = room == .narrow ? Set(0...names.count) : [0]
        return Report.Section("False failovers per month, by cause", [.table(["timeout"] + names, rows, left: left)])
    }
}
