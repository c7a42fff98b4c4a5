package import Kubernetes
package import Manifests
import SavedText

/// Facts about a model's files that only a comparison of two models knows.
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

    /// Nil if the object's own fields decide.
    func isWritten(_ location: InputLocation) -> Bool? {
        guard !written.isEmpty, let file = location.file else { return nil }
        return written.contains { path in
            file == path || file.hasPrefix(path.hasSuffix("/") ? path : path + "/")
        }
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

    /// The workers of the other model, if they are at least as many and have all the labels of these.
    package func workers(insteadOf own: [KubernetesNode]) -> [KubernetesNode] {
        let labels = own.flatMap(\.labels.entries).filter { $0.key != "kubernetes.io/hostname" }
        guard let first = own.first, workers.count >= own.count,
            labels.allSatisfy({ label in workers.contains { $0.labels[label.key] == label.value } })
        else { return own }
        return workers.map { worker in
            var worker = worker
            worker.allocatable = first.allocatable
            worker.allocatablePods = first.allocatablePods
            return worker
        }
    }
}
