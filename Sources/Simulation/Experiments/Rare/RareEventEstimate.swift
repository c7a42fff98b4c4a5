import Glibc
package import Statistics

/// The result of a search for a rare event.
package struct RareEventEstimate: Sendable {
    /// Runs behind the estimate, and those in which the event occurred.
    package let runCount: Int
    package let hits: Int
    /// Runs of all stages.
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

    /// The interval rests on too few hits to be trusted.
    package var isUnreliable: Bool { effectiveHits < 20 }

    var relativeHalfWidth: Double {
        guard estimate.value > 0, estimate.interval.high.isFinite else { return .infinity }
        return (estimate.interval.high - estimate.interval.low) / 2 / estimate.value
    }

    init?(
        _ observations: [RareEventSampler.Observation], _ sampler: RareEventSampler, _ proposal: TailProposal,
        searched: Int
    ) {
        let weights = observations.map { $0.score >= sampler.threshold ? $0.weight : 0 }
        guard let all = Summary(weights), let ratios = Summary(observations.map(\.weight)) else { return nil }
        self.searched = searched
        runCount = observations.count
        hits = weights.count { $0 > 0 }
        let total = weights.reduce(0, +)
        let squares = weights.reduce(0) { $0 + $1 * $1 }
        effectiveHits = squares > 0 ? total * total / squares : 0
        estimate = RareEventEstimate.interval(all, weights, hits: hits)
        meanWeight = ratios.meanEstimate()
        unseen = min(1, 3 / Double(observations.count) * ratios.maximum)
        causes = RareEventEstimate.causes(observations, weights, total, sampler, proposal)
    }

    /// The spread is computed as if the heaviest case had occurred once more: the heaviest cases are the last to be
    /// sampled, and a sample without them looks more certain than it is.
    private static func interval(_ all: Summary, _ weights: [Double], hits: Int) -> Estimate {
        // For an event that is not rare the weighted mean may exceed 1.
        let value = min(1, all.mean)
        guard hits > 1, let wider = Summary(weights + [all.maximum])?.meanEstimate() else {
            return Estimate(value: value, interval: Interval(low: 0, high: .infinity))
        }
        let spread = exp((wider.interval.high - wider.value) / value)
        return Estimate(value: value, interval: Interval(low: value / spread, high: min(1, value * spread)))
    }

    private static func causes(
        _ observations: [RareEventSampler.Observation], _ weights: [Double], _ total: Double,
        _ sampler: RareEventSampler, _ proposal: TailProposal
    ) -> [Cause] {
        guard total > 0 else { return [] }
        var causes: [Cause] = []
        for (delay, tilt) in proposal.tilts.enumerated() where tilt.extreme > 0 {
            func excess(_ count: (RareEventSampler.Draws) -> Int) -> Double {
                zip(observations, weights).reduce(0) { sum, pair in
                    let tally = pair.0.tallies[delay]
                    return sum + pair.1 * (Double(count(tally)) - Double(tally.draws) * tilt.extreme)
                } / total
            }
            for (isLong, draws) in [(true, excess(\.upper)), (false, excess(\.lower))] where draws >= 0.1 {
                causes.append(Cause(delay: sampler.delays[delay], isLong: isLong, draws: draws))
            }
        }
        return causes.sorted { ($1.draws, $0.delay) < ($0.draws, $1.delay) }
    }
}
