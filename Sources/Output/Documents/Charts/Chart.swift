import Glibc

/// The data of a chart: axes and marks. `ChartScript` determines its appearance.
package struct Chart: Sendable, Equatable {
    /// The height in pixels. Pages scale the drawing.
    package var height = 320
    package var x: Axis
    package var y: Axis
    package var marks: [Mark]
    /// The room on the right for the labels of the last marks, as a fraction of the width.
    package var rightMargin = 0.02

    package init(height: Int = 320, x: Axis, y: Axis, marks: [Mark], rightMargin: Double = 0.02) {
        self.height = height
        self.x = x
        self.y = y
        self.marks = marks
        self.rightMargin = rightMargin
    }

    /// A chart with one row per name, from the bottom up, at y = 1, 2 and so on. Names that would take too much of the
    /// width go above their rows instead of beside them.
    ///
    /// - Parameter marks: the marks to draw, which extend at most 0.32 above and below each row's position.
    package static func rows(_ names: [String], x: Axis, marks: [Mark], rightMargin: Double = 0.02) -> Chart {
        let y = Axis("", low: 0.4, ticks: names.enumerated().map { index, name in Tick(Double(index + 1), name) })
        var chart = Chart(x: x, y: y, marks: marks, rightMargin: rightMargin)
        chart.hasRows = true
        chart.layOutRows(longestBeside: 34)
        return chart
    }

    /// The vertical extent of a bar in a chart of rows. The bottom row has the index 0, and its centre at y = 1.
    package static func extent(ofRow index: Int) -> ClosedRange<Double> {
        (Double(index) + 0.7)...(Double(index) + 1.3)
    }

    /// Whether the chart was made by `rows`.
    private var hasRows = false

    /// - Parameter longestBeside: the most characters that a name may have to be drawn beside its row.
    private mutating func layOutRows(longestBeside: Int) {
        let names = y.ticks ?? []
        y.hasLabelsAboveTicks = names.contains { $0.text.count > longestBeside }
        let rowsAboveLastTick = y.hasLabelsAboveTicks ? 0.8 : 0.6
        y.high = Double(names.count) + rowsAboveLastTick
        let marginPixels = 90
        let pixelsPerRow = y.hasLabelsAboveTicks ? 58 : 34
        height = marginPixels + pixelsPerRow * names.count
    }

    /// The chart for a phone: labels move from beside the plot into it.
    var forNarrowScreens: Chart {
        var chart = self
        if hasRows { chart.layOutRows(longestBeside: 9) }
        // The font size stays the same, so the margin must keep its width in pixels.
        chart.rightMargin *= Double(ChartScript.width) / Double(ChartScript.narrowWidth)
        let marginPixels = 80.0
        chart.x.ticks = x.ticks(apartOn: Double(ChartScript.narrowWidth) - marginPixels)
        return chart
    }

    /// A bar with its interval for each name, from the bottom up, on a common axis.
    package static func horizontal(_ rows: [(name: String, bar: Bar)], axis: Axis) -> Chart {
        let bars = rows.enumerated().map { index, row in
            Bar(at: Double(index + 1), value: row.bar.value, low: row.bar.low, high: row.bar.high)
        }
        let boxes = bars.map { Box(x: 0...max(0, $0.value), y: ($0.at - 0.3)...($0.at + 0.3)) }
        return .rows(
            rows.map(\.name), x: axis,
            marks: [.boxes(boxes, .first, faint: true, name: nil), .horizontalBars(bars, .first, name: nil)])
    }

    /// The names and colours of the named marks, in order.
    package var legend: [(ink: Ink, name: String)] {
        marks.compactMap { mark in
            switch mark {
            case .line(_, let ink, _, let name?), .points(_, let ink, let name?), .boxes(_, let ink, _, let name?),
                .horizontalBars(_, let ink, let name?), .verticalBars(_, let ink, let name?),
                .band(_, let ink, let name?):
                (ink, name)
            default: nil
            }
        }
    }

    package struct Axis: Sendable, Equatable {
        /// The label with its unit; empty if the ticks are self-explanatory.
        package var label: String
        /// By default the range fits the marks.
        package var low: Double?
        package var high: Double?
        package var isLogarithmic = false
        /// Positions with their texts; by default round numbers.
        package var ticks: [Tick]?
        /// For a vertical axis: draw each tick's label above its position inside the plot, not beside the axis.
        package var hasLabelsAboveTicks = false

        package init(
            _ label: String, low: Double? = nil, high: Double? = nil, isLogarithmic: Bool = false, ticks: [Tick]? = nil
        ) {
            self.label = label
            self.low = low
            self.high = high
            self.isLogarithmic = isLogarithmic
            self.ticks = ticks
        }
    }

    package struct Tick: Sendable, Equatable {
        /// The approximate width of a character in pixels.
        fileprivate static let characterWidth: Double = 8

        package var at: Double
        package var text: String

        package init(_ at: Double, _ text: String) {
            self.at = at
            self.text = text
        }
    }

    package struct Point: Sendable, Equatable {
        package var x: Double
        package var y: Double

        package init(_ x: Double, _ y: Double) {
            self.x = x
            self.y = y
        }
    }

    package struct Box: Sendable, Equatable {
        package var x: ClosedRange<Double>
        package var y: ClosedRange<Double>

        package init(x: ClosedRange<Double>, y: ClosedRange<Double>) {
            self.x = x
            self.y = y
        }
    }

    /// A colour identified by its role. Pages define a light and a dark value for each.
    package enum Ink: String, Sendable, CaseIterable {
        case text, muted, grid, first, second, third, fourth, fifth, sixth, alert, navy

        /// Colours that can't be mistaken for the green, orange and red of verdicts.
        static let impartial: [Ink] = [.first, .sixth, .navy, .fourth]

        /// - Parameter number: from 1.
        package static func shard(_ number: Int) -> Ink { impartial[(max(number, 1) - 1) % impartial.count] }

        /// The colour of a series; colours repeat in turn.
        package static func series(_ index: Int) -> Ink {
            [Ink.first, .second, .third, .fourth, .fifth, .sixth][index % 6]
        }
    }

    package enum Mark: Sendable, Equatable {
        /// `name` is the legend entry; nil if there is none.
        case line([Point], Ink, dashed: Bool, name: String?)
        case points([Point], Ink, name: String?)
        /// `faint` keeps text on the boxes readable.
        case boxes([Box], Ink, faint: Bool, name: String?)
        /// Horizontal bars from low to high, with a point at the value.
        case horizontalBars([Bar], Ink, name: String?)
        /// Vertical bars from low to high, with a point at the value.
        case verticalBars([Bar], Ink, name: String?)
        /// A faint area between the low and high ends.
        case band([Bar], Ink, name: String?)
        case text(String, at: Point, Anchor, Ink)
        /// A line from edge to edge, with a text at its end.
        case verticalRule(Double, String, Ink)
        case horizontalRule(Double, String, Ink)
    }

    package enum Anchor: Sendable {
        case left, center, right
        /// Offset from the point, so that it leaves a line through the point free.
        case aboveRight
    }

    /// A value with its interval.
    package struct Bar: Sendable, Equatable {
        /// Its position on the other axis.
        package var at: Double
        package var value: Double
        package var low: Double
        package var high: Double

        package init(at: Double, value: Double, low: Double, high: Double) {
            self.at = at
            self.value = value
            self.low = low
            self.high = high
        }

        /// A bar for a result's value; nil if the value is infinite. An unknown end of the interval is set to the
        /// value.
        package init?(_ estimate: some IntervalEstimate, scale: Double = 1, at position: Double = 0) {
            self.init(estimate.value, within: estimate.interval, scale: scale, at: position)
        }

        package init?(_ value: Double?, within ends: Bounds?, scale: Double, at position: Double = 0) {
            guard let value else { return nil }
            self.init(
                at: position, value: value * scale, low: (ends?.low ?? value) * scale,
                high: (ends?.high ?? value) * scale)
        }
    }
}

extension Chart.Axis {
    /// The ticks, without those whose labels would touch the next one to the right.
    ///
    /// - Parameter width: the width of the axis, in pixels.
    fileprivate func ticks(apartOn width: Double) -> [Chart.Tick]? {
        guard let ticks, let low, let high, high > low else { return ticks }
        var previousLabelStart = Double.infinity
        var shown: [Chart.Tick] = []
        for tick in ticks.sorted(by: { $0.at > $1.at }) {
            let fraction = isLogarithmic ? log(tick.at / low) / log(high / low) : (tick.at - low) / (high - low)
            let halfLabelWidth = Double(tick.text.count + 1) * Chart.Tick.characterWidth / 2
            guard fraction * width + halfLabelWidth <= previousLabelStart else { continue }
            previousLabelStart = fraction * width - halfLabelWidth
            shown.append(tick)
        }
        return shown.reversed()
    }
}
