import RedisCluster
import SystemModel
import Testing

@testable import ClusterModel

/// A failover in the middle of a resharding. Real servers of Redis 7.0, Redis 8.8 and Valkey 9.1 end in these states.
struct OpenSlotTests {
    private static let second: Int64 = 1_000_000_000

    /// Server 0 gives 1,000 slots to server 1 within 20 s. Their replicas are 3 and 4.
    private func simulation(
        _ fault: Action, at time: Int64 = 5, engine: String = "redis:7.0", isAtomic: Bool = false
    ) throws -> ClusterSimulation {
        let engine: Engine = try #require(Engine(rawValue: engine))
        var conf = engine.defaults
        conf.nodeTimeout = 2000
        let deployment = ProcessDeployment(hosts: (0..<6).map { "host\($0)" }, placement: Array(0..<6), storage: .local)
        let model = SystemModel(
            name: "test", engine: engine, conf: conf, shape: ClusterShape(masters: 3, replicasPerMaster: 1),
            deployment: .processes(deployment), environment: Environment())
        let move = Action.moveSlots(
            from: .process(0), to: .process(1), count: 1000, duration: 20 * Self.second, isAtomic: isAtomic)
        let scenario = Scenario(
            name: "test", question: "", parameters: [],
            timeline: [Scenario.Step(at: 0, action: move), Scenario.Step(at: time * Self.second, action: fault)],
            horizon: 45 * Self.second)
        return ClusterSimulation(model: model, scenario: scenario, seed: 1)
    }

    private static func kill(_ server: Int, for seconds: Int64? = nil) -> Action {
        .kill(.process(server), restartAfter: seconds.map { $0 * second }, newAddress: false)
    }

    private func unservedSlots(_ simulation: ClusterSimulation) -> Int {
        simulation.availability.unservedParts.reduce(0) { $0 + simulation.bus.slots.layout.parts[$1].count }
    }

    /// The slots that are down at the end: the open one, and all of a target that has no owner for it in its view.
    @Test(arguments: [
        ("redis:7.0", 0, Int64?.none, 5708), ("redis:7.0", 0, 10, 5708), ("redis:7.0", 1, nil, 1),
        ("redis:7.0", 1, 10, 1), ("redis:8.8", 0, nil, 5708), ("redis:8.8", 0, 10, 1), ("redis:8.8", 1, nil, 1),
    ])
    func aFailoverBreaksTheSlot(engine: String, victim: Int, restart: Int64?, slotsDown: Int) throws {
        let simulation = try simulation(Self.kill(victim, for: restart), engine: engine)
        let outcome = simulation.replicate(0)
        #expect(outcome.unservedAtHorizon && outcome.obstacle == .stuckImport)
        let masters: (source: Int, target: Int) = victim == 0 ? (3, 1) : (0, 4)
        #expect(
            outcome.brokenSlot
                == BrokenSlot(
                    replaced: victim, wasSource: victim == 0, source: masters.source, target: masters.target,
                    witness: 1 - victim))
        #expect(unservedSlots(simulation) == slotsDown)
        simulation.reopenSlots()
        #expect(!simulation.refusesWrites && simulation.brokenSlots.isEmpty)
    }

    @Test func aManualFailoverBreaksItToo() throws {
        #expect(try simulation(.failover(.process(3), .plain)).replicate(0).obstacle == .stuckImport)
    }

    @Test(arguments: [0, 1], [("valkey:8.0", false), ("valkey:9.0", true), ("redis:8.8", true)])
    func otherMigrationsSurvive(victim: Int, migration: (engine: String, isAtomic: Bool)) throws {
        let outcome = try simulation(Self.kill(victim), engine: migration.engine, isAtomic: migration.isAtomic)
            .replicate(0)
        #expect(outcome.promoted && outcome.servesAgain && outcome.brokenSlot == nil)
    }

    @Test func otherFaultsLeaveTheSlotWhole() throws {
        let faults: [(Action, Int64)] = [
            (Self.kill(2), 5), (Self.kill(3), 5), (Self.kill(0, for: 0), 5), (Self.kill(0), 21),
        ]
        for (fault, time) in faults { #expect(try simulation(fault, at: time).replicate(0).servesAgain, "\(fault)") }
    }
}
