import Foundation
import Kubernetes
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile
@testable import Settings

/// The commands in the manifests determine how the pods form a cluster.
struct CreationTests {
    private static let create = "redis-cli --cluster create"
    private static let all = "redis-{0..5}.redis:6379"

    private func indented(_ script: String, by count: Int) -> String {
        script.split(separator: "\n").map { String(repeating: " ", count: count) + $0 + "\n" }.joined()
    }

    private func job(_ script: String, name: String = "create") -> String {
        """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: \(name)}
        spec:
          template:
            spec:
              containers:
                - name: create
                  image: redis:7.2
                  command: [bash, -c]
                  args:
                    - |

        """ + indented(script, by: 16)
    }

    private func load(
        pods: Int = 6, container: String = "command: [redis-server, --cluster-enabled, 'yes']", _ objects: String...
    ) throws -> LoadedModel {
        let model = try SmallManifests.model(container: container, objects: objects)
        try model.replace("replicas: 6", by: "replicas: \(pods)", in: "kubernetes/all.yaml")
        return try model.read()
    }

    /// Each replica with its master, and each master without one, by ordinal.
    private func pairs(_ loaded: LoadedModel) throws -> [String] {
        let deployment = try #require(loaded.model.kubernetes)
        let (shape, seats) = (loaded.model.shape, deployment.roster.seats)
        return (0..<shape.nodes).compactMap { server in
            if let master = shape.master(of: server) { return "\(seats[server].ordinal)>\(seats[master].ordinal)" }
            return shape.hasReplicas(server) ? nil : "\(seats[server].ordinal)"
        }
    }

    @Test(arguments: [
        ("# kubectl exec redis-0 -- \(create) \\\n#   \(all) \\\n#   --cluster-yes", 6),
        ("# \(create) $HOSTS --cluster-replicas 2", 3), ("# Then run \(create) on any of the pods.", 3),
    ])
    func aCommandInAComment(comment: String, masters: Int) throws {
        #expect(try load(comment + "\nkind: ConfigMap\nmetadata: {name: other}\n").model.shape.masters == masters)
    }

    private static let inOrder = ["3>2", "4>0", "5>1"]

    @Test(
        "One command creates the whole cluster",
        arguments: [
            "# for a test: --cluster-replicas 0\n\(create) \(all) --cluster-replicas 1 --cluster-yes",
            "echo \"--cluster create a b c --cluster-replicas 0\"\n\(create) --cluster-replicas 1 \(all)",
            "unused() { \(create) \(all) --cluster-replicas 0; }\necho yes | \(create) \(all) --cluster-replicas 1",
            "for i in $(seq 0 5); do H=\"$H redis-$i.redis.default.svc:6379\"; done\n\(create) $H --cluster-replicas 1",
            "R=1\neval \"\(create) \(all) --cluster-replicas $R --cluster-yes\"",
            "ip() { getent hosts redis-$1.redis | awk '{print $1}'; }\n"
                + "ips() { for i in 0 1 2 3 4 5; do echo \"$(ip $i):6379\"; done; }\n"
                + "\(create) $(ips) --cluster-replicas 1",
            "\(create) --cluster-replicas 1 "
                + "$(kubectl get pods -l app=redis -o jsonpath='{range.items[*]}{.status.podIP}:6379 ')",
            "kubectl exec redis-0 -- \(create) \(all) --cluster-replicas 1",
            "until redis-cli -h redis-0.redis ping; do sleep 1; done\n"
                + "if ! redis-cli -h redis-0 cluster info | grep -q ok; then\n"
                + "\(create) \(all) --cluster-replicas 1\nfi",
            "redis-trib.rb create --replicas 1 \(all)",
            "seq 0 5 | xargs -I{} echo redis-{}.redis:6379 | xargs \(create) --cluster-replicas 1",
        ])
    func once(script: String) throws {
        let loaded = try load(job(script))
        #expect(try pairs(loaded) == Self.inOrder)
        #expect(!loaded.warnings.contains { $0.description.contains("are assumed to be") })
        #expect(loaded.assumed.contains { $0.text.hasSuffix("according to --cluster-replicas") && $0.location != nil })
    }

    @Test(
        "Replicas join one by one",
        arguments: [
            // A replica without a given master gets the master with the fewest replicas.
            (
                "for i in 3 4 5; do redis-cli --cluster add-node redis-$i:6379 redis-0:6379 --cluster-slave; done",
                ["3>0", "4>1", "5>2"]
            ),
            (
                "for i in 0 1 2; do id=$(redis-cli -h redis-$i.redis cluster myid)\n"
                    + "redis-cli --cluster add-node redis-$((5-i)).redis:6379 redis-0.redis:6379 "
                    + "--cluster-slave --cluster-master-id $id; done", ["5>0", "4>1", "3>2"]
            ),
            (
                "ip() { getent hosts $1 | cut -d' ' -f1; }\n"
                    + "id() { redis-cli -h redis-0 cluster nodes | grep \"$(ip $1)\" | awk '{print $1}'; }\n"
                    + "for p in 3-1 4-2 5-0; do redis-cli --cluster add-node redis-${p%-*}:6379 redis-0:6379 "
                    + "--cluster-slave --cluster-master-id $(id redis-${p#*-}); done", ["3>1", "4>2", "5>0"]
            ),
            (
                "for i in 3 4 5; do redis-cli --cluster add-node redis-$i:6379 redis-0:6379; sleep 2\n"
                    + "id=$(redis-cli -h redis-$((i-3)) cluster nodes | grep myself | cut -d' ' -f1)\n"
                    + "redis-cli -h redis-$i cluster replicate $id; done",
                ["3>0", "4>1", "5>2"]
            ),
            (
                "for i in 3 4 5; do redis-cli --cluster add-node redis-$i:6379 redis-0:6379 --cluster-slave "
                    + "--cluster-master-id $(redis-cli -h redis-0 cluster myid); done", ["1", "2", "3>0", "4>0", "5>0"]
            ),
        ])
    func inSteps(script: String, expected: [String]) throws {
        let first =
            "\(Self.create) redis-0.redis:6379 redis-1.redis:6379 redis-2.redis:6379 --cluster-replicas 0 --cluster-yes"
        let loaded = try load(job(first + "\nsleep 5\n" + script))
        #expect(try pairs(loaded) == expected)
        // Jobs can be described in any order.
        #expect(try pairs(load(job(script, name: "add"), job(first))) == expected)
        let isWarned = loaded.warnings.contains { $0.description.contains("redis-1, redis-2 without a replica") }
        #expect(isWarned == (expected.count == 5))
    }

    private static let attachment =
        "for i in 3 4 5; do redis-cli -h redis-$i cluster replicate $(redis-cli -h redis-0 cluster myid); done"
    private static let whole = "\(create) \(all) --cluster-replicas 1"
    private static let isFormed = "redis-cli -h redis-0 cluster info | grep -q state:ok"

    @Test(
        "A new cluster skips the branch for pods that join later",
        arguments: [
            "if \(isFormed); then \(attachment); exit 0; fi\n\(whole)",
            "if ! \(isFormed); then \(whole); else \(attachment); fi",
            "if ! \(isFormed); then \(whole); exit 0; fi\n\(attachment)",
            "run() { \(isFormed) || { \(whole); return; }; \(attachment); }\nrun",
            "P=\nif \(isFormed); then P=redis-0; fi\nif [ -n \"$P\" ]; then \(attachment); exit; fi\n\(whole)",
            "OLD=false; \(isFormed) && OLD=true\nif $OLD; then \(attachment); exit; fi\n\(whole)",
            "N=0; \(isFormed) && N=1; M=$N\ncase $M in 0) \(whole);; *) \(attachment);; esac",
            "\(whole)\nif [ $(redis-cli -h redis-3 cluster nodes | wc -l) = 1 ]; then \(attachment); fi",
            // Masters with slots refuse the command.
            "\(whole)\nredis-cli -h redis-1 cluster replicate $(redis-cli -h redis-0 cluster myid)",
            // The script asks redis-0 for the list, and picks any master from it.
            "\(whole)\nredis-cli -h redis-3 cluster replicate $(redis-cli -h redis-0 cluster nodes | awk /master/)",
        ])
    func laterPods(script: String) throws { #expect(try pairs(load(job(script))) == Self.inOrder) }

    @Test(arguments: [
        "\(whole)\n\(attachment)", "if ! \(isFormed); then \(whole); \(attachment); fi",
        "first() { \(isFormed) || { \(whole); return; }; }\nfirst\n\(attachment)",
    ])
    func replicasThatFollowTheCreationMove(script: String) throws {
        #expect(try pairs(load(job(script))) == ["1", "2", "3>0", "4>0", "5>0"])
    }

    /// Six pods, of which every second one is a master.
    @Test func mastersByName() throws {
        let loaded = try load(
            job(
                "\(Self.create) redis-0:6379 redis-2:6379 redis-4:6379 --cluster-replicas 0\n"
                    + "for i in 0 2 4; do redis-cli --cluster add-node redis-$((i+1)):6379 redis-$i:6379 "
                    + "--cluster-slave --cluster-master-id $(redis-cli -h redis-$i cluster myid); done"))
        #expect(try pairs(loaded) == ["1>0", "3>2", "5>4"])
        #expect(
            loaded.assumed.contains { $0.text.hasPrefix("pods by number: 0 redis-0, 1 redis-2, 2 redis-4, 3 redis-1") })
    }

    /// A leftover server becomes a second replica, from a list that redis-cli has rotated.
    @Test(arguments: [
        (7, ["3>0", "4>0", "5>1", "6>2"]), (8, ["4>3", "5>0", "6>1", "7>2"]), (5, ["2>0", "3>0", "4>1"]),
    ])
    func unequalShards(pods: Int, expected: [String]) throws {
        let loaded = try load(pods: pods, job("\(Self.create) redis-{0..\(pods - 1)}:6379 --cluster-replicas 1"))
        #expect(try pairs(loaded) == expected && loaded.model.shape.replicasPerMaster == 1)
    }

    /// The StatefulSet's own pods create the cluster. Each identifies itself by its name.
    @Test func createdByThePodsThemselves() throws {
        let script =
            "redis-server --cluster-enabled yes & if [ $(hostname) = redis-5 ]; then \(Self.create) \(Self.all) "
            + "--cluster-replicas 1; fi; wait"
        #expect(try pairs(load(container: "command: [sh, -c, \"\(script)\"]")) == Self.inOrder)
        let hook =
            "lifecycle: {postStart: {exec: {command: [sh, -c, \"\(Self.create) \(Self.all) --cluster-replicas 1\"]}}}"
        let loaded = try load(container: "command: [redis-server, --cluster-enabled, 'yes'], \(hook)")
        #expect(try pairs(loaded) == Self.inOrder)
    }

    private static func mounted(_ command: String) -> String {
        "kind: CronJob\nmetadata: {name: c}\nspec: {jobTemplate: {spec: {template: {spec: {"
            + "containers: [{name: c, image: redis, "
            + "command: \(command), volumeMounts: [{name: s, mountPath: /s}]}], "
            + "volumes: [{name: s, configMap: {name: s, items: [{key: make, path: make.sh}]}}]}}}}}\n"
    }

    /// A script that nothing runs is used as a last resort, and this is reported.
    @Test func scriptsOfConfigMaps() throws {
        let map = SmallManifests.configMap("s", ("make", "\(Self.create) redis-{0..5}:6379 --cluster-replicas 0"))
        let run = try load(Self.mounted("[sh, /s/make.sh]"), map)
        #expect(run.model.shape.masters == 6)
        #expect(try load(map, job("\(Self.create) \(Self.all) --cluster-replicas 1")).model.shape.masters == 3)
        let unused = try load(map)
        #expect(unused.model.shape.masters == 6)
        #expect(
            unused.assumed.contains {
                $0.text.contains("according to make of ConfigMap s, which nothing in the manifests runs")
            })
    }

    @Test func othersServers() throws {
        let loaded = try load(job("\(Self.create) other-{0..8}.other:6379 --cluster-replicas 2"))
        #expect(
            loaded.model.shape.masters == 3 && loaded.warnings.contains { $0.description.contains("are assumed to be") }
        )
    }

    @Test func podsThatNobodyAdds() throws {
        let loaded = try load(pods: 7, job("\(Self.create) \(Self.all) --cluster-replicas 1"))
        #expect(try pairs(loaded) == Self.inOrder + ["6>0"])
        #expect(loaded.warnings.contains { $0.description.contains("nothing adds redis-6 to the cluster") })
    }

    /// environment.yaml overrides the manifests, and a starter file agrees with them.
    @Test func environmentWins() throws {
        let model = try SmallManifests.model(
            container: "command: [redis-server, --cluster-enabled, 'yes']",
            objects: [job("\(Self.create) redis-{0..6}:6379 --cluster-replicas 1")])
        try model.replace("replicas: 6", by: "replicas: 7", in: "kubernetes/all.yaml")
        let header = "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: x}\nspec:\n  cluster: "
        func shape(_ cluster: String, _ overrides: String...) throws -> ClusterShape {
            try model.write(header + cluster + "\n", to: "environment.yaml")
            return try model.read(overrides).model.shape
        }
        #expect(try shape("{masters: 3, follows: [2, 1, 0, 0]}").pairing == [2, 1, 0, 0])
        #expect(try shape("{masters: 7, replicasPerMaster: 0}").masters == 7)
        #expect(try shape("{masters: 3, replicasPerMaster: 1}").pairing == [0, 0, 1, 2])
        #expect(try shape("{}", "cluster.masters=4").nodes == 8)
        #expect(try shape("{masters: 4}").pairing == [2, 0, 1])
        #expect(throws: ModelError.self) { try shape("{masters: 3, replicasPerMaster: 2}") }
        _ = try shape("{}")
        try model.write(StarterEnvironment.text(of: model.read()), to: "environment.yaml")
        #expect(try model.read().model.shape.pairing == [0, 0, 1, 2])
    }
}
