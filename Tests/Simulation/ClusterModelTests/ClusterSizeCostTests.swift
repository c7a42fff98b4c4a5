import DiscreteEvent
import RedisCluster
import SystemModel
import Testing

@testable import ClusterModel

/// The work between a candidate's choice of an epoch and the arrival of its request grows with the cluster.
struct ClusterSizeCostTests {
    private func simulation(masters: Int, engine: String) throws -> ClusterSimulation {
        let engine: Engine = try #require(Engine(rawValue: engine))
        let servers: Range<Int> = 0..<2 * masters
        let deployment = ProcessDeployment(
            hosts: servers.map { "host\($0)" }, placement: Array(servers), storage: .local)
        let model = SystemModel(
            name: "test", engine: engine, conf: engine.defaults,
            shape: ClusterShape(masters: masters, replicasPerMaster: 1), deployment: .processes(deployment),
            environment: Environment())
        let simulation = ClusterSimulation(model: model, scenario: nil, seed: 1)
        simulation.prepare(0)
        return simulation
    }

    /// The time for which CLUSTER FAILOVER TAKEOVER keeps a replica busy, which saves and broadcasts as a candidate
    /// does.
    private func busyTime(masters: Int, engine: String) throws -> Int64 {
        let simulation = try simulation(masters: masters, engine: engine)
        let start: Int64 = simulation.events.now + 1000
        var time: Int64 = start
        simulation.deliver(.failover(.takeover), masters, at: time)
        for index in simulation.queues.effects.indices {
            guard case .send(let message, let peer) = simulation.queues.effects[index] else { continue }
            let connection = simulation.network.connections.outbound(masters, peer)
            simulation.queues.outgoing.append(
                Outgoing(
                    connection: connection, generation: simulation.network.connections.generation(of: connection),
                    message: message, toAcceptor: true))
        }
        simulation.flush(masters, &time)
        return time - start + simulation.timeToDescribeTable(of: masters)
    }

    /// With 96 nodes, real servers needed 0.5 to 1.1 ms more to broadcast than with six. A save took 1.1 to 2.7 ms more
    /// on Redis 5.0, and 0.1 to 0.2 ms on 7.0.
    @Test func aLargeClusterTakesLonger() throws {
        #expect(try busyTime(masters: 3, engine: "redis:5.0") == 0)
        #expect(try (600_000...1_300_000).contains(busyTime(masters: 48, engine: "redis:7.0")))
        #expect(try (1_600_000...3_800_000).contains(busyTime(masters: 48, engine: "redis:5.0")))
    }
}
