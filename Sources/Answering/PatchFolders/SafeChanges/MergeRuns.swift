import RolloutSimulation
import Rollouts

/// The simulated runs of the rollout that Kubernetes performs when a change is merged.
///
/// Now and then, a restart leaves a replica at its master's old address. Such a stray replica costs no write, and is
/// blamed on the change only if the change makes it much more likely.
struct MergeRuns {
    private(set) var runs: [RolloutEffects]
    /// The indices of the runs that end with a stray replica.
    private let strays: [Int]

    init(_ runs: [RolloutEffects]) {
        self.runs = runs
        strays = runs.indices.filter { runs[$0].leavesServerOutOfService && !runs[$0].staysDown }
        if !hasManyStrays { forgetStrays() }
    }

    /// Whether at least a quarter of the runs end with a stray replica.
    var hasManyStrays: Bool { !strays.isEmpty && 4 * strays.count >= runs.count }

    /// Stops counting stray replicas as failures if a restart without the change leaves at least a third as many,
    /// unless every run has one. Returns a remark for the user in that case.
    mutating func excuseStrays(usual restart: MergeRuns?) -> String? {
        guard let restart, hasManyStrays, strays.count < runs.count, 3 * restart.strays.count >= strays.count else {
            return nil
        }
        forgetStrays()
        return "In \(strays.count) of \(runs.count) runs, a replica does not reconnect to its master, as can happen in "
            + "any restart of this cluster."
    }

    private mutating func forgetStrays() {
        for run in strays {
            runs[run].cost.failure = nil
            runs[run].stall = nil
        }
    }
}
