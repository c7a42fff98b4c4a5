import Documents
import Foundation
import ScratchModels
import Testing

@testable import CommandTests

@Suite("The cause of an event, and its fix")
struct DiagnosisTests {
    private func ask(_ command: String, _ path: String, _ words: String, _ options: [String] = []) throws -> Tool.Result
    {
        var result: Tool.Result = try Tool.run(
            [command, path, "--runs", "12"] + words.split(separator: " ").map(String.init) + options)
        result.output = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return result
    }

    private func ask(_ command: String, _ cluster: OrdinaryCluster, _ words: String) throws -> Tool.Result {
        let files: ScratchModel = try cluster.files()
        return try withExtendedLifetime(files) { try ask(command, files.path, words, cluster.options) }
    }

    @Test(arguments: [
        ("delete-master", ["to detect the failure (cluster-node-timeout is 5 s)", "hook delete-master"]),
        (
            "lose-worker",
            ["node2 runs 2 of 3 masters, so no quorum is left", "node1 runs redis-app-0 and its only replica"]
        ),
        ("kill-master", ["to restart the container", "the master is back before it is marked as FAIL"]),
        ("freeze-master count=2 for=5m", ["No failover: 2 of 3 masters are affected"]),
        ("restart-all", ["new addresses at once", "rejoin restart-all"]),
        ("min-replicas-to-write=1 freeze-master", ["min-replicas-to-write is 1"]),
        ("cpu=250m kill-master", ["the CPU limit stops a server", "Raise or remove the CPU limit"]),
        ("appendfsync=always kill-master", ["each write blocks its server until NFS confirms it"]),
        ("network-latency=20ms kill-master", ["a round trip of 40 ms"]),
        ("timeout=2s", ["outlast the node timeout of 2 s", "timeout=2s,5s,15s"]),
        ("replication-lag=30s then freeze-master", ["writes that don't reach the replica"]),
    ])
    func answersNameTheCause(question: String, parts: [String]) throws {
        let output: String = try ask("what-if", Tool.twoNodes, question).output
        for part in parts { #expect(output.contains(part), "\(output)") }
    }

    @Test func theStagesAddUpToTheDowntime() throws {
        let result: [String: Any] = try Tool.run("run", Tool.twoNodes, "rolling-restart", "--runs", "1", "-o", "json")
            .object()
        let stages = try #require((result["diagnosis"] as? [String: Any])?["stages"] as? [[String: Any]])
        let downtime = try #require(
            ((result["outage"] as? [String: Any])?["anySlot"] as? [String: Any])?["p50"] as? Double)
        #expect(abs(stages.compactMap { $0["time"] as? Double }.reduce(0, +) - downtime) < 0.02 * downtime)
    }

    @Test func aCrashLoopHeadsTheAnswersAndFailsTheGate() throws {
        let cluster = OrdinaryCluster(fields: [OrdinaryCluster.strictProbe], settings: OrdinaryCluster.slowData)
        let gate: Tool.Result = try ask("overview", cluster, "--no-advice --fail-on kill-master")
        #expect(
            gate.status == 2 && gate.output.contains(/a restarted server may not come back.*he liveness probe/),
            "\(gate)")
        let answer: String = try ask("what-if", cluster, "kill-master").output
        #expect(answer.contains("not come back") && answer.contains("liveness kill-master"), "\(answer)")
        #expect(try !ask("what-if", cluster, "liveness kill-master").output.contains("not come back"))
        #expect(try ask("run", cluster, "kill-master").output.contains("Why The liveness probe"))
    }

    @Test(arguments: ["reboot-worker", "lose-worker"])
    func aServerMustBeAbleToReturnWithItsWorker(event: String) throws {
        let cluster = OrdinaryCluster(fields: [OrdinaryCluster.strictProbe], settings: OrdinaryCluster.slowData)
        let answer: String = try ask("what-if", cluster, "\(event) --runs 3").output
        #expect(answer.contains("does not rejoin") && answer.contains("liveness probe keeps killing"), "\(answer)")
    }

    @Test func theFileOfTheFirstSyncKeepsNoKeys() throws {
        let cluster = OrdinaryCluster(hasAOF: false, directives: ["repl-diskless-sync no"])
        let gate: Tool.Result = try ask("overview", cluster, "--no-advice --fail-on kill-master")
        #expect(gate.status == 2 && gate.output.contains("with appendonly and save off"), "\(gate.output)")
    }

    @Test(
        "Slow disk moves are no hang, and are undecided beyond the longest run",
        arguments: [("1h", false), ("20h", true)])
    func slowDiskMoves(time: String, isUndecided: Bool) throws {
        let cluster = OrdinaryCluster(settings: ["kubernetesTimings.diskMove=\(time)", "pdb=1"])
        let output: String = try ask("what-if", cluster, "drain node=w1 --runs 1").output
        #expect(!output.contains("never finishes") && output.contains("waiting for a disk") == isUndecided, "\(output)")
    }
}
