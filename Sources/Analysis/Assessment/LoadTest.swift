import Capacity
import Survival
package import SystemModel

/// Decides whether more data or writes make an event worse than it is in some runs without them.
struct LoadTest {
    /// The faults of those runs. The other members of their class may fail for reasons of their own.
    let faults: [Fault]
    private let fails: (FaultRun) -> Bool

    /// As the overview judges. An event that is too slow already can only get worse by doing harm.
    init(_ runs: [FaultRun], defaultLimit limit: Double) {
        let longest = runs.map(\.avoidableDowntime).max() ?? 0
        // A run near the limit may exceed it by chance.
        let allowed = longest <= limit ? max(limit, 1.25 * longest) : .infinity
        let harms = Set(runs.compactMap(\.harm))
        self.init(runs) { run in run.harm.map { !harms.contains($0) } ?? (run.avoidableDowntime > allowed) }
    }

    /// As a gate judges that these runs have passed.
    init(_ runs: [FaultRun], gateLimit limit: Double) {
        let allowed = runs.map(\.downtime).reduce(limit, max)
        self.init(runs) { $0.harm != nil || $0.downtime > allowed }
    }

    /// For an event whose resyncs fail today. With less data it may have other problems, which don't count here.
    init(resyncsOf runs: [FaultRun]) { self.init(runs) { $0.resyncFailure != nil } }

    private init(_ runs: [FaultRun], fails: @escaping (FaultRun) -> Bool) {
        faults = runs.reduce(into: []) { if !$0.contains($1.fault) { $0.append($1.fault) } }
        self.fails = fails
    }

    /// A run that does harm, or else one that is too slow; nil if all pass.
    func failure(in runs: [FaultRun]) -> FaultRun? {
        let failed = runs.filter { faults.contains($0.fault) && fails($0) }
        return failed.first { $0.harm != nil } ?? failed.first
    }
}

extension Assessment {
    /// A run that fails with as much data as fits; nil if there is none, or if the size is known or has no bound.
    func failureIfFull(_ faults: FaultClass, _ test: LoadTest, runs: Int) throws(Interrupted) -> FaultRun? {
        guard let fullest = store(of: faults.simulated[0].kind).fullest else { return nil }
        for count in [1, runs] {
            if let failure = test.failure(in: try fullest.runs(of: faults.simulated, count: count)) { return failure }
        }
        return nil
    }
}

extension SystemModel {
    /// The model with as much data as fits; nil if its size is known or has no bound.
    package var fullest: SystemModel? {
        guard workload?.isSizeKnown == false, let scale = WorkloadModel(self), let amounts = scale.fullest else {
            return nil
        }
        var model = scale.model(at: amounts, deriving: scale.workload.derived.union([.load]))
        model.workload = nil
        return model
    }
}
