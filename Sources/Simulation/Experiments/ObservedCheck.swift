package import Statistics
package import SystemModel

/// Checks whether an observation of a real incident is consistent with a forecast.
package struct ObservedCheck: Sendable {
    /// An observation outside this central fraction of the forecast's runs is inconsistent with it.
    package static let centralFraction = 0.98

    /// The forecast for the observation's subject.
    package enum Prediction: Sendable {
        /// Quantiles over all runs, infinite if the event never happened or ended. With probability `centralFraction`,
        /// the band contains the median of as many trials as were observed.
        case quantiles(p5: Double, p50: Double, p95: Double, band: Interval)
        /// The event's probability with its 95 % interval.
        case probability(Estimate)
    }

    package let fact: ObservedFact
    package let prediction: Prediction
    /// The observed range overlaps the band. For an event: at some probability in the interval, both tail probabilities
    /// of the observed count are at least 1 %.
    package let isPossible: Bool

    /// Nil for a table without a row.
    package init?(_ fact: ObservedFact, in table: OutcomeTable) {
        self.fact = fact
        switch fact.finding {
        case .measured(let quantity, _, let low, let high, let trials):
            let values = (0..<table.count).map { table.value(of: quantity, in: $0) }
            guard let summary = Summary(values) else { return nil }
            func quantile(_ p: Double) -> Double {
                let value = summary.quantile(p)
                return value.isNaN ? .infinity : value
            }
            let band = summary.medianBand(ofTrials: trials, probability: Self.centralFraction)
            prediction = .quantiles(p5: quantile(0.05), p50: quantile(0.5), p95: quantile(0.95), band: band)
            isPossible = low <= band.high && band.low <= high
        case .counted(let event, let times, let trials):
            let statistic = Statistic.probability(event)
            guard let estimate = statistic.estimate(from: table.values(of: statistic)),
                let observed = Proportion(times, of: trials)
            else { return nil }
            prediction = .probability(estimate)
            let minTailProbability = (1 - Self.centralFraction) / 2
            isPossible =
                observed.tails(probability: estimate.interval.high).atLeast >= minTailProbability
                && observed.tails(probability: estimate.interval.low).atMost >= minTailProbability
        }
    }

    /// All observations of a case, in their order.
    package static func all(_ observed: IncidentObservation?, in table: OutcomeTable) -> [ObservedCheck] {
        (observed?.facts ?? []).compactMap { ObservedCheck($0, in: table) }
    }
}
