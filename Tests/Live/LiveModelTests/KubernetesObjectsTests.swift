import Foundation
import TestSupport
import Testing

@testable import LiveModel

@Suite("Kubernetes objects in an import")
struct KubernetesObjectsTests {
    /// A fake kubectl, which has a reply for each kind and may not list volumes.
    ///
    /// - Parameter hidesMaps: whether it may not list ConfigMaps either, alone or with other kinds.
    private static func withKubectl(hidesMaps: Bool = false, _ body: (String) throws -> Void) throws {
        let url = FileManager.default.temporaryDirectory.appending(path: "rehearse-kubectl-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: url) }
        let pod = """
            {"kind": "StatefulSet", "metadata": {"name": "redis"}},
            {"kind": "Pod",
             "metadata": {"name": "redis-0", "namespace": "prod", "managedFields": [1],
                          "ownerReferences": [{"kind": "StatefulSet", "name": "redis"}],
                          "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "hunter2"}},
             "spec": {"nodeName": "n1", "volumes": [{"name": "c", "configMap": {"name": "conf"}}],
                      "containers": [{"name": "redis", "command": ["redis-server", "--requirepass", "hunter2"],
                                      "env": [{"name": "REDIS_PASSWORD", "value": "hunter2"}]}]},
             "status": {"podIP": "10.1.0.7"}}
            """
        let conf = #"cluster-enabled yes\nmasterauth hunter2\nuser app on >hunter2 ~*"#
        let maps = """
            {"kind": "ConfigMap", "metadata": {"name": "conf"}, "data": {"redis.conf": "\(conf)"}},
            {"kind": "ConfigMap", "metadata": {"name": "other"}, "data": {"x": "y"}}
            """
        let list = #"printf '%s' '{"items":[\#(maps)]}'"#
        let script = """
            #!/bin/sh
            case "$*" in
              *--request-timeout*) exit 1 ;;
              "get pods"*) printf '%s' '{"items":[\(pod)]}' ;;
              *configmaps*) \(hidesMaps ? "echo 'Error: forbidden' >&2; exit 1" : list) ;;
              *persistentvolumes[,\\ ]*) echo 'Error: forbidden' >&2; exit 1 ;;
              *) echo '{"items":[]}' ;;
            esac
            """
        let path = url.path + "/kubectl"
        try writeScript(script, to: path)
        try body(path)
    }

    @Test("Passwords and unused ConfigMaps are omitted, and kinds that kubectl may not list are reported")
    func reading() throws {
        try Self.withKubectl { kubectl in
            let objects = try KubernetesObjects.read(selector: "app=redis", namespace: "prod", kubectl: kubectl)
            let text = try #require(objects.text(members: [], password: nil))
            #expect(!text.contains("hunter2") && text.contains("cluster-enabled yes"))
            #expect(text.contains("masterauth replaced-by-rehearse"))
            #expect(!text.contains("\"other\"") && !text.contains("managedFields"))
            #expect(objects.addresses == ["10.1.0.7"])
            #expect(objects.problems.count == 1 && objects.problems[0].contains("will not include persistentvolumes"))
        }
    }

    @Test("One kind that may not be listed hides no other")
    func hiddenKind() throws {
        try Self.withKubectl(hidesMaps: true) { kubectl in
            let objects = try KubernetesObjects.read(selector: "app=redis", namespace: "prod", kubectl: kubectl)
            #expect(objects.addresses == ["10.1.0.7"])
            #expect(objects.text(members: [], password: nil)?.contains("ConfigMap\"") == false)
            #expect(objects.problems.map { $0.contains("will not include configmaps") } == [true, false])
        }
    }

    @Test("A new import replaces an earlier import's pods, but not the user's manifests")
    func folders() throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "rehearse-import-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        let names = ["environment.yaml", KubernetesObjects.fileName, KubernetesObjects.listingName]
        let files = names.map { LiveModel.File(name: $0, text: "old\n") }
        try ModelFolder(path, replaces: false).write(files)
        try ModelFolder(path, replaces: true).write([LiveModel.File(name: "environment.yaml", text: "new\n")])
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: path).sorted() == [".imported", "environment.yaml"])
        try ModelFolder(path, replaces: true).write(files)
        for name in names {
            let mode = try FileManager.default.attributesOfItem(atPath: "\(path)/\(name)")[.posixPermissions] as? Int
            #expect(mode == 0o600, "\(name)")
        }
        try Data().write(to: URL(filePath: "\(path)/kubernetes/mine.yaml"))
        try ModelFolder(path, replaces: true).write(files)
        #expect(FileManager.default.fileExists(atPath: "\(path)/kubernetes/mine.yaml"))
        try FileManager.default.removeItem(atPath: "\(path)/\(ImportRecord.fileName)")
        #expect(throws: ModelFolder.Failure.self) { try ModelFolder(path, replaces: true) }
    }
}
