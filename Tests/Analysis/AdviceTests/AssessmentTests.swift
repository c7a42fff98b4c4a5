import Assessment
import ClusterModel
import ModelFile
import RedisCluster
import Statistics
import Survival
import Synchronization
import SystemModel
import Testing

@testable import Planning
@testable import Studies

@Suite("One assessment for all commands")
struct AssessmentTests {
    /// Three hosts with a master and another master's replica each.
    private static func threeHosts(_ overrides: String...) throws -> SystemModel {
        var model = try ModelReader.read(directory: "\(Models.directory)/six-processes", overrides: overrides).model
        model.deployment = .processes(
            ProcessDeployment(hosts: ["a", "b", "c"], placement: [0, 1, 2, 1, 2, 0], storage: .local))
        model.shape = ClusterShape(masters: 3, attachments: [0, 1, 2])
        return model
    }

    private static func model(_ name: String) throws -> SystemModel {
        switch name {
        case "hosts": try threeHosts()
        case "wants a replica": try threeHosts("min-replicas-to-write=1")
        case "zones": try ThreeZones().load().model
        default: try Models.load("two-nodes-six-pods")
        }
    }

    @Test(
        "Stopping a run once the cluster has settled does not change its result",
        arguments: ["hosts", "wants a replica", "zones", "reference"])
    func earlyEnd(_ name: String) throws {
        let model = try Self.model(name)
        let assessment = Assessment(model, runs: 6)
        // An upgrade skips its idle time, so its runs are equal only in distribution.
        for kind in FaultKind.allCases where kind != .upgradeWorkers {
            let trials = try assessment.results(of: kind).prefix(1).flatMap(\.runs)
            let loaded = kind.needsWrites ? model.underLoad : model
            // The first four runs wait for Kubernetes anyway.
            for trial in trials where trial.outcome.runNumber >= 4 {
                let horizon = kind.isPlanned ? Maintenance.horizon(model) : 2 * StandardFaults(model).horizon
                let scenario = StandardFaults(model).scenario(of: trial.fault, horizon: horizon)
                let whole = ClusterSimulation(model: loaded, scenario: scenario, seed: 1)
                    .replicate(trial.outcome.runNumber)
                #expect(trial.downtime == whole.anySlotOutage, "\(trial.fault)")
                #expect(trial.outcome.recovered == whole.recovered, "\(trial.fault)")
                #expect(trial.outcome.missing.contains(.keys) == whole.missing.contains(.keys), "\(trial.fault)")
            }
        }
    }

    @Test("Equivalent hosts share one series of runs, which rotates through them")
    func classes() throws {
        let results = try Assessment(try Self.threeHosts(), runs: 6).results(of: .loseWorker)
        #expect(results.count == 1 && results[0].verdict.isSurvival)
        #expect(results[0].runs.map(\.fault.domainName) == ["a", "b", "c", "a", "b", "c"])
    }

    @Test("A master whose replica can't take over is not hidden among the others")
    func unlikeMasters() throws {
        var model = try Self.threeHosts()
        model.servers[4].report(.cannotTakeOver(.linkDown), from: .server)
        let results = try Assessment(model).results(of: .crash)
        #expect(results.map(\.faults) == [[.master(.crash, 0), .master(.crash, 2)], [.master(.crash, 1)]])
        #expect(results.map(\.verdict.harm) == [nil, .shardLost] && results[1].isDown)
    }

    @Test("Nothing is simulated twice, and a loss that is fatal by rule gets few runs")
    func simulatesOnce() throws {
        let done = Mutex(0)
        let effort = Effort(runCount: 100, isFixed: false, seed: 1, threads: 1) {
            false
        } onProgress: { count in
            done.withLock { $0 = count }
        }
        let assessment = Assessment(ClusterState(try Self.threeHosts("min-replicas-to-write=1")), effort)
        #expect(try assessment.results(of: .loseWorker).map(\.runs.count) == [8])
        _ = try assessment.results(of: .loseWorker, runs: 6)
        #expect(done.withLock { $0 } == 8)
    }

    @Test("A gate does not pass on the p99 of a few runs, and samples a downtime near its limit until it is decided")
    func gateSamples() throws {
        let assessment = Assessment(try Self.threeHosts("cluster-node-timeout=1000"), runs: 1)
        let wide = try assessment.judge(.crash, within: 60e9)
        #expect(wide.verdict.isSurvival && wide.worst?.runs.count == 300)
        let downtimes = try #require(wide.worst).runs.map(\.downtime).sorted()
        // Nine of ten runs are below this limit, so a single run would mostly pass.
        #expect(try assessment.judge(.crash, within: downtimes[270]).verdict == .fails(.tooSlow))
        let close = try assessment.judge(.crash, within: downtimes[298])
        #expect(try #require(close.worst).runs.count > 300)
    }

    @Test("Losing keys fails a gate")
    func keysLost() throws {
        let model = try Models.load("two-nodes-six-pods", "appendonly=no", "save=")
        #expect(try Assessment(model).judge(.crash, within: 60e9).verdict == .fails(.keysLost))
    }

    @Test("Each server follows its own configuration")
    func ownTimeouts() throws {
        var model = try Self.threeHosts("cluster-node-timeout=1000")
        let common = try #require(try Assessment(model).results(of: .crash).worst).downtime.p50.value
        for master in [1, 2] { model.servers[master].set("cluster-node-timeout", to: Fact("8000", .server)) }
        let mixed = try #require(try Assessment(model).results(of: .crash).worst).downtime.p50.value
        #expect(common < 4e9 && mixed > 8e9)
    }

    @Test("A comparison shows no effect of no change, and the gain of a shorter node timeout")
    func pairs() throws {
        let model = try Self.threeHosts()
        let events = Proposal.Kind.nodeTimeout.traits.cures
        let unchanged: [Measure] = try model.downtimes(of: events, afterChangeTo: model, runs: 12)
        #expect(!unchanged.isEmpty && unchanged.allSatisfy { $0.effect == .none })
        let shorter = try Self.threeHosts("cluster-node-timeout=\(model.conf.nodeTimeout / 2)")
        let measures = try model.downtimes(of: events, afterChangeTo: shorter, runs: 12)
        #expect(measures.contains { $0.effect == .better })
    }
}
