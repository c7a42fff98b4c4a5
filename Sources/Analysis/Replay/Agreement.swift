package import Statistics

/// How far recordings of real failovers agree with their simulations, over all recordings.
///
/// A transition is one change in a server's view, such as a new PFAIL flag. Its rank is the fraction of the simulated
/// runs in which it came earlier. If the model is right, the ranks are uniform on 0...1.
///
/// The unit of evidence is a recording, because its observations of one fault are correlated. Stages have one value per
/// recording and are tested directly. Proportions over transitions get intervals that account for the grouping.
/// A `Stage` is a milestone of a failover, such as the first PFAIL.
package struct Agreement: Sendable {
    package let recordings: Int
    package let bands: [Band]
    package let kinds: [KindAgreement]
    package let stages: [StageAgreement]

    /// The nominal coverage of the central prediction bands.
    package static let bandCoverages = [0.5, 0.9, 0.99]
    /// The Kolmogorov-Smirnov distance of n values is significant at the 1 % level above this / sqrt(n).
    private static let criticalValue = 1.63

    /// How many observed transitions fall into the middle part of their prediction.
    package struct Band: Sendable, Equatable {
        // The fraction of transitions that the band should cover, and the fraction that it does.
        package let nominal: Double
        package let covered: ClusteredProportion
    }

    /// All transitions of a kind.
    package struct KindAgreement: Sendable {
        package let kind: ViewChange.Kind
        package let transitions: Int
        package let bands: [Band]
        /// The distance between the ranks and the uniform distribution. The 1 % limit uses the effective number of
        /// transitions.
        package let distance: Double
        package let limit: Double
        /// The median over the recordings of each one's mean error, ns.
        package let error: Estimate?
    }

    /// One stage over all recordings.
    package struct StageAgreement: Sendable {
        package let stage: Stage
        /// The number of recordings that reached the stage, the expected number, and the probability of such a
        /// deviation.
        package let reached: Int
        package let expected: Double
        package let occurrence: Double
        /// The number of recordings whose prediction is known well enough.
        package let compared: Int
        /// The Kolmogorov-Smirnov distance of the ranks from the uniform distribution, and its limit at the 1 % level.
        package let distance: Double?
        package let limit: Double?
        package let pValue: Double?
        /// The median over the recordings of the observed less the predicted time, ns.
        package let error: Estimate?
        package let observedMedian: Double?
        package let predictedMedian: Double?
    }

    /// Recordings that can't be replayed are left out.
    package init(_ all: [RecordingReplay]) {
        let replays = all.filter(\.isRepeatable)
        recordings = replays.count
        bands = Agreement.bands(replays) { _ in true }
        kinds = ViewChange.Kind.allCases.compactMap { Agreement.kindAgreement($0, replays) }
        stages = Stage.allCases.compactMap { Agreement.stageAgreement($0, replays) }
    }

    private static func bands(_ replays: [RecordingReplay], of isIncluded: (ViewChange.Kind) -> Bool) -> [Band] {
        bandCoverages.compactMap { nominal in
            let tail = (1 - nominal) / 2
            let groups = replays.map { replay in
                let ranks = replay.findings.filter { isIncluded($0.seen.viewChange.kind) }.compactMap(\.rank)
                return (successes: ranks.count { $0 >= tail && $0 <= 1 - tail }, trials: ranks.count)
            }
            return ClusteredProportion(groups).map { Band(nominal: nominal, covered: $0) }
        }
    }

    private static func kindAgreement(_ kind: ViewChange.Kind, _ replays: [RecordingReplay]) -> KindAgreement? {
        let groups = replays.map { $0.findings.filter { $0.seen.viewChange.kind == kind && $0.rank != nil } }
        let ranks = groups.flatMap { $0.compactMap(\.rank) }
        guard let distance = KolmogorovSmirnov(ranks, against: { $0 })?.distance else { return nil }
        let errors = groups.compactMap { group -> Double? in
            let errors = group.compactMap(\.error).map(Double.init)
            return errors.isEmpty ? nil : errors.reduce(0, +) / Double(errors.count)
        }
        // The ranks of one recording are correlated. How often they are on the same side of the median shows how many
        // independent values they amount to.
        let belowMedian = groups.map { group in
            (successes: group.compactMap(\.rank).count { $0 < 0.5 }, trials: group.count)
        }
        let effectiveCount = ClusteredProportion(belowMedian)?.effectiveTrials ?? 1
        return KindAgreement(
            kind: kind, transitions: ranks.count, bands: bands(replays) { $0 == kind }, distance: distance,
            limit: criticalValue / max(effectiveCount, 1).squareRoot(), error: Summary(errors)?.quantileEstimate(0.5))
    }

    private static func stageAgreement(_ stage: Stage, _ replays: [RecordingReplay]) -> StageAgreement? {
        let findings = replays.map { $0.stages[stage.rawValue] }
        let reached = findings.count(where: \.wasReached)
        let expected = findings.reduce(0) { $0 + $1.share }
        // Skip a stage that was neither seen nor likely.
        if reached == 0, findings.isEmpty || expected < 0.05 * Double(findings.count) { return nil }
        let ranks = findings.compactMap(\.rank)
        let test = KolmogorovSmirnov(ranks) { $0 }
        // Laplace's rule of succession, so that no probability is exactly 0 or 1.
        let probabilities = findings.map { finding in
            (finding.share * Double(finding.prediction.runCount) + 1) / Double(finding.prediction.runCount + 2)
        }
        let observed = findings.compactMap { finding -> Double? in
            // A time is known only as an interval between two polls, so its middle is used.
            guard let after = finding.after, let before = finding.before else { return nil }
            return Double(after + (before - after) / 2)
        }
        let predicted = findings.compactMap { $0.prediction.quantile(0.5) }.map(Double.init)
        return StageAgreement(
            stage: stage, reached: reached, expected: expected,
            occurrence: occurrenceProbability(reached, probabilities), compared: ranks.count, distance: test?.distance,
            limit: ranks.isEmpty ? nil : criticalValue / Double(ranks.count).squareRoot(), pValue: test?.pValue,
            error: Summary(findings.compactMap(\.error).map(Double.init))?.quantileEstimate(0.5),
            observedMedian: Summary(observed)?.quantile(0.5),
            predictedMedian: Summary(predicted)?.quantile(0.5))
    }

    /// The two-sided probability of a count this extreme, if each recording has its own probability (Poisson binomial).
    private static func occurrenceProbability(_ count: Int, _ probabilities: [Double]) -> Double {
        var probabilityOfCount = [1.0]
        for probability in probabilities {
            var next = [Double](repeating: 0, count: probabilityOfCount.count + 1)
            for (successes, chance) in probabilityOfCount.enumerated() {
                next[successes] += chance * (1 - probability)
                next[successes + 1] += chance * probability
            }
            probabilityOfCount = next
        }
        let atMost = probabilityOfCount[...count].reduce(0, +)
        let atLeast = probabilityOfCount[count...].reduce(0, +)
        return min(1, 2 * min(atMost, atLeast))
    }
}
