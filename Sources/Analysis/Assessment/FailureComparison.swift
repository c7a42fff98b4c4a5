import ClusterModel
import Statistics
package import Survival
package import SystemModel

/// Tells a change from chance, for an event whose runs sometimes leave a replica at its master's old address.
///
/// Any restart can do that, so a small sample shows it on one side, on both or on neither, whatever the change is. Both
/// sides therefore get more runs, which are used only to count failures.
package struct FailureComparison: Sendable {
    /// The result of one event on one side, and the assessment that can add runs to it.
    package struct Side: Sendable {
        fileprivate let result: FaultResult
        fileprivate let assessment: Assessment

        package init(_ result: FaultResult, in assessment: Assessment) {
            self.result = result
            self.assessment = assessment
        }
    }

    package enum Conclusion: Sendable {
        /// Neither side fails clearly more often. These are their verdicts without the failure.
        case chance(old: Verdict, new: Verdict)
        case moreFailures
        case fewerFailures
        /// Only the new side has this other harm, which the counts are then about.
        case newHarm(Harm)
    }

    /// The number of runs that fail on each side.
    package struct Counts: Sendable {
        package let old: Int
        package let new: Int
        package let runs: Int
    }

    package let conclusion: Conclusion
    package let counts: Counts
    /// One of the new side's failed runs, and the model of that side.
    package let example: (run: FaultRun, model: SystemModel)?
    /// Only runs with as much data as fits had failed at first, so these were counted too.
    package let triesFullest: Bool

    /// Nil if neither side has such a failure, or if the old one has a worse harm. Also nil if the runs that a large
    /// cluster can afford don't decide it.
    package init?(_ old: Side, _ new: Side) throws(Interrupted) {
        let sides: [Side] = [old, new]
        let size = SampleSize(new.assessment.model)
        guard !size.isHuge, old.hasNoOtherHarm else { return nil }
        triesFullest = sides.allSatisfy { $0.result.runs.harm == nil }
        if triesFullest {
            let failures: [FaultRun] = sides.compactMap(\.result.failureIfFull)
            guard new.hasNoOtherHarm, failures.count == 1, failures[0].onlyFollowsOldAddress else { return nil }
        } else {
            // Without a failure on the old side, nothing hides another harm on the new one.
            guard new.hasNoOtherHarm || old.result.runs.harm != nil else { return nil }
        }
        var count: Int = max(size.comparisons, old.result.runs.count, new.result.runs.count)
        var finding: Finding = try Finding(old, new, runs: count, triesFullest: triesFullest)
        // Sides that share their runs, as in a question without a change, can't differ in further ones.
        let maxCount: Int = old.store === new.store ? count : size.runsToCountFailures
        while finding.conclusion == nil, !finding.counts.areAlike, count < maxCount {
            count = min(2 * count, maxCount)
            finding = try Finding(old, new, runs: count, triesFullest: triesFullest)
        }
        counts = finding.counts
        example = finding.example.map { ($0, new.assessment.model) }
        if let found = finding.conclusion {
            conclusion = found
        } else if !counts.mayBeChance || !new.hasNoOtherHarm {
            return nil
        } else if triesFullest {
            conclusion = .chance(old: old.verdictIfEmpty, new: new.verdictIfEmpty)
        } else {
            guard let before = try old.withoutFailedRuns(), let after = try new.withoutFailedRuns() else { return nil }
            // The trials with full servers may differ by chance too.
            if case .chance(let first, let second)? = try Self(before, after)?.conclusion {
                conclusion = .chance(old: first, new: second)
            } else {
                conclusion = .chance(old: before.result.verdict, new: after.result.verdict)
            }
        }
    }
}

/// The failures in the same number of runs of both sides.
private struct Finding {
    let counts: FailureComparison.Counts
    let example: FaultRun?
    /// Nil if no difference is clear.
    let conclusion: FailureComparison.Conclusion?

    init(_ old: FailureComparison.Side, _ new: FailureComparison.Side, runs: Int, triesFullest: Bool)
        throws(Interrupted)
    {
        let before: [FaultRun] = try old.runs(count: runs, triesFullest: triesFullest)
        let after: [FaultRun] = try new.runs(count: runs, triesFullest: triesFullest)
        let otherHarms: [FaultRun] = after.filter(\.hasOtherHarm)
        if let harm = otherHarms.harm, !before.contains(where: \.hasOtherHarm) {
            counts = .init(old: 0, new: otherHarms.count { $0.harm == harm }, runs: after.count)
            example = otherHarms.first { $0.harm == harm }
            conclusion = .newHarm(harm)
            return
        }
        counts = .init(old: before.count { $0.harm != nil }, new: after.count { $0.harm != nil }, runs: after.count)
        example = after.first { $0.harm != nil }
        conclusion = counts.differ ? (counts.new > counts.old ? .moreFailures : .fewerFailures) : nil
    }
}

/// By chance alone, each failure is as likely on one side as on the other.
extension FailureComparison.Counts {
    /// A side that never fails counts as similar to one that fails in up to this fraction of the runs.
    private static let negligibleFraction: Double = 0.05

    /// The share of all failures that the worse side has; nil without failures.
    private var share: Proportion? { Proportion(max(old, new), of: old + new) }

    /// The test is repeated as runs are added, so it is strict: seven failures against none is the least that passes.
    fileprivate var differ: Bool { share.map { $0.clopperPearson(confidence: 0.98).low > 0.5 } ?? false }

    /// Neither side fails three times as often as the other, with 90 % confidence.
    fileprivate var areAlike: Bool { share.map { $0.clopperPearson(confidence: 0.8).high < 0.75 } ?? false }

    fileprivate var mayBeChance: Bool {
        min(old, new) > 0 || Double(max(old, new)) <= Self.negligibleFraction * Double(runs)
    }
}

extension FailureComparison.Side {
    /// Neither the rules nor the runs find a harm, except for a replica at an old address.
    fileprivate var hasNoOtherHarm: Bool {
        assessment.verdict(of: result.faults, .passed).harm == nil && !result.runs.contains(where: \.hasOtherHarm)
    }

    fileprivate var verdictIfEmpty: Verdict { assessment.verdict(of: result.faults, result.runs.result) }

    fileprivate var store: RunStore { assessment.store(of: result.kind) }

    /// The faults that the runs take in turn.
    private var faults: [Fault] {
        var distinct: [Fault] = []
        for run in result.runs where !distinct.contains(run.fault) { distinct.append(run.fault) }
        return distinct
    }

    /// A failure hides any doubt about the event, so the other runs are judged again. Nil if there are none.
    fileprivate func withoutFailedRuns() throws(Interrupted) -> Self? {
        guard result.runs.harm != nil else { return self }
        let count: Int = max(result.runs.count, SampleSize(assessment.model).comparisons)
        let harmless: [FaultRun] = try runs(count: count, triesFullest: false).filter { $0.harm == nil }
        let faultClass = FaultClass(members: result.faults, simulated: faults)
        return try assessment.separateWithFullest(faultClass, harmless).worst.map { Self($0, in: assessment) }
    }

    /// - Parameter triesFullest: adds as many runs with as much data as fits, or further ones if the size is known.
    fileprivate func runs(count: Int, triesFullest: Bool) throws(Interrupted) -> [FaultRun] {
        guard triesFullest, let fullest = store.fullest else {
            return try store.runs(of: faults, count: triesFullest ? 2 * count : count)
        }
        return try store.runs(of: faults, count: count) + fullest.runs(of: faults, count: count)
    }
}

extension FaultRun {
    /// Its only harm is a replica that stays at its master's old address.
    fileprivate var onlyFollowsOldAddress: Bool {
        let stuck: [Absence] = outcome.absences(.stuck)
        return harm == .noRecovery && outcome.servesAgain && unstartable.isEmpty && !stuck.isEmpty
            && stuck.allSatisfy { $0.reason == .oldMasterAddress }
    }

    fileprivate var hasOtherHarm: Bool { harm != nil && !onlyFollowsOldAddress }
}
