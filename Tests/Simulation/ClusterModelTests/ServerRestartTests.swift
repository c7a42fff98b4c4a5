import ModelFile
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

@Suite("Rolling restarts without Kubernetes")
struct ServerRestartTests {
    private func model(_ setting: String) throws -> LoadedModel {
        try ModelReader.read(directory: Checkout.path("models/six-processes"), overrides: [setting])
    }

    private func simulation(_ settings: [String], masters: Int = 10) throws -> ClusterSimulation {
        let loaded = try model("cluster.masters=\(masters)")
        let scenario = try loaded.scenario(named: "rolling-restart", overrides: settings.map { "scenario.\($0)" })
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: 1)
        simulation.recorder.keepsStory = true
        return simulation
    }

    /// Each server's exit and its next start, ns after the fault.
    private func absences(_ simulation: ClusterSimulation) -> [(server: Int, from: Int64, to: Int64)] {
        let story = simulation.recorder.story
        let starts = story.filter { $0.text.hasPrefix("process starts") }
        return story.filter { $0.text == "process exits" }.map { exit in
            let start = starts.first { $0.process == exit.process && $0.time > exit.time }
            return (exit.process, exit.time, start?.time ?? .max)
        }
    }

    @Test(
        "Each server restarts once, replicas first, in batches that never hold two servers of a shard",
        arguments: [1, 4])
    func order(atOnce: Int) throws {
        let simulation = try simulation(["at-once=\(atOnce)"])
        let outcome = simulation.replicate(0)
        let away = absences(simulation)
        #expect(away.map(\.server).sorted() == Array(0..<20))
        #expect(Set(away.prefix(10).map(\.server)) == Set(10..<20), "replicas first")
        for one in away {
            #expect(one.to - one.from >= 3_000_000_000 && one.to < .max)
            let others = away.filter { $0.server != one.server && $0.from < one.to && one.from < $0.to }
            #expect(others.count < atOnce)
            #expect(!others.contains { $0.server % 10 == one.server % 10 })
        }
        #expect(outcome.recovered && outcome.missing.isEmpty && outcome.victims.count == 20)
        #expect(outcome.promotions == 10 && outcome.falseFailovers == 0)
        #expect(outcome.anySlotUnserved < 5_000_000_000)
    }

    @Test("Without a manual failover, slots are down until the master returns or a replica is promoted")
    func withoutHandOver() throws {
        let quick = try simulation(["failover=false", "restart=1s"]).replicate(0)
        #expect(quick.promotions == 0 && quick.recovered)
        #expect(quick.anySlotUnserved > 10_000_000_000, "ten masters, a second each")
        let long = try simulation(["failover=false", "restart=30s"]).replicate(0)
        #expect(long.promotions == 10 && long.recovered)
        #expect(long.worstSlotUnserved > 5_000_000_000, "a node timeout")
    }

    @Test("The run ends shortly after the last restart")
    func horizon() throws {
        let simulation = try simulation([], masters: 3)
        _ = simulation.replicate(0)
        let end = try #require(simulation.recorder.story.last { $0.text == "all servers have been restarted" }).time
        #expect(simulation.horizon - simulation.faultTime == end + 15_000_000_000)
        #expect(try #require(simulation.scenario).horizon > end + 15_000_000_000)
    }

    @Test("A second restart waits for the first, a killed server blocks neither, and later steps still run")
    func disturbed() throws {
        let loaded = try model("cluster.masters=3")
        var scenario = try loaded.scenario(named: "rolling-restart")
        let restart = try #require(scenario.timeline.first?.action)
        let second: Int64 = 1_000_000_000
        scenario.timeline += [
            Scenario.Step(at: 7 * second / 2, action: .kill(.process(3), restartAfter: nil, newAddress: false)),
            Scenario.Step(at: 10 * second, action: restart),
            Scenario.Step(at: 400 * second, action: .kill(.process(4), restartAfter: nil, newAddress: false)),
        ]
        scenario.horizon = 500 * second
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: 1)
        simulation.recorder.keepsStory = true
        _ = simulation.replicate(0)
        let ends = simulation.recorder.story.filter { $0.text == "all servers have been restarted" }.map(\.time)
        try #require(ends.count == 2)
        #expect(simulation.horizon - simulation.faultTime == scenario.horizon)
        let away = absences(simulation)
        #expect(away.count { $0.from < ends[0] } >= 5)
        #expect(away.count { $0.from > ends[0] && $0.from < ends[1] } == 5, "one is dead")
        #expect(ends[1] < 300 * second)
    }

    @Test("A master without slots counts as restarted once it runs again")
    func emptyMaster() throws {
        let loaded = try model("cluster.masters=3")
        var system = loaded.model
        system.initialState.slots = [0...8191, 8192...16383, nil]
        let simulation = ClusterSimulation(
            model: system, scenario: try loaded.scenario(named: "rolling-restart"), seed: 1)
        simulation.recorder.keepsStory = true
        _ = simulation.replicate(0)
        #expect(simulation.recorder.story.contains { $0.text == "all servers have been restarted" })
        #expect(absences(simulation).count == 6)
    }
}
