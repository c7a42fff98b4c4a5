import Foundation
import ModelFile
import ModelSources
import RedisCluster
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel
@testable import ClusterModelTests

/// The bus may only sleep if gossip would change nothing. These runs keep it awake, and count the changes.
@Suite("No server learns anything while the bus could sleep")
struct BusRestTests {
    private static let models = Checkout.root.appending(path: "models")

    @Test(
        "In every scenario of a model", arguments: ["six-processes", "two-hosts", "two-nodes-six-pods"],
        ["redis:6.2", "redis:7.2", "valkey:9.0"])
    func scenarios(model: String, engine: String) throws {
        let overrides = ["engine=\(engine)"]
        let loaded = try ModelReader.read(directory: Self.models.appending(path: model).path, overrides: overrides)
        for file in loaded.scenarioFiles {
            let scenario = try loaded.scenario(named: file.name, overrides: overrides)
            #expect(Self.missedChanges(loaded.model, scenario) == 0, "\(file.name)")
        }
    }

    @Test("With writes to an AOF on NFS", arguments: ["redis:7.2", "valkey:9.0"])
    func appending(engine: String) throws {
        let overrides = ["engine=\(engine)", "environment.load=70"]
        let loaded = try ModelReader.read(
            directory: Self.models.appending(path: "two-nodes-six-pods").path, overrides: overrides)
        for file in loaded.scenarioFiles {
            #expect(
                Self.missedChanges(loaded.model, try loaded.scenario(named: file.name, overrides: overrides)) == 0,
                "\(file.name)")
        }
    }

    @Test("If all masters begin with the same epoch")
    func epochCollision() throws {
        let dump = Checkout.root.appending(path: "Tests/Fixtures/FixedModels/equal-epochs")
        let loaded = try ModelReader.read(directory: dump.path, overrides: [])
        #expect(Self.missedChanges(loaded.model, try loaded.scenario(named: "freeze-master", overrides: [])) == 0)
    }

    @Test(
        "In a larger cluster whose pods wait for their disks",
        arguments: ["rolling-restart", "drain", "delete-master", "restart-all"], ["redis:7.2", "valkey:9.0"])
    func podsAway(scenario: String, engine: String) throws {
        let dump = Checkout.root.appending(path: "Tests/Fixtures/FixedModels/sixteen-pods")
        let overrides = ["engine=\(engine)"]
        let loaded = try ModelReader.read(directory: dump.path, overrides: overrides)
        #expect(Self.missedChanges(loaded.model, try loaded.scenario(named: scenario, overrides: overrides)) == 0)
    }

    @Test("During a long cut", arguments: ["two-hosts", "two-nodes-six-pods", "valkey-three-zones"])
    func longCut(model: String) throws {
        let loaded = try ModelReader.read(directory: Self.models.appending(path: model).path, overrides: [])
        var scenario: Scenario = try loaded.scenario(named: "kill-master", overrides: [])
        scenario.timeline = [.init(at: 0, action: .cutNode(.workerOf(.masters(count: 1)), duration: 4_000_000_000_000))]
        scenario.horizon = 4_100_000_000_000
        #expect(Self.missedChanges(loaded.model, scenario) == 0)
    }

    /// Half of the runs have the short rests of a larger cluster.
    private static func missedChanges(_ model: SystemModel, _ scenario: Scenario) -> Int {
        let simulation = ClusterSimulation(model: model, scenario: scenario, seed: 1)
        simulation.skipsIdleGossip = false
        return (0..<8).reduce(0) { count, run in
            simulation.takesShortRests = run >= 4
            _ = simulation.replicate(run)
            return count + simulation.sleep.missedChanges
        }
    }
}
