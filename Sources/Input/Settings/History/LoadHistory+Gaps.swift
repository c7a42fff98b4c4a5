package import SystemModel

extension LoadHistory {
    /// A day with samples for less than this fraction of its time is partial.
    package static let leastCoverage: Double = 0.7

    /// Sets `gaps` to the days without a figure for the cluster. Without such figures, it uses those of the shards.
    package mutating func findGaps() {
        let days = Set((total.isEmpty ? shards.flatMap(\.days) : total).map(\.date.days)).sorted()
        gaps = zip(days, days.dropFirst()).filter { $1 - $0 > 1 }.map {
            CivilDate(days: $0 + 1)...CivilDate(days: $1 - 1)
        }
    }

    /// Sentences on metrics that have gaps of their own, and on an end that is too sparse to replace the days before.
    package var missingDataWarnings: [String] {
        let metrics = [Metric.memory, .keys, .reads, .writes, .connections, .cpu].filter { metric in
            total.contains { $0.figures[metric] != nil }
        }
        // The first and the last day are often partial.
        var sentences: [String] = metrics.compactMap { metric in
            // Only the recent CPU use matters.
            let known = total.drop { metric == .cpu && $0.figures[metric] == nil }
            let days = known.dropFirst().dropLast().filter { $0.figures[metric] == nil }.map(\.date.days)
            return days.count > 1 ? Self.text(ofDays: days).map { "The history lacks \(metric.rawValue) \($0)." } : nil
        }
        let start = (total.last?.date.days ?? 0) - 27
        func peak(_ metric: Metric, isRecent: Bool) -> Double {
            total.filter { ($0.date.days >= start) == isRecent }.compactMap { $0.figures[metric]?.peak }.max() ?? 0
        }
        if total.count(where: { $0.date.days >= start }) < 7,
            metrics.contains(where: { peak($0, isRecent: false) > peak($0, isRecent: true) })
        {
            sentences.append(
                "The history has data for less than a week of its last 28 days, and older peaks are higher.")
        }
        return sentences
    }

    /// Such as `from 2026-03-01 to 2026-03-04`; nil without gaps.
    package var gapText: String? {
        Self.text(ofDays: gaps.flatMap { $0.lowerBound.days...$0.upperBound.days })
    }

    /// Names the first periods of some days since 1970, which are ascending; nil if there are none.
    package static func text(ofDays days: [Int]) -> String? {
        var periods: [ClosedRange<Int>] = []
        for day in days {
            let start = periods.last?.upperBound == day - 1 ? periods.removeLast().lowerBound : day
            periods.append(start...day)
        }
        let named = periods.prefix(3).map { period in
            let (first, last) = (CivilDate(days: period.lowerBound), CivilDate(days: period.upperBound))
            return first == last ? "on \(first)" : "from \(first) to \(last)"
        }
        let others = periods.dropFirst(3).joined().count
        let rest = others == 0 ? "" : " and on \(others) more \(others == 1 ? "day" : "days")"
        return named.isEmpty ? nil : named.joined(separator: ", ") + rest
    }
}

extension [LoadHistory.Day] {
    /// A partial day may have missed its peak. So it keeps a figure only if that is higher than those of the complete
    /// days within a week, and it has no usual value.
    ///
    /// - Parameter isPartial: takes the days since 1970.
    package func withoutLowFigures(isPartial: (Int, LoadHistory.Metric) -> Bool) -> [LoadHistory.Day] {
        compactMap { day in
            var kept = day
            for (metric, figure) in day.figures where isPartial(day.date.days, metric) {
                let complete = filter { $0.figures[metric] != nil && !isPartial($0.date.days, metric) }
                let distances = complete.map { abs($0.date.days - day.date.days) }
                let reach = Swift.max(7, distances.min() ?? 0)
                let isLow = zip(complete, distances).contains { other, distance in
                    distance <= reach && other.figures[metric]?.peak ?? 0 >= figure.peak
                }
                kept.figures[metric] =
                    isLow ? nil : .init(peak: figure.peak, usual: complete.isEmpty ? figure.usual : nil)
            }
            // The limit belongs to the memory.
            if isPartial(day.date.days, .maxMemory) {
                kept.figures[.maxMemory] = kept.figures[.memory] == nil ? nil : day.figures[.maxMemory]
            }
            return kept.figures.isEmpty ? nil : kept
        }
    }
}
