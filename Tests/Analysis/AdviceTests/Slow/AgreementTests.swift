import Assessment
import ClusterModel
import Experiments
import Kubernetes
import ModelFile
import Randomness
import Statistics
import Survival
import SystemModel
import Testing

@testable import AdviceTests
@testable import Planning
@testable import Studies

/// The rules and the simulation give the same verdict for a fault on randomly generated clusters.
@Suite
struct AgreementTests {
    private let effort = Effort(runCount: 3, seed: 1, threads: 2)

    /// Three to five masters with zero to two replicas, on two to five hosts, in any order.
    private static func draw(_ number: Int) -> SystemModel? {
        var rng = RandomStream(seed: 20, runNumber: UInt64(number), purpose: .scheduler, entity: 0)
        let (masters, replicas, hosts) = (3 + rng.below(3), rng.below(3), 2 + rng.below(4))
        let shape = ClusterShape(masters: masters, replicasPerMaster: replicas)
        var model = try? Models.load(
            "six-processes", "cluster.masters=\(masters)", "cluster.replicas-per-master=\(replicas)")
        model?.deployment = .processes(
            ProcessDeployment(
                hosts: (0..<hosts).map { "h\($0)" }, placement: (0..<shape.nodes).map { _ in rng.below(hosts) },
                storage: .local))
        return model
    }

    @Test(arguments: 0..<12)
    func theLossOfAMachine(number: Int) throws {
        try expectAgreement(try #require(Self.draw(number)), "cluster \(number)")
    }

    @Test("A host's loss is assessed when some servers have already failed", arguments: [[0], [0, 1], [0, 3], [4]])
    func withFailedServers(down: [Int]) throws {
        var model = try Models.load("six-processes")
        let deployment = ProcessDeployment(
            hosts: ["h0", "h1", "h2", "h3"], placement: [0, 1, 2, 3, 3, 0], storage: .local)
        for server in down { model.servers[server].report(.down, from: .server) }
        model.deployment = .processes(deployment)
        try expectAgreement(model, "a cluster without \(down)")
    }

    private func expectAgreement(_ model: SystemModel, _ name: String) throws {
        let state = ClusterState(model)
        for fault in state.faults(of: .loseWorker) {
            let simulated = try #require(effort.settledOutcomes(model, StandardFaults(model).crash(fault.domainName)))
            let harm = state.likeliestHarm(of: fault)
            #expect(
                simulated.allSatisfy { $0.recovered == (harm == nil) },
                "\(fault.domainName) of \(name): the rule says \(harm as Any), \(simulated.map(\.recovered))")
        }
    }

    /// Each step for the servers has an event as its reason, and no kind of step occurs twice.
    @Test func eachStepIsExplained() throws {
        let plan = try Planner().plan()
        #expect(plan.steps.count > 1)
        #expect(plan.steps.filter { $0.reason == nil }.map(\.fix.kind) == [.announceAddress])
        #expect(Set(plan.fixes.map(\.kind)).count == plan.steps.count)
    }
}
