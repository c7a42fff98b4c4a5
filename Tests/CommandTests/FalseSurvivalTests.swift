import Foundation
import Testing

@Suite("No answer says survived where that is not so")
struct FalseSurvivalTests {
    private static func few(_ count: Int) -> [String] { ["--replications", "\(count)", "--quiet"] }

    @Test("The worker that is lost unasked holds pods, also where the scheduler places them")
    func defaultWorker() throws {
        let manifests = "Tests/FixedModels/two-nodes-six-pods/kubernetes"
        let answer = try Tool.run(["run", manifests, "lose-worker", "-o", "json"] + Self.few(8)).object()
        #expect((answer["parameters"] as? [String: Any])?["node"] as? String == "node1")
        #expect(try #require(answer[number: "probabilities.recovered.value"]) < 0.5)
        let commands = (answer["intervention"] as? [String: Any])?["commands"] as? [String]
        #expect(commands?.first?.contains(" --field-selector spec.nodeName=node1 --force") == true)
    }

    @Test("A loss that is fatal in some placements is the headline, though its median ends")
    func sometimesFatal() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump(workers: 3, hasPods: false).text)
        let result = try Tool.run([dump, "--fail-on", "lose-worker:1h", "--seed", "2"] + Self.few(3))
        let text = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        #expect(result.status == 2 && text.contains("no end in "), "\(result.output)")
        #expect(!text.contains("writes come back by themselves") && !text.contains("survives all"))
    }

    @Test("Without CLUSTER NODES an OK is marked and undecided, and a failure is still one")
    func assumedRoles() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump(workers: 6).text)
        let open = try Tool.run([dump, "--fail-on", "kill-master"] + Self.few(2))
        #expect(
            open.status == 3 && open.output.contains("\nOK*   ") && !open.output.contains("\nOK  "), "\(open.output)")
        #expect(try Tool.run([dump, "--fail-on", "kill-master:1s"] + Self.few(2)).status == 2)
    }

    @Test("place and diff begin with the roles that they assume")
    func notices() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump().text)
        #expect(try Tool.run("place", dump).output.hasPrefix("Roles are assumed"))
        let kept = "Tests/CommandTests/Answers/overview-manifests.json"
        let lines = try Tool.run("diff", kept, kept).output.split(separator: "\n")
        #expect(lines.dropFirst().first?.hasPrefix("Roles are assumed") == true, "\(lines)")
        #expect(lines.contains { $0.hasSuffix("CLUSTER NODES > nodes.txt") })
    }

    @Test("place takes CLUSTER NODES beside the manifests, and counts no replica that can't take over")
    func placeWithRoles() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", ClusterDump().text)
        let nodes = try scratch.write("nodes.txt", ClusterDump.roles().replacing("slave", with: "slave,nofailover"))
        let answer = try Tool.run("place", dump, nodes, "-o", "json").object()["answer"] as? String
        #expect(answer?.hasPrefix("Right now, no replica can take over from ") == true)
    }

    @Test("A rolling restart has one length, and its stages are a master's")
    func rollingRestart() throws {
        let run = try Tool.run(["run", Tool.twoNodes, "rolling-restart", "-o", "json"] + Self.few(4)).object()
        let works = try Tool.run(["maintenance", Tool.twoNodes, "-o", "json"] + Self.few(4)).object()["works"]
        let restart = try #require((works as? [[String: Any]])?.first)
        let length = try #require(run[number: "work.takes.p50"])
        #expect(length == restart[number: "takes.p50"])
        let failed = try #require(run[number: "milestones.failed.p50"])
        let scheduled = try #require(run[number: "milestones.electionScheduled.p50"])
        #expect((0..<1000).contains(scheduled - failed))
    }
}

extension [String: Any] {
    /// By the names on the way to it, with points between them.
    subscript(number path: String) -> Double? {
        let value = path.split(separator: ".").reduce(self as Any?) { ($0 as? [String: Any])?[String($1)] }
        return (value as? NSNumber)?.doubleValue
    }
}
