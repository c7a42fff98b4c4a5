import Foundation
import ModelFile
import Randomness
import RedisCluster
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// After a partition heals, replication resumes at TCP's next retry, 13.2 or 26.5 s after the first loss.
struct StalledStreamTests {
    private static let second: Int64 = 1_000_000_000

    /// Hosts a and b are partitioned for a while. Server 0 is on a, and its replica 3 on b.
    private func simulation(cutFor duration: Int64, _ overrides: String...) throws -> ClusterSimulation {
        let path = Checkout.path("models/two-hosts")
        let model = try ModelReader.read(
            directory: path, overrides: ["cluster-node-timeout=100000"] + overrides
        ).model
        let cut = Action.cutNode(.node("b"), duration: duration)
        let scenario = Scenario(
            name: "test", question: "test", parameters: [], timeline: [.init(at: 0, action: cut)],
            horizon: 200 * Self.second)
        return ClusterSimulation(model: model, scenario: scenario, seed: 3)
    }

    /// The times from the first packet to its retries, in seconds. They are means over 20 connections whose peer was
    /// cut off (data), and over 40 unanswered connects, between two namespaces on Linux 6.18.
    @Test(arguments: [
        (Retransmission.forData, [0.208, 0.634, 1.467, 3.131, 6.53, 13.19, 26.51]),
        (.forRequests, [0.208, 0.415, 0.831, 1.664, 3.327, 6.689, 13.35, 26.66]),
        (.forConnects(linear: 4), [1.017, 2.042, 3.065, 4.089, 5.12]),
    ])
    func `TCP tries again when a real kernel does`(series: Retransmission, measured: [Double]) {
        var rng = RandomStream(key: 7)
        var means = Array(repeating: 0.0, count: measured.count)
        let starts = 400
        for _ in 0..<starts {
            let start = Int64(rng.uniform() * 1e12)
            var attempt = start
            for index in measured.indices {
                attempt = series.attempt(after: attempt + 1, since: start)
                means[index] += Double(attempt - start) / 1e9 / Double(starts)
            }
        }
        for (mean, seen) in zip(means, measured) { #expect(abs(mean / seen - 1) < 0.015, "\(means)") }
    }

    /// How far the replica trails its master `time` s after the cut began, in bytes.
    private func lag(_ simulation: ClusterSimulation, at time: Double) -> Int64 {
        let instant = simulation.faultTime + Int64(time * 1e9)
        simulation.run(until: instant)
        return simulation.offset(of: 0, at: instant) - simulation.offset(of: 3, at: instant)
    }

    @Test func `a busy stream goes on after its backed-off retransmission`() throws {
        let simulation = try simulation(cutFor: 20 * Self.second, "environment.load=100")
        simulation.prepare(0)
        #expect(lag(simulation, at: 19) > 150_000)
        #expect(lag(simulation, at: 26) > 200_000, "the path is back, the stream is not")
        #expect(lag(simulation, at: 27) < 1000)
        #expect(simulation.links[3].partialSyncs == 0 && simulation.links[3].fullSyncs == 0)
    }

    /// Without writes, the first lost packet is the master's PING, which it sends every 10 s.
    @Test func `an idle stream that had nothing to lose goes on at once`() throws {
        let simulation = try simulation(cutFor: Self.second / 10)
        for runNumber in 0..<5 {
            simulation.prepare(runNumber)
            simulation.run(until: simulation.faultTime + 12 * Self.second)
            #expect(simulation.links[3].state == .connected)
            #expect(lag(simulation, at: 12) == 0)
        }
    }

    /// The rebooted kernel does not know the connection that the replica still holds, and resets it.
    @Test func `a replica notices that its master's host has been away`() throws {
        let path = Checkout.path("models/two-hosts")
        let model = try ModelReader.read(directory: path, overrides: ["cluster-node-timeout=100000"]).model
        let crash = Action.crashNode(.node("a"), duration: 5 * Self.second)
        let scenario = Scenario(
            name: "test", question: "test", parameters: [], timeline: [.init(at: 0, action: crash)],
            horizon: 15 * Self.second)
        let simulation = ClusterSimulation(model: model, scenario: scenario, seed: 3)
        for runNumber in 0..<5 {
            _ = simulation.replicate(runNumber)
            #expect(simulation.links[3].fullSyncs == 1, "replication \(runNumber)")
        }
    }

    /// The replica gives up after repl-timeout, and its SYNs are lost until one comes after the cut. Linux 6.18 was
    /// seen to send them after 0, 1, 2, 3, 4, 5, 7, 11 and 19 s; before 6.5 it was 0, 1, 3, 7 and 15 s.
    @Test(arguments: [(0, Int64(15)), (4, 19)])
    func `a connect that began in a cut waits for its next SYN`(linear: Int, sent: Int64) throws {
        let simulation = try simulation(
            cutFor: 75 * Self.second, "environment.load=100", "environment.network.linearSynTimeouts=\(linear)",
            "environment.network.staleNeighbour=1h")
        simulation.prepare(0)
        simulation.run(until: simulation.faultTime + 70 * Self.second)
        #expect(simulation.links[3].state == .handshake)
        let began = simulation.links[3].since
        #expect((60...63).contains(Double(began - simulation.faultTime) / 1e9))
        simulation.run(until: began + sent * Self.second - Self.second / 10)
        #expect(simulation.links[3].state == .handshake)
        // Each retry is late by up to a step of the kernel's timers.
        simulation.run(until: began + sent * Self.second + Self.second * 6 / 10)
        #expect(simulation.links[3].state != .handshake)
    }

    /// Host b has dropped a's ARP entries by then, and requests them once a second, three times, until replicationCron
    /// connects again. Four real clusters that were partitioned for 100 s were in sync 4.5 to 6.4 s afterwards, of
    /// which the full resync delay takes 4 to 6 s.
    @Test func `between neighbours a connect finds its way as soon as the cut is over`() throws {
        let simulation = try simulation(cutFor: 130 * Self.second, "environment.load=100")
        for runNumber in 0..<5 {
            simulation.prepare(runNumber)
            // A connect that begins in the last 3 s is answered after all.
            simulation.run(until: simulation.faultTime + 126 * Self.second)
            #expect([.failing, .connect].contains(simulation.links[3].state), "replication \(runNumber)")
            simulation.run(until: simulation.faultTime + 132 * Self.second + Self.second / 5)
            #expect(![.failing, .connect].contains(simulation.links[3].state), "replication \(runNumber)")
        }
    }
}
