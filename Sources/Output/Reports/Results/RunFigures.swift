import Quantities
import Answers
import Wording

/// The charts of a forecast; nil if the result lacks their numbers.
struct RunFigures {
    let result: RunResult

    private var anySlot: Downtime { result.outage.anySlot }
    private var worstSlot: Downtime { result.outage.worstSlot }

    private static let marked: [(quantile: SummaryStatistic, percent: Double)] = [
        (.p50, 50), (.p90, 90), (.p95, 95), (.p99, 99),
    ]

    private func points(_ downtime: Downtime) -> [(share: Double, seconds: Double)] {
        downtime.distribution.compactMap { point in point.time.map { (point.fraction, $0 / 1e3) } }
    }

    /// There is nothing to draw if no outage has a duration.
    private var hasOutages: Bool { points(anySlot).count > 1 && points(anySlot).contains { $0.seconds > 0 } }

    private var worstDiffers: Bool {
        zip(points(anySlot), points(worstSlot)).contains { ($0.seconds - $1.seconds).magnitude > 0.05 * $0.seconds }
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
        marks.append(.horizontalBars(bars, .text, name: "p50, p90, p95, p99 with their 95 % intervals"))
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
        let beyond = points(anySlot).filter { $0.share < 1 }.map { Chart.Point(1 / (1 - $0.share), $0.seconds) }
        guard beyond.count > 1, let last = beyond.last, last.x >= 10 else { return nil }
        let bars = bars(at: { 100 / (100 - $0) })
        let ticks = [
            (1.0, "0 %"), (2, "50 %"), (10, "90 %"), (100, "99 %"), (1e3, "99.9 %"), (1e4, "99.99 %"),
            (1e5, "99.999 %"), (1e6, "99.9999 %"),
        ].filter { $0.0 <= last.x * 1.01 }.map { Chart.Tick($0.0, $0.1) }
        return Report.Picture(
            title: "Tail of the write downtime, by percentile",
            description: "The downtime at each percentile. On this axis, p90, p99 and p99.9 are evenly spaced. "
                + quantilesText,
            chart: Chart(
                x: Chart.Axis("percentile of runs", low: 1, high: last.x * 1.2, isLogarithmic: true, ticks: ticks),
                y: Chart.Axis("write downtime, s", low: 0),
                marks: [
                    .line(beyond, .first, dashed: false, name: nil), .verticalBars(bars, .text, name: "95 % intervals"),
                ]),
            numbers: numbers)
    }

    /// The quantiles of the downtime with their intervals, in seconds, without those that are endless or unbounded.
    private func bars(at place: (_ percent: Double) -> Double) -> [Chart.Bar] {
        RunFigures.marked.compactMap { quantile, percent in
            guard let ends = anySlot.intervals[quantile], ends.low != nil, ends.high != nil else { return nil }
            return Chart.Bar(anySlot[quantile], within: ends, scale: 1e-3, at: place(percent))
        }
    }

    private var quantilesText: String {
        let quantiles = [(anySlot.p50, "50 % of runs recover"), (anySlot.p90, "90 %"), (anySlot.p99, "99 %")]
        let known = quantiles.compactMap { time, words in time.map { "\(words) within \(Amounts.duration($0))" } }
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

    // MARK: Cases

    /// The phases between milestones, in order.
    private static let phases: [(from: Milestone?, to: Milestone, words: String)] = [
        (nil, .firstSuspected, "not yet detected"), (.firstSuspected, .failed, "flagged PFAIL"),
        (.failed, .electionScheduled, "flagged FAIL"),
        (.electionScheduled, .electionStarted, "election delay"),
        (.electionStarted, .promoted, "voting"), (.promoted, .healed, "propagation of the new master"),
    ]
    private static let itself = "no failover: the master returns and accepts writes again"
    private static let endless = "still down when the run ended"

    var cases: Report.Picture? {
        let cases = result.cases
        guard !cases.isEmpty else { return nil }
        var boxes = [[Chart.Box]](repeating: [], count: RunFigures.phases.count + 2)
        let edge = edge(of: cases)
        var rows: [[String]] = []
        var ends: [Chart.Mark] = []
        for (index, example) in cases.enumerated() {
            let row = Double(cases.count - index)
            var last = 0.0
            func add(_ phase: Int, _ start: Double, _ end: Double) {
                boxes[phase].append(Chart.Box(x: start...end, y: (row - 0.3)...(row + 0.3)))
                last = max(last, end)
            }
            for (phase, step) in RunFigures.phases.enumerated() {
                let start = step.from.map { time(of: $0, in: example) } ?? 0
                if let start, let end = time(of: step.to, in: example), end >= start { add(phase, start, end) }
            }
            if let end = returned(example), end > last { add(RunFigures.phases.count, last, end) }
            if example.unended, edge > last { add(RunFigures.phases.count + 1, last, edge) }
            ends.append(.text(" \(outage(of: example))", at: Chart.Point(last, row), .left, .text))
            rows += table(of: example)
        }
        guard boxes.contains(where: { !$0.isEmpty }) else { return nil }
        let names = RunFigures.phases.map(\.words) + [RunFigures.itself, RunFigures.endless]
        let inks = RunFigures.phases.indices.map(Chart.Ink.series) + [.muted, .alert]
        let marks = boxes.indices.filter { !boxes[$0].isEmpty }.map {
            Chart.Mark.boxes(boxes[$0], inks[$0], faint: false, name: names[$0])
        }
        return Report.Picture(
            title: "Stages of two example runs",
            description:
                "The runs with the median and the 99th percentile downtime, starting at the fault. Each segment "
                + "is the wait for the next stage. The label beside each bar is its downtime.",
            chart: .rows(
                cases.reversed().map(title), x: Chart.Axis("time after the fault, s", low: 0), marks: marks + ends,
                rightMargin: 0.1),
            numbers: Report.Table(header: ["Run", "Stage", "after the fault"], rows: rows, left: [0, 1]))
    }

    /// The chart's right edge in seconds, to which endless phases extend. Showing the whole of a long scenario would
    /// leave no room for the stages.
    private func edge(of cases: [RunResult.Example]) -> Double {
        let known = cases.flatMap { example in
            [returned(example)] + Milestone.allCases.map { time(of: $0, in: example) }
        }
        let horizon = result.horizon / 1e3
        return min(horizon, max(10, 1.5 * (known.compactMap(\.self).max() ?? 0)))
    }

    /// When every slot accepted writes again, in seconds, if the downtime ended without a promotion.
    private func returned(_ example: RunResult.Example) -> Double? {
        guard time(of: .promoted, in: example) == nil, !example.unended else { return nil }
        return example.unserved.last?.high.map { $0 / 1e3 }
    }

    private func time(of milestone: Milestone, in example: RunResult.Example) -> Double? {
        example.milestones[milestone.name].map { $0 / 1e3 }
    }

    private func title(of example: RunResult.Example) -> String {
        "\(example.case), run \(example.replication)"
    }

    private func outage(of example: RunResult.Example) -> String {
        if example.unended { return "no recovery" }
        return Amounts.duration(example.anySlotUnserved)
    }

    private func table(of example: RunResult.Example) -> [[String]] {
        let milestones = example.milestones.entries.map { name, value in
            [title(of: example), Amounts.words(for: name), Amounts.duration(value)]
        }
        let back = returned(example).map {
            [[title(of: example), "all slots accept writes again", Amounts.duration($0 * 1e3)]]
        }
        return milestones + (back ?? [])
            + [[title(of: example), "write downtime", outage(of: example)]]
    }

    // MARK: Placement

    var placement: Report.Picture? {
        guard let placement = result.placement else { return nil }
        return PlacementMap(placement: placement).figure
    }

    // MARK: Sensitivity

    var sensitivity: Report.Picture? {
        guard let sensitivity = result.sensitivity else { return nil }
        return Tornado(sensitivity: sensitivity).figure
    }
}
