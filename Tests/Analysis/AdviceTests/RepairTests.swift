import Assessment
import Statistics
import SystemModel
import Testing

@testable import Studies

/// A repair starts from the simulated state, and is simulated until writes resume.
///
/// In `two-nodes-six-pods`, node1 runs redis-app-0 with its replica redis-app-3, and node2 the other two masters.
@Suite struct RepairTests {
    private let second: Int64 = 1_000_000_000

    private func plan(_ model: SystemModel, _ steps: (seconds: Int64, action: Action)...) throws -> RepairPlan? {
        let timeline: [Scenario.Step] = steps.map { Scenario.Step(at: $0.seconds * second, action: $0.action) }
        let damage = Damage(StandardFaults(model).scenario("test", "", timeline), to: model)
        return try RepairSearch(damage, Effort(runCount: 2, seed: 1, threads: 2)).plan(runs: [0, 1])
    }

    private func reference(_ overrides: String...) throws -> SystemModel {
        var model: SystemModel = try Models.load("two-nodes-six-pods")
        for setting in overrides {
            let words = setting.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
            model.setEverywhere(words[0], to: words[1])
        }
        return model
    }

    @Test func aClusterThatRecoversNeedsNone() throws {
        #expect(try plan(reference(), (0, .deletePod(.process(0), graceSeconds: nil))) == nil)
    }

    @Test func aLostWorkersPodsComeBackWhereTheirVolumesCanFollow() throws {
        let found = try #require(try plan(reference(), (0, .crashNode(.node("node1"), duration: nil))))
        #expect(found.steps.map(\.kind) == [.forceDelete] && found.steps[0].loss == .writes)
        #expect(found.steps[0].commands[0].contains("redis-app-0 redis-app-3") && found.steps[0].risk != nil)
        #expect(found.recovered.value == 1 && found.outage.p50.value > 60e9)
    }

    @Test func aReplicaTakesOverBeforeItsMasterRejoinsWithANewID() throws {
        let replica: Int = try reference().shape.replicas(of: 1)[0]
        let found = try #require(
            try plan(
                reference(), (0, .deletePod(.servers([1, replica]), graceSeconds: nil)),
                (0, .loseVolume(.process(1), restartAfter: nil))))
        #expect(found.steps.map(\.kind) == [.takeover, .join, .forget] && found.recovered.value == 1)
        #expect(found.steps.map(\.loss) == [.writes, .none, .none])
        #expect(found.steps[0].commands == ["kubectl exec redis-app-\(replica) -- redis-cli CLUSTER FAILOVER TAKEOVER"])
    }

    @Test func rolesAreThoseAfterEarlierFailovers() throws {
        let model: SystemModel = try Models.load("six-processes")
        let replicas: [Int] = [0, 1].map { model.shape.replicas(of: $0)[0] }
        let found = try #require(
            try plan(
                model, (0, .failover(.process(replicas[0]), .plain)),
                (30, .crashNode(.servers([replicas[0], 1]), duration: nil))))
        let promoted: [String] = [0, replicas[1]].map(model.name(ofProcess:))
        #expect(found.steps.map(\.title) == ["Promote \(promoted[0]) and \(promoted[1])"] && found.recovered.value == 1)
    }

    @Test func aShardWithoutFilesGetsItsSlotsBackEmpty() throws {
        let shard: Target = .servers([0, 3])
        let found = try #require(
            try plan(
                reference(), (0, .deletePod(shard, graceSeconds: nil)), (0, .loseVolume(shard, restartAfter: nil))))
        #expect(found.steps.map(\.kind) == [.forget, .addSlots, .join, .forget] && found.recovered.value == 1)
        #expect(
            found.steps[1].loss == .keys && found.steps[1].commands[0].hasSuffix("ADDSLOTSRANGE 10923 16383"))
        #expect(found.abandonedWorkers.isEmpty)
    }

    @Test func keysOnALostHostAreGivenUpOnlyAsALastResort() throws {
        let model: SystemModel = try Models.load("six-processes")
        let shard: Target = .servers([0] + model.shape.replicas(of: 0))
        let found = try #require(try plan(model, (0, .crashNode(shard, duration: nil))))
        #expect(found.steps.last?.loss == .keys && !found.abandonedWorkers.isEmpty && found.recovered.value == 1)
        #expect(Intervention(found, in: model) == nil)
    }

    /// Restarted first, the master would come back empty, and its replica would copy that.
    @Test func withoutPersistenceReplicasTakeOverFirst() throws {
        let model: SystemModel = try reference("appendonly=no", "save=")
        let found = try #require(try plan(model, (0, .freeze(.servers([0, 1]), duration: nil))))
        #expect(
            found.steps.map(\.kind) == [.takeover, .restart] && !found.steps.contains { $0.loss == .keys }, "\(found)")
    }

    @Test func itSaysSoIfNoRepairWorks() throws {
        let found = try #require(try plan(reference(), (0, .crashLoop(.servers([0, 3])))))
        #expect(found.steps.isEmpty && found.recovered.value == 0 && found.delay == nil)
        #expect(found.remains?.contains("redis-app-0") == true)
    }
}
