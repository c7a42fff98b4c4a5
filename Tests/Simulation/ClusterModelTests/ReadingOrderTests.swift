import Foundation
import ModelFile
import RedisCluster
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// The order in which a server that was busy reads the messages that arrived meanwhile.
///
/// On 7.0.15 a node sometimes treats the new master as a replica again until the next ping, 1 s later. This happened in
/// 4 of 210 failovers with five masters on a machine with busy CPUs, and in none of 288 with three masters on a machine
/// whose CPUs were not busy.
struct ReadingOrderTests {
    private static let millisecond: Int64 = 1_000_000
    private static let (observer, winner) = (1, 3)

    private func simulation() throws -> ClusterSimulation {
        let path = Checkout.path("models/six-processes")
        let loaded = try ModelReader.read(directory: path)
        let simulation = ClusterSimulation(
            model: loaded.model, scenario: try loaded.scenario(named: "kill-master"), seed: 3)
        simulation.prepare(0)
        simulation.run(until: 1000 * Self.millisecond)
        return simulation
    }

    /// The winner requests votes on its own link, answers a ping while it is still a replica, and then announces on its
    /// own link that it is a master. If the previous round has read that link, it comes first anyway.
    @Test(arguments: [
        (asksFirst: true, wasRead: false, isMaster: false), (asksFirst: false, wasRead: false, isMaster: true),
        (asksFirst: false, wasRead: true, isMaster: false),
    ])
    func `a socket is read until it is empty`(asksFirst: Bool, wasRead: Bool, isMaster: Bool) throws {
        let simulation = try simulation()
        let (observer, winner) = (Self.observer, Self.winner)
        let own = simulation.network.connections.outbound(
            winner, simulation.nodes[winner].table.index(of: simulation.processes[observer].nodeID))
        let peer = simulation.nodes[observer].table.index(of: simulation.processes[winner].nodeID)
        let theirs = simulation.network.connections.outbound(observer, peer)
        let old = simulation.nodes[observer].table.peers[Int(peer)].master
        let slots = simulation.nodes[observer].table.peers[Int(old)].slots
        func arrive(_ type: MessageType, epoch: UInt64, master: NodeID, on connection: ConnectionID) {
            var message = ClusterMessage(
                type: type, sender: simulation.processes[winner].nodeID, flags: master == noNode ? .master : .replica,
                address: simulation.network.addresses[winner], slots: slots, currentEpoch: 9, configEpoch: epoch,
                offset: 0)
            message.master = master
            simulation.arrive(
                InboxItem(
                    connection: connection, generation: simulation.network.connections[connection].generation,
                    message: simulation.bus.allocate(message), toAcceptor: connection == own))
        }
        simulation.processes[observer].busyUntil = simulation.now + 5 * Self.millisecond
        if wasRead {
            simulation.processes[observer].lastRead = own
            simulation.processes[observer].readUntil = simulation.processes[observer].busyUntil
        }
        let before = simulation.nodes[observer].table.peers[Int(old)].id
        if asksFirst { arrive(.authRequest, epoch: 1, master: before, on: own) }
        arrive(.pong, epoch: 1, master: before, on: theirs)
        arrive(.pong, epoch: 9, master: noNode, on: own)
        simulation.run(until: simulation.now + 20 * Self.millisecond)
        #expect(simulation.nodes[observer].table.peers[Int(peer)].isMaster == isMaster)
        #expect(simulation.nodes[observer].stateIsOk == isMaster)
    }
}
