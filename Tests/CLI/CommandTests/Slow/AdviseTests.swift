import Foundation
import Rollouts
import Testing

@testable import CommandTests

@Suite("rehearse advise reports simulated results")
struct AdviseTests {
    private func advise(_ arguments: String...) throws -> String {
        let result = try Tool.run(["advise"] + arguments + ["--quiet"])
        #expect(result.status == 0, "\(result.errors)")
        return result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// 36 placements are equally likely, and in two thirds of them some shard is on one worker.
    @Test("If the scheduler places the pods, the result covers all placements")
    func placements() throws {
        let text = try advise("models/incidents/operator-pods", "--replications", "2")
        #expect(text.contains("the probability of surviving the loss of any one worker is 33 %"))
        #expect(text.contains("This is one of 36 about equally likely placements"))
        #expect(text.contains("First: spread the pods evenly over the workers"))
    }

    @Test("A patch that adds replicas is read back, although environment.yaml states the old size")
    func grownEnvironment() throws {
        let scratch = try Scratch()
        let folder = scratch.url.appending(path: "fix").path
        let text = try Tool.run(Tool.twoNodes, "--runs", "2", "--with", "add-replica", "--patch", folder).output
        #expect(text.contains("add-replica:") && !text.contains("can't be read"), "\(text)")
        let after = try Tool.run(Tool.twoNodes, folder, "--runs", "2", "--no-advice")
        #expect(
            after.output.contains("3 masters and 6 replicas") && !after.output.contains("kubectl hangs"), "\(after)")
    }

    @Test("Writes that min-replicas-to-write refuses after a replica's loss are reported with a fix")
    func minReplicas() throws {
        let text = try advise(
            "models/two-hosts", "--set", "environment.redisConf.min-replicas-to-write=1", "--replications", "10")
        #expect(text.contains("If any host dies, all writes stop"))
        #expect(text.contains("refuses writes with too few replicas (min-replicas-to-write is 1)"))
        #expect(text.contains("min-replicas-to-write 0 instead of 1"))
    }

    @Test("A verdict that depends on estimates says so")
    func guesses() throws {
        let text = try advise("models/two-hosts", "--replications", "20", "--set", "cluster-node-timeout=1000")
        #expect(
            text.contains(
                "depends on the false failovers a month. This figure is based on estimates ("
                    + "environment.disturbances)"))
        #expect(!text.contains("pod"), "its servers are bare processes")
    }

    /// Three masters on three workers, without replicas.
    private static let alone =
        (0..<3).map { number in
            """
            apiVersion: v1
            kind: Node
            metadata: {name: n\(number), labels: {kubernetes.io/hostname: n\(number)}}
            status: {allocatable: {cpu: "8", memory: 32Gi, pods: "110"}}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: r-\(number)
              labels: {app: r}
              ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: r, uid: a, controller: true}]
            spec: {nodeName: n\(number), containers: [{name: redis, image: "redis:7.0"}]}
            status: {phase: Running, podIP: 10.0.0.\(number + 1)}
            ---

            """
        }.joined() + """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: r}
            spec:
              serviceName: r
              replicas: 3
              selector: {matchLabels: {app: r}}
              template:
                metadata: {labels: {app: r}}
                spec: {containers: [{name: redis, image: "redis:7.0", args: [--cluster-enabled, "yes"]}]}
            """

    @Test("First replicas are advised only if they land apart from their masters, and the plan adds them")
    func firstReplicas() throws {
        let scratch = try Scratch()
        let file = try scratch.write("cluster.yaml", Self.alone)
        let folder = scratch.url.appending(path: "fix").path
        let text = try advise(file, "--replications", "4", "--patch", folder)
        #expect(text.contains("Add a replica for each master (add-replica)"))
        #expect(text.contains("This works only if the scheduler puts no new pod on its master's worker"))
        let plan = try RolloutPlan(inFolder: folder)
        #expect(plan.servers.filter(\.isNew).map(\.name) == ["r-3", "r-4", "r-5"])
        #expect(plan.steps.contains(.awaitStart(server: "r-3")) && plan.steps.contains(.separateReplicas))
        let patch = try String(contentsOfFile: "\(folder)/patches/statefulset-r.yaml", encoding: .utf8)
        #expect(patch.contains("replicas: 6") && plan.steps.contains(.scale(workload: "statefulset/r", replicas: 6)))
    }

    @Test("Pods that never joined the cluster don't count as replicas, and the advice is to add them")
    func neverAdded() throws {
        let scratch = try Scratch()
        let grown = (3..<6).map { number in
            """
            ---
            kind: Pod
            metadata: {name: r-\(number), labels: {app: r}}
            spec: {nodeName: n\(number - 3), containers: [{name: redis, image: "redis:7.0"}]}
            status: {phase: Running, podIP: 10.0.0.\(number + 1)}

            """
        }
        let manifest = Self.alone.replacing("replicas: 3", with: "replicas: 6") + "\n" + grown.joined()
        let lines = ["0-5460", "5461-10922", "10923-16383"].enumerated().map { number, slots in
            String(repeating: "\(number + 1)", count: 40)
                + " 10.0.0.\(number + 1):6379@16379 master - 0 0 \(number + 1) connected \(slots)\n"
        }
        let text = try advise(
            try scratch.write("cluster.yaml", manifest), try scratch.write("nodes.txt", lines.joined()),
            "--replications", "2")
        #expect(text.contains("1. Make r-3, r-4 and r-5 eligible replicas for failover ("), "\(text)")
        #expect(text.contains("n0 r-0 2 left, 2 needed: yes r-0 only manually"), "\(text)")
        #expect(
            text.contains("add-node \"$(kubectl get pod r-3 ") && !text.contains("kubectl scale"))
    }

    /// The proposal of first replicas for three masters, each in its own StatefulSet and on its own worker.
    private func firstReplicasOfSets(hasAffinity: Bool, _ edit: (String) -> String = { $0 }) throws -> [String: Any] {
        let objects = (0..<3).map { number in
            """
            kind: Node
            metadata: {name: n\(number), labels: {kubernetes.io/hostname: n\(number)}}
            status: {allocatable: {cpu: "8", memory: 32Gi, pods: "110"}}
            ---
            kind: Pod
            metadata: {name: s\(number)-0, labels: {app: r, set: s\(number)}}
            spec: {nodeName: n\(number), containers: [{name: redis, image: "redis:7.0"}]}
            status: {phase: Running, podIP: 10.0.0.\(number + 1)}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: s\(number)}
            spec:
              replicas: 1
              selector: {matchLabels: {app: r, set: s\(number)}}
              template:
                metadata: {labels: {app: r, set: s\(number)}}
                spec:
                  containers: [{name: redis, image: "redis:7.0", args: [--cluster-enabled, "yes"]}]
                  affinity:
                    podAntiAffinity:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        - weight: 100
                          podAffinityTerm:
                            labelSelector: {matchLabels: {set: \(hasAffinity ? "s\(number)" : "none")}}
                            topologyKey: kubernetes.io/hostname
            """
        }
        let scratch = try Scratch()
        let file = try scratch.write("cluster.yaml", edit(objects.joined(separator: "\n---\n")))
        let answer = try Tool.run("advise", file, "--replications", "1", "-o", "json").object()
        let proposals = try #require(answer["proposals"] as? [[String: Any]])
        return try #require(proposals.first { $0["kind"] as? String == "anotherReplica" })
    }

    @Test("A worker that is cordoned already is not uncordoned by the advice")
    func cordonStays() throws {
        let spare = "kind: Node\nmetadata: {name: n3}\nstatus: {allocatable: {cpu: 8, memory: 32Gi, pods: 110}}\n---\n"
        let grown = try firstReplicasOfSets(hasAffinity: false) {
            spare + $0.replacing("hostname: n0}}\n", with: "hostname: n0}}\nspec: {unschedulable: true}\n")
        }
        let lines = try #require(grown["apply"] as? [String])
        #expect(lines.filter { $0.contains("uncordon") } == ["kubectl uncordon n1", "kubectl uncordon n2"])
    }

    @Test(
        "A new pod replicates its StatefulSet's master, and affinity or a cordon keeps the two apart",
        arguments: [true, false])
    func replicasOfOwnSet(hasAffinity: Bool) throws {
        let grown = try firstReplicasOfSets(hasAffinity: hasAffinity)
        #expect(grown["dangerous"] as? [String] == [])
        let lines = try #require(grown["apply"] as? [String])
        let cordons = (0..<3).flatMap { ["kubectl cordon n\($0)", "kubectl uncordon n\($0)"] }
        #expect(lines.filter { $0.contains("cordon n") } == (hasAffinity ? [] : cordons))
        let joins = lines.filter { $0.contains("add-node") }
        #expect(joins.count == 3)
        for (number, line) in joins.enumerated() {
            #expect(line.contains("get pod s\(number)-1 ") && line.contains("$(kubectl exec s\(number)-0 "))
        }
    }
}
