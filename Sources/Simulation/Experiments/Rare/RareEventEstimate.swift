import Glibc
package import Statistics

/// The probability of a rare event, as `RareEventSampler` has estimated it by importance sampling.
///
/// A hit is a run in which the event occurred. A run's weight is its likelihood ratio, which corrects for the extreme
/// delays that the sampler has forced.
package struct RareEventEstimate: Sendable {
    /// Runs behind the estimate, and those in which the event occurred.
    package let runCount: Int
    package let hits: Int
    /// All simulated runs, including those that only tuned the sampling.
    package let searched: Int
    /// The probability with its 95 % interval: Student's interval on the logarithm, so that it stays above 0. It has no
    /// upper bound if there are too few hits.
    package let estimate: Estimate
    /// The effective sample size of the weighted hits.
    package let effectiveHits: Double
    /// The mean of all likelihood ratios. If its interval excludes 1, the weights are wrong.
    package let meanWeight: Estimate
    /// Upper bound (95 %) of the probability of unobserved events that need no extreme delay: 3 divided by the number
    /// of runs, times the largest likelihood ratio seen.
    package let unseen: Double
    /// The delays that have more extreme draws in hits than in other runs, largest excess first.
    package let causes: [Cause]

    package struct Cause: Sendable, Equatable {
        package let delay: String
        /// Long, rather than short.
        package let isLong: Bool
        /// The mean number of extreme draws in a hit, minus the number expected anyway.
        package let draws: Double
    }

    static let minEffectiveHits: Double = 20
    /// A delay is reported as a cause if a hit has at least this many additional extreme draws of it.
    private static let minExcessDraws: Double = 0.1

    /// The interval rests on too few hits to be trusted.
    package var isUnreliable: Bool { effectiveHits < Self.minEffectiveHits }

    var relativeHalfWidth: Double {
        guard estimate.value > 0, estimate.interval.high.isFinite else { return .infinity }
        return (estimate.interval.high - estimate.interval.low) / 2 / estimate.value
    }

    init?(
        _ observations: [RareEventSampler.Observation], _ sampler: RareEventSampler, _ proposal: TailProposal,
        searched: Int
    ) {
        let weights = observations.map { $0.score >= sampler.threshold ? $0.weight : 0 }
        guard let summary = Summary(weights), let ratios = Summary(observations.map(\.weight)) else { return nil }
        self.searched = searched
        runCount = observations.count
        hits = weights.count { $0 > 0 }
        let totalWeight = weights.reduce(0, +)
        let sumOfSquares = weights.reduce(0) { $0 + $1 * $1 }
        effectiveHits = sumOfSquares > 0 ? totalWeight * totalWeight / sumOfSquares : 0
        estimate = RareEventEstimate.interval(summary, weights, hits: hits)
        meanWeight = ratios.meanEstimate()
        unseen = min(1, 3 / Double(observations.count) * ratios.maximum)
        causes = RareEventEstimate.causes(observations, weights, totalWeight, sampler, proposal)
    }

    /// The spread is computed as if the heaviest case had occurred once more: the heaviest cases are the last to be
    /// sampled, and a sample without them looks more certain than it is.
    private static func interval(_ summary: Summary, _ weights: [Double], hits: Int) -> Estimate {
        // For an event that is not rare the weighted mean may exceed 1.
        let value = min(1, summary.mean)
        guard hits > 1, let wider = Summary(weights + [summary.maximum])?.meanEstimate() else {
            return Estimate(value: value, interval: Interval(low: 0, high: .infinity))
        }
        let spread = exp((wider.interval.high - wider.value) / value)
        return Estimate(value: value, interval: Interval(low: value / spread, high: min(1, value * spread)))
    }

    private static func causes(
        _ observations: [RareEventSampler.Observation], _ weights: [Double], _ totalWeight: Double,
        _ sampler: RareEventSampler, _ proposal: TailProposal
    ) -> [Cause] {
        guard totalWeight > 0 else { return [] }
        var causes: [Cause] = []
        for (delay, tilt) in proposal.tilts.enumerated() where tilt.extreme > 0 {
            func excess(_ count: (RareEventSampler.Draws) -> Int) -> Double {
                var weightedSum = 0.0
                for (observation, weight) in zip(observations, weights) {
                    let tally = observation.tallies[delay]
                    let expected = Double(tally.draws) * tilt.extreme
                    weightedSum += weight * (Double(count(tally)) - expected)
                }
                return weightedSum / totalWeight
            }
            for (isLong, draws) in [(true, excess(\.upper)), (false, excess(\.lower))] where draws >= minExcessDraws {
                causes.append(Cause(delay: sampler.delays[delay], isLong: isLong, draws: draws))
            }
        }
        return causes.sorted { ($1.draws, $0.delay) < ($0.draws, $1.delay) }
    }
}
