import Foundation
import Kubernetes
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile

/// Where users keep manifests, the files next to them, and sources that are not rendered yet.
struct ManifestFilesTests {
    private static let server =
        "command: [redis-server, --cluster-enabled, 'yes'], volumeMounts: [{name: data, mountPath: /data}]"

    /// The text of a small cluster, split before its StatefulSet.
    private func parts() throws -> (nodes: String, set: String) {
        let model = try SmallManifests.model(container: Self.server)
        let text = try String(contentsOfFile: "\(model.path)/kubernetes/all.yaml", encoding: .utf8)
        let start = try #require(text.range(of: "kind: StatefulSet"))
        return (String(text[..<start.lowerBound]), "apiVersion: apps/v1\n" + text[start.lowerBound...])
    }

    private func pods(_ model: ScratchModel) throws -> [String] {
        let deployment = try #require(try model.read().model.kubernetes)
        return deployment.roster.names
    }

    private static let names = (0..<6).map { "redis-\($0)" }

    @Test func subfoldersAndNames() throws {
        let (nodes, set) = try parts()
        let model = try ScratchModel()
        try model.write(nodes, to: "kubernetes/base/Nodes.YAML")
        try model.write(set, to: "kubernetes/apps/redis/statefulset")
        try model.write("a: [", to: "kubernetes/.git/config.yaml")
        try model.write("replicas: 3\nimage: {tag: 7}\n", to: "kubernetes/apps/values.yaml")
        try model.write("steps:\n - a: b: c\n", to: "kubernetes/apps/pipeline.yml")
        try model.write("# notes", to: "kubernetes/README.md")
        let files = FileManager.default
        try files.createSymbolicLink(atPath: "\(model.path)/kubernetes/apps/up", withDestinationPath: "..")
        try files.createSymbolicLink(atPath: "\(model.path)/kubernetes/z.yaml", withDestinationPath: "base/Nodes.YAML")
        #expect(try pods(model) == Self.names)
        let passed = try model.read().ignored.map(\.path).filter { $0.hasPrefix("file") }
        #expect(
            passed.sorted() == [
                "file kubernetes/README.md", "file kubernetes/apps/pipeline.yml", "file kubernetes/apps/values.yaml",
            ])
    }

    /// Without kubernetes/ and environment.yaml; and with the latter, as `check --starter` writes it.
    @Test func besideTheScenarios() throws {
        let (nodes, set) = try parts()
        let model = try ScratchModel()
        try model.write(nodes, to: "nodes.yaml")
        try model.write(set, to: "manifests/redis.yaml")
        try model.write("services: {redis: {image: redis}}\n", to: "docker-compose.yaml")
        #expect(try pods(model) == Self.names)
        try model.write("", to: "environment.yaml")
        #expect(try pods(model) == Self.names)
        try model.write(
            "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: x}\nspec: {redis: {statefulSet: redis}}\n",
            to: "environment.yaml")
        #expect(try pods(model) == Self.names)
    }

    @Test func charts() throws {
        let (nodes, set) = try parts()
        let model = try ScratchModel()
        try model.write(nodes, to: "kubernetes/nodes.yaml")
        let chart = "kubernetes/my chart"
        try model.write("apiVersion: v2\nname: redis-cluster\n", to: "\(chart)/Chart.yaml")
        try model.write("replicas: 6\n", to: "\(chart)/values.yaml")
        let template = set.replacingOccurrences(of: "replicas: 6", with: "replicas: {{ .Values.replicas }}")
        try model.write(template, to: "\(chart)/templates/redis.yaml")
        let error = try #require(try model.errors().first)
        #expect(error.hasPrefix("\(chart)/Chart.yaml:1:1: a Helm chart that is not rendered"))
        #expect(error.contains("rehearse --chart '\(chart)' -f VALUES.yaml"))
        // Helm's output is read, and the chart itself is skipped.
        try model.write(set, to: "kubernetes/redis-cluster.yaml")
        #expect(try pods(model) == Self.names)
        #expect(try model.read().ignored.contains { $0.path == "Helm chart \(chart)" })
    }

    @Test func templates() throws {
        let (nodes, set) = try parts()
        let model = try ScratchModel()
        try model.write(nodes, to: "kubernetes/nodes.yaml")
        for action in ["{{ .Values.replicas }}", "\"{{ .Values.replicas }}\""] {
            try model.write(
                set.replacingOccurrences(of: "replicas: 6", with: "replicas: \(action)"), to: "kubernetes/redis.yaml")
            let error = try #require(try model.errors().first)
            let column = action.hasPrefix("\"") ? 14 : 13
            #expect(error.hasPrefix("kubernetes/redis.yaml:5:\(column): a template that is not rendered"), "\(error)")
        }
    }

    @Test func kustomizations() throws {
        let (nodes, set) = try parts()
        let model = try ScratchModel()
        try model.write(nodes, to: "kubernetes/nodes.yaml")
        try model.write("resources: [redis.yaml]\nnamespace: default\n", to: "kubernetes/base/kustomization.yaml")
        try model.write(set, to: "kubernetes/base/redis.yaml")
        #expect(try model.errors().first?.contains("a kustomization that is not rendered") == true)
        let patch = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: redis}\nspec: {replicas: 8}\n"
        try model.write(patch, to: "kubernetes/prod/patch.yaml")
        try model.write(
            "resources: [../base]\npatches: [{path: patch.yaml}]\n", to: "kubernetes/prod/kustomization.yaml")
        #expect(
            try model.errors() == [
                "kubernetes/prod/kustomization.yaml:1:1: a kustomization that is not rendered: only kustomize can "
                    + "tell which objects it deploys; run kubectl kustomize kubernetes/prod | rehearse -"
            ])
        try model.write(set.replacingOccurrences(of: "replicas: 6", with: "replicas: 8"), to: "kubernetes/prod.yaml")
        #expect(try pods(model).count == 8)
    }

    @Test func operatorsObjects() throws {
        let (nodes, _) = try parts()
        let model = try ScratchModel()
        try model.write(nodes, to: "kubernetes/nodes.yaml")
        try model.write(
            "apiVersion: example.org/v1\nkind: RedisCluster\n"
                + "metadata: {name: cache, namespace: data}\nspec: {clusterSize: 3}\n", to: "kubernetes/redis.yaml")
        let error = try #require(try model.errors().first)
        #expect(error.hasPrefix("kubernetes/redis.yaml:1:1: RedisCluster without its servers"), "\(error)")
        #expect(error.contains("sts,deploy,pdb -n data -o yaml > kubernetes/cluster.yaml"))
    }
    /// The advice must not overwrite the file that needs the additional one.
    @Test func adviceForNamedFiles() throws {
        let model = try ScratchModel()
        try model.write(
            "apiVersion: example.org/v1\nkind: RedisCluster\n"
                + "metadata: {name: cache, namespace: data}\nspec: {clusterSize: 3}\n", to: "cluster.yaml")
        let error = #expect(throws: ModelError.self) { try ModelReader.read(["\(model.path)/cluster.yaml"]) }
        let text = "\(try #require(error?.diagnostics.first))"
        #expect(text.contains("-o yaml > \(model.path)/objects.yaml, and pass that file as well"), "\(text)")
    }
}
