import Foundation
import Rollouts
import Testing

@testable import ClusterAnswers
@testable import CommandTests

@Suite("The steps that the overview advises")
struct AdvisedStepTests {
    private func overview(_ arguments: String...) throws -> String {
        let result = try Tool.run(["overview"] + arguments + ["--quiet"])
        #expect(result.status == 0, "\(result.errors)")
        return result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// 36 placements are equally likely, and in two thirds of them some shard is on one worker.
    @Test("If the scheduler places the pods, the result covers all placements")
    func placements() throws {
        let model: String = "models/incidents/operator-pods"
        let cluster: ClusterOverview = try Tool.overview(model, "--runs", "2")
        #expect(cluster.workers?.map(\.survival) == [0.666667, 0.666667, 0.666667])
        #expect(cluster.fixes.first?.title.hasPrefix("Spread the pods evenly over the workers") == true)
        #expect(try Tool.run("place", model).prose.contains("with its own replica in 67 % of placements"))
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
        let text = try overview("models/two-hosts", "--set", "min-replicas-to-write=1", "--runs", "10", "-o", "wide")
        #expect(text.contains("if any host dies, all writes stop"))
        #expect(text.contains("refuses writes with too few replicas (min-replicas-to-write is 1)"))
        #expect(text.contains("min-replicas-to-write 0 instead of 1"))
    }

    @Test("The answer for bare processes speaks of no pod")
    func bareProcesses() throws {
        let text = try overview("models/two-hosts", "--runs", "20", "--set", "cluster-node-timeout=1000")
        #expect(text.contains("host a") && !text.contains("pod"), "\(text)")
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
        let text = try overview(file, "--runs", "4", "--patch", folder)
        #expect(text.contains("add-replica: Add a replica for each master"))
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
        let text = try overview(
            try scratch.write("cluster.yaml", manifest), try scratch.write("nodes.txt", lines.joined()),
            "--runs", "2", "-o", "wide")
        #expect(text.contains("[1] repair: Make r-3, r-4 and r-5 eligible replicas for failover."), "\(text)")
        #expect(text.contains("if any worker dies, all writes stop until you act"), "\(text)")
        #expect(
            text.contains("add-node \"$(kubectl get pod r-3 ") && !text.contains("kubectl scale"))
    }

    /// The commands that add first replicas for three masters, each in its own StatefulSet and on its own worker.
    private func firstReplicasOfSets(hasAffinity: Bool, _ edit: (String) -> String = { $0 }) throws -> [String] {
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
        let fix = try #require(try Tool.overview(file, "--runs", "1").fixes.first { $0.key == "add-replica" })
        #expect(fix.benefit?.hasPrefix("Without it, writes can stay stopped") == true)
        return fix.apply
    }

    @Test("A worker that is cordoned already is not uncordoned by the advice")
    func cordonStays() throws {
        let spare = "kind: Node\nmetadata: {name: n3}\nstatus: {allocatable: {cpu: 8, memory: 32Gi, pods: 110}}\n---\n"
        let lines = try firstReplicasOfSets(hasAffinity: false) {
            spare + $0.replacing("hostname: n0}}\n", with: "hostname: n0}}\nspec: {unschedulable: true}\n")
        }
        #expect(lines.filter { $0.contains("uncordon") } == ["kubectl uncordon n1", "kubectl uncordon n2"])
    }

    @Test(
        "A new pod replicates its StatefulSet's master, and affinity or a cordon keeps the two apart",
        arguments: [true, false])
    func replicasOfOwnSet(hasAffinity: Bool) throws {
        let lines = try firstReplicasOfSets(hasAffinity: hasAffinity)
        let cordons = (0..<3).flatMap { ["kubectl cordon n\($0)", "kubectl uncordon n\($0)"] }
        #expect(lines.filter { $0.contains("cordon n") } == (hasAffinity ? [] : cordons))
        let joins = lines.filter { $0.contains("add-node") }
        #expect(joins.count == 3)
        for (number, line) in joins.enumerated() {
            #expect(line.contains("get pod s\(number)-1 ") && line.contains("$(kubectl exec s\(number)-0 "))
        }
    }
}
