import Capacity
import ClusterAnswers
import Documents
import Indirection
import Settings
import SystemModel
import Wording

/// The sentences on the history behind a sizing.
struct HistoryText {
    typealias Metric = LoadHistory.Metric

    @Indirect private(set) var plan: CapacityPlan
    let outlook: HistoryOutlook

    init?(_ plan: CapacityPlan) {
        guard let outlook = plan.history else { return nil }
        self.plan = plan
        self.outlook = outlook
    }

    var forecast: HistoryForecast { outlook.forecast }
    var demand: Demand { plan.model.demand }

    /// The metrics from which the keys, the reads and the writes are taken.
    private var mainMetrics: [(key: String, metric: Metric)] {
        [("keys", forecast.dataMetric), ("reads", .reads), ("writes", forecast.writeMetric)]
    }

    private var mainForecasts: [(metric: Metric, forecast: SeriesForecast)] {
        mainMetrics.compactMap { _, metric in forecast[metric].map { (metric, $0) } }
    }

    /// The sentences that the headline does not have.
    var sentences: [String] {
        let all: [String?] =
            [peaks, growth, lacking, full] + steps + [overlap, ignored, fixedDate, quietHours]
        return all.compactMap(\.self) + forecast.history.warnings
    }

    /// The sentences that qualify the verdict.
    var caveats: [String] {
        let all: [String?] = [
            typed, disagreement, sparse, age, endedEarly, otherMaxMemory, throttling, volume,
        ]
        return all.compactMap(\.self) + singlePeaks
    }

    /// Why the future is unknown; nil if the growth is known or stated.
    var missingGrowth: String? {
        let keys = outlook.unknownGrowths
        guard let first = keys.first else { return nil }
        guard forecast.isShort, keys.count > 1 else {
            return "the growth of the \(Phrase.list(keys.map { $0 == "keys" ? "data" : $0 })) is unknown, because the "
                + "history has less than \(SeriesForecast.fewestDays) days of it (state it, as in --set demand."
                + "\(keys.count > 1 ? "" : "\(first).")growth=5%/month)"
        }
        return "the growth is unknown, because the history has \(Phrase.count(forecast.dayCount, "day")) and needs "
            + "\(SeriesForecast.fewestDays) without long gaps (state it, as in --set demand.growth=5%/month)"
    }

    // MARK: Peaks and growth

    private var peaks: String {
        let start = "The history has \(Phrase.count(forecast.dayCount, "day")), from \(forecast.firstDate) to "
        let peaks = mainForecasts.map { metric, own -> String in
            let recent: DailySeries.Point = own.series.recent.highest
            let recurring: String =
                own.peak > 1.1 * recent.peak ? " (sized for \(metric.text(own.peak)), from earlier peaks)" : ""
            return "\(metric.text(recent.peak)) on \(recent.date)\(recurring)"
        }
        let period = forecast.dayCount > DailySeries.peakDays ? "The peaks of the last 28 days" : "Its peaks"
        return "\(start)\(forecast.lastDate)." + (peaks.isEmpty ? "" : " \(period): \(Phrase.list(peaks)).")
    }

    private var growth: String? {
        if let missingGrowth, forecast.isShort { return "\(missingGrowth.capitalizedFirst)." }
        let parts = mainMetrics.compactMap { key, metric -> String? in
            guard let own = forecast[metric] else { return nil }
            guard !outlook.use.typed.contains("\(key).growth") else { return "\(metric.noun) as stated" }
            guard let growth = own.monthlyGrowth else { return "\(metric.noun) unknown, unless stated" }
            if case .compound = own.expected.growth { return "\(metric.noun) +\(Phrase.use(growth)) (compound)" }
            return growth > 0 ? "\(metric.noun) +\(Phrase.use(growth))" : "\(metric.noun) none"
        }
        guard !parts.isEmpty else { return nil }
        let shard =
            forecast.followsOneShard ? " One shard's memory grows faster than the others, and sets that rate." : ""
        let isRough = !forecast.isShort && forecast.dayCount < 2 * SeriesForecast.fewestDays
        return "Growth per month, as a fraction of today's peak: \(parts.joined(separator: ", ")).\(shard)"
            + (isRough ? " With less than 8 weeks of history, that is a rough estimate." : "")
    }

    private var lacking: String? {
        let keys = (mainMetrics + [("connections", .connections)]).filter { forecast[$0.metric] == nil }.map(\.key)
        guard !keys.isEmpty else { return nil }
        return "The history lacks the \(Phrase.list(keys)). They come from the other input, if it has them, and grow "
            + "only as stated."
    }

    private var full: String? {
        guard let (since, growth) = forecast.full else { return nil }
        let basis: String =
            switch growth {
            case .earlierDays: "The data is taken to grow as it did before."
            case .writes: "The data is taken to grow as the writes do."
            case .unknown: "The growth of the data is unknown."
            }
        return "The cluster has been at maxmemory since \(since), so its memory no longer shows growth. \(basis)"
    }

    private var steps: [String] {
        mainForecasts.flatMap { metric, own -> [String] in
            let pace: String? = own.paceDays.map {
                "The trend of the \(metric.noun) has changed, so the growth is that of the last \($0) days."
                    + (own.readings.contains(where: \.basis.isTrend)
                        ? "" : " The earlier pace is assumed not to return.")
            }
            return own.steps.filter { abs($0.factor - 1) > 0.04 }.suffix(3).map { step in
                let isInPeak = step.factor < 1 && step.date.days > own.series.recent.firstDay
                let days = own.series.lastDay - step.date.days + 1
                let effect =
                    isInPeak
                    ? "The peak of 28 days still has the old level; --history-window \(days)d leaves that out."
                    : "A step does not count as growth."
                return "Around \(step.date), the \(metric.noun) stepped \(step.factor > 1 ? "up" : "down") by "
                    + "\(Phrase.use(abs(step.factor - 1))). \(effect)"
            } + [pace].compactMap(\.self)
        }
    }

    /// One sentence for each event, which often shows in several metrics.
    private var singlePeaks: [String] {
        var named: [ClosedRange<CivilDate>] = []
        return mainForecasts.compactMap { metric, own in
            guard let single = own.singlePeaks.first, !named.contains(where: single.dates.overlaps),
                let day = own.series.filter({ single.dates.contains($0.date) })?.highest
            else { return nil }
            named += mainForecasts.flatMap(\.forecast.singlePeaks).map(\.dates).filter(single.dates.overlaps)
            let effect: String = single.setsPeak ? "The forecast starts from it" : "The expected forecast leaves it out"
            return "On \(day.date), a single peak reached \(metric.text(day.peak)), \(Phrase.factor(single.factor)) "
                + "times the usual one. \(effect). If it won't recur, add \(ignoring(named))."
        }
    }

    private var overlap: String? {
        guard outlook.use.overlap < 1 else { return nil }
        return "Reads and writes peak at different times, so the main thread is sized for the busier of the two."
    }

    private var fixedDate: String? { demand.statedToday.map { "The current date is set to \($0) (demand.today)." } }

    private var sparse: String? {
        forecast.history.missesPeaks ? "The history's samples are far apart, so the real peaks may be higher." : nil
    }

    private var ignored: String? {
        guard !demand.ignoredDays.isEmpty else { return nil }
        return "Left out by demand.ignoreDays: \(Phrase.list(ignoredPeriods()))."
    }

    private var quietHours: String? {
        guard let load = forecast.quietestHours?.load else { return nil }
        guard let hours = forecast.quietestHoursText else {
            return "No hours of the day are much quieter than the others."
        }
        return "The quietest hours, for maintenance, are \(hours), with \(Phrase.use(load)) of the mean traffic."
    }

    // MARK: Caveats

    private var typed: String? {
        let all = outlook.use.typed.sorted()
        let values = all.filter { !$0.hasSuffix(".growth") }.map { key in
            let metric = mainMetrics.first { $0.key == key }?.metric
            let peak = metric.flatMap { metric in forecast[metric].map { metric.text($0.series.recent.highest.peak) } }
            return "demand.\(key)" + (peak.map { " (the history's peak is \($0))" } ?? "")
        }
        let growing = mainMetrics.filter { all.contains("\($0.key).growth") && forecast[$0.metric]?.growth != nil }
        let parts = values + (growing.isEmpty ? [] : ["the growth of \(Phrase.list(growing.map(\.key)))"])
        return parts.isEmpty ? nil : "Typed values win over the history: \(parts.joined(separator: "; "))."
    }

    private var disagreement: String? {
        var sentences: [String] = []
        if let thread = outlook.thread, !thread.agrees {
            sentences.append(
                "The throughput's range is widened to a factor of \(Phrase.factor(thread.factor)): the main thread's "
                    + "modelled load differs from the observed one (--from measures its speed).")
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    private var age: String? {
        guard outlook.age > DailySeries.peakDays else { return nil }
        return "The history ended \(Phrase.count(outlook.age, "day")) ago, so today's workload is a forecast too."
    }

    private var endedEarly: String? {
        let parts = mainForecasts.filter { $0.forecast.series.lastDay < forecast.lastDate.days - 7 }.map {
            "the \($0.metric.noun) after \(CivilDate(days: $0.forecast.series.lastDay))"
        }
        return parts.isEmpty ? nil : "The history lacks \(Phrase.list(parts)), so today's value is a forecast too."
    }

    private var otherMaxMemory: String? {
        guard plan.model.directives.maxMemory == 0, forecast[.maxMemory]?.series.lastDay == forecast.lastDate.days,
            let limit = forecast.shardPeaks(.maxMemory)?.max(), limit > 0
        else { return nil }
        return
            "The servers have a maxmemory of \(Phrase.bytes(limit)), which the input lacks (--set maxmemory adds it)."
    }

    private var throttling: String? {
        // This is the threshold of the alert CPUThrottlingHigh in kube-prometheus.
        guard let fraction = forecast[.throttling]?.series.recent.recurringPeak, fraction > 0.25 else { return nil }
        return "At the daily peaks, a server is throttled by its CPU limit in \(Phrase.use(fraction)) of the periods, "
            + "which delays replies."
    }

    /// A volume may hold files that the model does not know of.
    private var volume: String? {
        guard let used = forecast[.volume]?.peak, let size = plan.model.volumeBytes, used > 0.8 * size,
            let modelled = plan.now.map(\.files.peak).max(), used > 1.2 * modelled
        else { return nil }
        return "A volume of \(Phrase.bytes(size)) had \(Phrase.bytes(used)) in use, but the servers' files need only "
            + "\(Phrase.bytes(modelled)). Look for other files on it."
    }

    // MARK: Checks

    private var worstCheck: (metric: Metric, check: ForecastCheck)? {
        func badness(_ check: ForecastCheck) -> (Int, Double) { (check.agrees ? 0 : 1, abs(check.ratio - 1)) }
        return outlook.checks.max { badness($0.check) < badness($1.check) }
    }

    var checks: [HistorySummary.Check] { [forecastCheck, threadCheck] }

    private func conclusion(_ agrees: Bool) -> String {
        agrees ? "That is within the range." : "That is outside the usual range, which is widened."
    }

    private var forecastCheck: HistorySummary.Check {
        guard let (metric, check) = worstCheck else {
            let text = "The forecast was not checked, which needs two weeks of history below maxmemory."
            return .init(kind: .forecast, agrees: nil, text: text)
        }
        let text =
            "The history up to \(check.date) would have forecast \(metric.text(check.forecast)) for the next "
            + "\(Phrase.count(check.days, "day")); the peak was \(metric.text(check.observed)). "
        let outcome: String =
            check.agrees ? "That is within the range." : "That is outside the range, so no smaller cluster is advised."
        return .init(kind: .forecast, agrees: check.agrees, text: text + outcome)
    }

    private var threadCheck: HistorySummary.Check {
        guard let check = outlook.thread else {
            let text = "The main thread's load was not checked, which needs a history of CPU, reads and writes."
            return .init(kind: .thread, agrees: nil, text: text)
        }
        func span(_ text: (ThreadCheck.Reading) -> String) -> String {
            text(check.low) == text(check.high) ? text(check.low) : "\(text(check.low)) to \(text(check.high))"
        }
        let text =
            "At \(span { Phrase.amount($0.requests) }) requests a second, the busiest main thread is modelled at "
            + "\(span { Phrase.use($0.modelled) }) of a core, and was observed at \(span { Phrase.use($0.observed) }). "
        return .init(kind: .thread, agrees: check.agrees, text: text + conclusion(check.agrees))
    }
}

extension LoadHistory.Metric {
    var noun: String { self == .streamBytes ? "replication stream" : rawValue }

    /// A value of one of the metrics behind the keys, the reads and the writes.
    fileprivate func text(_ value: Double) -> String {
        switch self {
        case .memory: "\(Phrase.bytes(value)) of memory"
        case .keys: "\(Phrase.amount(value)) keys"
        case .streamBytes: "\(Phrase.bytes(value)) of writes a second"
        default: "\(Phrase.amount(value)) \(rawValue) a second"
        }
    }
}
