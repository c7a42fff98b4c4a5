import Assessment
import Documents
package import Statistics
package import Studies

// Conversions from the simulation's numbers to those of results, which are rounded and have times in ms.

extension Bounds {
    package init(_ interval: Interval, scale: Double = 1, decimals: Int = 6) {
        self.init(
            low: (interval.low * scale).finite(decimals: decimals),
            high: (interval.high * scale).finite(decimals: decimals))
    }

    package init(nanoseconds interval: Interval) {
        self.init(low: interval.low.inMilliseconds, high: interval.high.inMilliseconds)
    }
}

extension ShareValue {
    init(_ share: Share) {
        self.init(
            count: share.count, of: share.trials, value: share.value.finite(decimals: 6),
            interval: Bounds(share.interval))
    }
}

extension EstimateValue {
    package init(_ estimate: Estimate, scale: Double = 1, decimals: Int = 6) {
        self.init(
            value: (estimate.value * scale).finite(decimals: decimals),
            interval: Bounds(estimate.possibleInterval, scale: scale, decimals: decimals))
    }

    /// A duration in ms from one in ns.
    package init(duration estimate: Estimate) { self.init(estimate, scale: 1e-6, decimals: 3) }
}

extension DurationSummary {
    package init(_ durations: Durations) {
        func bounds(_ estimate: Estimate) -> Bounds { Bounds(estimate.interval, scale: 1e-6, decimals: 3) }
        self.init(
            count: durations.count, unended: durations.unended, mean: durations.mean?.value.inMilliseconds,
            p50: durations.p50.value.inMilliseconds, p90: durations.p90.value.inMilliseconds,
            p99: durations.p99.value.inMilliseconds,
            intervals: Intervals(
                p50: bounds(durations.p50), p90: bounds(durations.p90), p99: bounds(durations.p99),
                mean: durations.mean.map(bounds)))
    }
}

extension OperatorAction {
    package init(_ action: Intervention) {
        self.init(
            title: action.title, commands: action.commands, risk: action.risk, at: action.at.inMilliseconds,
            recovered: ShareValue(action.recovered), outage: DurationSummary(action.outage), setting: action.setting)
        guard !action.bySubject.isEmpty else { return }
        bySubject = action.bySubject.map { ForSubject(subject: $0.subject, title: $0.title, commands: $0.commands) }
    }
}
