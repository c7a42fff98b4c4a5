import ClusterAnswers
import Documents
import Indirection
import Wording

/// The latency of today's cluster against its traffic, with marks for the normal load, the peak and the goal.
struct LatencyChart {
    @Indirect private(set) var result: CapacityResult

    static let limitName: String = "expectation.latency"

    /// Requests per second, as are the next two.
    private var normalLoad: Double { result.demand.readsPerSecond + result.demand.writesPerSecond }
    private var peakLoad: Double { normalLoad * (result.demand.peak ?? 1) }
    /// The peak at the end of the planning period; nil if it is about the same as today's.
    private var laterLoad: Double? {
        guard let later = result.later, let reads = later.readsPerSecond, let writes = later.writesPerSecond else {
            return nil
        }
        let load: Double = (reads + writes) * (result.demand.peak ?? 1)
        return abs(load - peakLoad) > 0.01 * peakLoad ? load : nil
    }

    private var limit: CapacityLimit? { result.limits.first { $0.name == Self.limitName } }

    /// Empty if the result has no latencies for several loads.
    var markup: String {
        guard let points = result.summary?.latency, points.count > 1, let goal = result.demand.expectations.latency
        else { return "" }
        let highestLoad: Double? = limit?.factor.map { $0 * peakLoad }
        let end: Double = 1.15 * max(peakLoad, laterLoad ?? 0, highestLoad ?? 0)
        var chart = LineChart(title: "Latency against traffic", end: Chart.Point(end, 1.6 * goal))
        chart.lines = [(.first, points.map { Chart.Point($0.requestsPerSecond, $0.seconds) })]
        chart.axisLabel = "Latency of the busiest master"
        chart.exceededFrom = highestLoad
        chart.scale = [
            LineChart.Mark(
                at: goal, text: "goal \(Phrase.duration(goal * 1e9).replacing(" ", with: "\u{A0}"))", tone: .down),
            LineChart.Mark(at: goal / 2, text: Phrase.duration(goal / 2 * 1e9)),
        ]
        chart.verticalRules = loadMarks
        if let step = ChartScript.step(of: Chart.Axis(""), [0, end], most: 5) {
            chart.ticks = stride(from: 0, to: end, by: step).map { Chart.Tick($0, Self.short($0)) }
        }
        let quantile: String = Digits.shortest((result.demand.expectations.quantile ?? 0.99) * 100, 2)
        let meaning: String =
            "Requests a second of today's whole cluster, and the time within which its busiest master answers "
            + "\(quantile) % of them."
        return Markup.text("p", conclusion) + chart.markup + Markup.note(meaning)
    }

    private var loadMarks: [LineChart.Mark] {
        var loads: [(name: String, load: Double)] = [("normal", normalLoad)]
        if result.demand.peak != nil { loads.append(("peak", peakLoad)) }
        if let laterLoad, let months = result.later?.months {
            loads.append(
                ("\(result.demand.peak == nil ? "" : "peak, ")\(PlanCalendar(result).label(months))", laterLoad))
        }
        return loads.map { LineChart.Mark(at: $0.load, text: "\($0.name): \(Self.short($0.load))") }
    }

    private var conclusion: String {
        guard let factor = limit?.factor else { return "" }
        guard factor > 0 else { return "The goal is missed at any load." }
        var range: String = ""
        if let low = limit?.interval?.low, let high = limit?.interval?.high {
            range = " (between \(Self.short(low * peakLoad)) and \(Self.short(high * peakLoad)))"
        }
        return "The goal holds up to about \(Self.short(factor * peakLoad)) requests a second\(range)."
    }

    /// Up to three digits: `950`, `72k` or `1.25M`.
    static func short(_ amount: Double) -> String {
        if amount >= 999_500 { return "\(Phrase.factor(amount / 1e6))M" }
        return amount >= 1000 ? "\(Phrase.factor(amount / 1e3))k" : Phrase.factor(amount)
    }
}
