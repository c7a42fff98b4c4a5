import RolloutSimulation
import Rollouts
import Testing

@testable import PatchFolders

@Suite("A replica that does not reconnect is blamed on a change only if it makes that much more likely")
struct MergeRunsTests {
    private func runs(strays: Int) -> MergeRuns {
        let effects = (0..<16).map { run -> RolloutEffects in
            let failure: String? = run < strays ? "a replica is away" : nil
            var effects = RolloutEffects(cost: RolloutCost(seconds: 1, downtime: 0, losesKeys: false, failure: failure))
            if run < strays { effects.stall = .pod(name: "redis-3", .outOfService) }
            return effects
        }
        return MergeRuns(effects)
    }

    @Test(arguments: [(3, 0, false), (6, 4, false), (6, 1, true), (16, 16, true)])
    func blame(withChange: Int, without: Int, fails: Bool) {
        var merge = runs(strays: withChange)
        _ = merge.excuseStrays(usual: runs(strays: without))
        #expect(merge.runs.contains { $0.cost.failure != nil } == fails)
        #expect(merge.runs.contains { $0.stall != nil } == fails)
    }
}
