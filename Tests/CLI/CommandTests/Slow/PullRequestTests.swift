import Foundation
import Testing

@testable import CommandTests

/// Six pods on six workers with a PodDisruptionBudget, and changes of their manifests.
@Suite("Manifests over a dump, and diff as a gate")
struct PullRequestTests {
    private static let budget = """
        ---
        kind: PodDisruptionBudget
        metadata: {name: redis}
        spec: {maxUnavailable: 1, selector: {matchLabels: {app: redis}}}

        """
    private static let apart = """
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis}}}

        """

    private static func objects(_ dump: ClusterDump) -> String {
        dump.text.replacing("      containers:\n", with: apart + "      containers:\n") + budget
    }

    /// The objects after the one Node.
    private static let main = objects(ClusterDump(workers: 1, hasPods: false)).split(separator: "---\n").dropFirst()
        .joined(separator: "---\n")

    private static func dump(workers: Int) -> String {
        objects(ClusterDump(workers: workers)).replacing(/metadata: \{name: (redis|conf)\}/) {
            "metadata: {name: \($0.1), resourceVersion: '7'}"
        }
    }

    private static let live = "--on dump.yaml --on nodes.txt"

    private static let scaled =
        "cp main.yaml new; echo '{resources: [main.yaml], replicas: [{name: redis, count: 3}]}' >new/kustomization.yaml"

    /// - Parameter before: shell lines that run first.
    private func run(_ arguments: String, pr: String, workers: Int = 6, more: String = "", before: String = "") throws
        -> Tool.Result
    {
        let scratch = try Scratch()
        try scratch.write("dump.yaml", Self.dump(workers: workers) + more)
        try scratch.write("nodes.txt", ClusterDump.roles())
        try scratch.write("main.yaml", Self.main)
        try scratch.write("pr.yaml", pr)
        let few = arguments.hasPrefix("check") ? "" : " --replications 1 --quiet"
        return try Tool.shell("\(before)\"$REHEARSE\" \(arguments)\(few)", in: scratch.url)
    }

    private func diff(_ pr: String, _ options: String = "") throws -> Tool.Result {
        try run("diff main.yaml pr.yaml \(Self.live) --fail-on worse \(options)", pr: pr)
    }

    // MARK: Manifests over a dump

    @Test("Written objects replace live ones, and two written copies stay an error")
    func overlay() throws {
        let pr = Self.main.replacing("timeout 5000", with: "timeout 7000")
        let result = try run("check dump.yaml nodes.txt pr.yaml", pr: pr)
        #expect(result.output.contains("cluster-node-timeout 7000") && result.output.contains("6 already placed"))
        #expect(
            result.errors.contains("replace configmap/conf, statefulset/redis, poddisruptionbudget/redis of the dump"))
        #expect(
            try run("check dump.yaml main.yaml pr.yaml", pr: pr).errors.contains("ConfigMap conf is defined twice"))
    }

    @Test("The servers' reported settings don't hide a changed configuration")
    func reportedSettings() throws {
        let reports = (0..<6).map { pod in
            "---\napiVersion: rehearse/v1\nkind: ServerReport\npod: redis-\(pod)\n"
                + "config: {cluster-node-timeout: '5000'}\n"
        }
        let pr = Self.main.replacing("timeout 5000", with: "timeout 7000")
        let result = try run("check dump.yaml nodes.txt pr.yaml", pr: pr, more: reports.joined())
        #expect(result.output.contains("cluster-node-timeout 7000"), "\(result)")
    }

    @Test(
        "Changing the number of pods keeps the three masters",
        arguments: [
            (7, 0, "3 masters with 4 replicas in total"), (5, 0, "3 masters with 2 replicas in total"),
            (2, 1, "its slots and their keys would be lost"),
        ])
    func scaling(replicas: Int, status: Int, words: String) throws {
        let pr = Self.main.replacing("replicas: 6", with: "replicas: \(replicas)")
        let result = try run("check dump.yaml nodes.txt pr.yaml", pr: pr, workers: 7)
        #expect(Int(result.status) == status && (result.output + result.errors).contains(words), "\(result)")
        #expect(!result.output.contains("not run"))
    }

    // MARK: diff

    @Test("A comment changes nothing")
    func comment() throws {
        let result = try diff("# reviewed\n" + Self.main)
        #expect(result.status == 0 && result.output.contains("**redis: nothing changes.**"), "\(result)")
    }

    @Test("A new image restarts the pods, and passes if any roles are safe")
    func image() throws {
        let result = try diff(Self.main.replacing("redis:7.2", with: "redis:7.2.7"))
        #expect(result.status == 0 && result.output.contains("restarts 6 pods, none moves"), "\(result)")
    }

    @Test("Without its PodDisruptionBudget and its anti-affinity a cluster is worse")
    func regression() throws {
        let result = try diff(Self.main.replacing(Self.budget, with: "").replacing(Self.apart, with: ""), "-o junit")
        #expect(result.status == 2)
        for words in ["no PodDisruptionBudget covers its pods", "may share a worker after their next restart"] {
            #expect(
                result.output.contains(/<failure message="new warning/) && result.output.contains(words), "\(result)")
        }
    }

    @Test("A pod that fits on no worker stops the rollout")
    func pending() throws {
        let large = "image: redis:7.2\n          resources: {requests: {memory: 9Gi}}"
        let result = try diff(Self.main.replacing("image: redis:7.2", with: large))
        #expect(result.status == 2 && result.output.contains("pod/redis-5: the rollout stops here"), "\(result)")
    }

    @Test("Without the old manifests, a PodDisruptionBudget that the new ones lack is undecided")
    func unknownDeletion() throws {
        let pr = Self.main.replacing(Self.budget, with: "")
        let result = try run("diff dump.yaml pr.yaml --on nodes.txt --fail-on worse", pr: pr)
        #expect(result.status == 3 && result.output.contains("poddisruptionbudget/redis is in the dump"), "\(result)")
    }

    @Test("Deleting the StatefulSet fails the gate")
    func deleted() throws {
        let result = try diff(Self.budget)
        #expect(result.status == 2 && result.output.hasPrefix("<!-- rehearse redis -->\n**redis: WORSE"), "\(result)")
    }

    @Test("Deleting the custom resource that owns the StatefulSet fails the gate")
    func deletedOwner() throws {
        let files = """
            owner='ownerReferences: [{apiVersion: example.com/v1, kind: Cache, name: carts, controller: true}]'
            sed -i "s|{name: redis, resourceVersion: '7'|&, $owner|" dump.yaml
            { echo '{apiVersion: example.com/v1, kind: Cache, metadata: {name: carts}}'; cat pr.yaml; } >main.yaml

            """
        let result = try run("diff main.yaml pr.yaml \(Self.live) --fail-on worse", pr: Self.budget, before: files)
        #expect(result.status == 2 && result.output.contains("the change deletes it"), "\(result)")
    }

    @Test(
        "A folder that yields no manifests never passes as the unchanged dump",
        arguments: [
            ("diff main.yaml new \(live) --fail-on worse", "", 2, "the change deletes it"),
            ("diff main.yaml new \(live) --fail-on worse", scaled, 69, "needs kubectl"),
            ("diff new new \(live) --fail-on worse", scaled, 69, "needs kubectl"),
            ("check new dump.yaml nodes.txt --fail-on problem", scaled, 69, "needs kubectl"),
            ("diff new new \(live)", "echo 'name: redis' > new/Chart.yaml", 69, "needs helm"),
            ("diff main.yaml new \(live)", "echo 'kind: [' > new/all.yaml", 1, "new/all.yaml:"),
        ])
    func folderWithoutManifests(arguments: String, files: String, status: Int, words: String) throws {
        let result = try run(arguments, pr: "", before: "mkdir new\n\(files)\nPATH=/nowhere\n")
        #expect(Int(result.status) == status && (result.output + result.errors).contains(words), "\(result)")
    }

    @Test(
        "A change that may alter an unknown configuration is undecided",
        arguments: [("env: [{name: MODE, value: b}]", 3), ("workingDir: /tmp", 0)])
    func unknownConfiguration(field: String, status: Int) throws {
        let hide = "sed -i 's|command: .*|command: [/start.sh]|' main.yaml pr.yaml\n"
        let pr = Self.main.replacing("image: redis:7.2", with: "image: redis:7.2\n          \(field)")
        let result = try run("diff main.yaml pr.yaml \(Self.live) --fail-on worse", pr: pr, before: hide)
        #expect(Int(result.status) == status, "\(result)")
        #expect(result.output.contains("configuration is unknown") == (status == 3))
    }

    // MARK: Other gates

    @Test("check fails at or above a given severity", arguments: [("problem", 0), ("warning", 2)])
    func checkGate(severity: String, status: Int) throws {
        let pr = Self.main.replacing("maxUnavailable: 1", with: "maxUnavailable: 3")
        let result = try run("check dump.yaml nodes.txt pr.yaml --fail-on \(severity) -o junit", pr: pr)
        #expect(Int(result.status) == status, "\(result)")
        #expect(result.output.contains("name=\"loose-budget\" time=\"0\"><failure") == (status == 2))
    }

    @Test(
        "check is undecided if the input may hide a problem",
        arguments: [
            ("dump.yaml nodes.txt pr.yaml", "sed -i 's|command: .*|command: [/start.sh]|' pr.yaml", "configuration"),
            ("dump.yaml", "", "whether each master has a replica"),
            (
                "nodes.txt", "sed -i 's/@16379/&,redis.shop.svc.cluster.local/' nodes.txt",
                "which servers share a worker"
            ),
            ("main.yaml --set cluster.replicas-per-master=1", "", nil),
        ] as [(String, String, String?)])
    func undecidedCheck(input: String, change: String, unknown: String?) throws {
        let result = try run("check \(input) --fail-on problem -o junit", pr: Self.main, before: change + "\n")
        #expect(result.status == (unknown == nil ? 0 : 3), "\(result)")
        #expect(result.output.contains("<error") == (unknown != nil))
        let reason = result.errors.split(separator: "\n").first { $0.hasPrefix("undecided: ") }
        #expect(unknown.map { reason?.contains($0) == true } ?? (reason == nil), "\(result)")
    }

    @Test("The gates of the overview and of availability are test results", arguments: ["", "availability --years 10"])
    func junit(command: String) throws {
        let line = "\(command) dump.yaml nodes.txt --no-advice -o junit"
        let result = try run("\(line) --fail-on freeze-master:1s", pr: "")
        #expect(result.status == 2 && result.output.contains("name=\"freeze-master\" time=\"0\"><failure"), "\(result)")
        #expect(try run(line, pr: "").status == 64)
    }
}
