import Capacity
import ClusterAnswers
import Documents
import Statistics
import SystemModel

/// The history's part of the result: the range of each limit's date, and the data of the charts.
extension HistoryText {
    private typealias Series = HistorySummary.Series

    /// - Parameter months: the planning period.
    func summary(months: Double) -> HistorySummary {
        let span = max(12, 1.25 * months)
        return HistorySummary(
            source: forecast.history.source, sentences: sentences, checks: checks,
            series: [dataSeries(span: span), requestSeries(span: span)].compactMap(\.self),
            quietestHour: forecast.quietestHoursText == nil ? nil : forecast.quietestHours?.start)
    }

    /// Nil unless the expected forecast reaches the limit in the future.
    func dates(of limit: LimitForecast) -> LimitDates? {
        guard let dates = outlook.dates[limit.limit.name], let today = demand.asOf else { return nil }
        let (earliest, latest) = (today.adding(months: dates.earliest), dates.latest.map(today.adding(months:)))
        var text = dates.earliest > 0 ? earliest.monthAndYear : "now"
        if let latest, let months = dates.latest, months <= CapacityLimit.datedMonths {
            let end = latest.monthAndYear
            if text == end {
                text = "\(earliest) to \(latest)"
            } else {
                text = "\(text.suffix(5) == end.suffix(5) ? String(text.dropLast(5)) : text) to \(end)"
            }
        } else {
            text += " at the earliest, or not within 5 years"
        }
        return LimitDates(
            earliestMonths: dates.earliest.rounded(decimals: 3), latestMonths: dates.latest?.rounded(decimals: 3),
            earliest: earliest.description, latest: latest?.description, text: text)
    }

    private func dataSeries(span: Double) -> Series? {
        guard let recorded = forecast[forecast.dataMetric]?.series else { return nil }
        guard forecast.dataMetric == .memory else {
            return series(.keys, recorded, span: span, ofData: true, value: \.keys.value)
        }
        let perKey: Double = outlook.bytesPerKey
        return series(.memory, recorded, span: span, ofData: true) { outlook.use.fixedMemory + $0.keys.value * perKey }
    }

    private func requestSeries(span: Double) -> Series? {
        let parts = [forecast[.reads]?.series, forecast[.writes]?.series].compactMap(\.self)
        guard let recorded = parts.count == 2 ? parts[0].adding(parts[1]) : parts.first else { return nil }
        return series(.requests, recorded, span: span, ofData: false) { amounts in
            (forecast[.reads] == nil ? 0 : amounts.reads.value) + (forecast[.writes] == nil ? 0 : amounts.writes.value)
        }
    }

    /// - Parameter value: the series' figure for a workload.
    private func series(
        _ metric: Series.Metric, _ recorded: DailySeries, span: Double, ofData: Bool, value: (Demand) -> Double
    ) -> Series {
        let isUnknown = outlook.unknownGrowths.contains { ($0 == "keys") == ofData }
        let times = isUnknown ? [] : (0...30).map { span * Double($0) / 30 }
        let points = times.compactMap { months -> Series.Forecast? in
            let ends = [HistoryOutlook.End.low, .high].map { value(outlook.amounts(after: months, at: $0)).rounded() }
            guard ends[1].isFinite else { return nil }
            return .init(
                months: months.rounded(decimals: 3), peak: value(demand.after(months: months)).rounded(), low: ends[0],
                high: ends[1])
        }
        let limits = plan.limits.compactMap { limit -> Series.Limit? in
            guard (limit.limit.unit == .bytes) == ofData, limit.limit.unit != .count, limit.factor > 1e-3 else {
                return nil
            }
            // A limit may depend on several amounts, so its line is where the forecast is on its date.
            let amounts = limit.months.flatMap { $0 > 0 ? demand.after(months: $0) : nil }
            let reached = value(amounts ?? demand.scaled(by: limit.factor))
            return reached.isFinite ? .init(name: limit.limit.name.rawValue, value: reached.rounded()) : nil
        }
        return Series(
            metric: metric, days: recorded.points.map { .init(date: $0.date.description, peak: $0.peak.rounded()) },
            forecast: points, limits: limits.sorted { $0.value < $1.value })
    }
}
