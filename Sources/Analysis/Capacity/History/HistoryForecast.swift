import Glibc
package import SystemModel

/// The forecasts of all metrics of a history, without the days that the user has left out.
package struct HistoryForecast: Sendable {
    package typealias Metric = LoadHistory.Metric

    /// The evidence for the growth of data that has reached `maxmemory`. The memory itself no longer shows it.
    package enum FullGrowth: Sendable { case earlierDays, writes, unknown }

    package let history: LoadHistory
    package let firstDate: CivilDate
    package let lastDate: CivilDate
    /// The days with any figure.
    package let dayCount: Int
    private var forecasts: [Metric: SeriesForecast] = [:]
    /// Nil unless some shard was at `maxmemory` within the last week.
    package private(set) var full: (since: CivilDate, growth: FullGrowth)?
    /// The data's growth is that of one shard, which will be the fullest within a year.
    package private(set) var followsOneShard: Bool = false
    private let fullDays: Set<Int>

    /// A server with this fraction of its `maxmemory` counts as full.
    package static let fullFraction: Double = 0.97
    private static let growing: Set<Metric> = [.memory, .keys, .reads, .writes, .streamBytes, .connections]

    /// Nil without a history, or if it has no figure.
    package init?(_ demand: Demand) {
        guard var history = demand.history else { return nil }
        let ignored = Set(demand.ignoredDays.map(\.days))
        history.total.removeAll { ignored.contains($0.date.days) }
        for index in history.shards.indices {
            history.shards[index].days.removeAll { ignored.contains($0.date.days) }
        }
        let allDays = (history.total + history.shards.flatMap(\.days)).filter { !$0.figures.isEmpty }
        let dates = Set(allDays.map(\.date.days))
        guard let first = dates.min(), let last = dates.max() else { return nil }
        self.history = history
        firstDate = CivilDate(days: first)
        lastDate = CivilDate(days: last)
        dayCount = dates.count
        fullDays = Set(allDays.filter(Self.isFull).map(\.date.days))
        for metric in Metric.allCases {
            guard let series = total(metric) else { continue }
            forecasts[metric] = Self.growing.contains(metric) ? .cached(series) : SeriesForecast(levelOf: series)
        }
        if demand.observed.gaps.contains(.replies), showsFullThread { forecasts[.cpu] = nil }
        followFastestShard()
        for metric in [Metric.keys, .memory] { lookPastMaxMemory(metric) }
        // A metric that ends before the others has gone on growing.
        forecasts = forecasts.mapValues { own in
            var current = own
            let days = Double(last - own.series.lastDay)
            current.expected = own.expected.advanced(byDays: days)
            for index in own.readings.indices {
                current.readings[index].amount = own.readings[index].amount.advanced(byDays: days)
            }
            return current
        }
    }

    package subscript(metric: Metric) -> SeriesForecast? { forecasts[metric] }

    /// The metrics from which the growth of the data and of the writes is taken. Keys and stream bytes are fallbacks.
    package var dataMetric: Metric { forecasts[.memory] == nil ? .keys : .memory }
    package var writeMetric: Metric { forecasts[.writes] == nil ? .streamBytes : .writes }

    /// Whether the history is too short to show the growth of anything.
    package var isShort: Bool { forecasts.values.allSatisfy { !SeriesForecast.showsGrowth($0.series) } }

    /// The busiest main thread uses its whole core at the daily peaks, with work or by spinning.
    package var showsFullThread: Bool { forecasts[.cpu]?.series.recent.recurringPeak ?? 0 > 0.95 }

    private func total(_ metric: Metric) -> DailySeries? {
        if let stated = DailySeries(metric, in: history.total) { return stated }
        let shards = history.shards.compactMap { DailySeries(metric, in: $0.days) }
        guard metric.isAdditive else {
            let byDay = Dictionary(grouping: shards.flatMap(\.points), by: \.day)
            return DailySeries(byDay.keys.sorted().compactMap { byDay[$0]?.max { $0.peak < $1.peak } })
        }
        guard shards.count == history.shards.count else { return nil }
        return shards.dropFirst().reduce(shards.first) { sum, next in sum?.adding(next) }
    }

    // MARK: Shards

    /// Each shard's series since the last shard was added; nil unless all have one.
    private func shardSeries(_ metric: Metric) -> [DailySeries]? {
        let all = history.shards.compactMap { DailySeries(metric, in: $0.days) }
        guard all.count == history.shards.count, let newest = all.map(\.firstDay).max() else { return nil }
        guard all.contains(where: { $0.firstDay < newest }) else { return all }
        // On the day of a resharding, the old shards still had the data that the new ones got.
        return all.map { series in series.filter { $0.day > newest } ?? series.last(days: 1) }
    }

    /// Each shard's peak, in the order of `history.shards`.
    package func shardPeaks(_ metric: Metric) -> [Double]? {
        guard let shards = shardSeries(metric) else { return nil }
        let recent: [Double] = shards.map { $0.last(days: PeakTrend.month).highest.peak }
        // An older peak that recurs may be that of one shard.
        guard let total = forecasts[metric], total.peak > 1.03 * recent.reduce(0, +) else { return recent }
        return shards.map { SeriesForecast.cached($0).peak }
    }

    /// The multiple of `peak` that covers every recorded day, of the cluster and of its fullest shard.
    func recordedFactor(_ metric: Metric) -> Double {
        guard let highest = forecasts[metric]?.series.highest.peak, let peak = peak(metric), peak > 0 else { return 1 }
        guard let ever = shardSeries(metric)?.map(\.highest.peak).max(), let now = shardPeaks(metric)?.max(), now > 0
        else { return max(1, highest / peak) }
        return max(1, highest / peak, ever / now)
    }

    /// The amount that gives each shard its own peak, although the shards may have peaked on different days.
    package func peak(_ metric: Metric) -> Double? {
        guard let forecast = forecasts[metric] else { return nil }
        guard metric.isAdditive, let shards = shardSeries(metric) else { return forecast.peak }
        // The peaks of the day of a resharding count the moved data twice.
        guard shards.allSatisfy({ $0.firstDay < $0.lastDay }) else { return forecast.peak }
        return max(forecast.peak, shardPeaks(metric)?.reduce(0, +) ?? 0)
    }

    /// The fullest shard reaches the limits of a server, so its growth counts if it is clearly above the cluster's.
    private mutating func followFastestShard() {
        guard var total = forecasts[.memory], let own = shardSeries(.memory)?.map({ SeriesForecast.cached($0) }),
            let today = own.map(\.peak).max(), today > 0,
            let fastest = own.max(by: { $0.peak(afterDays: 365) < $1.peak(afterDays: 365) })
        else { return }
        let scale: Double = total.peak / today
        let later: Double = scale * fastest.peak(afterDays: 365)
        if total.monthlyGrowth != nil, later > 1.05 * total.peak(afterDays: 365) {
            if case .compound = fastest.expected.growth {
                total.expected.growth = .compound(perMonth: pow(later / total.peak, 1 / 12) - 1)
            } else {
                total.expected.growth = .linear(perMonth: (later - total.peak) / 12)
            }
            total.readings.removeAll { !$0.isOfPeak && $0.peak(afterDays: 365) < later }
            followsOneShard = true
        }
        // Among many shards, the noise of one would always look like growth.
        for var reading in own.flatMap(\.readings) where reading.basis != .hiddenByNoise {
            reading.amount = reading.amount.rescaled(to: scale * reading.amount.value)
            if reading.peak(afterDays: 365) > 1.15 * total.highestPeak(afterDays: 365) {
                total.readings.append(reading)
            }
        }
        forecasts[.memory] = total
    }

    // MARK: At maxmemory

    private static func isFull(_ day: LoadHistory.Day) -> Bool {
        if let evictions = day.figures[.evictions], evictions.peak > 0 { return true }
        guard let limit = day.figures[.maxMemory]?.peak, limit > 0 else { return false }
        return day.figures[.memory].map { $0.peak >= fullFraction * limit } ?? false
    }

    /// Days at `maxmemory` show the limit, and not the data that the applications want to store.
    private mutating func lookPastMaxMemory(_ metric: Metric) {
        guard var forecast = forecasts[metric], let lastFull = fullDays.max() else { return }
        let series = forecast.series
        let free = series.filter { !fullDays.contains($0.day) }
        let earlier = free.map { SeriesForecast.cached($0) }
        if let earlier, earlier.monthlyGrowth != nil {
            let continued = earlier.expected.advanced(byDays: Double(series.lastDay - earlier.series.lastDay))
            forecast.expected.value = max(forecast.peak, continued.value)
            if continued.after(months: 12) > forecast.expected.after(months: 12) || forecast.monthlyGrowth == nil {
                forecast.expected.growth = continued.growth
            }
        }
        if lastFull > series.lastDay - 7 {
            var growth = FullGrowth.earlierDays
            if earlier?.monthlyGrowth == nil {
                // Constant writes say nothing about the size of the data. Other shards may grow while one is full.
                let ofWrites: Double = forecasts[writeMetric]?.monthlyGrowth ?? 0
                let fraction: Double = max(ofWrites, forecast.monthlyGrowth ?? 0)
                forecast.expected.growth = fraction > 0 ? .linear(perMonth: fraction * forecast.peak) : .none
                growth = ofWrites > 0 ? .writes : .unknown
            }
            let lastFree = free?.filter { $0.day < lastFull }?.lastDay
            full = (CivilDate(days: fullDays.filter { $0 > lastFree ?? .min }.min() ?? lastFull), growth)
        }
        forecasts[metric] = forecast
    }

    // MARK: Checks and hours

    /// The data is checked only on the days on which it was free to grow.
    package func check(_ metric: Metric) -> ForecastCheck? {
        let isData = metric == .memory || metric == .keys
        return forecasts[metric]?.series.filter { !isData || !fullDays.contains($0.day) }.flatMap(ForecastCheck.init)
    }

    /// The three consecutive hours with the least traffic, and their load as a fraction of the day's mean. Nil if the
    /// hours are unknown.
    package var quietestHours: (start: Int, end: Int, load: Double)? {
        let hours = history.hours
        let mean = hours.reduce(0, +) / 24
        guard hours.count == 24, mean > 0 else { return nil }
        func load(from start: Int) -> Double { (start..<start + 3).reduce(0) { $0 + hours[$1 % 24] } / 3 / mean }
        return (0..<24).min { load(from: $0) < load(from: $1) }.map { ($0, ($0 + 3) % 24, load(from: $0)) }
    }

    /// Such as "02:00 to 05:00 UTC"; nil if the hours are unknown, or if none is 10 % below the mean.
    package var quietestHoursText: String? {
        guard let (start, end, load) = quietestHours, load < 0.9 else { return nil }
        func time(_ hour: Int) -> String { "\(hour < 10 ? "0" : "")\(hour):00" }
        return "\(time(start)) to \(time(end)) \(history.isUTC ? "UTC" : "in the file's time zone")"
    }
}
