import Wording

extension Chart {
    private static let columns = 60

    /// Draws a chart from `Chart.rows` as ASCII lines for the terminal. The x axis is in seconds.
    /// An interval is drawn as `===`, its median as `|`, and a point as `o`.
    package var asText: [String] {
        let names = (y.ticks ?? []).map(\.text)
        var bars: [Bar] = []
        var points: [Point] = []
        for mark in marks {
            switch mark {
            case .horizontalBars(let more, _, _): bars += more
            case .points(let more, _, _): points += more
            default: break
            }
        }
        let latest = (bars.map(\.high) + points.map(\.x)).max() ?? 0
        guard latest > 0 else { return [] }
        func column(_ time: Double) -> Int { Int(min(max(time / latest, 0), 1) * Double(Chart.columns - 1)) }
        let width = names.map(\.count).max() ?? 0
        func blanks(_ count: Int) -> String { String(repeating: " ", count: max(0, count)) }
        let rows = names.indices.reversed().map { index in
            // The row of the name at `index` is at y = index + 1.
            var letters = [Character](repeating: " ", count: Chart.columns)
            for bar in bars where bar.at == Double(index + 1) {
                for position in column(bar.low)...max(column(bar.low), column(bar.high)) { letters[position] = "=" }
                letters[column(bar.value)] = "|"
            }
            for point in points where point.y == Double(index + 1) { letters[column(point.x)] = "o" }
            let last = letters.lastIndex { $0 != " " } ?? 0
            return names[index] + blanks(width - names[index].count + 2) + String(letters[...last])
        }
        let end = Phrase.duration(latest * 1e9)
        return rows + [
            blanks(width + 2) + "0" + blanks(Chart.columns - 1 - end.count) + end,
            blanks(width + 2) + "=== predicted, 5 to 95 %;  | median;  o observed",
        ]
    }
}
