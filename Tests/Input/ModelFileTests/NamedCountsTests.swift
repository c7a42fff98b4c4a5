import DiscreteEvent
import Foundation
import Kubernetes
import RedisCluster
import SavedText
import Scenarios
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile
@testable import ModelSources

/// Explicitly named files take precedence, and a file is recognised by its content, wherever it is.
struct NamedCountsTests {
    private static let conf = "cluster-enabled yes\ncluster-node-timeout 7000\ndir /data\n"
    private static let mounted =
        "command: [redis-server, /conf/redis.conf], volumeMounts: [{name: c, mountPath: /conf}]"

    /// Six pods whose ConfigMap sets 7 s.
    private func model(_ arguments: String = "") throws -> ScratchModel {
        try SmallManifests.model(
            container: Self.mounted + arguments, pod: "volumes: [{name: c, configMap: {name: conf}}]",
            objects: [SmallManifests.configMap("conf", ("redis.conf", Self.conf))])
    }

    private func environment(_ rtt: String) -> String {
        "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: ours}\n"
            + "spec: {network: {betweenHosts: {constant: \(rtt), source: measured}}}\n"
    }

    private func first(_ paths: [String]) -> String? {
        do throws(ModelError) {
            _ = try ModelReader.read(paths)
            return nil
        } catch {
            return error.diagnostics.first?.what
        }
    }

    @Test func redisConfOverAConfigMap() throws {
        let model = try model()
        try model.write("cluster-enabled yes\ncluster-node-timeout 2000\n", to: "mine/valkey.conf")
        let manifests = "\(model.path)/kubernetes/all.yaml"
        #expect(try ModelReader.read([manifests]).model.conf.nodeTimeout == 7000)
        for files in [[manifests, "\(model.path)/mine/valkey.conf"], [model.path, "\(model.path)/mine/valkey.conf"]] {
            let loaded = try ModelReader.read(files)
            #expect(loaded.model.conf.nodeTimeout == 2000)
            #expect(loaded.assumed.contains { $0.text.contains("because it is on the command line") })
        }
    }

    /// A named file has precedence over the manifests, and the conflict is reported.
    @Test func namedFileOverOptions() throws {
        let model = try SmallManifests.model(
            container: "command: [redis-server, /conf/redis.conf, --cluster-node-timeout, \"3000\"]")
        try model.write("cluster-enabled yes\ncluster-node-timeout 2000\n", to: "a.conf")
        let loaded = try ModelReader.read(["\(model.path)/kubernetes/all.yaml", "\(model.path)/a.conf"])
        #expect(loaded.model.conf.nodeTimeout == 2000)
        #expect(loaded.warnings.contains { $0.what == "cluster-node-timeout 3000 is ignored" })
    }

    @Test func environmentsAndDemands() throws {
        let model = try model()
        try model.write(environment("3ms"), to: "environment.yaml")
        try model.write(environment("9ms"), to: "staging.yaml")
        let plain = try model.read()
        #expect(plain.model.environment.network.betweenHosts.mean == 3_000_000)
        #expect(plain.warnings.contains { $0.what == "a second environment, which is ignored" })
        let named = try ModelReader.read([model.path, "\(model.path)/staging.yaml"])
        #expect(named.model.environment.network.betweenHosts.mean == 9_000_000)
        #expect(!named.warnings.contains { $0.what.contains("is ignored") })
        let both = ["environment", "staging"].map { "\(model.path)/\($0).yaml" }
        #expect(first(["\(model.path)/kubernetes/all.yaml"] + both) == "a second environment")
    }

    /// Both next to the manifests' folder and inside it.
    @Test(arguments: ["", "kubernetes/"])
    func whatAFileIsItsTextTells(folder: String) throws {
        let model = try SmallManifests.model(container: "command: [redis-server, /etc/redis.conf]")
        try model.write(environment("9ms"), to: "\(folder)latencies.yaml")
        try model.write("cluster-enabled yes\ncluster-node-timeout 2000\n", to: "\(folder)7000.conf")
        let loaded = try model.read()
        #expect(loaded.model.environment.network.betweenHosts.mean == 9_000_000)
        #expect(loaded.model.conf.nodeTimeout == 2000)
    }

    /// Six servers on one host each have their own file, and all include a common one.
    @Test func filesOfOneCluster() throws {
        let model = try ScratchModel()
        for port in 7000..<7006 {
            try model.write("port \(port)\ndir /var/\(port)\ninclude common.conf\n", to: "\(port).conf")
        }
        try model.write("cluster-enabled yes\ncluster-node-timeout 2000\n", to: "common.conf")
        try model.write(ClusterListingTests.six.joined(separator: "\n"), to: "nodes.txt")
        #expect(try model.read().model.conf.nodeTimeout == 2000)
        let names = ["nodes.txt", "common.conf"] + (7000..<7006).map { "\($0).conf" }
        #expect(try ModelReader.read(names.map { "\(model.path)/\($0)" }).model.conf.nodeTimeout == 2000)
        try model.write("port 7005\ncluster-node-timeout 9000\n", to: "7005.conf")
        #expect(first([model.path]) == "a second redis.conf")
        #expect(first(names.map { "\(model.path)/\($0)" }) == "a second redis.conf")
    }

    /// `DIRECTORY/*` also names files that are not part of a model.
    @Test func allFilesOfADirectory() throws {
        let model = try model()
        try model.write(environment("9ms"), to: "latencies.yaml")
        try model.write("# Notes\n", to: "README.md")
        let all = ["README.md", "kubernetes", "latencies.yaml"].map { "\(model.path)/\($0)" }
        let loaded = try ModelReader.read(all)
        #expect(loaded.model.environment.network.betweenHosts.mean == 9_000_000)
        #expect(loaded.model.name == (try model.read()).model.name)
    }

    @Test func kustomizationsThatAreNamed() throws {
        let model = try model()
        try FileManager.default.moveItem(atPath: "\(model.path)/kubernetes", toPath: "\(model.path)/k")
        let header = "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n"
        try model.write(header + "resources: [all.yaml]\n", to: "k/kustomization.yaml")
        let files = ["all", "kustomization"].map { "\(model.path)/k/\($0).yaml" }
        #expect(first(files) == "a kustomization that is not rendered")
    }

    /// `<(kubectl get ... -o yaml)` is read once, and can be used repeatedly.
    @Test func pipes() throws {
        let model = try model()
        let text = try Data(contentsOf: URL(filePath: "\(model.path)/kubernetes/all.yaml"))
        let path = "\(model.path)/pipe"
        #expect(mkfifo(path, 0o600) == 0)
        let writer = Thread { try? text.write(to: URL(filePath: path)) }
        writer.start()
        let input = ModelInput([path])
        for _ in 0..<2 { #expect(try ModelReader.read(input).model.conf.nodeTimeout == 7000) }
    }

    /// Several Rehearse files in one text, as `cat` joins them.
    @Test func oneTextForAll() throws {
        let model = try model()
        let manifests = try String(contentsOfFile: "\(model.path)/kubernetes/all.yaml", encoding: .utf8)
        let scenario =
            "apiVersion: rehearse/v1\nkind: Scenario\nmetadata: {name: twice}\n"
            + "spec: {timeline: [{at: 0s, kill: {role: master, count: 2}}]}\n"
        let demand = "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: d}\nspec: {keys: 2000}\n"
        let text = [manifests, environment("9ms"), scenario, demand].joined(separator: "---\n")
        try model.write(text, to: "all-in-one.yaml")
        let loaded = try ModelReader.read(["\(model.path)/all-in-one.yaml"])
        #expect(loaded.model.environment.network.betweenHosts.mean == 9_000_000)
        #expect(loaded.firstScenario == "twice")
        #expect(try loaded.scenario(named: "twice").timeline.count == 1)
        #expect(loaded.demand?.keys.value == 2000)
        #expect(
            try ModelReader.read(["\(model.path)/all-in-one.yaml"], overrides: ["demand.keys=3000"]).demand?.keys.value
                == 3000)
    }
}
