import Statistics
package import Survival
import Synchronization

/// The result of one condition of a gate: a kind of fault must be survived within a downtime limit.
package struct RequirementResult: Sendable {
    package let kind: FaultKind
    /// In ns.
    package let limit: Double
    package let verdict: Verdict
    /// The result that decides the verdict; nil if the cluster has no such fault.
    package let worst: FaultResult?

    /// The runs of that result that recover, but only after the limit.
    package var slowRuns: [FaultRun] { worst?.runs.filter { $0.downtime > limit && $0.downtime.isFinite } ?? [] }
}

extension Assessment {
    /// The fraction of runs that may exceed a limit: the limit applies to the 99th percentile.
    package static let allowedExcess = 0.01
    /// With none of this many runs over the limit, the 99th percentile is below it with 95 % confidence.
    private static let runsForDecision = 300

    /// Judges every fault of a kind. A downtime near the limit is sampled until it is decided, however few runs were
    /// asked for.
    ///
    /// - Parameters:
    ///   - limit: ns; nil for the usual one.
    ///   - maxRuns: a fault that is not decided after this many runs is left undecided.
    package func judge(_ kind: FaultKind, within limit: Double?, maxRuns: Int = .max) throws(Interrupted)
        -> RequirementResult
    {
        let limit = limit ?? defaultLimit(of: kind)
        var results: [FaultResult] = []
        // One class that fails decides the gate, so the rules go first.
        let classes = classes(of: kind).map { (faults: $0, severity: verdict(of: $0.members, .passed).severity) }
        for (faults, _) in classes.sorted(by: { $0.severity > $1.severity }) {
            if results.contains(where: { $0.verdict.harm != nil }) { break }
            let mayPass = results.allSatisfy(\.verdict.isSurvival) && verdict(of: faults.members, .passed).isSurvival
            let (faultRuns, withData) = try sample(faults, limit: limit, isThorough: mayPass, maxRuns: maxRuns)
            judgedRuns.withLock {
                $0[kind, default: [:]].merge([faults.simulated: faultRuns.count], uniquingKeysWith: max)
            }
            let test = LoadTest(faultRuns, gateLimit: limit)
            let runs = SampleSize(model).runsWithFix
            let failure = withData == .passed && overload == nil ? try failureIfFull(faults, test, runs: runs) : nil
            let simulated = failure == nil ? withData : .failsIfFull
            let members = withData == .passed ? faults.members : separate(faults, faultRuns).worst?.faults
            let named = members ?? faults.members
            if var result = FaultResult(named, verdict(of: faults.members, simulated), faultRuns) {
                result.failureIfFull = failure
                results.append(result)
            }
        }
        let worst = results.worst
        return RequirementResult(
            kind: kind, limit: limit, verdict: worst?.verdict ?? state.verdict(of: kind), worst: worst)
    }

    /// - Parameter isThorough: false if the gate can't pass anyway, and the runs can only show that it fails.
    private func sample(
        _ faults: FaultClass, limit: Double, isThorough: Bool, maxRuns: Int
    ) throws(Interrupted) -> ([FaultRun], SimulatedResult) {
        let size = SampleSize(model)
        let least = max(effort.isFixed ? effort.runCount : 0, faults.simulated.count)
        let allSteps =
            size.isLarge ? [8, 100, Self.runsForDecision, 600] : [24, Self.runsForDecision, 600, 1200, 2400, 4800]
        let steps = allSteps.filter { $0 <= max(maxRuns, Self.runsForDecision) }
        var found: [FaultRun] = []
        for count in isThorough ? steps : [min(steps[0], effort.runCount)] {
            found = try faultRuns(of: faults, count: max(count, isThorough ? least : 1))
            if let harm = found.harm { return (found, .failed(harm)) }
            let late = found.count { $0.downtime > limit }
            if Self.fails(late: late, of: found.count) { return (found, .failed(.tooSlow)) }
            if Self.passes(late: late, of: found.count) { return (found, .passed) }
            // Runs of a large cluster are slow, so it gets the benefit of a wide margin.
            if size.isLarge, found.count >= 100, found.allSatisfy({ $0.downtime < 0.9 * limit }) {
                return (found, .passed)
            }
            if Self.staysUndecided(late: late, of: found.count, upTo: steps[steps.count - 1]) { break }
        }
        return (found, isThorough ? .tooClose : .passed)
    }

    /// The test is repeated as runs are added, so a failure needs more confidence than a single test would.
    private static func fails(late: Int, of runs: Int) -> Bool {
        Proportion(late, of: runs).map { $0.clopperPearson(confidence: 0.99).low > allowedExcess } ?? false
    }

    private static func passes(late: Int, of runs: Int) -> Bool {
        Proportion(late, of: runs).map { $0.clopperPearson(confidence: 0.9).high <= allowedExcess } ?? false
    }

    /// The gate can't pass even if no further run is late. It would not fail either if the further runs were late at
    /// the upper quartile of the rates that fit those so far.
    static func staysUndecided(late: Int, of runs: Int, upTo most: Int) -> Bool {
        guard runs < most, !passes(late: late, of: most), let rate = Proportion(late, of: runs) else { return false }
        let further = rate.clopperPearson(confidence: 0.5).high * Double(most - runs)
        return !fails(late: late + Int(further), of: most)
    }
}
