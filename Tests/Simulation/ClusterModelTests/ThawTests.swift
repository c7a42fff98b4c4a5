import Foundation
import ModelFile
import Quantities
import RedisCluster
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// The first actions of a process after SIGCONT. On 18 real servers (7.0.15, Valkey 9.1.2) that were frozen for 15 s
/// and replaced meanwhile, the demotion was logged 3 to 11 ms after SIGCONT.
struct ThawTests {
    private static let second: Int64 = 1_000_000_000

    private func simulation(
        frozenFor duration: Int64, _ process: Int = 0, then steps: [Scenario.Step] = [], _ overrides: String...
    ) throws -> ClusterSimulation {
        let path = Checkout.path("models/six-processes")
        let freeze = Scenario.Step(at: 0, action: .freeze(.process(process), duration: duration))
        let scenario = Scenario(
            name: "test", question: "test", parameters: [], timeline: [freeze] + steps, horizon: 60 * Self.second)
        return ClusterSimulation(
            model: try ModelReader.read(directory: path, overrides: overrides).model, scenario: scenario, seed: 3)
    }

    /// epoll_wait returns with EINTR, so the timer runs before any socket is read.
    @Test func `its timer comes before its sockets`() throws {
        let simulation = try simulation(frozenFor: 4 * Self.second)
        for runNumber in 0..<5 {
            simulation.prepare(runNumber)
            simulation.run(until: simulation.faultTime + 4 * Self.second)
            #expect(simulation.processes[0].inboxCount > 0, "pings of the others wait")
            let now = simulation.wall(simulation.faultTime + 4 * Self.second)
            for index in 1..<6 {
                // No pong is more recent than half a node timeout, so all peers are pinged at once.
                let sent = simulation.nodes[0].table.peers[index].pingSent
                #expect(sent == now || sent == now + 1, "replication \(runNumber), node \(index)")
            }
        }
    }

    @Test func `a replaced master is demoted some milliseconds after its thaw`() throws {
        let simulation = try simulation(frozenFor: 15 * Self.second)
        for runNumber in 0..<20 {
            let outcome = simulation.replicate(runNumber)
            let demoted = outcome[.demoted] - 15 * Self.second
            #expect((0...20_000_000).contains(demoted), "replication \(runNumber): \(demoted) ns")
        }
    }

    // MARK: Replicas

    /// On 7.0.15 the replica starts an election 1 s after its thaw. It learns only then that its link is gone, so its
    /// data counts as fresh.
    @Test func `a replica that stood still while its master died is promoted`() throws {
        let kill = Scenario.Step(
            at: Self.second, action: .kill(.process(0), restartAfter: nil, newAddress: false))
        let simulation = try simulation(
            frozenFor: 30 * Self.second, 3, then: [kill], "cluster-replica-validity-factor=1")
        for runNumber in 0..<10 {
            let outcome = simulation.replicate(runNumber)
            #expect(outcome.promotions == 1, "replication \(runNumber)")
        }
    }

    /// The master's PINGs, sent every 10 s, are queued for the replica and count as new when it reads them. Only a
    /// replicationCron in its very first tick misses them. A master that has heard nothing for that long closes the
    /// link.
    @Test(arguments: [(11, 0...9), (14, 40...40)])
    func `a replica's link outlives a freeze that its master has sat out`(seconds: Int64, lost: ClosedRange<Int>) throws
    {
        let simulation = try simulation(frozenFor: seconds * Self.second, 3, "repl-timeout=12")
        let broken = (0..<40).count { runNumber in
            simulation.prepare(runNumber)
            simulation.run(until: simulation.faultTime + (seconds + 2) * Self.second)
            return simulation.links[3].partialSyncs > 0
        }
        #expect(lost.contains(broken), "\(broken) of 40")
    }
}
