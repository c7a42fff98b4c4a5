import Statistics
package import Survival

/// The result of one condition of a gate: a kind of fault must be survived within a downtime limit.
package struct RequirementResult: Sendable {
    package let kind: FaultKind
    /// In ns.
    package let limit: Double
    package let verdict: Verdict
    /// The result that decides the verdict; nil if the cluster has no such fault.
    package let worst: FaultResult?
}

extension Assessment {
    /// The fraction of runs that may exceed a limit: the limit applies to the 99th percentile.
    private static let allowedExcess = 0.01
    /// With none of this many runs over the limit, the 99th percentile is below it with 95 % confidence.
    private static let runsForDecision = 300

    /// Judges every fault of a kind. A downtime near the limit is sampled until it is decided, however few runs were
    /// asked for.
    ///
    /// - Parameter limit: ns; nil for the usual one.
    package func judge(_ kind: FaultKind, within limit: Double?) throws(Interrupted) -> RequirementResult {
        let limit = limit ?? defaultLimit(of: kind)
        var results: [FaultResult] = []
        // One class that fails decides the gate, so the rules go first.
        let classes = classes(of: kind).map { (faults: $0, severity: verdict(of: $0.members, .passed).severity) }
        for (faults, _) in classes.sorted(by: { $0.severity > $1.severity }) {
            if results.contains(where: { $0.verdict.harm != nil }) { break }
            let mayPass = results.allSatisfy(\.verdict.isSurvival) && verdict(of: faults.members, .passed).isSurvival
            let (trials, withData) = try sample(faults, limit: limit, isThorough: mayPass)
            let (test, runs) = (LoadTest(trials, gateLimit: limit), SampleSize(model).runsWithFix)
            let failure = withData == .passed ? try failureIfFull(faults, test, runs: runs) : nil
            let simulated = failure == nil ? withData : .failsIfFull
            let members = withData == .passed ? faults.members : separate(faults, trials).worst?.faults
            let named = members ?? faults.members
            if var result = FaultResult(named, verdict(of: faults.members, simulated), trials) {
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
        _ faults: FaultClass, limit: Double, isThorough: Bool
    ) throws(Interrupted) -> ([Trial], SimulatedResult) {
        let size = SampleSize(model)
        let least = max(effort.isFixed ? effort.runCount : 0, faults.simulated.count)
        let steps =
            size.isLarge ? [8, 100, Self.runsForDecision, 600] : [24, Self.runsForDecision, 600, 1200, 2400, 4800]
        var found: [Trial] = []
        for count in isThorough ? steps : [min(steps[0], effort.runCount)] {
            found = try trials(of: faults, count: max(count, isThorough ? least : 1))
            if let harm = found.harm { return (found, .failed(harm)) }
            guard let late = Proportion(found.count { $0.downtime > limit }, of: found.count) else { break }
            // The test is repeated as runs are added, so a failure needs more confidence than a single test would.
            if late.clopperPearson(confidence: 0.99).low > Self.allowedExcess { return (found, .failed(.tooSlow)) }
            if late.clopperPearson(confidence: 0.9).high <= Self.allowedExcess { return (found, .passed) }
            // Runs of a large cluster are slow, so it gets the benefit of a wide margin.
            if size.isLarge, found.count >= 100, found.allSatisfy({ $0.downtime < 0.9 * limit }) {
                return (found, .passed)
            }
        }
        return (found, isThorough ? .tooClose : .passed)
    }
}
