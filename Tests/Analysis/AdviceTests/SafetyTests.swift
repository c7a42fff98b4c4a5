import Assessment
import ClusterModel
import Randomness
import Survival
import SystemModel
import Testing

@testable import Planning
@testable import Studies

@Suite struct SafetyTests {
    @Test("The rule for masters finds a safe choice for three shards whenever there is one")
    func promotionsAreComplete() {
        var random = RandomStream(key: 1)
        for _ in 0..<1000 {
            let names = (0..<3 + random.below(4)).map { "w\($0)" }
            let shape = ClusterShape(masters: 3, replicasPerMaster: 1 + random.below(2))
            let start = Situation(
                workers: (0..<shape.nodes).map { _ in names[random.below(names.count)] }, shape: shape)
            let zones = (0..<3 * random.below(2)).map { zone in
                FaultDomain(
                    key: "zone", name: "\(zone)", workers: names.indices.filter { $0 % 3 == zone }.map { names[$0] })
            }
            func isSafe(_ situation: Situation) -> Bool {
                names.allSatisfy { situation.losing(worker: $0).recovers }
                    && zones.allSatisfy { situation.losing($0).recovers }
            }
            let all = start.shards.reduce([start]) { choices, shard in choices.flatMap { shard.map($0.promoting) } }
            let chosen = Promotions(spreading: start, workers: names, domains: zones)?.result ?? start
            #expect(isSafe(chosen) == all.contains(where: isSafe), "\(start)")
        }
    }

    /// Masters 0, 1, 2 with replicas 3, 4, 5; the reference deployment's placement.
    private let reference = Situation(
        workers: ["node1", "node2", "node2", "node1", "node2", "node1"],
        shape: ClusterShape(masters: 3, replicasPerMaster: 1))

    @Test func namesWhatEachWorkerTakesAlong() {
        let first = reference.losing(worker: "node1")
        #expect(first.mastersLost == [0] && first.hasMajority && first.shardsWithoutCopy == [0] && !first.recovers)
        let second = reference.losing(worker: "node2")
        #expect(second.mastersLost == [1, 2] && !second.hasMajority && second.shardsWithoutCopy == [1])
        #expect((0..<6).allSatisfy { server in reference.losing { $0 == server }.recovers })
    }

    @Test func movesTheMajorityWithAFailover() {
        // Replica 5 of master 2 is on node1: once it is promoted, node1 holds two of three.
        let after = reference.promoting(5)
        #expect(after.masters == [0, 1, 5])
        #expect(!after.losing(worker: "node1").hasMajority && after.losing(worker: "node2").hasMajority)
    }

    @Test func separatesShardsByGivingReplicasOtherMasters() throws {
        let apart = try #require(Rearrangement(separating: reference))
        #expect(apart.moves.count == 2)
        #expect(
            apart.result.shards.allSatisfy { shard in
                apart.result.workers[shard[0]] != apart.result.workers[shard[1]]
            })
        #expect(apart.result.losing(worker: "node1").recovers)
        #expect(Rearrangement(separating: apart.result) == nil)
    }

    @Test func spreadsMastersOnlyWhereThatHelps() throws {
        #expect(Promotions(spreading: reference, workers: ["node1", "node2"]) == nil)
        let crowded = Situation(
            workers: ["a", "a", "b", "b", "c", "c"], shape: ClusterShape(masters: 3, replicasPerMaster: 1))
        let moved = try #require(Promotions(spreading: crowded, workers: ["a", "b", "c"]))
        #expect(["a", "b", "c"].allSatisfy { moved.result.losing(worker: $0).recovers })
    }

    @Test("A move of masters that makes every host safe is proposed though another zone becomes the fatal one")
    func fatalZoneInstead() throws {
        var model = try Models.load("six-processes")
        var deployment = ProcessDeployment(hosts: ["a", "b", "c"], placement: [1, 1, 0, 0, 2, 1], storage: .local)
        deployment.domains = [
            FaultDomain(key: "zone", name: "east", workers: ["a", "c"]),
            FaultDomain(key: "zone", name: "west", workers: ["b"]),
        ]
        model.deployment = .processes(deployment)
        let after: SystemModel = try model.layout(after: .mastersElsewhere)
        #expect(after.workerLosses.allSatisfy { $0.recovers })
        #expect(model.domainLosses.map(\.recovers) == [true, false])
        #expect(after.domainLosses.map(\.recovers) == [false, true])
    }

    /// Two replicas move to the new worker, and one of them is promoted there. No loss is fatal any more.
    @Test func fillsANewMachineWithReplicas() throws {
        let workers = ["node1", "node2", "node3"]
        let plan = try #require(Relocation(of: reference, to: "node3", among: workers))
        #expect(plan.moved.count == 2 && plan.moved.allSatisfy(reference.replicas.contains))
        #expect(workers.allSatisfy { plan.result.losing(worker: $0).recovers })
        #expect(plan.moved.allSatisfy { plan.result.workers[$0] == "node3" })
        #expect(Relocation(of: plan.result, to: "node3", among: workers) == nil)
    }

    /// If the rules say that the loss is never survived, no run survives it. If they say that it is, nearly all runs
    /// do.
    @Test(arguments: ["node1", "node2"]) func agreesWithTheSimulation(_ worker: String) throws {
        let model = try Models.load("two-nodes-six-pods")
        let situation = try #require(Rearrangement(separating: reference)).result
        let effort = Effort(runCount: 12, seed: 1, threads: 2)
        for (model, expected) in [
            (model, reference.losing(worker: worker).recovers),
            (model.placed(situation), situation.losing(worker: worker).recovers),
        ] {
            let outcomes = try #require(effort.outcomes(model, StandardFaults(model).crash(worker)))
            #expect(outcomes.count(where: \.recovered) == (expected ? outcomes.count : 0))
        }
    }

    @Test func weighsPlacementsByTheirProbability() throws {
        var model = try Models.load("two-nodes-six-pods")
        var deployment = try #require(model.kubernetes)
        deployment.placement = nil
        model.deployment = .kubernetes(deployment)
        let state = ClusterState(model)
        #expect(!state.situations.isKnown && state.situations.all.count == 8)
        // Two workers are never safe: one always holds two of three masters.
        #expect(state.survivalProbability(of: state.workers.map(Fault.loseWorker)) == 0)
        let losesMajority: [Double] = state.workers.map { worker in
            state.situations.probability { !$0.losing(worker: worker).hasMajority }
        }
        #expect(abs(losesMajority[0] + losesMajority[1] - 1) < 1e-9)
    }
}
