import ClusterModel
import Statistics
package import Survival

/// A failure that one side of a comparison has only by chance.
///
/// Any restart can leave a replica at its master's old address, so a small sample often shows that on one side only.
/// Both sides then get more runs, which are used only to count failures.
package struct ChanceFailure: Sendable {
    /// The result of one event on one side, and the assessment that can add runs to it.
    package struct Side: Sendable {
        fileprivate let result: FaultResult
        fileprivate let assessment: Assessment

        package init(_ result: FaultResult, in assessment: Assessment) {
            self.result = result
            self.assessment = assessment
        }
    }

    /// The number of runs that fail on each side.
    package struct Counts: Sendable {
        package let old: Int
        package let new: Int
        package let runs: Int
    }

    package let counts: Counts
    /// The verdicts that the sides have without the failure.
    package let verdicts: (old: Verdict, new: Verdict)

    /// Nil unless exactly one side has such a failure, and more runs show no difference. Also nil for a huge cluster,
    /// whose runs are too slow to add.
    package init?(_ old: Side, _ new: Side) throws(Interrupted) {
        let sides: [Side] = [old, new]
        guard !SampleSize(new.assessment.model).isHuge, sides.allSatisfy(\.hasNoOtherHarm) else { return nil }
        if sides.contains(where: { $0.result.runs.harm != nil }) {
            guard sides.contains(where: { $0.result.runs.harm == nil }),
                let counts = try Counts(ifChanceBetween: old, new, triesFullest: false),
                let before = try old.withoutFailedRuns(), let after = try new.withoutFailedRuns()
            else { return nil }
            self.counts = counts
            // The trial with full servers may have the same kind of failure.
            verdicts = try Self(before, after)?.verdicts ?? (before.result.verdict, after.result.verdict)
        } else {
            let failures: [FaultRun] = sides.compactMap(\.result.failureIfFull)
            guard failures.count == 1, failures[0].onlyFollowsOldAddress,
                let counts = try Counts(ifChanceBetween: old, new, triesFullest: true)
            else { return nil }
            self.counts = counts
            verdicts = (old.verdictIfEmpty, new.verdictIfEmpty)
        }
    }
}

extension ChanceFailure.Counts {
    /// Doubles the runs until the result is clear. Nil if one side fails more often, or if that can't be ruled out.
    ///
    /// - Parameter triesFullest: each run is also made with as much data as fits, and both count.
    fileprivate init?(ifChanceBetween old: ChanceFailure.Side, _ new: ChanceFailure.Side, triesFullest: Bool)
        throws(Interrupted)
    {
        let size = SampleSize(new.assessment.model)
        var count: Int = max(size.comparisons, old.result.runs.count, new.result.runs.count)
        while true {
            self.init(
                old: try old.failures(in: count, triesFullest: triesFullest),
                new: try new.failures(in: count, triesFullest: triesFullest), runs: triesFullest ? 2 * count : count)
            if isSignificant { return nil }
            if fewer > 0, fewer == more || count >= size.runsToCompareFailures { return }
            if count >= size.runsToFindFailure { break }
            count = min(2 * count, size.runsToFindFailure)
        }
        // One side never fails. That is chance only if the other rarely does.
        guard 20 * more < runs else { return nil }
    }

    private var fewer: Int { min(old, new) }
    private var more: Int { max(old, new) }

    /// By chance alone, each failure is as likely on one side as on the other. A split this uneven then happens less
    /// than one time in twenty: five against none is the least.
    private var isSignificant: Bool {
        Proportion(more, of: more + fewer).map { $0.clopperPearson(confidence: 0.9).low > 0.5 } ?? false
    }
}

extension ChanceFailure.Side {
    /// The rules find no harm, and no run has any but a replica at an old address.
    fileprivate var hasNoOtherHarm: Bool {
        assessment.verdict(of: result.faults, .passed).harm == nil
            && result.runs.allSatisfy { $0.harm == nil || $0.onlyFollowsOldAddress }
    }

    fileprivate var verdictIfEmpty: Verdict { assessment.verdict(of: result.faults, result.runs.result) }

    /// The faults that the runs take in turn.
    private var faults: [Fault] {
        var distinct: [Fault] = []
        for run in result.runs where !distinct.contains(run.fault) { distinct.append(run.fault) }
        return distinct
    }

    /// A failure hides any doubt about the event, so the other runs are judged again. Nil if there are none.
    fileprivate func withoutFailedRuns() throws(Interrupted) -> Self? {
        guard result.runs.harm != nil else { return self }
        let faultClass = FaultClass(members: result.faults, simulated: faults)
        let count: Int = max(result.runs.count, SampleSize(assessment.model).comparisons)
        let harmless: [FaultRun] = try assessment.faultRuns(of: faultClass, count: count).filter { $0.harm == nil }
        return try assessment.separateWithFullest(faultClass, harmless).worst.map { Self($0, in: assessment) }
    }

    /// Any harm counts, so that a new one in the added runs is not overlooked.
    fileprivate func failures(in count: Int, triesFullest: Bool) throws(Interrupted) -> Int {
        let store: RunStore = assessment.store(of: faults[0].kind)
        var runs: [FaultRun] = try store.runs(of: faults, count: count)
        if triesFullest { runs += try (store.fullest ?? store).runs(of: faults, count: count) }
        return runs.count { $0.harm != nil }
    }
}

extension FaultRun {
    /// Its only harm is a replica that stays at its master's old address.
    fileprivate var onlyFollowsOldAddress: Bool {
        let stuck: [Absence] = outcome.absences(.stuck)
        return harm == .noRecovery && outcome.servesAgain && unstartable.isEmpty && !stuck.isEmpty
            && stuck.allSatisfy { $0.reason == .oldMasterAddress }
    }
}
