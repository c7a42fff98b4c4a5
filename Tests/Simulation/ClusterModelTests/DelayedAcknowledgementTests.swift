import Foundation
import ModelFile
import RedisCluster
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// The data that Nagle's algorithm holds back while the receiver delays its acknowledgement.
struct DelayedAcknowledgementTests {
    private static let millisecond: Int64 = 1_000_000

    /// clusterWriteHandler passes all queued messages to the kernel in one write. Since 7.2 each message has its own
    /// write.
    @Test(arguments: [("redis:7.0", true), ("redis:7.2", false), ("valkey:9.1", false)])
    func `what one iteration queues leaves together up to 7 0, and what comes later waits`(
        engine: String, together: Bool
    ) throws {
        let path = Checkout.path("models/six-processes")
        let loaded = try ModelReader.read(directory: path, overrides: ["engine=\(engine)"])
        let simulation = ClusterSimulation(
            model: loaded.model, scenario: try loaded.scenario(named: "kill-master"), seed: 3)
        simulation.prepare(0)
        let peer = simulation.nodes[0].table.index(of: simulation.processes[1].nodeID)
        let connection = simulation.network.connections.outbound(0, peer)
        #expect(simulation.network.connections[connection].delaysAcks)
        func send(at time: Int64) {
            let message = simulation.bus.allocate(
                ClusterMessage(
                    type: .fail, sender: simulation.processes[0].nodeID, flags: .master, address: noAddress,
                    slots: SlotSets.empty, currentEpoch: 1, configEpoch: 1, offset: 0))
            simulation.network.transmit(
                Outgoing(
                    connection: connection, generation: simulation.network.connections[connection].generation,
                    message: message, toAcceptor: true),
                from: 0, at: time, &simulation.events, &simulation.bus)
        }
        let quiet = 3000 * Self.millisecond
        send(at: quiet)
        send(at: quiet)
        #expect(simulation.network.connections[connection].held.isEmpty == together)
        send(at: quiet + Self.millisecond)
        #expect(!simulation.network.connections[connection].held.isEmpty)
    }
}
