import Statistics
package import SystemModel

/// The part of a sizing that follows from a history: the ranges of the workload and of each limit's date, and the
/// self-checks.
package struct HistoryOutlook: Sendable {
    /// The months until a limit is reached at the high and at the low end of the forecast.
    package struct Dates: Sendable {
        package let earliest: Double
        /// Nil beyond 50 years.
        package let latest: Double?
    }

    /// The first limit that another reading of the history reaches sooner than the expected forecast does.
    package struct Doubt: Sendable {
        package let limit: LimitUse
        package let months: Double
        /// The series that is the main cause, and its reading.
        package let metric: LoadHistory.Metric
        package let reading: GrowthReading
        /// The growths that reach the limit together, the main cause's first. Each has its amount's key in demand.yaml.
        /// A linear one is at the normal load.
        package let growths: [(key: String, growth: Demand.Growth)]
    }

    /// An amount of the workload, and the series behind it.
    private struct Source {
        let key: String
        let path: WritableKeyPath<Demand, Demand.Amount>
        let metric: LoadHistory.Metric
        let forecast: SeriesForecast
        /// The part of the series that does not grow with the amount.
        let fixed: Double

        /// The amount at one value of the series, as a multiple of that at another.
        func factor(_ value: Double, over base: Double) -> Double {
            base > fixed ? max(0, value - fixed) / (base - fixed) : 1
        }
    }

    package enum End: Sendable { case low, high }

    package let forecast: HistoryForecast
    package let use: HistoryUse
    /// The checks of the data, the reads and the writes, as far as the history has them.
    package private(set) var checks: [(metric: LoadHistory.Metric, check: ForecastCheck)] = []
    package let thread: ThreadCheck?
    /// By the name of the limit, for those that the expected forecast reaches in the future.
    package private(set) var dates: [LimitUse.Name: Dates] = [:]
    package private(set) var doubt: Doubt?
    /// The same for the high end of the range of each amount that grows.
    package private(set) var highEndDoubt: Doubt?
    private let demand: Demand
    package let bytesPerKey: Double
    private let bytesPerWrite: Double

    /// Nil if the workload has no history.
    package init?(_ model: CapacityModel, limits: [LimitForecast]) {
        guard let use = model.demand.historyUse, let forecast = HistoryForecast(model.demand) else { return nil }
        self.use = use
        self.forecast = forecast
        demand = model.demand
        bytesPerWrite = max(1, model.bytes.stream)
        bytesPerKey = max(1, model.costs.keyspace(of: 1e6, in: 16_384).total / 1e6)
        thread = ThreadCheck(model, forecast)
        for metric in [forecast.dataMetric, .reads, forecast.writeMetric] {
            guard let check = forecast.check(metric) else { continue }
            checks.append((metric, check))
        }
        let groups = CapacityModel.LimitGroup.allCases.map { ($0, model.limits(model.demand, $0).map(\.name)) }
        for limit in limits where !use.values.isEmpty {
            let name = limit.limit.name
            let group = groups.first { $0.1.contains(name) }?.0
            let requests = (model.demand.reads.value + model.demand.writes.value) * limit.factor
            func isExceeded(by amounts: Demand) -> Bool {
                guard let group else { return amounts.reads.value + amounts.writes.value > requests }
                return model.limits(amounts, group).contains { $0.name == name && $0.ratio > 1 }
            }
            dates[name] = dates(of: limit, isExceeded: isExceeded)
            guard limit.limit.kind != .eviction else { continue }
            doubt = doubt(about: limit, before: doubt, isExceeded: isExceeded, reading: highestReading) ?? doubt
            guard dates[name] != nil else { continue }
            highEndDoubt =
                doubt(about: limit, before: highEndDoubt, isExceeded: isExceeded, reading: highEnd) ?? highEndDoubt
        }
    }

    /// The limit that a series reaches within two months at its recent pace, if it is too short for a forecast.
    package var imminent: Doubt? {
        guard let doubt, case .pace = doubt.reading.basis, doubt.months < 2 else { return nil }
        return forecast[doubt.metric]?.monthlyGrowth == nil ? doubt : nil
    }

    /// The keys in demand.yaml of the amounts whose growth neither the history shows nor the user states. Requests that
    /// the history lacks altogether are taken as they are, and the data of a full cache can't grow.
    package var unknownGrowths: [String] {
        var keys: [String] = demand.keys.growth == .none && forecast.full == nil ? ["keys"] : []
        if demand.reads.growth == .none, forecast[.reads] != nil { keys.append("reads") }
        if demand.writes.growth == .none, forecast[forecast.writeMetric] != nil { keys.append("writes") }
        return keys
    }

    /// The growth and the peaks are known, and no check disagrees. Only such a history may call for a smaller cluster.
    package var isReliable: Bool {
        unknownGrowths.isEmpty && !forecast.history.missesPeaks && checks.allSatisfy(\.check.agrees)
            && thread?.agrees != false
    }

    /// The days from the end of the history to the date of the workload.
    package var age: Int { max(0, (demand.asOf ?? forecast.lastDate).days - forecast.lastDate.days) }

    private var sources: [Source] {
        let amounts: [(key: String, path: WritableKeyPath<Demand, Demand.Amount>, metric: LoadHistory.Metric)] = [
            ("keys", \.keys, forecast.dataMetric), ("reads", \.reads, .reads),
            ("writes", \.writes, forecast.writeMetric), ("connections", \.connections, .connections),
        ]
        return amounts.compactMap { key, path, metric in
            guard var own = forecast[metric] else { return nil }
            // A stated growth decides between the paces, but says nothing about a peak.
            if use.typed.contains("\(key).growth") { own.readings.removeAll { !$0.isOfPeak } }
            // A typed amount may already allow for a peak.
            if use.typed.contains(key) {
                own.readings.removeAll {
                    $0.isOfPeak && amount($0.amount.value, of: metric) < 1.1 * demand[keyPath: path].value
                }
            }
            return Source(
                key: key, path: path, metric: metric, forecast: own, fixed: metric == .memory ? use.fixedMemory : 0)
        }
    }

    /// The keys, reads, writes or connections behind a value of a series.
    private func amount(_ value: Double, of metric: LoadHistory.Metric) -> Double {
        switch metric {
        case .memory: (value - use.fixedMemory) / bytesPerKey
        case .streamBytes: value / bytesPerWrite
        default: value
        }
    }

    private func days(after months: Double) -> Double { Double(age) + months * SeriesForecast.daysPerMonth }

    /// The workload if each series has another value than the expected one.
    private func amounts(after months: Double, value: (Source, _ days: Double) -> Double) -> Demand {
        var later: Demand = demand.after(months: months)
        let days: Double = days(after: months)
        for source in sources where use.values.contains(source.key) || use.growths.contains(source.key) {
            later[keyPath: source.path].value *= source.factor(
                value(source, days), over: source.forecast.peak(afterDays: days))
        }
        return later
    }

    /// The workload at one end of its range. Amounts that are not from the history have no range.
    package func amounts(after months: Double, at end: End) -> Demand {
        amounts(after: months) { source, days in
            let range: ClosedRange<Double> = source.forecast.range(afterDays: days)
            return end == .low ? range.lowerBound : range.upperBound
        }
    }

    /// The amounts that had a single peak on these days. Each has the peak as a multiple of the expected one, and the
    /// amount at the normal load that reaches it.
    package func peaks(during dates: ClosedRange<CivilDate>) -> [(key: String, factor: Double, amount: Double)] {
        sources.compactMap { source in
            let peaks: [Double] = source.forecast.readings.compactMap { reading in
                guard case .peak(let own) = reading.basis, own.overlaps(dates) else { return nil }
                return reading.amount.value
            }
            guard let peak = peaks.max() else { return nil }
            let dailyFactor: Double = ["reads", "writes"].contains(source.key) ? demand.peak.factor : 1
            return (source.key, peak / max(1, source.forecast.peak), amount(peak, of: source.metric) / dailyFactor)
        }
    }

    /// The workload that a smaller cluster must hold: the high end of the range, and every recorded peak.
    package func amountsForShrinking(within months: Double) -> Demand {
        var most: Demand = demand.largest(within: months)
        let high: Demand = amounts(after: months, at: .high)
        for source in sources {
            let metrics: [LoadHistory.Metric] = source.key == "writes" ? [.writes, .streamBytes] : [source.metric]
            let recorded: Double = metrics.reduce(0) { highest, metric in
                max(highest, amount((forecast.peak(metric) ?? 0) * forecast.recordedFactor(metric), of: metric))
            }
            most[keyPath: source.path].value = max(
                most[keyPath: source.path].value, high[keyPath: source.path].value, recorded)
        }
        return most
    }

    private func highestReading(of source: Source, afterDays days: Double) -> GrowthReading? {
        source.forecast.readings.max { $0.peak(afterDays: days) < $1.peak(afterDays: days) }
    }

    /// The straight line to the high end of the range. Nil if the amount does not grow, or if its growth is stated.
    private func highEnd(of source: Source, afterDays days: Double) -> GrowthReading? {
        let own: SeriesForecast = source.forecast
        guard use.growths.contains(source.key), own.monthlyGrowth ?? 0 > 0 else { return nil }
        // The range widens fastest in its first days, which says nothing about a month's growth.
        let span: Double = max(days, SeriesForecast.daysPerMonth)
        let slope: Double = (own.range(afterDays: span).upperBound - own.peak) / span
        let start: Double = own.range(afterDays: days).upperBound - slope * days
        return GrowthReading(
            basis: .highEnd,
            amount: Demand.Amount(start, growth: .linear(perMonth: slope * SeriesForecast.daysPerMonth)))
    }

    /// Nil unless these readings reach this limit before the expected forecast, and before the other doubt's limit.
    private func doubt(
        about limit: LimitForecast, before other: Doubt?, isExceeded: (Demand) -> Bool,
        reading read: @escaping (Source, _ days: Double) -> GrowthReading?
    ) -> Doubt? {
        func peak(of source: Source, afterDays days: Double) -> Double {
            max(source.forecast.peak(afterDays: days), read(source, days)?.peak(afterDays: days) ?? 0)
        }
        let end: Double = min(limit.months ?? .infinity, other?.months ?? 120)
        let doubtful: [Source] = sources.filter { read($0, 1) != nil }
        guard end > 0, !doubtful.isEmpty,
            let shifted = Bisection.first(
                in: 1...end + 1, within: 1.002, where: { isExceeded(amounts(after: $0 - 1, value: peak)) }),
            shifted < end + 1
        else { return nil }
        let days: Double = days(after: shifted - 1)
        // The cause is an amount without whose reading the limit holds, and of those the one that differs most.
        func weight(_ source: Source) -> (Int, Double) {
            let without: Demand = amounts(after: shifted - 1) { other, days in
                other.key == source.key ? other.forecast.peak(afterDays: days) : peak(of: other, afterDays: days)
            }
            return (
                isExceeded(without) ? 0 : 1,
                source.factor(peak(of: source, afterDays: days), over: source.forecast.peak(afterDays: days))
            )
        }
        guard let cause = doubtful.max(by: { weight($0) < weight($1) }), let reading = read(cause, days) else {
            return nil
        }
        let others: [Source] = doubtful.filter { $0.key != cause.key && weight($0).0 == 1 }
        let growths: [(key: String, growth: Demand.Growth)] = ([cause] + others).compactMap { source in
            guard let own = read(source, days), source.key == cause.key || !own.isOfPeak else { return nil }
            if case .compound = own.amount.growth { return (source.key, own.amount.growth) }
            let rate: Double = source.factor(own.amount.after(months: 1), over: own.amount.value) - 1
            return (source.key, .linear(perMonth: rate * demand.atNormalLoad[keyPath: source.path].value))
        }
        return Doubt(limit: limit.limit, months: shifted - 1, metric: cause.metric, reading: reading, growths: growths)
    }

    private func dates(of limit: LimitForecast, isExceeded: (Demand) -> Bool) -> Dates? {
        guard let expected = limit.months, expected > 0 else { return nil }
        // The bisection is geometric and can't start at 0, so the months are shifted by one.
        func firstMonth(at end: End, in range: ClosedRange<Double>) -> Double? {
            Bisection.first(in: (range.lowerBound + 1)...(range.upperBound + 1), within: 1.002) {
                isExceeded(amounts(after: $0 - 1, at: end))
            }.map { $0 - 1 }
        }
        // The low end falls again after some years, so the search goes on year by year.
        let years = stride(from: expected, to: 600, by: max(12, expected)).lazy.map { $0...($0 + max(12, expected)) }
        let crossing = years.first { isExceeded(amounts(after: $0.upperBound, at: .low)) }
        return Dates(
            earliest: firstMonth(at: .high, in: 0...expected) ?? expected,
            latest: crossing.flatMap { firstMonth(at: .low, in: $0) })
    }
}
