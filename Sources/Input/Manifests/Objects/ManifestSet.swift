package import InputFields
package import Kubernetes
package import SavedText

/// All manifests of a model: the objects, their locations, and the ignored fields.
package struct ManifestSet {
    /// One object as written in a file, for fields that the typed objects don't carry.
    package struct Source {
        package var kind: String
        package var namespace: String
        package var name: String
        package var node: YAMLNode
    }

    package private(set) var objects = ClusterObjects()
    package private(set) var sources: [Source] = []
    package private(set) var operatorResources: [OperatorResource] = []
    /// The YAML of each object by `KIND/NAMESPACE/NAME`, to detect duplicates.
    private var nodesByKey: [String: YAMLNode] = [:]
    package let notes: ManifestNotes

    package init(notes: ManifestNotes) { self.notes = notes }

    package var remarks: Notes { notes.all }

    /// The remarks without the findings and doubts about the resources of other clusters than that of these sets.
    package func remarks(about sets: [StatefulSet]) -> Notes {
        let workloads: [YAMLNode] = sets.compactMap { source("StatefulSet", $0.namespace, $0.name)?.node }
        let own: [OperatorResource] = operatorResources.filter { workloads.contains(where: $0.owns) }
        let others = Set(operatorResources.map(\.reference)).subtracting(own.map(\.reference))
        var relevant: Notes = remarks
        relevant.findings.removeAll { others.contains($0.object) }
        relevant.unread.removeAll { others.contains($0.object) }
        return relevant
    }

    package func source(_ kind: String, _ namespace: String, _ name: String) -> Source? {
        sources.first { $0.kind == kind && $0.namespace == namespace && $0.name == name }
    }

    /// Adds a StatefulSet that represents another kind of workload, or that was inferred from its pods.
    package mutating func adopt(_ set: StatefulSet, _ node: YAMLNode) {
        objects.statefulSets.append(set)
        sources.append(Source(kind: "StatefulSet", namespace: set.namespace, name: set.name, node: node))
        guard set.controller == .deployment else { return }
        // Its selector is used for spreading its pods.
        objects.otherWorkloads.append(
            OtherWorkload(
                kind: .replicaSet, namespace: set.namespace, name: set.name, replicas: set.replicas,
                selector: set.selector))
        namePods(of: set)
    }

    /// A Deployment's pods get random names. This gives them stable names, in the order of their real ones.
    private mutating func namePods(of set: StatefulSet) {
        func isGone(_ pod: Pod) -> Bool { pod.isFinished || pod.isTerminating }
        let podIndices = objects.pods.indices.filter { set.ownsPod(objects.pods[$0]) }.sorted { left, right in
            let one = objects.pods[left]
            let other = objects.pods[right]
            // Live pods come first.
            return isGone(one) == isGone(other) ? one.name < other.name : isGone(other)
        }
        for (ordinal, index) in podIndices.prefix(set.replicas).enumerated() {
            let name = set.podName(ordinal: ordinal)
            if let source = source("Pod", set.namespace, objects.pods[index].name) {
                sources.append(Source(kind: "Pod", namespace: set.namespace, name: name, node: source.node))
            }
            objects.pods[index].name = name
        }
    }

    /// Moves objects that state no namespace into the namespace of their workloads' pods, and returns it. Returns nil,
    /// with no change, unless there is exactly one such namespace other than `default`.
    ///
    /// Manifests that are applied with `-n NAMESPACE` omit the namespace, while kubectl's listings include it. If both
    /// have the same object, the listed one is kept.
    package mutating func findNamespace() -> String? {
        let withoutNamespace = sources.filter { source in
            source.namespace == "default" && source.node["metadata"]?["namespace"] == nil
                && !["Node", "PersistentVolume", "StorageClass", "Namespace"].contains(source.kind)
        }
        let workloads = withoutNamespace.filter { ["StatefulSet", "Deployment"].contains($0.kind) }.map(\.name)
        let pods = objects.pods.filter { pod in
            pod.namespace != "default" && workloads.contains { pod.name.hasPrefix($0 + "-") }
        }
        guard let podNamespace = pods.first?.namespace, pods.allSatisfy({ $0.namespace == podNamespace }) else {
            return nil
        }
        let keysToMove = Set(withoutNamespace.map { "\($0.kind)/\($0.name)" })
        let keysAlreadyInNamespace = Set(
            sources.filter { $0.namespace == podNamespace }.map { "\($0.kind)/\($0.name)" })
        func fillNamespace<Object>(
            _ list: inout [Object], _ namespace: WritableKeyPath<Object, String>, _ name: (Object) -> String
        ) {
            list.removeAll { object in
                let name = name(object)
                return object[keyPath: namespace] == "default" && keysToMove.contains(name)
                    && keysAlreadyInNamespace.contains(name)
            }
            for index in list.indices where list[index][keyPath: namespace] == "default" {
                if keysToMove.contains(name(list[index])) { list[index][keyPath: namespace] = podNamespace }
            }
        }
        fillNamespace(&sources, \.namespace) { "\($0.kind)/\($0.name)" }
        fillNamespace(&objects.pods, \.namespace) { "Pod/\($0.name)" }
        fillNamespace(&objects.statefulSets, \.namespace) { "StatefulSet/\($0.name)" }
        fillNamespace(&objects.services, \.namespace) { "Service/\($0.name)" }
        fillNamespace(&objects.configMaps, \.namespace) { "ConfigMap/\($0.name)" }
        fillNamespace(&objects.persistentVolumeClaims, \.namespace) { "PersistentVolumeClaim/\($0.name)" }
        fillNamespace(&objects.podDisruptionBudgets, \.namespace) { "PodDisruptionBudget/\($0.name)" }
        fillNamespace(&objects.otherWorkloads, \.namespace) { "\($0.kind.rawValue)/\($0.name)" }
        return podNamespace
    }

    /// Adds a model's documents, with operators' custom resources expanded into their objects.
    package mutating func add(all documents: [YAMLNode], edits: InputEdits = InputEdits()) {
        let expansion = OperatorExpansion(documents, notes)
        operatorResources = expansion.resources
        // The workloads of an operator exist only now, so they have yet to get the edits.
        let expanded = expansion.resources.isEmpty ? expansion.documents : edits.applied(to: expansion.documents)
        for document in expanded { add(document) }
        keepNewestDefaultClass()
    }

    /// Of several default StorageClasses, Kubernetes uses the newest, and then the first by name
    /// (pkg/volume/util/storageclass.go, GetDefaultClass).
    private mutating func keepNewestDefaultClass() {
        let defaults = objects.storageClasses.filter(\.isDefault).map { storage in
            let node = sources.first { $0.kind == "StorageClass" && $0.name == storage.name }?.node
            // These times are in UTC, so they sort as text. A class without one has yet to be created.
            return (name: storage.name, created: node?["metadata"]?["creationTimestamp"]?.text ?? "9999")
        }
        let newest = defaults.min { one, other in
            one.created == other.created ? one.name < other.name : one.created > other.created
        }
        for index in objects.storageClasses.indices {
            objects.storageClasses[index].isDefault = objects.storageClasses[index].name == newest?.name
        }
    }

    /// Adds a document: an object, or a list of objects as kubectl prints it.
    mutating func add(_ document: YAMLNode) {
        if let elements = document.elements, !elements.isEmpty, elements.allSatisfy({ $0.entries != nil }) {
            // The output of `jq .items` is a bare list.
            for element in elements { addObject(element, kind: element["kind"]?.text) }
            return
        }
        guard document.entries != nil else {
            notes.log.error(
                at: document.location, "\(document.displayName) where an object is expected",
                "kubernetes/ holds manifests only",
                instead: "write a Kubernetes object, with apiVersion, kind and metadata")
            return
        }
        addObject(document, kind: document["kind"]?.text)
    }

    private mutating func addObject(_ written: YAMLNode, kind: String?) {
        let (node, kind) = ObjectConversions.object(written, kind: kind, notes)
        guard let kind, !kind.isEmpty else {
            if node["items"]?.elements != nil {
                return notes.log.error(
                    at: node.location, "a truncated listing", "kubectl prints kind: List as one of the last lines",
                    instead: "copy the whole output; the missing part may contain servers")
            }
            notes.log.error(
                at: node.location, "an object without a kind", "every Kubernetes object needs one",
                instead: "add kind: StatefulSet, Node, Service, ...")
            return
        }
        if node["apiVersion"]?.text?.hasPrefix("rehearse/") == true {
            notes.log.error(
                at: node.location, "a Rehearse file among the manifests",
                "kubernetes/ is for Kubernetes objects only", instead: "move it up, to environment.yaml or scenarios/")
            return
        }
        if kind.hasSuffix("List"), let items = node["items"] {
            addItems(items, kind: String(kind.dropLast("List".count)))
            return
        }
        if isIdenticalDuplicate(node, kind) { return }
        guard let fields = ManifestFields(node, kind, notes) else { return }
        fields.skip("apiVersion", "kind")
        guard let name = read(fields, kind: kind) else {
            // `NetworkPolicies` reads that kind from the documents, so it is not reported as ignored.
            if kind != "NetworkPolicy" { notes.ignore(kind: kind, at: node.location) }
            return
        }
        fields.finish()
        register(kind: kind, name: name, node)
    }

    /// Listings may overlap, so an identical duplicate is skipped.
    private func isIdenticalDuplicate(_ node: YAMLNode, _ kind: String) -> Bool {
        guard let metadata = node["metadata"], let name = metadata["name"]?.text else { return false }
        let namespace = metadata["namespace"]?.text ?? "default"
        return nodesByKey["\(kind)/\(namespace)/\(name)"]?.hasSameContent(as: node) ?? false
    }

    private mutating func addItems(_ items: YAMLNode, kind: String) {
        if items.isNull { return }
        guard let elements = items.elements else {
            notes.log.error(
                at: items.location, "items is \(items.displayName)", "a List holds its objects as a list",
                instead: "write each object after \"- \"")
            return
        }
        // Items of a plain List state their kind; items of a typed list (PodList) need not.
        for element in elements { addObject(element, kind: element["kind"]?.text ?? kind) }
    }

    /// Reads and stores one object; nil for a kind that the model doesn't know.
    private mutating func read(_ fields: ManifestFields, kind: String) -> (namespace: String, name: String)? {
        switch kind {
        case "Node": objects.nodes.append(NodeManifest.read(fields))
        case "Pod": objects.pods.append(PodManifest.read(fields))
        case "StatefulSet": objects.statefulSets.append(WorkloadManifest.statefulSet(fields))
        case "Service": objects.services.append(WorkloadManifest.service(fields))
        case "ConfigMap": objects.configMaps.append(WorkloadManifest.configMap(fields))
        case "PersistentVolume": objects.persistentVolumes.append(VolumeManifest.volume(fields))
        case "PersistentVolumeClaim": objects.persistentVolumeClaims.append(VolumeManifest.claim(fields))
        case "StorageClass": objects.storageClasses.append(VolumeManifest.storageClass(fields))
        case "PodDisruptionBudget": objects.podDisruptionBudgets.append(DisruptionBudgetManifest.read(fields))
        case "Namespace":
            let metadata = Metadata(of: fields)
            fields.skip("spec", "status")
            // Bundles of manifests often repeat the same Namespace.
            objects.namespaces.removeAll { $0.name == metadata.name }
            objects.namespaces.append(Namespace(name: metadata.name, labels: metadata.labels))
        case "ReplicaSet", "ReplicationController", "Deployment":
            guard let kind = OtherWorkload.Kind(rawValue: kind) else { return nil }
            objects.otherWorkloads.append(WorkloadManifest.other(fields, kind: kind))
        default: return nil
        }
        let metadata = fields.node["metadata"]
        return (metadata?["namespace"]?.text ?? "default", metadata?["name"]?.text ?? "")
    }

    private mutating func register(kind: String, name: (namespace: String, name: String), _ node: YAMLNode) {
        let source = Source(kind: kind, namespace: name.namespace, name: name.name, node: node)
        let key = "\(kind)/\(name.namespace)/\(name.name)"
        guard nodesByKey[key] == nil || kind == "Namespace" else {
            let first = self.source(kind, name.namespace, name.name)?.node.location
            let otherDefinition = first.map { ", and \($0.fileAndLine) also defines it" } ?? ""
            let isInOneFile: Bool = first?.file == node.location.file
            notes.log.error(
                at: node.location, "\(kind) \(name.name) is defined twice",
                "a cluster can have only one\(otherDefinition)",
                instead: isInOneFile ? "delete one of the two" : "name only the paths that you deploy, or delete one")
            return
        }
        nodesByKey[key] = node
        sources.append(source)
    }
}
