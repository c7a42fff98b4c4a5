import Foundation
import Rollouts
import Testing

@testable import CommandTests

@Suite("The folder of --patch")
struct PatchFolderTests {
    /// The objects after the one Node.
    private static func manifests(_ directives: [String] = []) -> String {
        ClusterDump(workers: 1, directives: directives, hasPods: false).text.split(separator: "---\n").dropFirst()
            .joined(separator: "---\n")
    }

    /// A release of a chart, in the namespace shop. Bitnami's chart is recognised by the variable REDIS_NODES.
    private static func release(_ directives: [String] = [], isKnown: Bool) -> String {
        let marks = "labels: {helm.sh/chart: cache-1.2.3}, annotations: {meta.helm.sh/release-name: carts}"
        let variables = isKnown ? "\n          env: [{name: REDIS_NODES, value: a b c d e f}]" : ""
        return manifests(directives)
            .replacing("metadata: {name: redis}", with: "metadata: {name: redis, namespace: shop, uid: a, \(marks)}")
            .replacing("metadata: {name: conf}", with: "metadata: {name: conf, namespace: shop, uid: b}")
            .replacing("image: redis:7.2", with: "image: redis:7.2" + variables)
    }

    private static let hook = "delete-master --replications 12 --patch fix >/dev/null"
    private static let noFailover = "cluster-replica-no-failover yes"

    private func run(_ lines: String, files: [String: String]) throws -> Tool.Result {
        let scratch = try Scratch()
        for (name, text) in files { try scratch.write(name, text) }
        return try Tool.shell("rehearse() { \"$REHEARSE\" \"$@\"; }\n\(lines)", in: scratch.url)
    }

    private func plan(_ command: String, files: [String: String]) throws -> RolloutPlan {
        let result = try run("\(command) \(Self.hook); cat fix/rehearse.plan", files: files)
        return try JSONDecoder().decode(RolloutPlan.self, from: Data(result.output.utf8))
    }

    // MARK: The plan of a patch

    @Test("A file with a Secret is patched, and not applied whole")
    func secrets() throws {
        let secret = "---\nkind: Secret\nmetadata: {name: redis}\nstringData: {password: CHANGE-ME}\n"
        let files = ["all.yaml": Self.manifests() + secret]
        let change = try #require(try plan("rehearse run all.yaml", files: files).change)
        #expect(change.manifests == [] && change.patches.map(\.file) == ["patches/statefulset-redis.yaml"])
        let copies = try run("rehearse run all.yaml \(Self.hook); grep -rl CHANGE-ME fix", files: files)
        #expect(copies.output == "fix/all.yaml\n")
    }

    @Test("For manifests that kustomize places, the plan has their namespace, and applies no whole file")
    func kustomizedManifests() throws {
        let files = [
            "base/all.yaml": Self.manifests(), "base/kustomization.yaml": "namespace: a\nresources: [all.yaml]",
        ]
        let plan = try plan("rehearse run base", files: files)
        #expect(plan.kubernetes?.namespace == "a" && plan.change?.manifests == [])
    }

    @Test("A kustomize component finds its object whether or not the chart renders a namespace")
    func component() throws {
        let result = try run(
            "rehearse run dump.yaml \(Self.hook); cat fix/kustomize/kustomization.yaml fix/README.md",
            files: ["dump.yaml": Self.release(isKnown: false)])
        #expect(result.output.contains("target: {kind: StatefulSet, name: redis}\n"), "\(result)")
        #expect(result.output.contains("kustomize/helm.sh upgrade carts") && !result.output.contains("--patch-file"))
    }

    @Test("A chart that was rendered without a release name gets no fix with a made-up name")
    func unknownRelease() throws {
        let rendered = Self.release(isKnown: true).replacing(
            ", annotations: {meta.helm.sh/release-name: carts}", with: ""
        )
        .replacing(/, uid: [ab]/, with: "").replacing(
            "{name: redis, namespace", with: "{name: release-name-redis, namespace")
        let result = try run("rehearse run all.yaml \(Self.hook); ! test -e fix", files: ["all.yaml": rendered])
        #expect(result.status == 0 && result.errors.contains("--release NAME"), "\(result)")
    }

    @Test("The plan has the release, version, namespace and context that were read")
    func helmArguments() throws {
        let plan = try plan(
            "REHEARSE_KUBE_CONTEXT=prod rehearse run dump.yaml", files: ["dump.yaml": Self.release(isKnown: true)])
        #expect(
            plan.change?.release == .init(name: "carts", chart: nil, version: "1.2.3", valuesFiles: ["values.yaml"]))
        #expect(plan.kubernetes?.namespace == "shop" && plan.kubernetes?.context == "prod")
    }

    @Test("A probe that takes its password from a variable is patched, and not left to a person")
    func probeWithVariable() throws {
        let probe =
            #"readinessProbe: {exec: {command: [sh, -c, 'redis-cli -a "$REDIS_PASSWORD" --no-auth-warning ping']}}"#
        let dump = ClusterDump().text.replacing(
            "          image: redis:7.2", with: "          image: redis:7.2\n          \(probe)")
        let result = try run(
            "rehearse dump.yaml nodes.txt --runs 2 --with probe --patch fix >/dev/null; cat fix/patches/stateful*",
            files: ["dump.yaml": dump, "nodes.txt": ClusterDump.roles()])
        #expect(result.output.contains("# rehearse-sync-probe v1") && result.output.contains("--no-auth-warning ping"))
    }

    @Test("The rejoin hook is recognised without its marker and with other comments, but not with another version")
    func hookVersions() throws {
        let result = try run(
            """
            rehearse dump.yaml nodes.txt --runs 2 --goal restart-all:5min --patch fix >/dev/null 2>&1
            for edit in '/# rehearse-rejoin/d' 's/# Meet the/# Find the/' 's/rejoin v1/rejoin v9/'; do
                rm -rf edited; cp -R fix edited; sed -i "$edit" edited/patches/statefulset-redis.yaml
                rehearse dump.yaml nodes.txt edited --runs 2 --no-advice -o json | grep -q 'Run CLUSTER MEET'
                echo $?
            done
            """, files: ["dump.yaml": ClusterDump().text, "nodes.txt": ClusterDump.roles()])
        #expect(result.output == "1\n1\n0\n", "\(result)")
    }

    @Test("A password in the chart's redis.conf reaches no file of the patch")
    func passwords() throws {
        let lines = ["requirepass hunter2", "masterauth hunter2", "# ignore-warnings ARM64-COW-BUG", Self.noFailover]
        let result = try run(
            """
            rehearse run dump.yaml freeze-master --replications 12 --patch fix >/dev/null
            grep -rl hunter2 fix; grep -h no-failover fix/values.yaml
            """, files: ["dump.yaml": Self.release(lines, isKnown: true)])
        #expect(result.output == "    cluster-replica-no-failover no\n", "\(result)")
    }

    @Test(
        "Adding a worker is a manual step, and the answer names the folder", arguments: ["", "availability --years 10"])
    func newWorker(command: String) throws {
        let result = try run(
            """
            rehearse \(command) dump.yaml nodes.txt --replications 2 --patch fix | tr '\\n' ' '
            cat fix/rehearse.plan
            """, files: ["dump.yaml": ClusterDump(workers: 2).text, "nodes.txt": ClusterDump.roles()])
        #expect(result.prose.contains("The files are in fix.") && !result.prose.contains("--patch fix"))
        #expect(result.output.contains(#""text" : "add worker"#), "\(result)")
    }

    @Test("A hook that an operator would undo comes with a warning")
    func hookOfAnOperator() throws {
        let owner = "ownerReferences: [{apiVersion: example.com/v1, kind: Cache, name: carts, controller: true}]"
        let dump = ClusterDump(workers: 1).text.replacing("{name: redis}", with: "{name: redis, \(owner)}")
        let result = try run("rehearse dump.yaml --goal delete-master --runs 2 -o json", files: ["dump.yaml": dump])
        let warning: String =
            "# by hand: make this change in Cache carts, if it has a field for it; its operator would undo"
        #expect(result.output.contains(warning), "\(result)")
    }

    // MARK: Reading a cluster with its patch

    @Test("A patch with only settings is refused over another cluster")
    func otherCluster() throws {
        let hidden = "args: [--cluster-enabled, 'yes', --cluster-replica-no-failover, 'yes', --masterauth, hunter2]"
        let dump = Self.release(isKnown: false).replacing("command: [redis-server, /conf/redis.conf]", with: hidden)
        let result = try run(
            """
            rehearse run dump.yaml freeze-master --replications 12 --patch fix >/dev/null 2>&1; LC_ALL=C ls fix
            for input in dump renamed moved; do rehearse check $input.yaml fix >/dev/null; echo $?; done
            """,
            files: [
                "dump.yaml": dump, "renamed.yaml": dump.replacing("{name: redis, ", with: "{name: other, "),
                "moved.yaml": dump.replacing("namespace: shop", with: "namespace: test"),
            ])
        #expect(result.output == "README.md\nrehearse.patch\nrehearse.plan\n0\n1\n1\n", "\(result)")
        #expect(result.errors.contains("a patch for another cluster: the input has no server redis-0"))
        #expect(result.errors.contains("it was made for namespace shop, and the servers are in test"))
    }

    /// Runs `check` on a copy of Tests/Fixtures/OldPatch, whose folder `fix` is from the first release of the format.
    private func checkOldPatch(after change: String) throws -> Tool.Result {
        try run(
            """
            cp -R "\(Tool.package.path)/Tests/Fixtures/OldPatch/." .; \(change)
            rehearse check dump.yaml nodes.txt fix --fail-on problem -o wide
            """, files: [:])
    }

    @Test("A released patch folder still opens, with its worker, roles, setting and hook")
    func releasedFormat() throws {
        let result = try checkOldPatch(after: ":")
        #expect(result.status == 0, "\(result)")
        for words in ["node/node4", "cluster-replica-no-failover no", "CLUSTER FAILOVER to a replica"] {
            #expect(result.output.contains(words), "\(result)")
        }
    }

    @Test("diff applies a patch to the old side, including its new workers")
    func difference() throws {
        let result = try run(
            """
            cd "\(Tool.package.path)/Tests/Fixtures/OldPatch"
            rehearse diff dump.yaml fix --on nodes.txt --replications 2 --quiet
            """, files: [:])
        #expect(result.status == 0 && result.output.contains("better"), "\(result)")
        #expect(!result.output.contains("days"), "\(result)")
    }

    @Test(
        "A damaged patch folder is refused, and not read in part",
        arguments: [
            ("sed -i 's/^settings: .*/settings: none/' fix/rehearse.patch", "a list is needed"),
            ("echo 'values: values.yaml' >>fix/rehearse.patch", "a patch without its values.yaml"),
            ("rm -r fix/patches", "fix/patches/"),
        ])
    func damaged(change: String, words: String) throws {
        let result = try checkOldPatch(after: change)
        #expect(result.status == 1 && result.errors.contains(words), "\(result)")
    }
}

extension RolloutPlan {
    init(inFolder folder: String) throws {
        self = try JSONDecoder().decode(Self.self, from: Data(contentsOf: URL(filePath: "\(folder)/\(Self.fileName)")))
    }
}
