import Capacity
import Survival
package import SystemModel

/// Decides whether an event gets worse with more data or writes. It is created from baseline runs, and then judges runs
/// of the same faults with another workload.
struct LoadTest {
    /// The faults of the baseline runs. Runs of other faults are ignored, because they may fail for unrelated reasons.
    let faults: [Fault]
    private let fails: (FaultRun) -> Bool

    /// The test for the overview: a run fails if it does a new kind of harm, or exceeds the downtime limit (ns). If the
    /// baseline exceeds the limit already, only new harm counts.
    init(_ runs: [FaultRun], defaultLimit limit: Double) {
        let longest = runs.map(\.avoidableDowntime).max() ?? 0
        // If the baseline is near the limit, a run may exceed it by chance. So 25 % more than the baseline is allowed.
        let allowed = longest <= limit ? max(limit, 1.25 * longest) : .infinity
        let baselineHarms = Set(runs.compactMap(\.harm))
        self.init(runs) { run in
            if let harm = run.harm { return !baselineHarms.contains(harm) }
            return run.avoidableDowntime > allowed
        }
    }

    /// The test for a CI gate that the baseline has passed: a run fails if it does any harm, or if its downtime exceeds
    /// both the limit (ns) and that of every baseline run.
    init(_ runs: [FaultRun], gateLimit limit: Double) {
        let allowed = runs.map(\.downtime).reduce(limit, max)
        self.init(runs) { $0.harm != nil || $0.downtime > allowed }
    }

    /// For an event that does harm today. With less data, another harm may take its place, so any harm counts.
    init(anyHarmOf runs: [FaultRun]) { self.init(runs) { $0.harm != nil || $0.resyncFailure != nil } }

    private init(_ runs: [FaultRun], fails: @escaping (FaultRun) -> Bool) {
        var distinctFaults: [Fault] = []
        for run in runs where !distinctFaults.contains(run.fault) { distinctFaults.append(run.fault) }
        faults = distinctFaults
        let allFinish: Bool = !runs.contains(where: \.isUnfinished)
        self.fails = { fails($0) || (allFinish && $0.isUnfinished) }
    }

    /// A run that does harm, or else one that is too slow; nil if all pass.
    func failure(in runs: [FaultRun]) -> FaultRun? {
        let failed = runs.filter { faults.contains($0.fault) && fails($0) }
        return failed.first { $0.harm != nil } ?? failed.first
    }
}

extension Assessment {
    /// A run that fails with as much data as fits; nil if there is none, or if there is no such size.
    func failureIfFull(_ faults: FaultClass, _ test: LoadTest, runs: Int, size: KeyPath<RunStore, RunStore?>)
        throws(Interrupted) -> FaultRun?
    {
        guard let fullest = store(of: faults.simulated[0].kind)[keyPath: size] else { return nil }
        // If the first run fails already, the others need not be simulated.
        for count in [1, runs] {
            if let failure = test.failure(in: try fullest.runs(of: faults.simulated, count: count)) { return failure }
        }
        return nil
    }
}

extension SystemModel {
    /// The model with as much data as fits; nil if its size is known or has no bound.
    package var fullest: SystemModel? { holding(\.fullest) }

    /// Like `fullest`, but servers without a bound fill their workers.
    package var largest: SystemModel? { holding(\.largest) }

    private func holding(_ size: (WorkloadModel) -> Demand?) -> SystemModel? {
        guard workload?.isSizeKnown == false, let scale = WorkloadModel(self), let amounts = size(scale) else {
            return nil
        }
        var model = scale.model(at: amounts, deriving: scale.workload.derived.union([.load]))
        model.workload = nil
        return model
    }
}
