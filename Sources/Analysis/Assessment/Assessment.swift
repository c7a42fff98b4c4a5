package import Capacity
package import ClusterModel
import Parallelism
import RedisCluster
import Statistics
package import Survival
import Synchronization
package import SystemModel

/// The verdict and the durations of each fault of one cluster, simulated on first use and cached. The overview,
/// `what-if`, `diff`, `watch` and gates (pass-or-fail requirements for CI; see `judge`) all use it. Any
/// scenario is a fault too: see `ClusterState.fault(of:)`.
///
/// A result is made in three steps. `ClusterState` groups faults with the same expected result into a `FaultClass`.
/// `sample` gets enough runs of the class from a `RunStore`. `separate` combines the runs with "the rules", the checks
/// of `ClusterState` that need no simulation, into results with a verdict.
///
/// The class is thread-safe. The order of calls matters in two ways. After a gate has judged a kind of fault,
/// `results(of:)` includes at least the gate's runs. And `knownResults(of:)` has only the runs made so far.
package final class Assessment: Sendable {
    package let state: ClusterState
    package let effort: Effort
    private let ownStore: RunStore
    /// Stores borrowed from other models, for the kinds of fault that behave the same in both models.
    private let sharedStores: [FaultKind: RunStore]
    private let kindsThatStopEarly: Set<FaultKind>
    private let cachedClasses = Memo<FaultKind, [FaultClass]>()
    private let cachedOverload = Once<Overload?>()
    let knownCeiling = Once<WorkloadCeiling?>()
    /// The largest run count that a gate has used, by kind of fault and then by `FaultClass.simulated`.
    let judgedRuns = Mutex<[FaultKind: [[Fault]: Int]]>([:])

    /// - Parameters:
    ///   - others: assessments whose runs are reused, by kind of fault. Each must have the same servers, and behave
    ///     the same under that kind of fault.
    ///   - stoppingEarly: the kinds of fault that get only `SampleSize.pairedRuns`; see `comparesClearly`.
    package init(
        _ state: ClusterState, _ effort: Effort, sharingRunsWith others: [FaultKind: Assessment] = [:],
        stoppingEarly: Set<FaultKind> = []
    ) {
        kindsThatStopEarly = stoppingEarly
        self.state = state
        self.effort = effort
        ownStore = RunStore(state.model, effort)
        sharedStores = Dictionary(uniqueKeysWithValues: others.map { kind, other in (kind, other.store(of: kind)) })
    }

    package var model: SystemModel { state.model }

    /// Nil if the workload is within all hard limits.
    package var overload: Overload? { cachedOverload.value { Overload(model) } }

    /// The assessment of a changed model, with the same random numbers.
    package func assessing(_ changed: SystemModel, sharingRunsWith others: [FaultKind: Assessment] = [:]) -> Assessment
    {
        // The facts that the user has vouched for also apply to the changed model.
        let declared = changed.vouching(for: model.evidence.vouched, acceptingLostKeys: model.evidence.acceptsLostKeys)
        let state = ClusterState(declared, isStrict: state.isStrict)
        return Assessment(state, effort, sharingRunsWith: others)
    }

    func store(of kind: FaultKind) -> RunStore { sharedStores[kind] ?? ownStore }

    private func existingRuns(_ faults: FaultClass) -> [FaultRun] {
        store(of: faults.simulated[0].kind).known(faults.simulated)
    }

    /// The downtime that an event may take unless a gate sets another limit, ns.
    package func defaultLimit(of kind: FaultKind) -> Double { kind.defaultLimit(in: model) }

    /// A scenario has no limit of its own, because its steps decide how long it lasts. So it gets its whole length.
    package func defaultLimit(of fault: Fault) -> Double {
        guard case .scenario(let own) = fault else { return defaultLimit(of: fault.kind) }
        return Double(max(own.scenario.horizon, own.end + model.standardHorizon))
    }

    func classes(of kind: FaultKind) -> [FaultClass] { cachedClasses.value(for: kind) { state.classes(of: kind) } }

    func faultRuns(of faults: FaultClass, count: Int) throws(Interrupted) -> [FaultRun] {
        try store(of: faults.simulated[0].kind).runs(of: faults.simulated, count: count)
    }

    /// The first runs of one fault.
    package func runs(of fault: Fault, count: Int) throws(Interrupted) -> [FaultRun] {
        try store(of: fault.kind).runs(of: [fault], count: count)
    }

    /// The results of a kind of fault, each sampled until it is known well enough to show. Empty if the cluster has no
    /// such fault.
    package func results(of kind: FaultKind) throws(Interrupted) -> [FaultResult] {
        try effort.concurrently(classes(of: kind)) { [self] in try separateWithFullest($0, sample($0, of: kind)) }
            .flatMap(\.self)
    }

    /// The result of one fault or scenario, sampled like those of its kind.
    ///
    /// - Parameters:
    ///   - triesFullest: whether a dataset of unknown size is also tried with as much data as fits.
    ///   - suspects: the numbers of further runs to judge, because they ended badly in a larger sample.
    package func result(of fault: Fault, triesFullest: Bool = true, suspects: [Int] = []) throws(Interrupted)
        -> FaultResult
    {
        // With an unknown placement, a master's worker may be any of them, so the rules judge them all.
        let members: [Fault] = fault == .loseWorkerOfMaster ? state.faults(of: fault.kind) : []
        let singleFaultClass = FaultClass(members: members.isEmpty ? [fault] : members, simulated: [fault])
        var runs = try sample(singleFaultClass, of: fault.kind)
        let chosen: [Int] = suspects.filter { $0 >= runs.count }
        for run in chosen {
            runs.append(try store(of: fault.kind).faultRun(of: fault, run: run))
        }
        var result: FaultResult =
            try triesFullest ? separateWithFullest(singleFaultClass, runs)[0] : separate(singleFaultClass, runs)[0]
        result.hasChosenRuns = !chosen.isEmpty
        return result
    }

    /// The results from a fixed number of runs, to compare with those of another model.
    ///
    /// - Parameter coversClasses: adds runs until each member of a class has one, such as each of many similar workers.
    package func results(of kind: FaultKind, runs: Int, coversClasses: Bool = true) throws(Interrupted)
        -> [FaultResult]
    {
        try effort.concurrently(classes(of: kind)) { [self] faults in
            let wanted: Int = coversClasses ? max(runs, runsToCover(of: faults)) : runs
            let count = min(wanted, maxRuns(of: faults, wanted: runs))
            return try separateWithFullest(faults, faultRuns(of: faults, count: count))
        }.flatMap(\.self)
    }

    /// Gives later results of a kind of fault all runs, as a gate would, unless writes stay stopped anyway.
    package func sampleTail(of kind: FaultKind) throws(Interrupted) {
        for faults in classes(of: kind) where try sample(faults, of: kind).contains(where: \.downtime.isFinite) {
            let count: Int = maxRuns(of: faults, wanted: effort.runCount)
            judgedRuns.withLock {
                $0[kind, default: [:]][faults.simulated] = max(count, $0[kind]?[faults.simulated] ?? 0)
            }
        }
    }

    /// The results from the runs that exist already.
    package func knownResults(of kind: FaultKind) -> [FaultResult] {
        classes(of: kind).flatMap { separate($0, existingRuns($0)) }
    }

    /// The run with the longest downtime, and a simulation that repeats it.
    package func slowestRun(of result: FaultResult) -> (simulation: ClusterSimulation, run: Int) {
        let slowest: FaultRun = result.runs.max { $0.downtime < $1.downtime } ?? result.runs[0]
        return (simulation(repeating: slowest), slowest.outcome.runNumber)
    }

    /// The run with the median downtime, and a simulation that repeats it.
    package func medianRun(of result: FaultResult) -> (simulation: ClusterSimulation, run: Int) {
        let median = result.runs.sorted { $0.downtime < $1.downtime }[result.runs.count / 2]
        return (simulation(repeating: median), median.outcome.runNumber)
    }

    package func simulation(repeating run: FaultRun) -> ClusterSimulation {
        store(of: run.fault.kind).simulation(repeating: run)
    }

    /// The faults that a run of a kind can have: one for each class, since the runs take a class's faults in turn.
    package func faults(of kind: FaultKind, inRun run: Int) -> [Fault] {
        classes(of: kind).map { $0.simulated[run % $0.simulated.count] }
    }

    /// A simulation that repeats one run of a fault.
    package func simulation(of fault: Fault, run: Int) throws(Interrupted) -> ClusterSimulation {
        simulation(repeating: try store(of: fault.kind).faultRun(of: fault, run: run))
    }

    // MARK: Sampling

    /// Runs that simulate each member once, except in huge clusters.
    private func runsToCover(of faultClass: FaultClass) -> Int {
        SampleSize(model).isHuge ? 1 : faultClass.simulated.count
    }

    private func maxRuns(of faultClass: FaultClass, wanted: Int) -> Int {
        switch faultClass.members[0].kind {
        case .rollingRestart where !effort.isFixed: min(wanted, SampleSize(model).rollingRestarts)
        case .upgradeWorkers where !effort.isFixed: min(wanted, SampleSize(model).upgrades)
        default: max(wanted, runsToCover(of: faultClass))
        }
    }

    /// Adds runs in up to three stages, and stops after the first stage whose result is clear.
    private func sample(_ faultClass: FaultClass, of kind: FaultKind) throws(Interrupted) -> [FaultRun] {
        let size = SampleSize(model)
        var wanted: Int = kindsThatStopEarly.contains(kind) ? SampleSize.pairedRuns : effort.runCount
        if case .scenario(let own) = faultClass.simulated[0], !effort.isFixed {
            wanted = SampleSize.runs(wanted, of: own.scenario)
        }
        let maxCount = maxRuns(of: faultClass, wanted: wanted)
        // A gate may have made more runs, and the screen should not contradict it.
        let gateCount = judgedRuns.withLock { $0[kind]?[faultClass.simulated] } ?? 0
        let minCount = max(gateCount, effort.isFixed ? maxCount : runsToCover(of: faultClass))
        var runs = try faultRuns(of: faultClass, count: max(minCount, min(maxCount, 2 * size.pilotRuns)))
        if isCertainFailure(faultClass, runs) { return runs }
        runs = try faultRuns(of: faultClass, count: max(minCount, min(maxCount, size.minRuns)))
        if isPreciseEnough(runs, faultClass.members[0]) { return runs }
        return try faultRuns(of: faultClass, count: max(minCount, maxCount))
    }

    /// Writes stay stopped in every run. More runs can't change the verdict, and after eight they hardly ever change
    /// the median. Fewer are enough if the rules agree.
    private func isCertainFailure(_ faultClass: FaultClass, _ runs: [FaultRun]) -> Bool {
        guard state.situations.isKnown, state.situations.all.count == 1, runs.allSatisfy({ !$0.downtime.isFinite })
        else { return false }
        return runs.count >= 8 || faultClass.members.allSatisfy { state.likeliestHarm(of: $0) != nil }
    }

    /// Whether the runs agree on the harm, the downtime is not near the limit, and its median is known to 0.5 s or 5 %.
    /// For maintenance with several failovers, only the downtime of the worst shard counts.
    private func isPreciseEnough(_ runs: [FaultRun], _ fault: Fault) -> Bool {
        let downtimes = runs.map(fault.isStandard && fault.kind.sumsHandovers ? \.avoidableDowntime : \.downtime)
        guard Set(runs.map(\.harm)).count == 1, let downtime = Summary(downtimes) else { return false }
        let median: Estimate = downtime.unboundedQuantileEstimate(0.5)
        guard median.value.isFinite else { return true }
        let limit = defaultLimit(of: fault)
        let isNearLimit = downtime.unboundedQuantileEstimate(0.99).value > 0.8 * limit && median.value < 1.1 * limit
        let allowedHalfWidth = max(0.5e9, 0.05 * median.value)
        return !isNearLimit && median.interval.high - median.interval.low <= 2 * allowedHalfWidth
    }

    // MARK: Verdicts

    /// The worst verdict of some faults, given their runs.
    package func verdict(of faults: [Fault], _ simulated: SimulatedResult) -> Verdict {
        // A certain overload overrides any result of the runs. A possible overload overrides all but a failure.
        var simulated = simulated
        switch (simulated, overload) {
        case (_, nil): break
        case (_, let overload?) where overload.isCertain: simulated = .failed(.doesNotFit)
        case (.failed, _): break
        case (.passed, _), (.tooClose, _), (.unfinished, _), (.failsIfFull, _), (.mayNotFit, _): simulated = .mayNotFit
        }
        return Verdict.worst(of: faults.map { state.verdict(of: $0, simulated: simulated) })
            ?? .undecided(needs: [.moreRuns])
    }

    /// Like `separate`. If the size of the dataset is unknown, each harmless result is also simulated with the largest
    /// dataset that fits, and becomes undecided if it fails then.
    func separateWithFullest(_ faultClass: FaultClass, _ runs: [FaultRun]) throws(Interrupted) -> [FaultResult] {
        var results = separate(faultClass, runs)
        guard overload == nil else { return results }
        for (index, result) in results.enumerated() where result.verdict.harm == nil {
            let test = LoadTest(result.runs, defaultLimit: defaultLimit(of: result.faults[0]))
            let runCount: Int = SampleSize(model).pilotRuns
            guard let failure = try failureIfFull(faultClass, test, runs: runCount, size: \.fullest),
                let undecided = FaultResult(result.faults, verdict(of: result.faults, .failsIfFull), result.runs)
            else { continue }
            results[index] = undecided
            results[index].failureIfFull = failure
        }
        return results
    }

    /// The problems that every run of a fault has. Faults that differ in these get separate results.
    private struct Symptoms: Equatable {
        var hangs = false
        var staysDown = false
        var strandsPod = false
    }

    /// One result for a class, or several if its members turn out to differ, such as workers whose pods fit nowhere
    /// else and workers whose pods do.
    func separate(_ faultClass: FaultClass, _ runs: [FaultRun]) -> [FaultResult] {
        var groups: [(symptoms: Symptoms, members: [Fault], runs: [FaultRun])] = []
        let memberCount = faultClass.members.count
        let hasRunForEachMember = faultClass.simulated.count == memberCount && runs.count >= memberCount
        if hasRunForEachMember {
            let byFault = Dictionary(grouping: runs, by: \.fault)
            for (member, simulated) in zip(faultClass.members, faultClass.simulated) {
                let memberRuns = byFault[simulated] ?? []
                let symptoms = Symptoms(
                    hangs: memberRuns.allSatisfy(\.hangs),
                    staysDown: memberRuns.allSatisfy { !$0.downtime.isFinite },
                    strandsPod: member.kind == .drain && memberRuns.allSatisfy { $0.outcome.missing.contains(.pod) })
                let index = groups.firstIndex { $0.symptoms == symptoms } ?? groups.count
                if index == groups.count { groups.append((symptoms, [], [])) }
                groups[index].members.append(member)
                groups[index].runs += memberRuns
            }
        }
        if groups.count < 2 { groups = [(Symptoms(), faultClass.members, runs)] }
        return groups.compactMap { group in
            FaultResult(group.members, verdict(of: group.members, group.runs.result), group.runs)
        }
    }
}

extension FaultKind {
    /// The downtime that is acceptable by default, ns: 1 s for planned work, and three node timeouts for a failure.
    package func defaultLimit(in model: SystemModel) -> Double {
        isPlanned ? 1e9 : 3 * Double(model.conf.nodeTimeout) * 1e6
    }
}

/// Thrown when the user stops a simulation.
package struct Interrupted: Error {
    package init() {}
}
