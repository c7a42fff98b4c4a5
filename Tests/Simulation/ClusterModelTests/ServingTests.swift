import Foundation
import ModelFile
import Quantities
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// When a new master begins to answer its clients.
struct ServingTests {
    private func simulation(_ override: String, _ others: [String] = []) throws -> ClusterSimulation {
        let path = Checkout.path("models/six-processes")
        let loaded = try ModelReader.read(directory: path, overrides: [override] + others)
        return ClusterSimulation(model: loaded.model, scenario: try loaded.scenario(named: "kill-master"), seed: 3)
    }

    /// clusterFailoverReplaceYourMaster saves nodes.conf on the thread that answers clients.
    @Test func `slots are served once the new master has saved what it is`() throws {
        let simulation = try simulation("environment.disk.sync=60ms", ["environment.disk.save=1ms"])
        for runNumber in 0..<5 {
            let outcome = simulation.replicate(runNumber)
            let saved = outcome.worstSlotUnserved - outcome[.promoted]
            #expect((60_000_000...75_000_000).contains(saved), "replication \(runNumber): \(saved) ns")
        }
    }
    /// The replica serves READONLY clients until its cluster_state is fail, and after that only if its configuration
    /// allows. It lost its link to the master when the master died.
    @Test(arguments: [
        (["cluster-allow-reads-when-down=yes"], 0.0...0),
        ([], 0.3...3),
        (["replica-serve-stale-data=no", "cluster-allow-reads-when-down=yes"], 5...12),
    ])
    func replicasAnswerReads(directives: [String], seconds: ClosedRange<Double>) throws {
        let simulation = try simulation("cluster-node-timeout=5000", directives)
        for runNumber in 0..<5 {
            let outcome = simulation.replicate(runNumber)
            let without = outcome[.readOutageWithReplicas]
            #expect(seconds.contains(without / 1e9), "replication \(runNumber): \(without) ns")
            // A new master serves reads before it has saved its promotion, and writes only afterwards.
            #expect(outcome[.readOutage] > 5e9 && Int64(outcome[.readOutage]) <= outcome.anySlotUnserved)
        }
    }
}
