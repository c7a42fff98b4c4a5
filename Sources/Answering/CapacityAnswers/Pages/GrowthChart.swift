import ClusterAnswers
import Documents
import Wording

/// The use of the fullest resources over time, as percentages of their limits.
struct GrowthChart {
    private struct Curve {
        var size: ResourceSize
        var points: [ResourceTrend.Point]

        func line(_ use: (ResourceTrend.Point) -> Double) -> [Chart.Point] {
            points.map { Chart.Point($0.months, use($0) / ($0.limit ?? 1)) }
        }
    }

    /// Different hues, none of which is that of a verdict.
    private static let inks: [Chart.Ink] = [.first, .fourth, .fifth, .sixth]

    /// Sorted by the time at which each resource is full.
    private let curves: [Curve]
    private let calendar: PlanCalendar
    /// The end of the planning period; nil without one.
    private let plannedMonths: Double?
    private let band: String

    init(_ result: CapacityResult) {
        calendar = PlanCalendar(result)
        plannedMonths = result.later?.months
        band = result.history == nil ? "for 0.5 to 1.5 times the stated growth rate" : "the forecast's range"
        let sizes: [ResourceSize] = result.sizes ?? []
        let memoryLimit: Double? = sizes.first { $0.resource == "memory.limit" }?.today
        let all: [Curve] = sizes.compactMap { size -> Curve? in
            // The same peak memory counts against the request and the limit.
            let isRequest = size.resource == "memory.request"
            if isRequest, size.today == memoryLimit { return nil }
            let resource: String = isRequest ? "memory.limit" : size.resource
            let trend: [ResourceTrend.Point] = result.trends.first { $0.resource == resource }?.points ?? []
            let points: [ResourceTrend.Point] = trend.map {
                .init(
                    months: $0.months, use: $0.use, low: $0.low, high: $0.high, limit: isRequest ? size.today : $0.limit
                )
            }
            guard let last = points.last, last.months > 0, points.allSatisfy({ ($0.limit ?? 0) > 0 }) else {
                return nil
            }
            return Curve(size: size, points: points)
        }
        let sorted = all.sorted { ($0.size.months ?? .infinity) < ($1.size.months ?? .infinity) }
        curves = Array(sorted.prefix(Self.inks.count))
    }

    /// Whether nothing grows towards a known limit.
    var isEmpty: Bool { curves.isEmpty }

    /// - Parameter limit: the first limit, whose date is marked.
    func markup(marking limit: CapacityLimit?) -> String {
        guard let first = curves.first, let span = first.points.last?.months else { return "" }
        let shown = Array(zip(curves, Self.inks))
        // The top edge as a multiple of the limit: 40 % above the limit, or above today's highest use.
        let top: Double = 1.4 * curves.map { $0.line(\.use)[0].y }.reduce(1, max)
        var chart = LineChart(title: "Use over time", end: Chart.Point(span, top))
        chart.lines = shown.map { curve, ink in (ink, curve.line(\.use)) }
        chart.axisLabel = "Use, as a percentage of the limit"
        chart.band = first.line(\.low) + first.line(\.high).reversed()
        chart.scale = [LineChart.Mark(at: 1, text: "limit 100\u{A0}%", tone: .down)]
        // On a taller scale, the line at 50 % would be too close to the limit's.
        if top < 4 { chart.scale.append(LineChart.Mark(at: 0.5, text: "50 %")) }
        if let months = limit?.months, months > 0 {
            // Latency has no line here, because it has a chart of its own.
            let name: String = limit?.name == LatencyChart.limitName ? "latency goal" : "first limit"
            chart.verticalRules.append(
                LineChart.Mark(at: months, text: "\(name): \(calendar.label(months))", tone: .down))
        }
        if let plannedMonths {
            chart.verticalRules.append(
                LineChart.Mark(at: plannedMonths, text: "planned until \(calendar.label(plannedMonths))"))
        }
        chart.ticks = calendar.ticks(upTo: span)
        let legend = shown.map { curve, ink in (ink, curve.size.unit == .cores ? "main thread" : curve.size.name) }
        return chart.markup + Markup.legend(legend)
            + Markup.note("Today's cluster. The band is \(band).")
    }
}
