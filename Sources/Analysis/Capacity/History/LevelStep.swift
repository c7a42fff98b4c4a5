package import SystemModel

/// A lasting change of a series' level within a few days, such as that from a new application.
package struct LevelStep: Sendable {
    package let date: CivilDate
    package let change: Double
    /// The level afterwards, as a multiple of the level before.
    package let factor: Double

    /// Nil unless the level of the week from `day` on differs from that of the week before by about `change`.
    private init?(at day: Int, by change: Double, in series: DailySeries) {
        func week(from start: Int) -> [Double] {
            series.points.filter { (start..<start + 7).contains($0.day) }.map(\.peak)
        }
        let (earlier, later) = (week(from: day - 7), week(from: day))
        guard earlier.count >= 4, later.count >= 4, let before = earlier.median, let after = later.median, before > 0,
            abs(change) > 0.05 * before, (after - before) / change > 0.5
        else { return nil }
        date = CivilDate(days: day)
        self.change = change
        factor = max(0, 1 + change / before)
    }

    /// The oldest first.
    static func all(in series: DailySeries) -> [LevelStep] {
        let jumps = jumps(in: series)
        return jumps.isEmpty ? [largestShift(in: series)].compactMap(\.self) : jumps
    }

    /// In a smooth series, such as most memory, a step is a daily change that is far above the usual ones.
    private static func jumps(in series: DailySeries) -> [LevelStep] {
        let daily = zip(series.points, series.points.dropFirst()).filter { $1.day - $0.day <= 2 }
            .map { (day: $1.day, change: $1.peak - $0.peak) }
        guard daily.count >= 14 else { return [] }
        let usual = daily.map { abs($0.change) }.sorted()[daily.count * 4 / 5]
        var merged: [(day: Int, change: Double)] = []
        for jump in daily where abs(jump.change) > 8 * usual {
            // A step may take two or three days.
            if let last = merged.last, jump.day - last.day < 3 {
                merged[merged.count - 1].change += jump.change
            } else {
                merged.append(jump)
            }
        }
        return merged.compactMap { LevelStep(at: $0.day, by: $0.change, in: series) }
    }

    /// Behind a weekly cycle, a step changes each day of one week against the week before, by much more than other
    /// weeks change. Unlike a holiday, it is not undone in the week before or after.
    private static func largestShift(in series: DailySeries) -> LevelStep? {
        let changes = series.weeklyChanges
        guard changes.count >= 14, let usual = changes.map(\.change).median,
            let spread = changes.map({ abs($0.change - usual) }).median
        else { return nil }
        let excess = Dictionary(changes.map { ($0.day, $0.change - usual) }) { first, _ in first }
        func week(from day: Int) -> [Double] { (day..<day + 7).compactMap { excess[$0] } }
        func size(_ day: Int) -> Double { abs(week(from: day).reduce(0, +)) }
        let candidates = changes.map(\.day).filter { day in
            let own = week(from: day)
            guard own.count >= 4, let shift = own.median, abs(shift) > 5 * spread else { return false }
            // If the next week changes as much again, this is a trend.
            return [day - 7, day + 7].allSatisfy { abs((week(from: $0).median ?? 0) / shift) < 0.5 }
        }
        guard let day = candidates.max(by: { size($0) < size($1) }), let shift = week(from: day).median,
            let step = LevelStep(at: day, by: shift, in: series), abs(step.factor - 1) > 0.1
        else { return nil }
        return step
    }
}
