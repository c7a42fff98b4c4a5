import Foundation
import ModelFile
import RedisCluster
import Scenarios
import TestSupport
import Testing

@testable import ClusterModel

/// Idle ticks have no event of their own. This optimization must not change any result.
struct QuietTickTests {
    static let cases = [
        ("six-processes", "kill-master"), ("six-processes", "terminate-master"), ("six-processes", "freeze-master"),
        ("six-processes", "kill-and-return"), ("six-processes", "kill-shard"), ("two-hosts", "cut-host"),
        ("six-on-nfs", "kill-master"), ("six-on-nfs", "nfs-outage"), ("two-nodes-six-pods", "delete-pod"),
    ]

    @Test("Skipping quiet ticks changes no outcome", arguments: cases)
    func outcomesAreTheSame(_ model: String, _ scenario: String) throws { try compare(model, scenario) }

    @Test("Skipping quiet ticks changes no outcome at other values of hz", arguments: ["hz=1", "hz=15"])
    func outcomesAreTheSame(setting: String) throws {
        try compare("six-processes", "kill-and-return", overrides: [setting])
    }

    @Test("Skipping quiet ticks changes no outcome if another host refuses connections to a dead server")
    func outcomesAreTheSameBetweenHosts() throws { try compare("two-hosts", "kill-and-return", of: "six-processes") }

    /// - Parameter other: the model that owns the scenario, if it is a different one.
    private func compare(
        _ model: String, _ scenario: String, of other: String? = nil, overrides: [String] = []
    ) throws {
        let models = Checkout.root.appending(path: "models")
        let loaded = try ModelReader.read(directory: models.appending(path: model).path, overrides: overrides)
        let author = try ModelReader.read(
            directory: models.appending(path: other ?? model).path, overrides: overrides)
        let steps = try author.scenario(named: scenario, overrides: overrides)
        for seed in UInt64(1)...3 {
            let fast = ClusterSimulation(model: loaded.model, scenario: steps, seed: seed)
            let plain = ClusterSimulation(model: loaded.model, scenario: steps, seed: seed)
            plain.batchesQuietTicks = false
            for runNumber in 0..<8 {
                let one = fast.replicate(runNumber)
                let other = plain.replicate(runNumber)
                #expect(one == other, "seed \(seed), replication \(runNumber) of \(model) \(scenario)")
            }
        }
    }

    /// There are ten clusterCrons between two random pings. The arguments are the mean intervals in ms on idle servers
    /// of 7.0.15. The shipped costs are those of a CPU that has slept for 100 ms; one that sleeps for 2 ms at a time
    /// does the same work in a quarter of the time.
    @Test(
        "clusterCron runs as often as on real servers",
        arguments: [(1, 10_042.0), (3, 3345), (10, 1007), (15, 666), (60, 971), (100, 1014), (500, 1059)])
    func clusterCron(hz: Int, measured: Double) throws {
        let directory = Checkout.path("models/six-processes")
        let loaded = try ModelReader.read(directory: directory, overrides: ["hz=\(hz)"])
        let simulation = ClusterSimulation(model: loaded.model, scenario: nil, seed: 3)
        simulation.skipsIdleGossip = false
        simulation.prepare(0)
        var (crons, last) = (0, simulation.nodes[0].ticksUntilRandomPing)
        // No two clusterCrons are within 50 ms of each other.
        let (step, steps): (Int64, Int64) = (50_000_000, 1200)
        for index in 1...steps {
            simulation.run(until: index * step)
            simulation.passQuietTicks(0, until: index * step)
            let left = simulation.nodes[0].ticksUntilRandomPing
            if left != last { crons += 1 }
            last = left
        }
        let interval = Double(steps * step) / 1e6 / Double(crons) * 10
        #expect((0.96...(hz > 100 ? 1.25 : 1.05)).contains(interval / measured), "\(interval) ms")
    }
}
