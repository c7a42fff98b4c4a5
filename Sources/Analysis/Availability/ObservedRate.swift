import DiscreteEvent
package import SystemModel

extension EventRate {
    /// This default combined with an observation.
    ///
    /// A quiet week must not turn a rate into zero, so the default counts as one more event, over the time in which it
    /// expects one (a gamma prior). The range is the 5th to 95th percentile of the posterior. It is no narrower than
    /// the default's until the observation is long enough to expect five events.
    ///
    /// - Parameter years: the time of observation, summed over all workers or servers that the rate applies to.
    package func updated(events: Double, years: Double, source: String) -> EventRate {
        guard value > 0, years > 0 else { return self }
        let shape = events + 1
        // No more than one event an hour can be simulated.
        let mean = min(shape / (years + 1 / value), 8766)
        // Distributions are in nanoseconds, so this one has a mean of one second and is scaled afterwards.
        let posterior = Distribution.gamma(mean: 1e9, cv: 1 / shape.squareRoot())
        let low = mean * posterior.quantile(0.05) / 1e9
        let high = mean * posterior.quantile(0.95) / 1e9
        guard years * value < 5 else { return EventRate(mean, low: low, high: high, .observed, source: source) }
        return EventRate(mean, low: min(low, self.low), high: max(high, self.high), .observed, source: source)
    }
}
