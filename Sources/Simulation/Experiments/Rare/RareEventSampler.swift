package import DiscreteEvent
import Glibc
import Parallelism

/// One thread's simulation for `RareEventSampler`.
package struct WeightedRun {
    /// Supplies the simulation's random delays, and tracks the run's likelihood ratio.
    package let meter: TailMeter
    /// Simulates the run with this number. A higher score means that it came closer to the rare event.
    package let score: (Int) -> Double

    package init(meter: TailMeter, score: @escaping (Int) -> Double) {
        self.meter = meter
        self.score = score
    }
}

/// The proposal distribution of importance sampling. A delay is "tilted" by forcing some of its draws into its lower or
/// upper tail.
package struct TailProposal: Codable, Sendable, Equatable {
    package struct Tilt: Codable, Sendable, Equatable {
        /// The fraction of draws from the lower and the upper tail.
        package var lower = 0.0
        package var upper = 0.0
        /// Tail probability below which a draw is extreme.
        package var extreme = 0.0
    }

    /// One for each of the sampler's `delays`.
    package var tilts: [Tilt]
}

/// The probability of an event that hardly ever happens, by importance sampling.
///
/// Runs use tilted delays (`TailMeter`), and each is weighted by its likelihood ratio: its true probability over its
/// probability under the tilt. The weighted mean is an unbiased estimate for any tilt (Asmussen & Glynn, Stochastic
/// Simulation, 2007, chapter V). The cross-entropy method finds the tilt of each tail (Rubinstein & Kroese, 2004): in
/// each round, the weighted 10 % of runs closest to the event determine how many extreme draws of each delay are
/// needed. The runs for the estimate follow with a fixed tilt, so that the search does not bias it.
///
/// The method finds events caused by long or short delays. Events with other causes appear no sooner than in ordinary
/// runs; `RareEventEstimate.unseen` bounds that part.
package struct RareEventSampler: Sendable {
    /// Names of the delays.
    package let delays: [String]
    /// The event has happened if the score reaches this value.
    package let threshold: Double
    /// Creates the simulation that one thread uses for its runs.
    package let makeRun: @Sendable (TailProposal) -> WeightedRun
    /// Ends the search early.
    package let shouldStop: @Sendable () -> Bool

    package init(
        delays: [String], threshold: Double, shouldStop: @escaping @Sendable () -> Bool = { false },
        makeRun: @escaping @Sendable (TailProposal) -> WeightedRun
    ) {
        self.delays = delays
        self.threshold = threshold
        self.makeRun = makeRun
        self.shouldStop = shouldStop
    }

    /// The maximum number of runs over all stages.
    package static func most(exploration: Int, maximum: Int) -> Int { pilotRuns + maxRounds * exploration + maximum }

    /// The number of pilot runs, which count how often each delay is drawn.
    private static let pilotRuns = 50
    private static let maxRounds = 8
    /// The number of draws per run, over all delays, that are forced into a tail.
    private static let initialForcedDraws = 2.0
    private static let maxForcedDraws = 5.0
    private static let minForcedDraws = 0.4
    /// The maximum fraction of tail draws for one delay.
    private static let maxTailFraction = 0.8

    /// How often one delay was drawn in a run, and how many of these draws came from its tails.
    struct Draws: Sendable {
        var draws: Int
        var lower: Int
        var upper: Int
    }

    /// The result of one run.
    struct Observation: Sendable {
        var score: Double
        var logWeight: Double
        /// By delay.
        var tallies: [Draws]

        var weight: Double { exp(logWeight) }
    }

    /// Estimates the probability.
    ///
    /// - Parameters:
    ///   - exploration: the runs per round of the search.
    ///   - maximum: the maximum number of runs for the estimate.
    ///   - precision: the interval's half-width, relative to the estimate, at which to stop.
    ///   - onProgress: called periodically with the number of finished runs over all stages.
    package func estimate(
        exploration: Int, maximum: Int, precision: Double, threads: Int, onProgress: (Int) -> Void = { _ in }
    ) -> RareEventEstimate? {
        let search = search(exploration: exploration, threads: threads, onProgress: onProgress)
        return estimate(after: search, exploration: exploration, maximum: maximum, precision: precision) { range in
            // The estimate's runs are numbered after those of the search.
            let firstRun = search.searched + range.lowerBound
            return run(firstRun..<firstRun + range.count, search.proposal, threads) { onProgress(firstRun + $0) }
        }
    }

    /// Finds how much to tilt each delay.
    func search(exploration: Int, threads: Int, onProgress: (Int) -> Void = { _ in }) -> RareSearch {
        var nextRun = 0
        func observe(_ count: Int, _ proposal: TailProposal) -> [Observation] {
            let firstRun = nextRun
            nextRun += count
            return run(firstRun..<nextRun, proposal, threads) { onProgress(firstRun + $0) }
        }
        var proposal = firstProposal(observe(Self.pilotRuns, untilted))
        for _ in 0..<Self.maxRounds where !shouldStop() {
            let (nextProposal, hasConverged) = improved(proposal, observe(exploration, proposal))
            proposal = nextProposal
            if hasConverged { break }
        }
        return RareSearch(proposal: proposal, searched: nextRun)
    }

    /// Adds runs under the search's tilt until the estimate is precise enough, or `maximum` is reached.
    ///
    /// - Parameter observe: returns the estimate's runs for a range of their numbers.
    func estimate(
        after search: RareSearch, exploration: Int, maximum: Int, precision: Double,
        observe: (Range<Int>) -> [Observation]
    ) -> RareEventEstimate? {
        func makeEstimate(_ observations: [Observation]) -> RareEventEstimate? {
            RareEventEstimate(observations, self, search.proposal, searched: search.searched + observations.count)
        }
        var observations: [Observation] = []
        var targetRunCount = min(maximum, exploration)
        while !shouldStop() {
            observations += observe(observations.count..<targetRunCount)
            guard observations.count < maximum, let estimateSoFar = makeEstimate(observations),
                estimateSoFar.relativeHalfWidth > precision
            else {
                break
            }
            // Grow by half, but by at least one.
            targetRunCount = min(maximum, observations.count + max(1, observations.count / 2))
        }
        return makeEstimate(observations)
    }

    // MARK: Proposals

    private var untilted: TailProposal {
        TailProposal(tilts: Array(repeating: TailProposal.Tilt(), count: delays.count))
    }

    /// Tilts both tails equally for every delay that is drawn at all.
    private func firstProposal(_ observations: [Observation]) -> TailProposal {
        var proposal = untilted
        guard !observations.isEmpty else { return proposal }
        let drawsPerRun = delays.indices.map { meanDraws(of: $0, in: observations) }
        let tailCount = 2 * drawsPerRun.count { $0 > 0 }
        for delay in delays.indices where drawsPerRun[delay] > 0 {
            let drawsPerTail = Self.initialForcedDraws / Double(tailCount)
            // Without a tilt, one draw in five runs is that extreme.
            let extreme = min(0.2 / drawsPerRun[delay], 0.2)
            let tailFraction = min(drawsPerTail / drawsPerRun[delay], Self.maxTailFraction / 2)
            proposal.tilts[delay] = TailProposal.Tilt(lower: tailFraction, upper: tailFraction, extreme: extreme)
        }
        return proposal
    }

    private func meanDraws(of delay: Int, in observations: [Observation]) -> Double {
        let totalDraws = observations.reduce(0) { $0 + $1.tallies[delay].draws }
        return Double(totalDraws) / Double(observations.count)
    }

    /// One round of the cross-entropy method. Also reports whether enough of the round's runs hit the event.
    private func improved(
        _ proposal: TailProposal, _ observations: [Observation]
    ) -> (TailProposal, hasConverged: Bool) {
        let scores = observations.map(\.score).sorted()
        guard let lowestScore = scores.first else { return (proposal, true) }
        let topDecile = min(threshold, scores[scores.count - 1 - (scores.count - 1) / 10])
        // The elite are the runs that score at least `level`, normally the best 10 %. If most scores equal the lowest,
        // as with a yes or no, all higher ones form the elite. If all scores are equal, there is no elite.
        guard let level = topDecile > lowestScore ? topDecile : scores.first(where: { $0 > lowestScore }) else {
            return (proposal, lowestScore >= threshold)
        }
        let elite = observations.filter { $0.score >= level }
        let totalWeight = elite.reduce(0) { $0 + $1.weight }
        let sumOfSquaredWeights = elite.reduce(0) { $0 + $1.weight * $1.weight }
        guard totalWeight > 0, sumOfSquaredWeights > 0 else { return (proposal, false) }
        // Kish's effective sample size.
        let effectiveRuns = totalWeight * totalWeight / sumOfSquaredWeights
        func eliteMean(_ value: (Observation) -> Int) -> Double {
            elite.reduce(0) { $0 + $1.weight * Double(value($1)) } / totalWeight
        }
        var nextProposal = proposal
        let tiltedDelays = delays.indices.filter { proposal.tilts[$0].extreme > 0 }
        let minDrawsPerTail = Self.minForcedDraws / Double(2 * max(1, tiltedDelays.count))
        for delay in tiltedDelays {
            let draws = eliteMean { $0.tallies[delay].draws }
            guard draws > 0 else { continue }
            let expectedExtremes = draws * proposal.tilts[delay].extreme
            // An excess of extreme draws within random noise is ignored.
            let noise = 2 * (expectedExtremes / effectiveRuns).squareRoot()
            func tailFraction(_ extremes: Double) -> Double {
                let excessDraws = extremes - expectedExtremes - noise
                return min(max(minDrawsPerTail, excessDraws) / draws, Self.maxTailFraction / 2)
            }
            nextProposal.tilts[delay].lower = tailFraction(eliteMean { $0.tallies[delay].lower })
            nextProposal.tilts[delay].upper = tailFraction(eliteMean { $0.tallies[delay].upper })
        }
        limitForcedDraws(&nextProposal, observations)
        return (nextProposal, level >= threshold && effectiveRuns >= RareEventEstimate.minEffectiveHits)
    }

    /// Scales all tilts down to `maxForcedDraws` per run, which keeps the likelihood ratios in bounds.
    private func limitForcedDraws(_ proposal: inout TailProposal, _ observations: [Observation]) {
        let forcedDraws: Double = delays.indices.reduce(0) { sum, delay in
            let draws = meanDraws(of: delay, in: observations)
            return sum + draws * (proposal.tilts[delay].lower + proposal.tilts[delay].upper)
        }
        guard forcedDraws > Self.maxForcedDraws else { return }
        for delay in delays.indices {
            proposal.tilts[delay].lower *= Self.maxForcedDraws / forcedDraws
            proposal.tilts[delay].upper *= Self.maxForcedDraws / forcedDraws
        }
    }

    // MARK: Running

    /// The runs' observations in order, regardless of the thread count; only the first ones if `shouldStop` became
    /// true.
    func run(
        _ range: Range<Int>, _ proposal: TailProposal, _ threads: Int, onProgress: (Int) -> Void
    ) -> [Observation] {
        ThreadPool(size: threads).map(
            range, shouldStop: shouldStop, onProgress: onProgress, context: { makeRun(proposal) },
            body: { weightedRun, runNumber in
                weightedRun.meter.reset()
                let score = weightedRun.score(runNumber)
                return Observation(
                    score: score, logWeight: weightedRun.meter.logWeight,
                    tallies: weightedRun.meter.tallies.map { Draws(draws: $0.draws, lower: $0.lower, upper: $0.upper) })
            })
    }
}
