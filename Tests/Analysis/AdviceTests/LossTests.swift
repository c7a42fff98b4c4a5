import Assessment
import ClusterModel
import ModelFile
import Statistics
import Survival
import SystemModel
import Testing

@testable import Planning
@testable import Studies

@Suite struct LossTests {
    /// A master that is cut off with its clients acknowledges writes until it notices. WAIT would not have returned for
    /// those writes.
    @Test func aConfirmedWriteOutlivesACut() throws {
        func lostWrites(_ host: String, waits: Bool) throws -> Double {
            let model: SystemModel = try Models.load("two-hosts").configured {
                ($0.environment.load, $0.environment.clientsWait) = (100, waits)
            }
            let faults = StandardFaults(model)
            let cut: Scenario = faults.scenario(
                "cut", .dropPackets(.node(host), PacketDrop(hasClientsInside: true), duration: 60_000_000_000),
                horizon: faults.horizon + 60_000_000_000)
            let outcomes: [Outcome] = try #require(Effort(runCount: 10, seed: 1, threads: 2).outcomes(model, cut))
            return outcomes.map(\.writesLost).reduce(0, +) / 10
        }
        #expect(try lostWrites("b", waits: false) > 100)
        #expect(try lostWrites("a", waits: true) == 0 && lostWrites("b", waits: true) == 0)
    }

    /// WAIT is answered by a replica that dies with its master.
    @Test func aShardThatWasOnOneMachineIsGoneWithIt() throws {
        var model = try Models.load("two-hosts")
        guard case .processes(var processes) = model.deployment else {
            Issue.record("the servers are not on hosts")
            return
        }
        processes.placement = [0, 0, 1, 0, 1, 0]
        model.deployment = .processes(processes)
        #expect(model.workerLosses.map(\.shardsWithoutCopy.isEmpty) == [false, true])
    }

    @Test func thePlanForLostWorkersBeginsWithAWorkerAndLeavesNoneFatal() throws {
        let plan = try Planner(goal: PlanGoal(only: [.loseWorker])).plan()
        #expect(Proposal.Kind.addingWorkers.contains(try #require(plan.fixes.first).kind))
        #expect(try plan.after.losses().fatal.isEmpty && plan.left.isEmpty)
        // Anti-affinity alone would leave four pods Pending.
        #expect(!plan.recipe.kinds.contains(.requiredAntiAffinity))
    }
}
