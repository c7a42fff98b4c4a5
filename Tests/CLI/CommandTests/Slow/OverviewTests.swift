import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse CLUSTER: the whole cluster on one screen")
struct OverviewTests {
    private static let few = ["--replications", "4", "--quiet"]

    @Test("A cluster without a command is shown on a screen: the worst first, a verdict in each line")
    func screen() throws {
        let result = try Tool.run([Tool.twoNodes] + Self.few)
        #expect(result.status == 0, "\(result.errors)")
        let lines = result.output.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)

        let verdicts = lines.compactMap { line in ["DOWN", "WARN", "OK"].firstIndex { line.hasPrefix("\($0) ") } }
        #expect(verdicts == verdicts.sorted() && verdicts.first == 0)
        #expect(lines.contains { $0.hasPrefix("DOWN") && $0.contains("lose-worker") && $0.contains("until you act") })
        #expect(lines.contains { $0.hasPrefix("Plan ") })
    }

    @Test(
        "The examples are within the word limit",
        arguments: ["two-nodes-six-pods", "valkey-three-zones", "session-cache"])
    func oneScreen(model: String) throws {
        let result = try Tool.shell("COLUMNS=100 \"$REHEARSE\" models/\(model)")
        #expect(result.output.contains("\nPlan") && result.prose.split(separator: " ").count <= 320, "\(result.output)")
    }

    @Test("The overview of a large cluster says that its few runs can miss a slow recovery", arguments: [3, 13])
    func fewRuns(masters: Int) throws {
        let result = try Tool.run([Tool.sixProcesses, "--set", "shards=\(masters)", "--quiet"])
        #expect(result.status == 0, "\(result.errors)")
        #expect(result.output.contains("With as few as") == (masters == 13), "\(result.output)")
    }

    @Test("Above 120 servers, a restart of all pods is still DOWN, and the question about it has the repair")
    func repairOfHugeCluster() throws {
        let cluster: [String] = ["Tests/Fixtures/FixedModels/sixty-pods", "--set", "shards=61", "--quiet"]
        let overview: String = try Tool.run(cluster + ["--no-advice", "-o", "wide"]).output
        #expect(overview.contains(/DOWN .* restart-all +until you act/), "\(overview)")
        #expect(!overview.contains("CLUSTER MEET"), "\(overview)")
        let event: String = try Tool.run(["what-if"] + cluster + ["restart-all", "-o", "wide"]).output
        #expect(event.contains("until you act") && event.contains("CLUSTER MEET"), "\(event)")
    }

    @Test(
        "The exit status of a gate follows its conditions",
        arguments: [
            ("kill-master", 0), ("kill-master:1s", 2), ("kill-master:1h, freeze-master:1h", 0), ("kill-mastre", 1),
            ("kill-master:soon", 1),
        ])
    func gate(conditions: String, status: Int32) throws {
        let result = try Tool.run([Tool.sixProcesses, "--fail-on", conditions] + Self.few)
        #expect(result.status == status, "\(result.output)\(result.errors)")
        #expect(result.output.contains("0 of 1 condition met") == (status == 2))
        if status == 1 { #expect(result.output.isEmpty && result.errors.contains("kill-master")) }
    }

    @Test("A policy file holds the same conditions, and errors name its line")
    func policy() throws {
        let scratch = try Scratch()
        let policy = try scratch.write("policy", "# what we promise\n\nkill-master: 1s   # too little\n")
        let json = try Tool.run([Tool.sixProcesses, "--policy", policy, "-o", "json"] + Self.few)
        #expect(json.status == 2)
        let gate = try #require(try json.object()["gate"] as? [String: Any])
        #expect(gate["passed"] as? Bool == false && (gate["conditions"] as? [Any])?.count == 1)
        let wrong = try scratch.write("wrong", "kill-master\ndrian\n")
        let refused = try Tool.run([Tool.sixProcesses, "--policy", wrong] + Self.few)
        #expect(refused.status == 1 && refused.errors.contains("wrong:2"), "\(refused.errors)")
    }

    private static func cluster(_ name: String) -> String {
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: \(name)}
        spec:
          replicas: 3
          selector: {matchLabels: {app: \(name)}}
          template:
            metadata: {labels: {app: \(name)}}
            spec: {containers: [{name: redis, image: "redis:7.2", args: [--cluster-enabled, "yes"]}]}
        """
    }

    @Test("Several clusters have a line each, and one of them is asked for by its name")
    func several() throws {
        let scratch = try Scratch()
        let dump = try scratch.write("dump.yaml", Self.cluster("orders") + "\n---\n" + Self.cluster("carts") + "\n")
        let both = try Tool.run([dump, "--replications", "1", "--quiet"])
        #expect(both.status == 0, "\(both.errors)")
        #expect(both.output.hasPrefix("2 clusters: "))
        #expect(both.output.contains("orders") && both.output.contains("carts"))
        let one = try Tool.run([dump, "--replications", "1", "--quiet", "--set", "environment.redis.statefulSet=carts"])
        #expect(one.prose.contains("event writes stop limit") && !one.output.contains("orders"), "\(one.output)")
    }

    @Test("diff accepts a saved overview as one side")
    func difference() throws {
        let scratch = try Scratch()
        let kept = try scratch.write(
            "before.json", try Tool.run([Tool.sixProcesses, "-o", "json"] + Self.few).output)
        let same = try Tool.run(["diff", kept, Tool.sixProcesses] + Self.few)
        #expect(same.status == 0 && same.output.contains("nothing changes"), "\(same.output)\(same.errors)")
        let other = try Tool.run(["diff", kept, "models/six-on-nfs", "-o", "json"] + Self.few)
        let clusters = try #require(try other.object()["clusters"] as? [[String: Any]])
        #expect(clusters.count == 1)
        let run = try scratch.write("run.json", "{\"format\": \"rehearse.run/v1\"}")
        #expect(try Tool.run(["diff", run, Tool.sixProcesses]).status == 1)
        #expect(try Tool.run(["diff", Tool.sixProcesses]).status == 64)
    }
}
