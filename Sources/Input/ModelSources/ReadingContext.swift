package import Kubernetes
package import Manifests
import SavedText

/// Extra instructions for reading a model as one side of a comparison, as `diff` does. Both sides apply their own
/// manifests on top of the same dump of the live objects.
package struct ReadingContext: Sendable {
    /// The paths of the files and folders whose objects override those of the others.
    package var written: [String]
    /// Objects that are deleted from the dump.
    package var removed: [ObjectKey]
    /// The claims and volumes that the pods give up. They are left out even if the manifests still have them.
    package var retired: [ObjectKey]
    /// The workers to assume if the files have no Node objects, so that both models have the same.
    var workers: [KubernetesNode]

    /// The pods and CLUSTER NODES are left out, because an operator or a Job changes the shards.
    package var ignoresServers: Bool
    /// CLUSTER NODES may be from the middle of an outage, with slots of a master that no pod runs.
    package var allowsLostMasters: Bool = false

    package init(
        written: [String] = [], removed: [ObjectKey] = [], retired: [ObjectKey] = [], workers: [KubernetesNode] = [],
        ignoresServers: Bool = false
    ) {
        self.written = written
        self.removed = removed
        self.retired = retired
        self.workers = workers
        self.ignoresServers = ignoresServers
    }

    package static var none: ReadingContext { ReadingContext() }

    package static func assuming(_ workers: [KubernetesNode]) -> ReadingContext { ReadingContext(workers: workers) }

    /// Whether a location is in one of the `written` files. Nil if that is unknown; the object's fields then show
    /// whether it is live or written.
    func isWritten(_ location: InputLocation) -> Bool? {
        guard !written.isEmpty, let file = location.file else { return nil }
        return written.contains { path in
            file == path || file.hasPrefix(path.hasSuffix("/") ? path : path + "/")
        }
    }

    /// The files that both sides share may have manifests as well as a dump. Those manifests are applied first.
    func mergingSharedFiles(in documents: [YAMLNode]) -> [YAMLNode] {
        let shared = ManifestOverlay(documents.filter { isWritten($0.location) == false })
        if shared.replacements.isEmpty { return documents }
        return shared.documents + documents.filter { isWritten($0.location) != false }
    }

    /// The documents without the removed objects. The pods of a removed StatefulSet go with it.
    func removing(from documents: [YAMLNode]) -> [YAMLNode] {
        guard !removed.isEmpty || !retired.isEmpty || ignoresServers else { return documents }
        let objects = ListedObject.all(in: documents)
        let gone = objects.filter { object in
            if retired.contains(where: object.key.matches) { return true }
            guard isWritten(object.node.location) != true else { return false }
            if ignoresServers, object.key.kind == "Pod" { return true }
            var keys = [object.key]
            if object.key.kind == "Pod", let dash = object.key.name.lastIndex(of: "-") {
                keys.append(ObjectKey("StatefulSet", object.key.namespace, String(object.key.name[..<dash])))
            }
            return keys.contains { key in removed.contains(where: key.matches) }
        }
        return ListedObject.editing(documents, Dictionary(uniqueKeysWithValues: gone.map { ($0.position, nil) }))
    }

    /// The workers to assume for files without Node objects. Those of the other model replace the inferred ones if they
    /// are at least as many and have all their labels.
    package func workers(insteadOf inferred: [KubernetesNode]) -> [KubernetesNode] {
        let labels = inferred.flatMap(\.labels.entries).filter { $0.key != "kubernetes.io/hostname" }
        guard let first = inferred.first, workers.count >= inferred.count,
            labels.allSatisfy({ label in workers.contains { $0.labels[label.key] == label.value } })
        else { return inferred }
        return workers.map { worker in
            var worker = worker
            worker.allocatable = first.allocatable
            worker.allocatablePods = first.allocatablePods
            return worker
        }
    }
}
