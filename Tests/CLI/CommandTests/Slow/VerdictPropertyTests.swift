import Assessment
import ClusterModel
import Dataset
import Foundation
import ModelFile
import ScratchModels
import Survival
import SystemModel
import Testing

@testable import CommandTests

/// `VERDICT_SEEDS=100` draws more clusters.
@Suite("Verdicts on drawn clusters")
struct VerdictPropertyTests {
    private static let seeds: ClosedRange<UInt64> =
        1...(ProcessInfo.processInfo.environment["VERDICT_SEEDS"].flatMap { UInt64($0) } ?? 12)

    /// Reads only the lines of a run's trace, so that it shares no code with the verdict.
    private struct TraceChecker {
        private var isUp: [Bool] = Array(repeating: true, count: 6)
        private var hasKeys: [Bool] = Array(repeating: true, count: 6)
        private var isInSync: [Bool] = Array(repeating: true, count: 3)

        init(_ trace: [StoryLine], hasAOF: Bool) {
            var hasFile: [Bool] = Array(repeating: hasAOF, count: 6)
            for line in trace where line.process >= 0 {
                let server: Int = line.process
                if line.text == "process exits" {
                    isUp[server] = false
                    isInSync[server % 3] = false
                } else if line.text.hasPrefix("process starts") {
                    isUp[server] = true
                    hasKeys[server] = hasKeys[server] && hasFile[server]
                } else if line.text.hasPrefix("in sync") {
                    isInSync[server % 3] = true
                    hasKeys[server] = hasKeys[(server + 3) % 6]
                    if line.text.contains("full") { hasFile[server] = true }
                }
            }
        }

        var isWhole: Bool { (isUp + hasKeys + isInSync).allSatisfy(\.self) }
    }

    @Test("No event that passes ends with a missing server or an emptied shard")
    func finalStates() throws {
        var passed: Int = 0
        var damaged: Int = 0
        for seed in Self.seeds {
            let cluster = OrdinaryCluster.drawn(seed: seed)
            let model: SystemModel = try cluster.files().read(cluster.settings).withDataset.model
            let assessment = Assessment(ClusterState(model), Effort(runCount: 6, seed: seed, threads: 1))
            let kinds: [FaultKind] = [.crash, .deletePod, .drain, .rollingRestart]
            for result in try kinds.flatMap({ try assessment.results(of: $0) }) {
                let areWhole: Bool = result.runs.allSatisfy { run in
                    // The run is watched for longer than the verdict has watched it.
                    let scenario: Scenario = StandardFaults(model).scenario(
                        of: run.fault, horizon: run.length + 600_000_000_000)
                    let simulation = ClusterSimulation(model: model, scenario: scenario, seed: seed)
                    simulation.recorder.keepsStory = true
                    _ = simulation.replicate(run.outcome.runNumber)
                    return TraceChecker(simulation.recorder.story, hasAOF: cluster.hasAOF).isWhole
                }
                #expect(areWhole || !result.verdict.isSurvival, "seed \(seed), \(result.kind): \(cluster)")
                if result.verdict.isSurvival { passed += 1 }
                if !areWhole { damaged += 1 }
            }
        }
        print("measured: \(passed) events passed, and the checker found damage in \(damaged)")
        #expect(passed >= 10 && damaged >= 5)
    }

    @Test(
        "The overview, what-if, run and diff give an event the same verdict and cause",
        arguments: seeds.filter { $0 % 2 == 0 })
    func agreement(seed: UInt64) throws {
        typealias Object = [String: Any]
        let cluster = OrdinaryCluster.drawn(seed: seed)
        let files: ScratchModel = try cluster.files()
        func ask(_ command: String, _ words: String...) throws -> Object {
            try Tool.run([command, files.path] + words + cluster.options + ["--runs", "8", "-o", "json"]).object()
        }
        func row(_ id: String, of list: String, in result: Object) throws -> Object {
            try #require(
                ((result["clusters"] as? [Object])?.first?[list] as? [Object])?.first { $0["id"] as? String == id })
        }
        func explanation(in object: Any?) throws -> [String?] {
            let diagnosis: Object = try #require((object as? Object)?["diagnosis"] as? Object)
            return ["kind", "cause"].map { diagnosis[$0] as? String }
        }
        let overview: Object = try ask("overview", "--no-advice")
        let diff: Object = try ask("diff", files.path)
        let whatIf: Object = try ask("what-if", "kill-master", "delete-master", "rolling-restart")
        for id in ["kill-master", "delete-master", "rolling-restart"] {
            let event: Object = try row(id, of: "events", in: overview)
            let run: Object = try ask("run", id)
            #expect(
                (run["verdict"] as? Object)?["verdict"] as? String == event["verdict"] as? String, "\(id): \(cluster)")
            #expect(try explanation(in: run) == explanation(in: event), "\(id): \(cluster)")
            for cell in try [whatIf, diff].map({ try row(id, of: "figures", in: $0)["after"] as? Object }) {
                #expect(cell?["isDown"] as? Bool == (event["status"] as? String == "down"), "\(id): \(cluster)")
                #expect(try explanation(in: cell) == explanation(in: event), "\(id): \(cluster)")
            }
        }
    }
}
