import Foundation
import InputFields
import ModelFile
import SavedText
import ScratchModels
import Testing

@testable import Findings

/// The findings of `check`: each is reported if and only if it applies.
struct FindingTests {
    private func findings(_ model: ScratchModel, _ overrides: [String] = []) throws -> [Finding] {
        try model.read(overrides).findings
    }

    private func has(_ findings: [Finding], _ start: String) -> Bool {
        findings.contains { $0.sentence.contains(start) }
    }

    @Test func ofTheReference() throws {
        let findings = try findings(ScratchModel(copyOf: "two-nodes-six-pods"))
        for expected in [
            "one of the 2 workers always holds at least 2 of the 3 masters",
            "a master can share a worker with its only replica (such as redis-app-0 and redis-app-3): with "
                + "probability 75.0 %",
            "preferred anti-affinity on kubernetes.io/hostname can't be satisfied: 6 pods, 2 domains",
            "the only NFS server for all volumes is node master, the control plane node", "appendonly on NFS",
            "no PodDisruptionBudget", "MOVED then redirects it to pod addresses", "save points are on",
            "no readiness probe",
        ] {
            #expect(has(findings, expected), "\(expected)")
        }
        for absent in [
            "matches no PersistentVolume", "this one claim", "tail", "stays Pending", "terminationGracePeriodSeconds",
        ] {
            #expect(!has(findings, absent), "\(absent)")
        }
        let order = findings.map { Finding.Severity.allCases.firstIndex(of: $0.severity) ?? 0 }
        #expect(order == order.sorted())
    }

    /// The observed placement: node1 holds a shard, and node2 a shard and the majority.
    @Test func ofAKnownPlacement() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        let nodes = ["node1", "node2", "node2", "node1", "node2", "node1"]
        let pins = nodes.enumerated().map { "      redis-app-\($0.offset): \($0.element)\n" }.joined()
        try model.replace(
            "    version: \"1.17\"\n", by: "    version: \"1.17\"\n    placement:\n\(pins)", in: "environment.yaml")
        let present = try findings(model).filter { $0.sentence.hasPrefix("it holds") }.map {
            "\($0.object) \($0.sentence)"
        }
        #expect(
            present == [
                "node/node1 it holds redis-app-0 and its only replica, redis-app-3: slots 0-5460 are "
                    + "lost with it",
                "node/node2 it holds redis-app-1 and its only replica, redis-app-4: slots 5461-10922 are "
                    + "lost with it",
                "node/node2 it holds too many masters: if it is lost, no replica is promoted "
                    + "(it has 2 of the 3)",
            ])
        // The finding about the scheduler's possible placements would repeat the same fact.
        let all = try findings(model)
        #expect(!has(all, "a master can share") && !has(all, "always holds") && !has(all, "preferred anti-affinity"))
    }

    /// Findings that apply to nearly every cluster are marked as common, but problems never are.
    @Test func whatIsCommon() throws {
        let findings = try findings(ScratchModel(copyOf: "two-nodes-six-pods"))
        let common = findings.filter(\.isCommon).map(\.headline)
        for headline in ["no readiness probe", "OrderedReady"] {
            #expect(common.contains(headline), "\(common)")
        }
        #expect(findings.filter(\.isCommon).allSatisfy { $0.severity == .note })
        #expect(findings.contains { $0.sentence.contains("all volumes") && !$0.isCommon })
        let once = findings.filter { $0.sentence.contains("preferred anti-affinity") }
        #expect(once.count == 1 && once[0].sentence.hasPrefix("a master can share a worker"))
    }

    /// A server that loses its identity affects every other result.
    @Test func vanishingFilesFirst() throws {
        let model = try SmallManifests.model(container: "args: [redis-server, --dir, /tmp, --cluster-enabled, \"yes\"]")
        let findings = try findings(model)
        #expect(findings.first?.sentence.contains("nodes.conf, which holds a server's identity") == true, "\(findings)")
        let homes = try model.read().serverDirectories
        #expect(homes.count == 1 && homes[0] == ("/tmp", nil))
    }

    @Test func adviceThatFits() throws {
        let labels = Array(repeating: "", count: 6)
        let model = try SmallManifests.model(
            container: "volumeMounts: [{name: data, mountPath: /data}]", nodes: labels)
        let shared = try findings(model).first { $0.sentence.hasPrefix("a master can share a worker") }
        if let shared { #expect(shared.advice.contains("the 6 workers are enough for 6 pods")) }
        let advice = try findings(model).map(\.advice)
        #expect(!advice.contains { $0.contains("add workers") })
    }

    /// 200Mi is more than 200M.
    @Test func claimThatFitsNoVolume() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace("storage: 200M", by: "storage: 200Mi", in: "kubernetes/redis.yaml")
        let findings = try findings(model)
        #expect(
            has(
                findings,
                "it matches no PersistentVolume: it requests 209715200 bytes and the largest volume has 200000000"))
        #expect(
            has(findings, "it stays Pending, and under OrderedReady redis-app-1 and all later pods are never created"))
    }

    @Test func fewerVolumesThanClaims() throws {
        let findings = try findings(ScratchModel(copyOf: "two-nodes-six-pods"), ["cluster.masters=4"])
        #expect(findings.contains { $0.object == "persistentvolumeclaim/redis-data-redis-app-6" })
    }

    @Test func accessModesAndClasses() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace("- ReadWriteMany", by: "- ReadWriteOnce", in: "kubernetes/redis-pv.yaml")
        #expect(has(try findings(model), "no volume has its access modes (ReadWriteMany)"))
    }

    /// Listings often omit StorageClasses. If some are listed, a missing one is probably a typo.
    @Test func classesThatAreNotThere() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace(
            "        accessModes:", by: "        storageClassName: local-sdd\n        accessModes:",
            in: "kubernetes/redis.yaml")
        #expect(!has(try findings(model), "claims request it"))
        try model.write(
            "kind: StorageClass\nmetadata: {name: local-ssd}\nprovisioner: rancher.io/local-path\n",
            to: "kubernetes/class.yaml")
        let finding = try findings(model).first { $0.object == "storageclass/local-sdd" }
        #expect(finding?.advice == "did you mean local-ssd?")
    }

    @Test func affinityOverALabelThatNoWorkerHas() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace(
            "topologyKey: kubernetes.io/hostname", by: "topologyKey: kubernets.io/hostname", in: "kubernetes/redis.yaml"
        )
        let finding = try findings(model).first { $0.sentence.contains("does not keep any pods apart") }
        #expect(finding?.advice == "did you mean kubernetes.io/hostname?")
    }

    /// Unclaimed volumes also tie pods to their worker.
    @Test func volumesOfOneWorker() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        #expect(!has(try findings(model), "volumes tie pods"))
        try model.replace(
            "  accessModes:",
            by: "  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: "
                + "[{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}\n  accessModes:",
            in: "kubernetes/redis-pv.yaml")
        #expect(has(try findings(model), "volumes tie pods to one worker (node1)"))
    }

    @Test func twoPodsOnOneClaim() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        let file = "kubernetes/redis.yaml"
        let text = try String(contentsOfFile: "\(model.path)/\(file)", encoding: .utf8)
        let cut = try #require(text.range(of: "  volumeClaimTemplates:"))
        try model.write(
            text[..<cut.lowerBound].replacingOccurrences(
                of: "      volumes:\n",
                with:
                    "      volumes:\n        - name: redis-data\n          persistentVolumeClaim: {claimName: shared}\n"
            ),
            to: file)
        try model.write(
            "kind: PersistentVolumeClaim\nmetadata: {name: shared}\nspec: {accessModes: [ReadWriteMany], "
                + "resources: {requests: {storage: 200M}}}\n", to: "kubernetes/claim.yaml")
        let findings = try findings(model)
        #expect(has(findings, "all 6 pods of redis-app keep nodes.conf and the AOF on this one claim"))
    }

    @Test func requiredAntiAffinity() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace(
            "preferredDuringSchedulingIgnoredDuringExecution:\n            - weight: 100\n              "
                + "podAffinityTerm:\n"
                + "                labelSelector:\n                  matchExpressions:\n                    - "
                + "key: app\n"
                + "                      operator: In\n                      values:\n                        - redis\n"
                + "                topologyKey: kubernetes.io/hostname",
            by:
                "requiredDuringSchedulingIgnoredDuringExecution:\n            - labelSelector: {matchLabels: "
                + "{app: redis}}\n"
                + "              topologyKey: kubernetes.io/hostname", in: "kubernetes/redis.yaml")
        let findings = try findings(model)
        #expect(findings.contains { $0.object == "pod/redis-app-2" && $0.sentence.hasPrefix("it stays Pending") })
        #expect(!has(findings, "preferred anti-affinity"))
        #expect(!has(findings, "a master can share a worker"))
    }

    @Test func threeWorkers() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.write(
            "kind: Node\nmetadata: {name: node3, labels: {kubernetes.io/hostname: node3}}\n"
                + "status: {allocatable: {cpu: \"2\", memory: 4Gi, pods: \"110\"}}\n", to: "kubernetes/node3.yaml")
        #expect(!has(try findings(model), "always holds"))
    }

    @Test func timeoutBelowTheStorage() throws {
        let nfs = try ScratchModel(copyOf: "six-on-nfs")
        #expect(has(try findings(nfs, ["environment.nfs.rtt=2s"]), "the node timeout is below the storage's tail"))
        #expect(
            has(
                try findings(nfs, ["environment.nfs.rtt=900ms"]),
                "the storage's tail latency reaches half the node timeout"))
        #expect(!has(try findings(nfs), "tail"))
        #expect(
            has(
                try findings(ScratchModel(copyOf: "six-processes"), ["environment.disk.sync=6s"]),
                "is below the storage's tail"))
    }

    @Test func budgets() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        let budget =
            "kind: PodDisruptionBudget\nmetadata: {name: redis}\nspec: {selector: {matchLabels: {app: redis}}, "
        try model.write(budget + "maxUnavailable: 1}\n", to: "kubernetes/budget.yaml")
        let kept = try findings(model)
        #expect(!has(kept, "PodDisruptionBudget") && !has(kept, "eviction"))
        try model.write(budget + "minAvailable: 6}\n", to: "kubernetes/budget.yaml")
        #expect(has(try findings(model), "it never allows an eviction"))
    }

    @Test(arguments: [
        ("min-replicas-to-write=2", "every write is refused"),
        ("min-replicas-to-write=1", "leaves no replica to spare"),
        ("cluster-replica-no-failover=yes", "no replica ever starts"), ("appendonly=no", "nothing is persisted"),
        ("cluster.replicas-per-master=0", "no master has a replica"), ("cluster.masters=2", "no majority to promote"),
        ("hz=5", "every 200 ms instead of every 100 ms"),
    ])
    func ofTheConfiguration(override: String, sentence: String) throws {
        let model = try ScratchModel(copyOf: "six-processes")
        #expect(has(try findings(model, [override]), sentence))
        #expect(!has(try findings(model), sentence))
    }

    @Test func ofTheGracePeriod() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace(
            "terminationGracePeriodSeconds: 20", by: "terminationGracePeriodSeconds: 5", in: "kubernetes/redis.yaml")
        #expect(has(try findings(model), "terminationGracePeriodSeconds is 5 and shutdown-timeout is 10"))
        // Before 7.0, a server does not wait for its replicas.
        #expect(!has(try findings(model, ["engine=redis:6.2"]), "shutdown-timeout"))
    }

    @Test func ofALivenessProbe() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        #expect(!has(try findings(model), "liveness"))
        try model.replace(
            "          resources:\n            requests:",
            by: "          livenessProbe: {exec: {command: [redis-cli, ping]}, periodSeconds: 3}\n"
                + "          resources:\n            requests:", in: "kubernetes/redis.yaml")
        #expect(has(try findings(model), "its liveness probe waits forever for an answer"))
        let current = try findings(model, ["kubernetes=current"])
        #expect(has(current, "if a server does not answer for 7s, the kubelet restarts its container"))
        #expect(has(current, "NFS may block its servers for 105s while it waits for a lost NFS client"))
    }

    /// Hand-written Nodes often have no labels, but each kubelet sets this one.
    @Test func ofNodesWithoutLabels() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        let file = "kubernetes/nodes.yaml"
        let text = try String(contentsOfFile: "\(model.path)/\(file)", encoding: .utf8)
        try model.write(text.replacingOccurrences(of: "kubernetes.io/hostname", with: "example.org/x"), to: file)
        let findings = try findings(model)
        #expect(!has(findings, "does not keep any pods apart") && has(findings, "6 pods, 2 domains"))
    }

    @Test func ofTwoHosts() throws {
        let model = try ScratchModel(copyOf: "two-hosts")
        #expect(has(try findings(model), "it holds 2 of 3 masters"))
        try model.replace("[0, 1, 5]", by: "[0, 1, 4]", in: "environment.yaml")
        try model.replace("[2, 3, 4]", by: "[2, 3, 5]", in: "environment.yaml")
        #expect(has(try findings(model), "it holds master 1 and all its replicas"))
    }

    /// A finding that applies to all StatefulSets is reported once.
    @Test func ofSeveralSets() throws {
        let findings = try findings(ScratchModel(copyOf: "three-shards"))
        let budget = findings.filter { $0.sentence.hasPrefix("no PodDisruptionBudget") }
        #expect(budget.map(\.object) == ["statefulset/redis-shard-0, redis-shard-1, redis-shard-2"])
        let alike = (0..<7).map { Finding(.movingTag, .note, "statefulset/s\($0)", "x", advice: "y") }
        #expect(alike.worstFirst.map(\.object) == ["statefulset/s0, s1, s2, ... (7 in all)"])
    }

    @Test func podsThatNeverStart() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        let larger = try model.read(["cluster.masters=4"]).model
        let warnings = UnschedulablePods.warnings(of: larger, path: "here").map(\.description)
        #expect(
            warnings.count == 1
                && warnings[0].hasPrefix("here:1:1: 2 of 8 pods never start, beginning with redis-app-6"))
        #expect(UnschedulablePods.warnings(of: try model.read().model, path: "here").isEmpty)
    }

    /// The effect of NFS on a server depends on which operations wait for it.
    @Test(arguments: [
        (["appendfsync=always"], "appendfsync always on NFS"), (["appendfsync=everysec"], "appendonly on NFS"),
        (["appendonly=no"], "nodes.conf is on NFS"),
    ])
    func ofNFS(overrides: [String], sentence: String) throws {
        let all = ["appendfsync always on NFS", "appendonly on NFS", "nodes.conf is on NFS"]
        let onNFS = try findings(ScratchModel(copyOf: "six-on-nfs"), overrides)
        #expect(all.filter { has(onNFS, $0) } == [sentence])
        let onDisks = try findings(ScratchModel(copyOf: "six-processes"), overrides)
        #expect(!has(onDisks, "on NFS"))
    }

    @Test func ofOneHost() throws {
        #expect(has(try findings(ScratchModel(copyOf: "six-processes")), "all servers run on this host"))
        #expect(!has(try findings(ScratchModel(copyOf: "two-hosts")), "all servers run on this host"))
    }
}
