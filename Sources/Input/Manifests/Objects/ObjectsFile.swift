import InputFields
package import Kubernetes
package import SavedText

/// A standalone file of Kubernetes objects, such as the output of `kubectl get nodes,pods -o yaml`.
package enum ObjectsFile {
    /// The name of a file in messages. The path `-` is standard input.
    package static func displayName(_ path: String) -> String { path == "-" ? SourceFile.standardInput : path }

    /// The objects of all documents and lists in the file, and any warnings. The path `-` is standard input.
    package static func read(
        _ path: String
    ) throws(ModelError) -> (objects: ClusterObjects, warnings: [Diagnostic]) {
        let log = DiagnosticLog()
        let notes = ManifestNotes(log: log)
        var manifests = ManifestSet(notes: notes)
        do {
            for document in try YAMLReader.manifests(of: InputFiles().read(named: path)) { manifests.add(document) }
        } catch {
            log.add(error)
        }
        for node in manifests.objects.nodes where node.isUnmeasured {
            log.error(
                at: manifests.source("Node", "default", node.name)?.node.location ?? .start(of: displayName(path)),
                "node \(node.name) has no status.allocatable", "without cpu and memory no pod fits on it",
                instead: "add status: {allocatable: {cpu: \"2\", memory: 4Gi, pods: \"110\"}}")
        }
        if !log.errors.isEmpty { manifests.remarks.warnings.forEach(log.add) }
        try log.throwIfFailed()
        return (manifests.objects, manifests.remarks.warnings)
    }
}
