import Wording

/// Lines on two axes from zero. Its texts are HTML, so it is legible at any width and needs no gnuplot.
package struct LineChart {
    /// A labelled position on one of the axes.
    package struct Mark {
        package var at: Double
        package var text: String
        package var tone = Tone.unknown

        package init(at: Double, text: String, tone: Tone = Tone.unknown) {
            self.at = at
            self.text = text
            self.tone = tone
        }
    }

    /// What the chart shows, for screen readers.
    package var title: String
    /// The values at the right edge and at the top edge.
    package var end: Chart.Point
    /// The quantity on the y axis.
    package var axisLabel: String?
    package var lines: [(ink: Chart.Ink, points: [Chart.Point])] = []
    /// The outline of a faint area.
    package var band: [Chart.Point] = []
    /// The position from which the plot is shaded as beyond a limit.
    package var exceededFrom: Double?
    /// Rules with long labels, which lie on the plot.
    package var horizontalRules: [Mark] = []
    /// Each has a row of its own above the plot, so that their labels never overlap.
    package var verticalRules: [Mark] = []
    package var ticks: [Chart.Tick] = []
    /// Rules with short labels, to the left of the plot, where no line crosses them.
    package var scale: [Mark] = []

    package init(
        title: String, end: Chart.Point, axisLabel: String? = nil,
        lines: [(ink: Chart.Ink, points: [Chart.Point])] = [], band: [Chart.Point] = [], exceededFrom: Double? = nil,
        horizontalRules: [Mark] = [], verticalRules: [Mark] = [], ticks: [Chart.Tick] = [], scale: [Mark] = []
    ) {
        self.title = title
        self.end = end
        self.axisLabel = axisLabel
        self.lines = lines
        self.band = band
        self.exceededFrom = exceededFrom
        self.horizontalRules = horizontalRules
        self.verticalRules = verticalRules
        self.ticks = ticks
        self.scale = scale
    }

    /// Ticks end at this fraction of the axis, which leaves room for the last label.
    private static let lastTickFraction: Double = 0.85
    /// The height of a row of labels, in rem.
    private static let rowHeight: Double = 1.25

    package var markup: String {
        guard end.x > 0, end.y > 0, end.x.isFinite, end.y.isFinite else { return "" }
        let rules = verticalRules.filter { $0.at <= end.x }
        let labels = ticks.filter { $0.at < Self.lastTickFraction * end.x }.map { tick in
            "<span style=\"left:\(Markup.percent(tick.at / end.x))\">\(Markup.escaped(tick.text))</span>"
        }
        let parts =
            [drawing] + scale.map { horizontal($0, tag: "small") } + horizontalRules.map { horizontal($0, tag: "i") }
            + vertical(rules)
        let plot =
            "<div class=\"plot\" style=\"margin-top:\(Self.height(ofRows: rules.count))\">\(parts.joined())</div>"
        return Markup.element(
            "div", class: scale.isEmpty ? "lines" : "lines inset",
            (axisLabel.map { [Markup.text("small", "↑ \($0)")] } ?? []) + [
                plot, Markup.element("div", class: "axis", labels),
            ])
    }

    private var drawing: String {
        // The coordinates are those of a unit square, whose y axis points down.
        func path(_ points: [Chart.Point]) -> String {
            points.map { "\(Digits.fixed($0.x / end.x, 4)),\(Digits.fixed(max(-100, 1 - $0.y / end.y), 4))" }
                .joined(separator: " ")
        }
        var shapes: [String] = band.isEmpty ? [] : ["<polygon points=\"\(path(band))\"/>"]
        if let exceededFrom, exceededFrom < end.x {
            shapes.append("<rect x=\"\(Digits.fixed(exceededFrom / end.x, 4))\" width=\"1\" height=\"1\"/>")
        }
        shapes += lines.map { "<polyline data-ink=\"\($0.ink)\" points=\"\(path($0.points))\"/>" }
        return #"<svg viewBox="0 0 1 1" preserveAspectRatio="none" role="img" aria-label="\#(Markup.escaped(title))">"#
            + shapes.joined() + "</svg>"
    }

    private func horizontal(_ rule: Mark, tag: String) -> String {
        "<span class=\"\(rule.tone.rawValue)\" style=\"bottom:\(Markup.percent(rule.at / end.y))\">"
            + "\(Markup.text(tag, rule.text))</span>"
    }

    /// A label is on the side of its rule that has room. Rules whose labels are on their left are the tallest, and on
    /// each side a label passes above the shorter rules.
    private func vertical(_ rules: [Mark]) -> [String] {
        let threshold: Double = (rules.contains { $0.at > end.x / 2 } ? 0.4 : 0.5) * end.x
        let labelledRight: [Mark] = rules.filter { $0.at <= threshold }.sorted { $0.at > $1.at }
        let labelledLeft: [Mark] = rules.filter { $0.at > threshold }.sorted { $0.at < $1.at }
        return (labelledRight + labelledLeft).enumerated().map { row, rule in
            let (side, offset): (String, Double) = rule.at > threshold ? ("right", end.x - rule.at) : ("left", rule.at)
            let style = "\(side):\(Markup.percent(offset / end.x));top:-\(Self.height(ofRows: row + 1))"
            return "<b class=\"\(rule.tone.rawValue)\" style=\"\(style);border-\(side):2px solid\">"
                + "\(Markup.text("em", rule.text))</b>"
        }
    }

    private static func height(ofRows count: Int) -> String { "\(Digits.shortest(Double(count) * rowHeight, 2))rem" }
}
