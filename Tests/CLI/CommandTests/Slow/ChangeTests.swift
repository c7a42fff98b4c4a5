import Foundation
import ScratchModels
import Testing

@testable import CommandTests

/// Six pods on six workers. The masters are the last three pods, so a rolling update restarts them first.
@Suite("diff forecasts the rollout of a change, and plans a safe one")
struct ChangeTests {
    private final class Cluster {
        let scratch: Scratch

        init(_ directives: [String] = ["appendonly yes"], image: String = "redis:7.2", edit: [String: String]) throws {
            scratch = try Scratch()
            let dump = ClusterDump(workers: 6, directives: directives).text.replacing("redis:7.2", with: image)
            let main = dump.split(separator: "---\n")[6...7].joined(separator: "---\n")
            try scratch.write("dump.yaml", dump)
            try scratch.write("nodes.txt", ClusterDump.roles([(3, 0), (4, 1), (5, 2)]))
            try scratch.write("main.yaml", main)
            try scratch.write("pr.yaml", edit.reduce(main) { $0.replacing($1.key, with: $1.value) })
        }

        func diff(_ options: String = "--fail-on worse", new: String = "pr.yaml") throws -> Tool.Result {
            try run("diff main.yaml \(new) --on dump.yaml --on nodes.txt --runs 1 --quiet \(options)")
        }

        func run(_ arguments: String) throws -> Tool.Result {
            try Tool.shell("\"$REHEARSE\" \(arguments)", in: scratch.url)
        }

        var hasPlan: Bool { FileManager.default.fileExists(atPath: scratch.url.appending(path: "safe").path) }
    }

    private static let cache = ["save \"\"", "maxmemory 400mb", "maxmemory-policy allkeys-lru"]
    private static let patchRelease = ["redis:7.2": "redis:7.2.11"]

    @Test("A cache loses its keys in a plain rollout, unless that risk is accepted or the plan is used")
    func cacheRestart() throws {
        let cluster = try Cluster(Self.cache, edit: Self.patchRelease)
        let plain = try cluster.diff("--fail-on worse --patch safe")
        #expect(plain.status == 2 && plain.output.contains("WORSE: the rollout loses"), "\(plain)")
        #expect(plain.output.contains("stops writes for less than 1 s on the servers, loses no key"))
        #expect(try cluster.diff("--fail-on worse,rollout:1s", new: "safe").status == 0)
        try cluster.scratch.write("policy", "accept rolling-restart: it is a cache\n")
        let accepted = try cluster.diff("--policy policy")
        #expect(accepted.status == 0 && accepted.output.contains("it is a cache"), "\(accepted)")
    }

    @Test(
        "Ordinary downtime fails only a limit",
        arguments: [("worse", 0), ("rollout:1s", 2), ("rollout:5min", 0), ("rollout", 64)])
    func downtime(gate: String, status: Int32) throws {
        #expect(try Cluster(edit: Self.patchRelease).diff("--fail-on \(gate)").status == status)
    }

    @Test(
        "Versions follow the measured matrix",
        arguments: [
            ("redis:7.2.5", "redis:8", "that can't sync from a new master", true),
            ("redis:7.2.5", "valkey/valkey:9.1", "s on the servers, loses no key, and can't be rolled back.", true),
            ("redis:7.4", "valkey/valkey:9.1", "never finishes (redis-5 does not start)", false),
            ("redis:7.0", "redis:6.2.6", "redis:6.2.6 can't read the data of redis:7.0", false),
        ])
    func versions(old: String, new: String, words: String, hasPlan: Bool) throws {
        let cluster = try Cluster(image: old, edit: [old: new])
        let result = try cluster.diff("--patch safe")
        let plain = result.output.split(separator: "\n").filter { !$0.hasPrefix("With rehearse apply") }.joined()
        #expect(plain.contains(words), "\(result)")
        #expect(cluster.hasPlan == hasPlan && result.status == (hasPlan ? 0 : 1))
    }

    @Test(
        "A ConfigMap alone is judged by the harm that it adds to the next restart",
        arguments: [
            ("100mb", "3M", 2, "evicts"), ("500mb", "3M", 0, "without this change too"),
            ("100mb", "", 3, "room for only"),
        ])
    func maxmemory(size: String, keys: String, status: Int32, words: String) throws {
        let demand = keys.isEmpty ? "" : "--set demand.keys=\(keys)"
        let result = try Cluster(Self.cache, edit: ["400mb": size]).diff("--fail-on worse \(demand)")
        #expect(result.status == status && result.output.contains(words), "\(result)")
        #expect(result.output.contains("takes effect at the next restart"))
    }

    @Test(
        "Only --accept rollout covers a harm that a restart does not have today",
        arguments: ["rolling-restart", "rollout"])
    func newHarm(id: String) throws {
        let result = try Cluster(edit: ["redis:7.2": "redis:7.4"]).diff("--accept \(id)")
        #expect(result.output.contains("WORSE: the rollout empties") == (id != "rollout"), "\(result)")
    }

    @Test(
        "The rollout starts from the running version",
        arguments: [("8.8", "can't read the data"), ("7.2.11", "nothing changes")])
    func drift(running: String, words: String) throws {
        let cluster = try Cluster(edit: Self.patchRelease)
        let dump = ClusterDump(workers: 6, directives: ["appendonly yes"]).text
        try cluster.scratch.write("dump.yaml", dump.replacing("redis:7.2", with: "redis:\(running)"))
        #expect(try cluster.diff().output.contains(words))
    }

    @Test("Another folder for the data loses it, unless the plan replaces the servers")
    func movedData() throws {
        let cluster = try Cluster(edit: ["mountPath: /data": "mountPath: /data, subPath: new"])
        #expect(try cluster.diff("--fail-on worse --patch safe").status == 2 && cluster.hasPlan)
    }

    @Test("An immutable field fails without a dump too, and its plan passes")
    func immutableField() throws {
        let cluster = try Cluster(edit: ["replicas: 6": "replicas: 6\n  podManagementPolicy: Parallel"])
        let plain = try cluster.run("diff main.yaml pr.yaml --runs 1 --fail-on worse -o wide")
        #expect(
            plain.status == 2 && plain.output.contains("| harmful | statefulset/redis | spec.podManagementPolicy"),
            "\(plain)")
        #expect(try cluster.diff("--patch safe").output.contains("recreates statefulset/redis around its running pods"))
        #expect(try cluster.diff("--fail-on rollout:1s", new: "safe").status == 0)
    }

    @Test("The preview of a plan keeps the objects that only the old manifests have")
    func preview() throws {
        let cluster = try Cluster(edit: Self.patchRelease)
        try cluster.scratch.write(
            "service",
            "\n---\n{kind: Service, metadata: {name: app}, spec: {selector: {app: redis}, ports: [{port: 6379}]}}")
        _ = try Tool.shell("tee -a main.yaml pr.yaml <service", in: cluster.scratch.url)
        #expect(try cluster.diff("--patch safe").status == 0)
        let result = try cluster.diff(new: "safe")
        #expect(result.status == 0, "\(result)")
    }

    @Test("A comparison takes enough runs to tell a change from chance", arguments: 2...3)
    func singleRun(seed: Int) throws {
        let harmless = try Cluster(edit: Self.patchRelease)
        #expect(try harmless.diff("--patch safe").status == 0)
        let plan = try harmless.diff("--fail-on worse --seed \(seed)", new: "safe")
        #expect(plan.status == 0 && plan.errors.contains("--runs 1 is raised to 6"), "\(plan)")
    }

    @Test("Events that are only undecided are not called worse, and get no plan")
    func undecided() throws {
        let cluster = try Cluster(["appendonly yes", "maxclients 500"], edit: ["maxclients 500": "maxclients 5"])
        let result = try cluster.diff("--fail-on worse --patch safe")
        #expect(result.status == 3 && !result.output.contains("WORSE") && !cluster.hasPlan, "\(result)")
    }

    @Test("Old operators can't change the shards", arguments: [false, true])
    func oldOperators(isValkey: Bool) throws {
        let cluster = try Cluster(edit: [:])
        let image = isValkey ? "valkey-operator:v0.3.0" : "redis-operator:v0.15.1"
        for (file, shards) in [("main.yaml", 4), ("pr.yaml", isValkey ? 5 : 3)] {
            let resource =
                isValkey
                ? OperatorManifests.valkeyCluster(shards: shards)
                : OperatorManifests.redisCluster(OperatorManifests.storage).replacing(
                    "clusterSize: 3", with: "clusterSize: \(shards)")
            try cluster.scratch.write(file, resource + "\n---\n" + OperatorManifests.operatorPod(image: image, on: "a"))
        }
        let result = try cluster.run("diff main.yaml pr.yaml --runs 1 --fail-on worse")
        #expect(
            result.status == 2 && result.output.contains(isValkey ? "may not move keys" : "breaks a cluster"),
            "\(result)")
    }

    @Test("A server that restarts with a new AOF ignores its snapshot")
    func newAOF() throws {
        let cluster = try Cluster(["appendonly no"], edit: ["appendonly no": "appendonly yes"])
        let result = try cluster.diff("--fail-on worse --patch safe")
        #expect(result.status == 2 && result.output.contains("the next restart loses") && cluster.hasPlan, "\(result)")
    }

    @Test("Deleting the masters leaves their slots without an owner, and the plan hands over first")
    func scalingDown() throws {
        let cluster = try Cluster(edit: ["replicas: 6": "replicas: 3"])
        let result = try cluster.diff("--fail-on worse --patch safe")
        #expect(result.status == 2 && result.output.contains("slots without an owner") && cluster.hasPlan, "\(result)")
        #expect(result.output.contains("WARNING: the cluster survives the loss of a worker today"))
        #expect(result.output.contains("loses no key, and can't be rolled back"))
    }

    @Test("Two more pods become a shard, unless --shards says otherwise", arguments: ["", "--shards 3", "--shards 6"])
    func scalingUp(option: String) throws {
        let result = try Cluster(edit: ["replicas: 6": "replicas: 8"]).diff("--patch safe \(option)")
        #expect(result.output.contains("goes from 3 to 4 shards") == option.isEmpty, "\(result)")
        #expect(result.output.contains("at most 5 shards") == (option == "--shards 6"))
    }

    @Test("An atomic migration takes steadily longer with more keys, without a jump at the end of a poll")
    func atomicMigration() throws {
        let seconds: [Double] = try [6, 7, 8, 9].map { (millions: Int) throws -> Double in
            let cluster = try Cluster(image: "redis:8.4", edit: ["replicas: 6": "replicas: 8"])
            let result = try cluster.diff("--patch safe --set demand.keys=\(millions)M -o json")
            let plan = (try result.object()["clusters"] as? [[String: Any]])?.first?["plan"] as? [String: Any]
            return try #require(plan?["reshardingSeconds"] as? Double, "\(result)")
        }
        #expect(zip(seconds, seconds.dropFirst()).allSatisfy { $1 > $0 && $1 < 1.2 * $0 }, "\(seconds)")
    }

    @Test("A paused rollout is judged by its pods, and the plan finishes it")
    func pausedRollout() throws {
        let cluster = try Cluster(edit: [:])
        let container = """
            command: [valkey-server, /conf/redis.conf], \
            volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]}], \
            volumes: [{name: conf, configMap: {name: conf}}]}
            """
        // Only the template hands over at SIGTERM.
        let updated = ClusterDump(workers: 6).text.replacing("redis:7.2", with: "valkey/valkey:9.0")
            .replacing(
                "[redis-server, /conf/redis.conf]",
                with: "[valkey-server, /conf/redis.conf, --shutdown-on-sigterm, failover]")
        let paused = updated.replacing("9.0\"}]}", with: "9.0\", \(container)")
            .replacing("replicas: 6", with: "replicas: 6\n  updateStrategy: {rollingUpdate: {partition: 4}}")
            .replacing(/redis-([0-5]), labels: \{/) { "\($0.0)controller-revision-hash: \($0.1 < "4" ? "a" : "b"), " }
        try cluster.scratch.write("updated.yaml", updated)
        try cluster.scratch.write("paused.yaml", paused)
        let gate = "--set data=100Mi --no-advice --quiet --fail-on delete-master:2s"
        #expect(try cluster.run("updated.yaml nodes.txt \(gate)").status == 0)
        let result = try cluster.run("paused.yaml nodes.txt \(gate)")
        #expect(result.status == 2, "\(result)")
        #expect(try cluster.run("check paused.yaml nodes.txt").output.contains("paused at partition 4: 4 of 6 pods"))
        let plan = try cluster.run("paused.yaml nodes.txt --runs 2 --goal delete-master:2s --patch fix")
        #expect(
            plan.output.contains("Finish the rollout") && plan.prose.contains("rollout stops writes for <1 s"),
            "\(plan)")
        #expect(try cluster.run("paused.yaml nodes.txt fix \(gate)").status == 0)
    }

    @Test("capacity sets more memory beside another shard")
    func cures() throws {
        let demand = "--set demand.keys=5M --set demand.growth=10%/month --runs 2 -o wide"
        let result = try Cluster(Self.cache, edit: [:]).run("capacity dump.yaml nodes.txt \(demand)")
        #expect(result.output.contains("--set shards=") && result.output.contains("--set maxmemory="), "\(result)")
    }
}
