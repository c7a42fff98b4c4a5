import Foundation
import Testing

@testable import CommandTests

@Suite("The gate and the steps for clients")
struct ClientGateTests {
    /// - Parameter clients: the field of each server's report; nil leaves the reports out.
    private func cluster(clients: String? = nil) throws -> Scratch {
        let scratch = try Scratch()
        let reports = (0..<6).map { pod in
            """
            ---
            apiVersion: rehearse/v1
            kind: ServerReport
            pod: redis-\(pod)
            info: {loading: '0'}
            config: {cluster-node-timeout: '5000', cluster-require-full-coverage: 'yes', appendonly: 'yes',
              cluster-replica-validity-factor: '10', min-replicas-to-write: '0'}
            clients: \(clients ?? "")

            """
        }
        let dump = ClusterDump(workers: 6, directives: ["appendonly yes"]).text
        try scratch.write("dump.yaml", dump + (clients == nil ? "" : reports.joined()))
        try scratch.write("nodes.txt", ClusterDump.roles())
        return scratch
    }

    private func run(_ arguments: String, in scratch: borrowing Scratch) throws -> Tool.Result {
        try Tool.shell("\"$REHEARSE\" dump.yaml nodes.txt \(arguments) --runs 2 --quiet", in: scratch.url)
    }

    private static func library(_ name: String, _ version: String, unidentified: Int = 0) -> String {
        "{unidentified: \(unidentified), libraries: [{name: \(name), version: '\(version)', connections: 2}]}"
    }

    @Test(
        "The gate judges the libraries in use, and is undecided about unknown ones",
        arguments: [
            (nil, "", 3, "no CLIENT LIST"), (nil, "--client jedis", 0, "jedis waits"),
            (library("jedis", "7.5.3"), "", 0, "jedis waits"),
            (library("lettuce", "6.6.0"), "", 2, "lettuce-6 is stuck"),
            (library("jedis", "7.5.3", unidentified: 1), "", 3, "6 connections"),
            (library("phpredis", "6.1"), "", 3, "no model of phpredis"),
        ] as [(String?, String, Int32, String)])
    func gate(clients: String?, options: String, status: Int32, text: String) throws {
        let result = try run("--no-advice --fail-on clients:2min \(options)", in: cluster(clients: clients))
        #expect(result.status == status, "\(result)")
        #expect(result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(text), "\(result)")
    }

    @Test("The gate drains every worker")
    func everyWorker() throws {
        let options = "--no-advice --fail-on clients:10min --client jedis --set workers=7 --set shards=7 -o json"
        let result = try run(options, in: cluster())
        // Seven drains, a pod's deletion and a rolling restart.
        #expect(result.status == 0 && result.output.contains("the slowest of 9 planned events"), "\(result)")
    }

    @Test("The gate does not blame the clients for the servers' downtime")
    func serversAtFault() throws {
        let scratch = try cluster()
        let options = "--no-advice --fail-on clients:1s --client jedis -o json"
        let slow = try run(options, in: scratch)
        #expect(slow.status == 2 && slow.output.contains("The servers themselves are down"), "\(slow)")
        try scratch.write("nodes.txt", ClusterDump.roles().replacing(" 0-5460", with: " 100-5460"))
        let down = try run(options, in: scratch)
        #expect(down.status == 2 && down.output.contains("the cluster is already down"), "\(down)")
        #expect(!(slow.output + down.output).contains("For settings"))
    }

    @Test(
        "A wrong limit is refused",
        arguments: [
            "--fail-on clients", "--fail-on clients:soon", "--goal clients:5s", "--fail-on clients:5s --client letuce",
        ])
    func refusals(options: String) throws {
        let result = try run(options, in: cluster())
        #expect([1, 64].contains(result.status) && result.errors.contains("client"), "\(result)")
    }

    @Test("A wrong limit causes no warning about --client")
    func wrongLimitWithClient() throws {
        let result = try run("--no-advice --fail-on clients:soon --client jedis", in: cluster())
        #expect(result.status != 0 && !result.errors.contains("has no effect"), "\(result)")
    }

    @Test("An earlier hook of ours is replaced, and not run a second time")
    func update() throws {
        let scratch = try Scratch()
        let model = Tool.package.appending(path: "Tests/Fixtures/FixedModels/gke-sessions/fixed").path
        let result = try Tool.shell(
            "\"$REHEARSE\" '\(model)' --with hook --runs 2 --patch fix && cat fix/patches/*", in: scratch.url)
        #expect(result.output.contains("hook: Update the preStop hook"), "\(result)")
        #expect(result.output.ranges(of: "hand_over() (").count == 1 && result.output.contains("sleep 15"), "\(result)")
        #expect(!result.output.contains("edits"), "\(result)")
    }

    @Test("An update says that it replaces the user's edits")
    func editedHook() throws {
        let scratch = try Scratch()
        let model = Tool.package.appending(path: "Tests/Fixtures/FixedModels/gke-sessions/fixed").path
        let edit = "cp -r '\(model)' model && sed -i 's/sleep 0.1;/sleep 0.2;/' model/cluster.yaml"
        let result = try Tool.shell("\(edit) && \"$REHEARSE\" model --with hook --runs 2 -o json", in: scratch.url)
        #expect(result.output.contains("(replaces your edits)"), "\(result)")
    }

    @Test("diff also judges the planned events after the change")
    func afterwards() throws {
        let scratch = try Scratch()
        let model = Tool.package.appending(path: "models/valkey-three-zones").path
        let result = try Tool.shell(
            "\"$REHEARSE\" diff '\(model)' '\(model)' --fail-on clients:2s --client jedis --runs 2", in: scratch.url)
        #expect(result.status == 2 && result.errors.contains("jedis waits"), "\(result)")
    }

    @Test("The plan announces the pod's IP, and the advised settings then pass the gate")
    func plan() throws {
        let scratch = try cluster()
        let gate = "--no-advice --fail-on clients:5s --client lettuce-advised --client go-redis-advised"
        #expect(try run(gate, in: scratch).status == 2)
        let plan = try run("--patch fix", in: scratch)
        #expect(plan.output.contains("announce-ip:") && plan.prose.contains("client libraries get stuck"), "\(plan)")
        let readme = try String(contentsOf: scratch.url.appending(path: "fix/README.md"), encoding: .utf8)
        #expect(readme.contains("on the servers. Clients can wait longer: "), "\(readme)")
        let after = try run("fix \(gate)", in: scratch)
        #expect(after.status == 0, "\(after)")
    }
}
