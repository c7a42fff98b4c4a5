import ClusterAnswers
import Documents
import Wording

/// The charts of a `run` report. Each is nil if the result lacks the numbers for it.
struct RunFigures {
    let result: RunResult

    /// The time for which at least one slot refuses writes.
    private var anySlot: Downtime { result.outage.anySlot }
    /// The downtime of the slot that is down longest.
    private var worstSlot: Downtime { result.outage.worstSlot }

    private static let markedQuantiles: [(quantile: SummaryStatistic, percent: Double)] = [
        (.p50, 50), (.p90, 90), (.p95, 95), (.p99, 99),
    ]

    /// The cumulative distribution: `share` is the fraction of runs whose downtime is at most `seconds`.
    private func points(_ downtime: Downtime) -> [(share: Double, seconds: Double)] {
        downtime.distribution.compactMap { point in point.time.map { (point.fraction, $0 / 1e3) } }
    }

    /// There is nothing to draw if no outage has a duration.
    private var hasOutages: Bool { points(anySlot).count > 1 && points(anySlot).contains { $0.seconds > 0 } }

    /// Whether the worst shard's downtime differs from the overall one by more than 5 % at some percentile.
    private var worstDiffers: Bool {
        zip(points(anySlot), points(worstSlot)).contains { overall, worst in
            (overall.seconds - worst.seconds).magnitude > 0.05 * overall.seconds
        }
    }

    // MARK: Outage

    var distribution: Report.Picture? {
        guard hasOutages else { return nil }
        var marks = [
            Chart.Mark.line(
                points(anySlot).map { Chart.Point($0.seconds, $0.share * 100) }, .first,
                dashed: false, name: "any slot")
        ]
        if worstDiffers {
            let worst = points(worstSlot).map { Chart.Point($0.seconds, $0.share * 100) }
            marks.append(.line(worst, .second, dashed: true, name: "the worst shard"))
        }
        let bars = bars(at: { $0 })
        marks.append(.horizontalBars(bars, .text, name: "percentiles with their 95 % intervals"))
        return Report.Picture(
            title: "Distribution of write downtime",
            description:
                "A cumulative distribution: at each time, the percentage of runs in which all slots accept writes "
                + "again. \(quantilesText)",
            chart: Chart(
                x: Chart.Axis("write downtime, s"),
                y: Chart.Axis("% of runs", low: 0, high: 100), marks: marks),
            numbers: numbers)
    }

    /// The tail as HdrHistogram plots it: each step to the right leaves 10 % as many runs beyond it.
    var tail: Report.Picture? {
        guard hasOutages else { return nil }
        // x is N if 1 run in N is slower: 2 for p50, 10 for p90, 100 for p99.
        let tailPoints = points(anySlot).filter { $0.share < 1 }.map { Chart.Point(1 / (1 - $0.share), $0.seconds) }
        guard tailPoints.count > 1, let last = tailPoints.last, last.x >= 10 else { return nil }
        let bars = bars(at: { 100 / (100 - $0) })
        let labels: [(position: Double, text: String)] = [
            (1, "0 %"), (2, "50 %"), (10, "90 %"), (100, "99 %"), (1e3, "99.9 %"), (1e4, "99.99 %"),
            (1e5, "99.999 %"), (1e6, "99.9999 %"),
        ]
        // The 1 % tolerance keeps rounding from dropping a tick at the last point.
        let ticks = labels.filter { $0.position <= last.x * 1.01 }.map { Chart.Tick($0.position, $0.text) }
        return Report.Picture(
            title: "Tail of the write downtime, by percentile",
            description: "The downtime at each percentile, on an axis that stretches the tail. "
                + quantilesText,
            chart: Chart(
                x: Chart.Axis("percentile of runs", low: 1, high: last.x * 1.2, isLogarithmic: true, ticks: ticks),
                y: Chart.Axis("write downtime, s", low: 0),
                marks: [
                    .line(tailPoints, .first, dashed: false, name: nil),
                    .verticalBars(bars, .text, name: "95 % intervals"),
                ]),
            numbers: numbers)
    }

    /// The quantiles of the downtime with their intervals, in seconds, without those that are endless or unbounded.
    private func bars(at position: (_ percent: Double) -> Double) -> [Chart.Bar] {
        RunFigures.markedQuantiles.compactMap { quantile, percent in
            guard let ends = anySlot.intervals[quantile], ends.low != nil, ends.high != nil else { return nil }
            return Chart.Bar(anySlot[quantile], within: ends, scale: 1e-3, at: position(percent))
        }
    }

    private var quantilesText: String {
        let tail: String = result.replications < Phrase.runsForP99 ? "all \(result.replications)" : "99 %"
        let quantiles = [(anySlot.p50, "50 % of runs recover"), (anySlot.p90, "90 %"), (anySlot.p99, tail)]
        let known = quantiles.compactMap { time, phrase in time.map { "\(phrase) within \(Amounts.duration($0))" } }
        return known.isEmpty ? "" : known.joined(separator: ", ").capitalizedFirst + "."
    }

    private var numbers: Report.Table {
        let worst = points(worstSlot)
        let rows = points(anySlot).enumerated().map { index, point in
            [
                "\(Digits.shortest(point.share * 100, 3)) %", Amounts.duration(point.seconds * 1e3),
                index < worst.count ? Amounts.duration(worst[index].seconds * 1e3) : "-",
            ]
        }
        return Report.Table(header: ["Runs", "any slot, at most", "worst slots, at most"], rows: rows)
    }

    // MARK: Placement

    var placement: Report.Picture? {
        guard let placement = result.placement else { return nil }
        var figure = PlacementMap(placement: placement).figure
        if result.header.placementAssumed { figure?.description += " \(Envelope.exampleNote)" }
        return figure
    }

    // MARK: Sensitivity

    var sensitivity: Report.Picture? {
        guard let sensitivity = result.sensitivity else { return nil }
        return Tornado(sensitivity: sensitivity).figure
    }
}
