import Assessment
import ClusterModel
import Kubernetes
import Statistics
import Survival
import SystemModel
import Testing

@testable import Advice

/// In the reference, node1 holds a master and its only replica.
@Suite("A drain has no downtime only if the replica is in sync before its master is evicted")
struct SafeDrainTests {
    private func proposal(_ kind: Proposal.Kind, for model: SystemModel) throws -> Proposal {
        try #require(Advisor(model).proposals.first { $0.kind == kind })
    }

    /// The reference with a preStop hook and a PodDisruptionBudget.
    private func withoutProbe() throws -> SystemModel {
        let model = try Models.load("two-nodes-six-pods", "kubernetes=1.34").handingOver
        return try proposal(.disruptionBudget, for: model).model
    }

    private func downtimes(_ model: SystemModel) throws -> [Double] {
        let assessment = Assessment(ClusterState(model), Effort(replications: 16, seed: 1, workers: 2))
        let trials = try assessment.trials(of: .drain("node1"), count: 16)
        #expect(trials.allSatisfy { $0.isDone })
        return trials.map { $0.downtime / 1e9 }
    }

    @Test func theOrderOfEvictionsDecidesWithoutAProbe() throws {
        let downtimes = try downtimes(withoutProbe())
        #expect(downtimes.count { $0 < 1 } >= 3 && downtimes.count { $0 > 4 } >= 2, "\(downtimes)")
    }

    @Test func theProbeIsAdvisedAndMakesEveryOrderFree() throws {
        let model = try withoutProbe()
        let probe = try proposal(.dataBeforeNext, for: model)
        #expect(probe.title == "Add a readiness probe that waits for a replica's sync")
        #expect(try downtimes(probe.model).allSatisfy { $0 < 1 })
        let judged = try Advisor(model, runs: 24).judgeOnTargets(probe)
        #expect(judged.measures.contains { $0.name.hasPrefix("outage of the worst drain") && $0.effect == .better })
    }

    @Test func oneProposalHasAllMissingParts() throws {
        let all = try proposal(.safeDrain, for: Models.load("two-nodes-six-pods", "kubernetes=1.34"))
        for line in ["kind: PodDisruptionBudget", "readinessProbe:", "lifecycle:"] { #expect(all.apply.contains(line)) }
        #expect(try downtimes(all.model).allSatisfy { $0 < 1 })
        #expect(!Advisor(all.model).proposals.contains { [.safeDrain, .dataBeforeNext].contains($0.kind) })
    }
}
