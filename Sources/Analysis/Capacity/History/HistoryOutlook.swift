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

    package enum End: Sendable { case low, high }

    package let forecast: HistoryForecast
    package let use: HistoryUse
    /// The checks of the data, the reads and the writes, as far as the history has them.
    package private(set) var checks: [(metric: LoadHistory.Metric, check: ForecastCheck)] = []
    package let thread: ThreadCheck?
    /// By the name of the limit, for those that the expected forecast reaches in the future.
    package private(set) var dates: [LimitUse.Name: Dates] = [:]
    private var ranges: [LoadHistory.Metric: ForecastRange] = [:]
    private let demand: Demand

    /// Nil if the workload has no history.
    init?(_ model: CapacityModel, limits: [LimitForecast]) {
        guard let use = model.demand.historyUse, let forecast = HistoryForecast(model.demand) else { return nil }
        self.use = use
        self.forecast = forecast
        demand = model.demand
        thread = ThreadCheck(model, forecast)
        for metric in [forecast.dataMetric, .reads, forecast.writeMetric] {
            guard let check = forecast.check(metric) else { continue }
            checks.append((metric, check))
            ranges[metric, default: ForecastRange()].include(check)
        }
        let groups = CapacityModel.LimitGroup.allCases.map { ($0, model.limits(model.demand, $0).map(\.name)) }
        for limit in limits where !use.values.isEmpty {
            let name = limit.limit.name
            let group = groups.first { $0.1.contains(name) }?.0
            let requests = (model.demand.reads.value + model.demand.writes.value) * limit.factor
            dates[name] = dates(of: limit) { amounts in
                guard let group else { return amounts.reads.value + amounts.writes.value > requests }
                return model.limits(amounts, group).contains { $0.name == name && $0.ratio > 1 }
            }
        }
    }

    /// The keys in demand.yaml of the amounts whose growth neither the history shows nor the user states. Requests that
    /// the history lacks altogether are taken as they are, and the data of a full cache can't grow.
    package var unknownGrowths: [String] {
        var keys: [String] = demand.keys.growth == .none && forecast.full == nil ? ["keys"] : []
        if demand.reads.growth == .none, forecast[.reads] != nil { keys.append("reads") }
        if demand.writes.growth == .none, forecast[forecast.writeMetric] != nil { keys.append("writes") }
        return keys
    }

    /// The growth is known, and no check disagrees. Only such a history may call for a smaller cluster.
    package var isReliable: Bool {
        unknownGrowths.isEmpty && checks.allSatisfy(\.check.agrees) && thread?.agrees != false
    }

    /// The days from the end of the history to the date of the workload.
    package var age: Int { max(0, (demand.asOf ?? forecast.lastDate).days - forecast.lastDate.days) }

    /// The workload at one end of its range. Amounts that are not from the history have no range.
    package func amounts(after months: Double, at end: End) -> Demand {
        var later = demand.after(months: months)
        let amounts: [(key: String, path: WritableKeyPath<Demand, Demand.Amount>, metric: LoadHistory.Metric)] = [
            ("keys", \.keys, forecast.dataMetric), ("reads", \.reads, .reads),
            ("writes", \.writes, forecast.writeMetric), ("connections", \.connections, .connections),
        ]
        let days = Double(age) + months * SeriesForecast.daysPerMonth
        for (key, path, metric) in amounts where use.values.contains(key) || use.growths.contains(key) {
            let factors = ranges[metric, default: ForecastRange()].factors(afterDays: days)
            later[keyPath: path].value *= end == .low ? factors.lowerBound : factors.upperBound
        }
        return later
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
