import SystemModel

/// Consecutive days whose samples are equally far apart. Many servers keep fewer samples of older days.
struct SamplePeriod: Equatable {
    /// Since 1970.
    var days: ClosedRange<Int>
    /// The seconds of a rate: five minutes, or two and a half scrape intervals if those are longer.
    var rateWindow: Int = 300
    /// False if Thanos has only downsampled data of these days.
    var isRaw: Bool = true

    private static let hourlyWindow: Int = 9000

    /// The oldest first; never empty.
    ///
    /// - Parameter counts: the most raw samples in an hour, by the day since 1970.
    static func all(in days: ClosedRange<Int>, counts: [Int: Double]) -> [SamplePeriod] {
        let known: [Int] = counts.keys.sorted()
        // The first hour of a history has fewer samples than its interval implies.
        guard days.count > 2, let first = known.first else { return [SamplePeriod(days: days)] }
        var periods: [SamplePeriod] = []
        if first > days.lowerBound + 1 {
            periods = [SamplePeriod(days: days.lowerBound...first - 1, rateWindow: hourlyWindow, isRaw: false)]
        }
        for (index, day) in known.enumerated() {
            // The median of three days leaves out one that was hardly scraped.
            let start: Int = max(0, min(index - 1, known.count - 3))
            let near: [Double] = known[start...].prefix(3).compactMap { counts[$0] }.sorted()
            let interval: Double = 3600 / max(1, near[near.count / 2] - 1)
            let window: Int = max(1, Int((interval * 2.5 / 300).rounded())) * 300
            var from: Int = periods.last.map { $0.days.upperBound + 1 } ?? days.lowerBound
            if let last = periods.last, last.isRaw, last.rateWindow == window {
                from = periods.removeLast().days.lowerBound
            }
            periods.append(SamplePeriod(days: from...(day == known.last ? days.upperBound : day), rateWindow: window))
        }
        return periods
    }
}

extension [LoadHistory.Day] {
    /// Longer rates flatten the peaks, which would look like growth. But they keep a day's mean, so these days get at
    /// least the ratio of peak to mean that the other days have.
    mutating func restorePeaks(on thinned: Set<Int>) {
        for metric in [LoadHistory.Metric.reads, .writes, .streamBytes] {
            let ratios: [Double] = filter { !thinned.contains($0.date.days) }.compactMap { day in
                guard let figure = day.figures[metric], let usual = figure.usual, usual > 0 else { return nil }
                return figure.peak / usual
            }.sorted()
            for index in indices where !ratios.isEmpty && thinned.contains(self[index].date.days) {
                guard let figure = self[index].figures[metric], let usual = figure.usual else { continue }
                self[index].figures[metric]?.peak = Swift.max(figure.peak, usual * ratios[(ratios.count - 1) / 2])
            }
        }
        // The flattened CPU use no longer belongs to these requests.
        for index in indices where thinned.contains(self[index].date.days) { self[index].figures[.cpu] = nil }
    }
}
