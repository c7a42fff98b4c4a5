import Foundation
import Testing

@testable import CommandTests

@Suite("capacity --goal")
struct DesignCommandTests {
    private static let capacity = "\"$REHEARSE\" capacity --set demand.keys=100k --set demand.writes=1k"

    @Test("The written files pass their policy with another seed, and have the sizes of the answer")
    func newCluster() throws {
        let scratch = try Scratch()
        // With the replicas and the workers fixed there is no safer design, which would double the time.
        let options =
            "--set cluster.replicas-per-master=1 --set cluster.workers=3 --in 1y --set demand.growth=100%/year"
        let run = try Tool.shell(
            "\(Self.capacity) \(options) --goal lose-zone:15s --patch new -o json | tee result.json", in: scratch.url)
        let result = try run.object()
        let design = try #require((result["designs"] as? [[String: Any]])?.first, "\(run)")
        #expect(["shards", "zones", "nodeTimeoutMs"].map { design[$0] as? Int } == [3, 3, 5000])
        #expect(result["proofSeed"] as? Int == 2 && design["failback"] as? Bool == true)
        let gate = try Tool.shell(
            "\"$REHEARSE\" new --policy new/rehearse.policy --no-advice --seed 77", in: scratch.url)
        #expect(gate.status == 0 && gate.errors.isEmpty, "\(gate)")
        let files = try Tool.shell("cat new/manifests.yaml new/plan/*", in: scratch.url).output
        let limit = try #require(design["memoryLimit"] as? String)
        for part in ["memory: \"\(limit)\"", "hand_over", "in_sync", "kind: CronJob"] {
            #expect(files.contains(part), "\(part)")
        }
        let keys = try #require(files.firstMatch(of: /keys: (\d+)/).flatMap { Int($0.1) })
        #expect(abs(keys - 200_000) <= 1)
        let page = try Tool.shell("\"$REHEARSE\" report result.json -o r.md && cat r.md", in: scratch.url)
        #expect(page.output.contains("Not in 1 zone"), "\(page)")
    }

    @Test(
        "Each cheaper choice fails if it is the only one",
        arguments: [
            "cluster-node-timeout=10000", "cluster.zones=1", "cluster.replicas-per-master=0", "cluster.masters=4",
        ])
    func cheaper(choice: String) throws {
        let menu = ["cluster.masters=3", "cluster.replicas-per-master=1", "cluster.workers=3", choice]
        let run = try Tool.shell("\(Self.capacity) --goal lose-zone:15s" + menu.map { " --set \($0)" }.joined())
        #expect(run.status == 2 && run.output.hasPrefix("No candidate design meets lose-zone."), "\(run)")
    }

    @Test("A cache without replicas gets sizes for the stated workers, and the cost of a failure")
    func cache() throws {
        let options: [String] = ["data=1GB", "replicas=0", "appendonly=no", "worker-cpu=1500m", "worker-memory=3Gi"]
        let run = try Tool.run(["capacity"] + options.flatMap { ["--set", $0] })
        let text: String = run.output.replacing(/\s+/, with: " ")
        #expect(run.status == 0 && text.hasPrefix("Order 4 workers with 1.5 cores and 3Gi allocatable"), "\(run)")
        #expect(text.contains("up to 1 of the 3 shards") && text.contains("No failure was simulated"), "\(run)")
    }

    @Test("An unreachable goal is reported, and nothing is written")
    func unmet() throws {
        let scratch = try Scratch()
        let run = try Tool.shell("\(Self.capacity) --goal drain,lose-worker:1s --patch new", in: scratch.url)
        #expect(run.status == 2 && run.output.hasPrefix("No candidate design meets lose-worker."), "\(run)")
        #expect(run.output.contains("\nWhy ") && run.output.contains("\nFix "), "\(run)")
        #expect(!FileManager.default.fileExists(atPath: scratch.url.appending(path: "new").path))
    }

    @Test("A cluster whose roles are unknown does not pass")
    func unknownRoles() throws {
        let scratch = try Scratch()
        try scratch.write("my.yaml", ClusterDump().text)
        let run = try Tool.shell("\"$REHEARSE\" capacity my.yaml --goal lose-worker:15s", in: scratch.url)
        #expect(run.status == 3 && run.output.contains("not enough to decide lose-worker"), "\(run)")
    }

    @Test("An existing cluster gets only the changes that its goal needs")
    func smallestChange() throws {
        let scratch = try Scratch()
        try scratch.write("my.yaml", ClusterDump().text)
        // Each replica is on its master's worker.
        try scratch.write("nodes.txt", ClusterDump.roles([(0, 3), (1, 4), (2, 5)]))
        let run = try Tool.shell(
            "\"$REHEARSE\" capacity my.yaml nodes.txt --goal lose-worker:15s --patch fix -o json", in: scratch.url)
        let changes = try #require(try run.object()["changes"] as? [[String: Any]])
        // With the new pairs, an upgrade of the workers can leave a replica out of sync unless a PDB slows it down.
        #expect(run.status == 0 && changes.count == 2 && run.output.contains("without pdb"), "\(run)")
        #expect((changes.first?["apply"] as? [String])?.contains { $0.contains("CLUSTER REPLICATE") } == true)
    }

    @Test(
        "Wrong input is refused",
        arguments: [
            ("--goal lose-zon", "did you mean \"lose-zone\""), ("--goal drain --set demand.keys=0", "no workload"),
            ("--goal drain --set requirepass=hunter2", "the design sets requirepass itself"),
            ("--goal drain --set cluster.workers=4 --set cluster.zones=3 --set cluster.masters=3", "no layout"),
            ("--goal drain --release 'a b'", "--release"), ("--fail-on full", "Missing expected argument"),
        ])
    func refusal(options: String, message: String) throws {
        let run = try Tool.shell("\(Self.capacity) \(options)")
        #expect([1, 64].contains(run.status) && run.errors.contains(message), "\(run)")
        #expect(!run.errors.contains("hunter2"))
    }
}
