import Results
import Wording

/// The use of the fullest resources over time, as percentages of their limits. It needs no gnuplot.
struct GrowthChart {
    struct Curve {
        var size: ResourceSize
        var points: [ResourceTrend.Point]
        var last: ResourceTrend.Point
    }

    /// The first to be full comes first.
    let curves: [Curve]
    private let start: String

    init(_ result: CapacityResult) {
        start = result.demand.asOf ?? "today"
        curves = (result.sizes ?? []).compactMap { size -> Curve? in
            // The same peak memory counts against the request and the limit.
            let isRequest = size.resource == "memory.request"
            var points =
                result.trends?.first { $0.resource == (isRequest ? "memory.limit" : size.resource) }?.points ?? []
            for index in points.indices where isRequest { points[index].limit = size.today }
            guard let last = points.last, last.months > 0, points.allSatisfy({ $0.limit ?? 0 > 0 }) else { return nil }
            return Curve(size: size, points: points, last: last)
        }.sorted { $0.size.months ?? .infinity < $1.size.months ?? .infinity }
    }

    /// Empty if nothing grows towards a known limit.
    func markup(marking limit: CapacityLimit?) -> String {
        guard let first = curves.first else { return "" }
        let shown = Array(zip(curves, Chart.Ink.impartial))
        let span = first.last.months
        let top = 1.4 * curves.map { $0.points[0].use / ($0.points[0].limit ?? 1) }.reduce(1, max)
        func path(_ points: [ResourceTrend.Point], _ use: (ResourceTrend.Point) -> Double) -> String {
            points.map { point in
                "\(Digits.fixed(point.months / span, 4)),\(Digits.fixed(1 - use(point) / (point.limit ?? 1) / top, 4))"
            }.joined(separator: " ")
        }
        var parts = [
            #"<svg viewBox="0 0 1 1" preserveAspectRatio="none" role="img" aria-label="Use over time">"#,
            "<polygon points=\"\(path(first.points, \.low)) \(path(first.points.reversed(), \.high))\"/>",
        ]
        parts += shown.map { "<polyline data-ink=\"\($1)\" points=\"\(path($0.points, \.use))\"/>" }
        parts.append("</svg><span class=\"down\" style=\"bottom:\(Markup.percent(1 / top))\">limit, 100 %</span>")
        if top < 5 { parts.append("<span class=\"none\" style=\"bottom:\(Markup.percent(0.5 / top))\">50 %</span>") }
        if let months = limit?.months, months <= span {
            let side = months > span / 2 ? "right" : "left"
            let style = "\(side):\(Markup.percent(min(months, span - months) / span));border-\(side):2px solid"
            parts.append("<b style=\"\(style)\">\(Markup.escaped(SizeSections.when(months, date: limit?.date)))</b>")
        }
        let legend = shown.map { curve, ink in
            let name = curve.size.unit == .cores ? "main thread" : curve.size.name
            return (
                ink, name + (curve.size.months.map { ": full \(SizeSections.when($0, date: curve.size.date))" } ?? "")
            )
        }
        return Markup.element("div", class: "growth", parts) + BarChart.axis(to: span)
            + Markup.note("Months from \(start). The band is for 0.5 to 1.5 times the stated growth rate.")
            + Markup.legend(legend)
    }
}
