package import SavedText

/// Replaces each RedisCluster and ValkeyCluster among the manifests by the objects that its operator would create.
///
/// If the manifests already have those objects, they stay as long as the resource is the one that was dumped with
/// them. A resource without `status`, or with the annotation `rehearse/patched`, replaces their templates instead.
package struct OperatorExpansion {
    package private(set) var documents: [YAMLNode]
    /// One resource per cluster. A changed resource wins over a dumped one.
    package private(set) var resources: [OperatorResource] = []
    private let notes: ManifestNotes

    private static let workloadKinds: [String] = ["StatefulSet", "Deployment"]

    package init(_ inputDocuments: [YAMLNode], _ notes: ManifestNotes) {
        documents = inputDocuments
        self.notes = notes
        let declaredResources = inputDocuments.flatMap(Self.objects).compactMap(OperatorResource.init)
        guard !declaredResources.isEmpty else { return }
        documents = inputDocuments.flatMap(Self.objects).filter { OperatorResource($0) == nil }
        for resource in declaredResources { addOrReplace(resource) }
        for index in resources.indices {
            let installation = OperatorInstallation(resources[index].kind, of: resources[index].node, among: documents)
            resources[index].restrict(to: installation.release, notes)
            resources[index].hasDerivedPods = !documents.filter(Self.isWorkload).contains(where: resources[index].owns)
            expand(resources[index])
        }
    }

    /// The objects of a document. Items of a typed list, such as a PodList, get their kind.
    private static func objects(of document: YAMLNode) -> [YAMLNode] {
        if let elements = document.elements, elements.contains(where: { $0["kind"] != nil }) { return elements }
        guard let kind = document["kind"]?.text, kind.hasSuffix("List"), let items = document["items"]?.elements else {
            return [document]
        }
        guard kind != "List" else { return items }
        return items.map { item in
            guard item["kind"] == nil else { return item }
            let itemKind = String(kind.dropLast("List".count))
            return item.setting(["kind"], to: YAMLDraft.text(itemKind).node(at: item.location))
        }
    }

    /// Adds a resource, or lets it replace the dumped version of itself.
    private mutating func addOrReplace(_ resource: OperatorResource) {
        guard let index = resources.firstIndex(where: resource.isSame) else { return resources.append(resource) }
        let first = resources[index]
        if first.isApplied {
            resources[index] = resource
        } else if !resource.isApplied, !first.node.hasSameContent(as: resource.node) {
            notes.log.error(
                at: resource.node.location, "\(resource.kind.rawValue) \(resource.name) is defined twice",
                "a cluster can have only one, and \(first.node.location.fileAndLine) also defines it",
                instead: "delete one of the two")
        }
    }

    /// Generates the resource's objects, unless the input has running workloads that already reflect its spec.
    private mutating func expand(_ resource: OperatorResource) {
        let running = documents.filter(resource.owns)
        let workloads = running.filter(Self.isWorkload)
        let name = "\(resource.kind.rawValue) \(YAMLNode.shortened(resource.name))"
        if resource.isApplied, !workloads.isEmpty {
            notes.assume(
                resource.reference,
                "its running objects are read, not its spec; to try a changed spec, delete its status",
                at: resource.node.location)
        } else {
            let errorCountBefore = notes.log.errors.count
            let generated = generate(resource, running: running)
            guard notes.log.errors.count == errorCountBefore else { return }
            let subject = workloads.isEmpty ? "its pods" : "the templates of its running pods"
            notes.assume(
                resource.reference, "\(subject) are as \(resource.operatorVersion) creates them",
                at: resource.node.location)
            if !workloads.isEmpty, Self.podCount(workloads) < Self.podCount(generated) {
                notes.warn(
                    Diagnostic(
                        at: resource.node.location, "\(name) has more pods than are running",
                        "the additional pods are treated as down, because scaling is not simulated",
                        instead: "pass only the resource and the Nodes, without its running objects"))
            }
            replace(running, by: generated, of: resource)
        }
        if resource.kind == .redisCluster { addStartupConfiguration(of: resource, running: workloads) }
    }

    private func generate(_ resource: OperatorResource, running: [YAMLNode]) -> [YAMLNode] {
        guard let fields = ManifestFields(resource.node, resource.kind.rawValue, notes) else { return [] }
        fields.require("metadata", example: "{name: NAME}")
        _ = fields.child("metadata")?.name()
        fields.require("spec", example: resource.kind == .redisCluster ? "{clusterSize: 3}" : "{shards: 3}")
        let spec = fields.child("spec")
        fields.skip("apiVersion", "kind", "status")
        fields.finish()
        guard let spec else { return [] }
        defer { spec.finishResource() }
        switch resource.kind {
        case .redisCluster: return RedisClusterObjects(resource, spec, running: running).objects()
        case .valkeyCluster: return ValkeyClusterObjects(resource, spec, running: running).objects()
        }
    }

    /// Existing Services and claims are kept, since they hold addresses and bindings.
    private mutating func replace(_ running: [YAMLNode], by generated: [YAMLNode], of resource: OperatorResource) {
        let keptKinds = ["Service", "PersistentVolumeClaim"]
        let namespace = running.first?["metadata"]?["namespace"]
        let hasConfigMap = generated.contains { $0["kind"]?.text == "ConfigMap" }
        var replacedKinds = Self.workloadKinds + ["PodDisruptionBudget"]
        if hasConfigMap { replacedKinds.append("ConfigMap") }
        documents.removeAll { resource.owns($0) && replacedKinds.contains($0["kind"]?.text ?? "") }
        for var object in generated {
            func isSame(_ other: YAMLNode) -> Bool {
                other["kind"]?.text == object["kind"]?.text && resource.sharesNamespace(with: other)
                    && other["metadata"]?["name"]?.text == object["metadata"]?["name"]?.text
            }
            if keptKinds.contains(object["kind"]?.text ?? ""), documents.contains(where: isSame) { continue }
            if let old = running.first(where: isSame), Self.isWorkload(old) {
                rejectChangedClaims(in: object, running: old, of: resource)
                for path in Self.immutable { object = object.setting(path, to: old.value(at: path)) }
            }
            if let namespace { object = object.setting(["metadata", "namespace"], to: namespace) }
            documents.append(object)
        }
    }

    private func rejectChangedClaims(in set: YAMLNode, running: YAMLNode, of resource: OperatorResource) {
        func claims(_ set: YAMLNode) -> Set<String?> {
            Set((set["spec"]?["volumeClaimTemplates"]?.elements ?? []).map { $0["metadata"]?["name"]?.text })
        }
        guard claims(set) != claims(running) else { return }
        notes.log.error(
            at: resource.node.location,
            "\(resource.kind.rawValue) \(YAMLNode.shortened(resource.name)) changes the volumes of StatefulSet "
                + YAMLNode.shortened(set["metadata"]?["name"]?.text ?? ""),
            "the claim templates of a running StatefulSet can't be changed",
            instead: "pass the resource without its running objects")
    }

    /// Fields of a workload that an update can't change, and the labels that its selector must go on matching.
    private static let immutable: [[String]] = [
        ["metadata", "uid"], ["spec", "selector"], ["spec", "podManagementPolicy"], ["spec", "volumeClaimTemplates"],
        ["spec", "template", "metadata", "labels"],
    ]

    private mutating func addStartupConfiguration(of resource: OperatorResource, running: [YAMLNode]) {
        let maps = documents.filter { $0["kind"]?.text == "ConfigMap" && resource.sharesNamespace(with: $0) }
        let isGateStated: Bool = documents.contains { $0["spec"]?.mentions("\(RedisClusterStart.gate)=true") == true }
        for index in documents.indices where Self.isWorkload(documents[index]) && resource.owns(documents[index]) {
            guard var start = RedisClusterStart(resource, set: documents[index], running: running.first, maps: maps)
            else { continue }
            start.isGateStated = isGateStated
            documents[index] = start.statefulSet
            documents.append(start.configMap)
            notes.add(start.notes)
        }
    }

    private static func isWorkload(_ object: YAMLNode) -> Bool { workloadKinds.contains(object["kind"]?.text ?? "") }

    private static func podCount(_ objects: [YAMLNode]) -> Int {
        objects.filter(isWorkload).reduce(0) { total, workload in
            let replicas = Int32(workload["spec"]?["replicas"]?.text ?? "") ?? 1
            return total + Int(replicas)
        }
    }
}
