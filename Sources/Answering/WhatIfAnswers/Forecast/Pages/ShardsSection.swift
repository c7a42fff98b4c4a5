import Documents
import Quantities
import Wording

/// The number of shards that are down at each moment after a fault (`shards` of a forecast).
struct ShardsSection {
    let shards: ShardDowntime
    /// The run's figures, for the traffic of the cluster bus.
    let figures: FigureSpreads

    /// One of the two ways in which shards are out of service.
    private struct Series {
        var phrase: String
        var recovery: ShardDowntime.Recovery
        var counts: [ShardDowntime.Counts]
    }

    private var series: [Series] {
        [
            Series(
                phrase: "Shards without a writable master", recovery: shards.withoutWrites,
                counts: moments.map(\.withoutWrites)),
            Series(
                phrase: "Shards whose master is gone and not replaced", recovery: shards.withoutMaster,
                counts: moments.map(\.withoutMaster)),
        ]
    }

    /// With fewer shards than this, the overall downtime is enough.
    private static let minShards = 5

    /// The most rows of the table of moments on a terminal.
    private static let maxRows = 10

    private var moments: [ShardDowntime.Moment] { shards.moments }

    /// Empty for small clusters, and if no two shards are down at the same time.
    var section: Report.Section {
        guard !moments.isEmpty, shards.of >= Self.minShards else { return Report.Section("", []) }
        var blocks: [Report.Block] = [
            .table(["Median (p50)", "most at once", "half of them back", "all back"], summary)
        ]
        blocks.append(.figure(figure))
        blocks.append(.table(["After the fault", "without writes", "master gone"], rows))
        blocks += [fullCoverageNote, busTrafficNote].compactMap(\.self)
        return Report.Section("Shards that refuse writes", blocks, isPlain: true)
    }

    private var summary: [[String]] {
        series.map { series in
            func time(_ back: DurationSummary) -> String {
                back.p50.map { "after \(Amounts.duration($0))" } ?? "not by the end"
            }
            let peak = series.recovery.most.value ?? 0
            if peak == 0 { return [series.phrase, "none", "-", "-"] }
            let peakText = "\(Phrase.amount(peak)) of \(shards.of)"
            return [series.phrase, peakText, time(series.recovery.halfBack), time(series.recovery.allBack)]
        }
    }

    /// A row for each moment at which a count changes. If those are too many, an even sample and the last one.
    private var rows: [[String]] {
        let counts = moments.map { [Self.range($0.withoutWrites), Self.range($0.withoutMaster)] }
        let changeIndices = counts.indices.filter { $0 == 0 || counts[$0] != counts[$0 - 1] }
        // One row is reserved for the last change. The division rounds up.
        let otherRows = Self.maxRows - 1
        let stride = (changeIndices.count + otherRows - 1) / otherRows
        let shown = changeIndices.enumerated().filter {
            $0.offset % stride == 0 || $0.offset == changeIndices.count - 1
        }
        return shown.map { _, index in [Amounts.setting(moments[index].time)] + counts[index] }
    }

    /// Explains why shards with a working master don't accept writes either.
    private var fullCoverageNote: Report.Block? {
        let withoutMaster = shards.withoutMaster.most.value ?? 0
        let withoutWrites = shards.withoutWrites.most.value ?? 0
        guard shards.fullCoverage == true, withoutMaster > 0, withoutWrites > withoutMaster else { return nil }
        return .line(
            "A server that knows of a failed master refuses writes for all slots: "
                + "cluster-require-full-coverage is yes.")
    }

    /// The median with p5 and p95, as in "12 (9 to 15)", or one number if they are the same.
    private static func range(_ counts: ShardDowntime.Counts) -> String {
        let low = Phrase.amount(Double(counts.p5))
        let median = Phrase.amount(Double(counts.p50))
        let high = Phrase.amount(Double(counts.p95))
        return low == high ? median : "\(median) (\(low) to \(high))"
    }

    /// The traffic on the cluster bus.
    private var busTrafficNote: Report.Block? {
        func bytes(_ value: Double?) -> String? { value.map(Phrase.bytes) }
        guard let meanAtRest = bytes(figures[.busAtRest]?.mean),
            let highestAtRest = bytes(figures[.busHighestAtRest]?.p99),
            let busiest = bytes(figures[.busBusiest]?.mean), let highest = bytes(figures[.busHighest]?.p99)
        else { return nil }
        return .line(
            "Cluster bus: a server sends \(meanAtRest) per second when idle (\(highestAtRest) at most), "
                + "and \(busiest) in the busiest second after the fault (\(highest) at most)")
    }

    // MARK: The chart

    private var figure: Report.Picture {
        let inks = [Chart.Ink.first, .second]
        let marks = series.enumerated().flatMap { index, series in
            [
                Chart.Mark.line(curve(series, \.p50), inks[index], dashed: false, name: series.phrase),
                .line(curve(series, \.p5), inks[index], dashed: true, name: nil),
                .line(curve(series, \.p95), inks[index], dashed: true, name: nil),
            ]
        }
        return Report.Picture(
            title: "Shards without a master over time",
            description:
                "The median over all runs at each moment. The middle 90 % of runs lie between the dashed "
                + "lines.",
            chart: Chart(
                x: Chart.Axis("time after the fault, s", low: 0), y: Chart.Axis("shards", low: 0), marks: marks),
            numbers: nil)
    }

    private func curve(_ series: Series, _ quantile: (ShardDowntime.Counts) -> Int) -> [Chart.Point] {
        zip(moments, series.counts).map { moment, counts in Chart.Point(moment.time / 1e3, Double(quantile(counts))) }
    }
}
