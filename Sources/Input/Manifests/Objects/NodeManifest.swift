import FoundationEssentials
package import Kubernetes
import SavedText

/// Reads the manifest of a Kubernetes Node.
enum NodeManifest {
    static func read(_ object: ManifestFields) -> KubernetesNode {
        let metadata = Metadata(of: object)
        var node = KubernetesNode(name: metadata.name, labels: metadata.labels, annotations: metadata.annotations)
        node.avoidedOwners = avoidedOwners(metadata.annotations)
        if let spec = object.child("spec") {
            node.taints = spec.children("taints").compactMap(taint)
            node.unschedulable = spec.boolean("unschedulable")
            node.podCIDR = spec.text("podCIDR")
            node.providerID = spec.text("providerID")
            spec.finish()
        }
        let status = object.child("status")
        readResources(status, into: &node)
        node.images = (status?.children("images") ?? []).map { image in
            let nodeImage = NodeImage(
                names: image.texts("names"), sizeBytes: image.integer("sizeBytes", in: 0...Int.max) ?? 0)
            image.finish()
            return nodeImage
        }
        node.ready = isTrue("Ready", in: status) ?? true
        // The rest of nodeInfo is irrelevant and is not listed as ignored.
        let nodeInfo = status?.child("nodeInfo")
        node.kubeletVersion = nodeInfo.flatMap(kubeletVersion)
        node.kernelVersion = nodeInfo?.text("kernelVersion")
        node.runtimeVersion = nodeInfo?.text("containerRuntimeVersion")
        let addresses = status?.children("addresses") ?? []
        node.address = addresses.first { $0.text("type") == "InternalIP" }?.text("address")
        status?.finish()
        return node
    }

    /// The controllers whose pods avoid this worker in v1.17. Empty if the annotation can't be parsed, as upstream.
    private static func avoidedOwners(_ annotations: Labels) -> [AvoidedOwner] {
        let name = "scheduler.alpha.kubernetes.io/preferAvoidPods"
        guard let text = annotations[name],
            let avoided = try? JSONDecoder().decode(AvoidedPods.self, from: Data(text.utf8))
        else { return [] }
        return (avoided.preferAvoidPods ?? []).compactMap { entry in
            guard let controller = entry.podSignature?.podController else { return nil }
            return AvoidedOwner(kind: controller.kind ?? "", uid: controller.uid ?? "")
        }
    }

    /// The fields of the annotation that v1.17 reads (GetAvoidPodsFromNodeAnnotations).
    private struct AvoidedPods: Decodable {
        struct Entry: Decodable { var podSignature: Signature? }
        struct Signature: Decodable { var podController: Controller? }
        struct Controller: Decodable { var kind, uid: String? }

        var preferAvoidPods: [Entry]?
    }

    private static func kubeletVersion(_ fields: ManifestFields) -> String? {
        // The version is empty until the kubelet of a new Node has reported.
        guard let text = fields.text("kubeletVersion"), !text.isEmpty else { return nil }
        if KubernetesRelease(text) != nil { return text }
        fields.notes.log.error(
            at: fields.node["kubeletVersion"]?.location ?? fields.node.location,
            "the kubeletVersion \"\(YAMLNode.shortened(text))\"", "it is not a Kubernetes release",
            instead: "write one such as v1.29.3, or leave it out")
        return nil
    }

    private static func taint(_ fields: ManifestFields) -> Taint? {
        let key = fields.name("key")
        let value = fields.text("value") ?? ""
        let effect = fields.value("effect", Taint.Effect.self)
        fields.skip("timeAdded")
        fields.finish()
        return effect.map { Taint(key: key, value: value, effect: $0) }
    }

    /// The annotation that Rehearse adds to a Node whose manifest was saved without its status.
    fileprivate static let unmeasured = "rehearse/unmeasured"

    /// Reads `allocatable`, or `capacity` if a hand-written Node has only that.
    private static func readResources(
        _ status: ManifestFields?, into node: inout KubernetesNode
    ) {
        let allocatable = status?.child("allocatable")
        let capacity = status?.child("capacity")
        guard let resources = allocatable ?? capacity else {
            node.annotations[unmeasured] = "true"
            return
        }
        node.allocatable = Resources(
            cpuMilli: resources.quantity("cpu")?.milli ?? 0, memoryBytes: resources.quantity("memory")?.units ?? 0,
            others: resources.amounts())
        // 110 is the kubelet's default for maxPods.
        node.allocatablePods = resources.quantity("pods")?.units ?? 110
        resources.finish()
    }

    /// Whether a condition of the status is True; nil if it isn't listed.
    static func isTrue(_ type: String, in status: ManifestFields?) -> Bool? {
        var answer: Bool?
        for condition in status?.children("conditions") ?? [] {
            let isTrue = condition.text("status") == "True"
            if condition.text("type") == type { answer = isTrue }
        }
        return answer
    }
}

extension KubernetesNode {
    /// True if its manifest does not give its capacity.
    package var isUnmeasured: Bool { annotations[NodeManifest.unmeasured] != nil }
}
