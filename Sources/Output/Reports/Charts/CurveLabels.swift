import Glibc

/// Places labels above or below the points of a falling curve, wherever the neighbouring labels leave room.
struct CurveLabels {
    /// Positions in pixels from the drawing's lower left. The margins and the width of a character are estimates.
    private let positions: [(point: Chart.Point, x: Double, y: Double)]

    /// Estimated sizes in pixels.
    private static let plotWidth = 620.0
    private static let plotHeight = 230.0
    private static let characterWidth = 7.5
    private static let lineHeight = 15.0

    /// - Parameters:
    ///   - points: in the order in which they are labelled. Earlier points get the first choice of position.
    ///   - x: an axis with both ends set, like `y`.
    init(_ points: [Chart.Point], x: Chart.Axis, y: Chart.Axis) {
        func fraction(_ value: Double, _ axis: Chart.Axis) -> Double {
            guard let low = axis.low, let high = axis.high, high > low else { return 0 }
            // Halve first, because the difference of two very large numbers would overflow.
            let (start, end, here) =
                axis.isLogarithmic ? (log(low), log(high), log(value)) : (low / 2, high / 2, value / 2)
            let fraction = (here - start) / (end - start)
            return fraction.isFinite ? fraction : 0
        }
        positions = points.map {
            ($0, fraction($0.x, x) * CurveLabels.plotWidth, fraction($0.y, y) * CurveLabels.plotHeight)
        }
    }

    /// One mark for each text. A text that fits nowhere is omitted, since the table has it.
    func marks(_ texts: [(text: String, ink: Chart.Ink)]) -> [Chart.Mark] {
        var taken: [(x: ClosedRange<Double>, y: ClosedRange<Double>)] = []
        return zip(positions, texts).compactMap { position, label in
            let width = Double(label.text.count) * CurveLabels.characterWidth
            for anchor in [Chart.Anchor.aboveRight, .belowLeft] {
                let isRight = anchor == .aboveRight
                let left = position.x + (isRight ? 6 : -6 - width)
                let middle = position.y + (isRight ? 9 : -9)
                let box = (
                    x: left...(left + width),
                    y: (middle - CurveLabels.lineHeight / 2)...(middle + CurveLabels.lineHeight / 2)
                )
                if taken.contains(where: { $0.x.overlaps(box.x) && $0.y.overlaps(box.y) }) { continue }
                taken.append(box)
                return .text(label.text, at: position.point, anchor, label.ink)
            }
            return nil
        }
    }
}
