import Documents
import Wording

/// The distribution of a downtime as columns in plain HTML. Times are in ms.
struct Histogram {
    private let points: [(fraction: Double, time: Double)]
    private let limit: Double?
    private let start: Double
    private let step: Double

    static let columns = 20

    /// Nil if the runs that end all have the same downtime.
    init?(_ distribution: [CumulativePoint], limit: Double?) {
        points = distribution.compactMap { point in point.time.map { (point.fraction, $0) } }
        guard let first = points.first, let last = points.last, last.time > first.time else { return nil }
        self.limit = limit
        start = first.time
        step = (last.time - first.time) / Double(Self.columns)
    }

    private func time(at column: Int) -> Double { start + Double(column) * step }

    /// The fraction of runs in each column. The result has only quantiles, between which runs are spread evenly.
    var fractions: [Double] {
        let atInnerEdges = (1..<Self.columns).map { fraction(upTo: time(at: $0)) }
        let cumulative: [Double] = [0] + atInnerEdges + [points.last?.fraction ?? 1]
        return zip(cumulative, cumulative.dropFirst()).map { left, right in right - left }
    }

    private func fraction(upTo time: Double) -> Double {
        for (low, high) in zip(points, points.dropFirst()) where time < high.time {
            return low.fraction + (high.fraction - low.fraction) * (time - low.time) / (high.time - low.time)
        }
        return points.last?.fraction ?? 1
    }

    var markup: String {
        let fractions = fractions
        let tallest = fractions.max() ?? 1
        var shapes = fractions.enumerated().map { column, fraction in
            let middle = time(at: column) + step / 2
            let tone: Tone = middle > (limit ?? .infinity) ? .down : .neutral
            let title = Markup.escaped("From \(Amounts.duration(time(at: column))): \(Phrase.percent(fraction))")
            let height = Markup.percent(fraction / tallest)
            return "<i class=\"\(tone.rawValue)\" style=\"height:\(height)\" title=\"\(title)\"></i>"
        }
        let end = time(at: Self.columns)
        if let limit, limit >= start, limit <= end {
            shapes.append("<u style=\"left:\(Markup.percent((limit - start) / (end - start)))\"></u>")
        }
        let ticks = (0...4).map { Markup.text("span", Amounts.duration(time(at: $0 * Self.columns / 4))) }
        let excess = (limit ?? .infinity) < end ? " Columns beyond the limit are red." : ""
        return Markup.element("div", class: "histogram", [shapes.joined()])
            + Markup.element("div", class: "ticks", ticks)
            + Markup.note("Smoothed. The tallest column holds about \(Phrase.use(tallest)) of the runs.\(excess)")
    }
}
