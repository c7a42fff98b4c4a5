import Foundation
import Testing

@testable import ClusterAnswers
@testable import CommandTests

@Suite("No command falsely reports survival")
struct FalseSurvivalTests {
    private static func few(_ count: Int) -> [String] { ["--replications", "\(count)", "--quiet"] }

    @Test("The worker that is lost by default has pods, even if the scheduler places them")
    func defaultWorker() throws {
        let manifests = "Tests/Fixtures/FixedModels/two-nodes-six-pods/kubernetes"
        let answer = try Tool.run(["run", manifests, "lose-worker", "-o", "json"] + Self.few(8)).object()
        #expect((answer["parameters"] as? [String: Any])?["node"] as? String == "node1")
        #expect(try #require(answer[number: "probabilities.recovered.value"]) < 0.5)
        let commands = (answer["intervention"] as? [String: Any])?["commands"] as? [String]
        #expect(commands?.first?.contains(" --field-selector spec.nodeName=node1 --force") == true)
    }

    @Test("A loss that is fatal in some placements is the headline")
    func sometimesFatal() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump(workers: 3, hasPods: false).text)
        let result = try Tool.run([dump, "--fail-on", "lose-worker:1h", "--seed", "2"] + Self.few(3))
        let text = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(result.status == 2 && text.contains("% of the placements"), "\(result.output)")
        #expect(!text.contains("writes resume by themselves") && !text.contains("survives all"))
    }

    @Test("Without CLUSTER NODES no event is OK, but failures are still reported")
    func assumedRoles() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump(workers: 6).text)
        let open = try Tool.run([dump, "--fail-on", "kill-master"] + Self.few(2))
        #expect(
            open.status == 3 && open.output.contains(/\nUNKNOWN .*kill-master/) && !open.output.contains("\nOK  "),
            "\(open.output)")
        #expect(try Tool.run([dump, "--fail-on", "kill-master:1s"] + Self.few(2)).status == 2)
    }

    @Test("place and diff begin with the roles that they assume")
    func notices() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump().text)
        #expect(try Tool.run("place", dump).output.hasPrefix("Roles are assumed"))
        let kept = "Tests/CLI/CommandTests/Answers/overview-manifests.json"
        let lines = try Tool.run("diff", kept, kept).output.split(separator: "\n")
        #expect(lines.dropFirst().first?.hasPrefix("Roles are assumed") == true, "\(lines)")
        #expect(lines.contains { $0.contains(#"CLUSTER NODES\nINFO"#) && $0.hasSuffix("done > nodes.txt") })
    }

    @Test("place takes CLUSTER NODES beside the manifests, and counts no replica that can't take over")
    func placeWithRoles() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump().text)
        let nodes = try scratch.write("nodes.txt", ClusterDump.roles().replacing("slave", with: "slave,nofailover"))
        let answer = try Tool.run("place", dump, nodes, "-o", "json").object()["answer"] as? String
        #expect(answer?.hasPrefix("Right now, no replica can take over from ") == true)
    }

    @Test("A cluster that is already down is reported as down, and no host is blamed")
    func downAlready() throws {
        let scratch = try Scratch()
        let listing = ClusterDump.roles().replacing(
            "master - 0 1 1 connected 0-", with: "master,fail - 0 1 1 disconnected 0-")
        let nodes = try scratch.write("nodes.txt", listing)
        let outage = "ll writes are refused now: master 10.0.0.1:6379 is down, and no replica takes over"
        let cluster: ClusterOverview = try Tool.overview(nodes, "--runs", "4")
        #expect(cluster.headline == "a\(outage)" && cluster.fixes.first?.title == "Get 10.0.0.1:6379 running again")
        let overview = try Tool.run([nodes, "--fail-on", "lose-host"] + Self.few(4))
        #expect(overview.output.contains("a\(outage)") && overview.status == 2, "\(overview.output)")
    }

    /// Master 1 does not answer. Each of its two replicas is on the host of another master.
    private static var failingOver: String {
        let servers: [(host: Int, role: String, master: Int?, slots: String)] = [
            (1, "master,fail?", nil, "0-5460"), (2, "master", nil, "5461-10922"), (3, "master", nil, "10923-16383"),
            (2, "slave", 1, ""), (3, "slave", 1, ""), (4, "slave", 2, ""), (4, "slave", 3, ""),
        ]
        func id(_ number: Int) -> String { String(repeating: "\(number)", count: 40) }
        return zip(1..., servers).map { number, server in
            "\(id(number)) 10.0.0.\(server.host):700\(number)@1700\(number) \(server.role) "
                + "\(server.master.map(id) ?? "-") 0 0 \(server.master ?? number) connected \(server.slots)\n"
        }.joined()
    }

    @Test("During a failover either replica may win, and the old master comes back as a replica")
    func eitherReplica() throws {
        let scratch = try Scratch()
        let nodes = try scratch.write("nodes.txt", Self.failingOver)
        let cluster: ClusterOverview = try Tool.overview(nodes, "--runs", "4")
        #expect(cluster.workers?.map(\.name) == (1...4).map { "10.0.0.\($0)" })
        #expect(cluster.workers?.map(\.survival) == [1, 0.5, 0.5, 1])
        let first = try #require(cluster.fixes.first)
        #expect(first.title == "Get 10.0.0.1:7001 running again" && first.benefit == "It ends the current outage.")
    }

    @Test("An unresponsive master is reported first by every command, and fails a gate")
    func silentMaster() throws {
        let scratch = try Scratch()
        let nodes = try scratch.write("nodes.txt", Self.failingOver)
        let run = try Tool.run(["run", nodes, "kill-master"] + Self.few(2)).output
        #expect(run.hasPrefix("nodes: some slots refuse writes now: master 10.0.0.1:7001 is not answering.\n"))
        #expect(try Tool.run([nodes, "--fail-on", "drain"] + Self.few(2)).status == 2)
        let healthy = try scratch.write("healthy.txt", Self.failingOver.replacing(",fail?", with: ""))
        let difference = try Tool.run(["diff", healthy, nodes] + Self.few(2)).output
        #expect(difference.contains("**WORSE** | no fault at all"), "\(difference)")
    }

    @Test("The zones of bare hosts count in a gate", arguments: [(1, 2), (2, 2), (3, 0)])
    func zonesOfHosts(zones: Int, status: Int) throws {
        let model = ["models/six-processes", "--set", "cluster.zones=\(zones)"]
        let result = try Tool.run(model + ["--fail-on", "lose-zone:30s"] + Self.few(2))
        #expect(Int(result.status) == status && !result.output.contains("does not apply"), "\(result.output)")
    }

    @Test("A rolling restart has a duration, and its milestones are a master's")
    func rollingRestart() throws {
        let run = try Tool.run(["run", Tool.twoNodes, "rolling-restart", "-o", "json"] + Self.few(4)).object()
        #expect((60e3..<120e3).contains(try #require(run[number: "work.takes.p50"])))
        let failed = try #require(run[number: "milestones.failed.p50"])
        let scheduled = try #require(run[number: "milestones.electionScheduled.p50"])
        #expect((0..<1000).contains(scheduled - failed))
    }
}

extension [String: Any] {
    /// Looks up a number by a dot-separated path of keys.
    subscript(number path: String) -> Double? {
        let value = path.split(separator: ".").reduce(self as Any?) { ($0 as? [String: Any])?[String($1)] }
        return (value as? NSNumber)?.doubleValue
    }
}
