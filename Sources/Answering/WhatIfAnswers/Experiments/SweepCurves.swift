import Documents

/// The results of a sweep as curves. A factor is a setting that the sweep varies. The numeric factor with the most
/// values becomes the x axis, and each combination of the other factors gets a curve.
struct SweepCurves {
    private var axis: (name: String, ticks: [Chart.Tick])
    private var curves: [(name: String, bars: [Chart.Bar])] = []

    /// More curves could not be distinguished.
    private static let maxCurves = 6

    /// Nil if no factor has three numeric values, or the other factors give too many curves.
    ///
    /// - Parameters:
    ///   - name: returns a factor's short name for its key.
    ///   - meaning: returns a factor's description for its key, if known.
    init?(
        _ points: [(settings: [(key: String, value: String)], bar: Chart.Bar)], name short: (String) -> String,
        meaning: (String) -> String?
    ) {
        let keys = points.first?.settings.map(\.key) ?? []
        func values(_ key: String) -> [String] {
            var values: [String] = []
            let all = points.compactMap { point in point.settings.first { $0.key == key }?.value }
            for value in all where !values.contains(value) { values.append(value) }
            return values
        }
        let numeric = keys.filter {
            values($0).count > 2 && values($0).allSatisfy { SweepCurves.number(in: $0) != nil }
        }
        guard let axisKey = numeric.max(by: { values($0).count < values($1).count }) else { return nil }
        axis = (
            short(axisKey) + (meaning(axisKey).map { " (\($0))" } ?? ""),
            values(axisKey).map { Chart.Tick(SweepCurves.number(in: $0) ?? 0, $0) }
        )
        for point in points {
            guard let text = point.settings.first(where: { $0.key == axisKey })?.value,
                let position = SweepCurves.number(in: text)
            else { return nil }
            let others = point.settings.filter { $0.key != axisKey }.map { "\(short($0.key))=\($0.value)" }
            let name = others.joined(separator: ", ")
            var bar = point.bar
            bar.at = position
            if let index = curves.firstIndex(where: { $0.name == name }) {
                curves[index].bars.append(bar)
            } else {
                curves.append((name, [bar]))
            }
        }
        guard curves.count <= SweepCurves.maxCurves else { return nil }
    }

    func chart(_ measure: Chart.Axis) -> Chart {
        let positions = axis.ticks.map(\.at)
        let low = positions.min() ?? 0
        let high = positions.max() ?? 1
        let isLogarithmic = low > 0 && high / low > 8
        var marks: [Chart.Mark] = []
        for (index, curve) in curves.enumerated() {
            // Offset the curves, so that they don't hide each other.
            let shift = (Double(index) - Double(curves.count - 1) / 2) * 0.008
            let bars = curve.bars.sorted { $0.at < $1.at }.map { bar in
                var moved = bar
                moved.at = isLogarithmic ? bar.at * (1 + shift * 3) : bar.at + shift * (high - low)
                return moved
            }
            let line = bars.map { Chart.Point($0.at, $0.value) }
            marks.append(
                .line(line, .series(index), dashed: index % 2 == 1, name: curve.name.isEmpty ? nil : curve.name))
            marks.append(.verticalBars(bars, .series(index), name: nil))
        }
        let margin = isLogarithmic ? low * 0.1 : (high - low) * 0.03
        return Chart(
            x: Chart.Axis(
                axis.name, low: low - margin, high: high + (isLogarithmic ? high * 0.1 : margin),
                isLogarithmic: isLogarithmic, ticks: axis.ticks),
            y: measure, marks: marks)
    }

    /// Parses `2000` or `1.5s`; in ms if it has a unit, which all values of a factor share.
    static func number(in text: String) -> Double? {
        if let number = Double(text) { return number.isFinite ? number : nil }
        let units = [("us", 1e-3), ("ms", 1), ("min", 60e3), ("s", 1e3), ("h", 3600e3)]
        for (unit, scale) in units where text.hasSuffix(unit) {
            if let number = Double(text.dropLast(unit.count)) { return number * scale }
        }
        return nil
    }
}
