import Results
import Wording

/// The use of the fullest resources over time, as percentages of their limits. It needs no gnuplot.
struct GrowthChart {
    struct Curve {
        var size: ResourceSize
        var points: [ResourceTrend.Point]
        var last: ResourceTrend.Point
    }

    /// Sorted by the time at which each resource is full.
    let curves: [Curve]
    /// The date of the workload, where the time axis begins.
    private let start: String

    init(_ result: CapacityResult) {
        start = result.demand.asOf ?? "today"
        curves = (result.sizes ?? []).compactMap { size -> Curve? in
            // The same peak memory counts against the request and the limit.
            let isRequest = size.resource == "memory.request"
            var points =
                result.trends?.first { $0.resource == (isRequest ? "memory.limit" : size.resource) }?.points ?? []
            for index in points.indices where isRequest { points[index].limit = size.today }
            guard let last = points.last, last.months > 0, points.allSatisfy({ ($0.limit ?? 0) > 0 }) else {
                return nil
            }
            return Curve(size: size, points: points, last: last)
        }.sorted { ($0.size.months ?? .infinity) < ($1.size.months ?? .infinity) }
    }

    /// Empty if nothing grows towards a known limit.
    func markup(marking limit: CapacityLimit?) -> String {
        guard let first = curves.first else { return "" }
        let shown = Array(zip(curves, Chart.Ink.impartial))
        let span = first.last.months
        // The top edge as a multiple of the limit: 40 % above the limit, or above today's highest use.
        let usesToday = curves.map { $0.points[0].use / ($0.points[0].limit ?? 1) }
        let top = 1.4 * usesToday.reduce(1, max)
        /// SVG coordinates in a unit square, whose y axis points down.
        func path(_ points: [ResourceTrend.Point], _ use: (ResourceTrend.Point) -> Double) -> String {
            points.map { point in
                let x = point.months / span
                let y = 1 - use(point) / (point.limit ?? 1) / top
                return "\(Digits.fixed(x, 4)),\(Digits.fixed(y, 4))"
            }.joined(separator: " ")
        }
        var parts = [
            #"<svg viewBox="0 0 1 1" preserveAspectRatio="none" role="img" aria-label="Use over time">"#,
            "<polygon points=\"\(path(first.points, \.low)) \(path(first.points.reversed(), \.high))\"/>",
        ]
        parts += shown.map { curve, ink in "<polyline data-ink=\"\(ink)\" points=\"\(path(curve.points, \.use))\"/>" }
        parts.append("</svg><span class=\"down\" style=\"bottom:\(Markup.percent(1 / top))\">limit, 100 %</span>")
        // On a taller scale, the line at 50 % would be too close to the limit's.
        if top < 5 { parts.append("<span class=\"none\" style=\"bottom:\(Markup.percent(0.5 / top))\">50 %</span>") }
        if let months = limit?.months, months <= span {
            // A vertical line marks the date of the limit. Its label is on the side that has more space.
            let side = months > span / 2 ? "right" : "left"
            let style = "\(side):\(Markup.percent(min(months, span - months) / span));border-\(side):2px solid"
            parts.append("<b style=\"\(style)\">\(Markup.escaped(SizeSections.when(months, date: limit?.date)))</b>")
        }
        let legend = shown.map { curve, ink in
            let name = curve.size.unit == .cores ? "main thread" : curve.size.name
            let whenFull = curve.size.months.map { ": full \(SizeSections.when($0, date: curve.size.date))" } ?? ""
            return (ink, name + whenFull)
        }
        return Markup.element("div", class: "growth", parts) + BarChart.axis(to: span)
            + Markup.note("Months from \(start). The band is for 0.5 to 1.5 times the stated growth rate.")
            + Markup.legend(legend)
    }
}
