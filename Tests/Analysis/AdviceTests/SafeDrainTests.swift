import Assessment
import ClusterModel
import Kubernetes
import Statistics
import Survival
import SystemModel
import Testing

@testable import Planning
@testable import Studies

/// In the reference, node1 holds a master and its only replica.
@Suite("A drain has no downtime only if the replica is in sync before its master is evicted")
struct SafeDrainTests {
    private let withoutProbe: Set<Proposal.Kind> = [.handOver, .disruptionBudget]

    private func planner() throws -> Planner { try Planner(["kubernetes=1.34"]) }

    private func downtimes(_ model: SystemModel) throws -> [Double] {
        let assessment = Assessment(ClusterState(model), Effort(runCount: 16, seed: 1, threads: 2))
        let trials = try assessment.runs(of: .drain("node1"), count: 16)
        #expect(trials.allSatisfy { $0.isDone })
        return trials.map { $0.downtime / 1e9 }
    }

    @Test func theOrderOfEvictionsDecidesWithoutAProbe() throws {
        let downtimes = try downtimes(planner().model(with: withoutProbe))
        #expect(downtimes.count { $0 < 1 } >= 3 && downtimes.count { $0 > 4 } >= 2, "\(downtimes)")
    }

    @Test func theProbeMakesEveryOrderFree() throws {
        let model = try planner().model(with: withoutProbe.union([.dataBeforeNext]))
        #expect(try downtimes(model).allSatisfy { $0 < 1 })
        #expect(withoutProbe.union([.dataBeforeNext]).isDisjoint(with: model.proposals().map(\.kind)))
        let measures: [Measure] = try planner().model(with: withoutProbe)
            .downtimes(of: [.drain], afterChangeTo: model, runs: 24)
        #expect(measures.contains { $0.effect == .better })
    }
}
