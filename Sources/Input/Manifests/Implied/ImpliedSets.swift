package import Kubernetes
package import SavedText

/// Infers the workloads of server pods, if a listing has only the pods or an operator creates them without a
/// StatefulSet. The pods contain everything that matters.
package struct ImpliedSets {
    package struct Implied {
        package var set: StatefulSet
        /// The equivalent manifest, for fields that the typed objects don't carry.
        package var node: YAMLNode
        /// The owner for which there is no object, such as `StatefulSet redis`.
        package var owner: String
    }

    package private(set) var sets: [Implied] = []

    /// Labels that differ from pod to pod.
    private static let perPodLabels = [
        "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index", "controller-revision-hash",
        "pod-template-hash",
    ]

    /// - Parameter isServer: whether a Pod manifest runs a cluster server.
    package init(_ manifests: ManifestSet, where isServer: (ManifestSet.Source) -> Bool) {
        let nodes = Dictionary(
            manifests.sources.filter { $0.kind == "Pod" && isServer($0) }.map {
                ("\($0.namespace)/\($0.name)", $0.node)
            }
        ) { first, _ in first }
        var groups: [(workload: String, namespace: String, owner: OwnerReference, pods: [Pod])] = []
        for pod in manifests.objects.pods where !pod.isFinished && nodes["\(pod.namespace)/\(pod.name)"] != nil {
            guard let owner = pod.controller else { continue }
            // A Deployment's ReplicaSet is named DEPLOYMENT-HASH.
            let isReplicaSet = owner.kind == "ReplicaSet" && pod.labels["pod-template-hash"] != nil
            let workload =
                isReplicaSet ? owner.name.split(separator: "-").dropLast().joined(separator: "-") : owner.name
            if let index = groups.firstIndex(where: { ($0.workload, $0.namespace) == (workload, pod.namespace) }) {
                groups[index].pods.append(pod)
            } else {
                groups.append((workload, pod.namespace, owner, [pod]))
            }
        }
        for group in groups {
            let first = group.pods[0]
            guard let node = nodes["\(first.namespace)/\(first.name)"] else { continue }
            var set = StatefulSet(namespace: group.namespace, name: group.workload)
            let labels = first.labels.entries.filter { !Self.perPodLabels.contains($0.key) }
            set.template.labels = Labels(labels.map { (key: $0.key, value: $0.value) })
            set.selector.matchLabels = set.template.labels
            set.template.spec = first.spec
            set.serviceName = first.spec.subdomain ?? ""
            if ["ReplicaSet", "ReplicationController"].contains(group.owner.kind) {
                set.controller = .deployment
                set.podManagementPolicy = .parallel
                set.replicas = group.pods.count { !$0.isTerminating }
            } else {
                let ordinals = group.pods.compactMap { set.ordinal(ofPod: $0.name) }
                guard let last = ordinals.max(), last < WorkloadManifest.replicaLimit else { continue }
                set.replicas = last + 1
                Self.restoreClaims(of: first, in: &set, manifests.objects)
            }
            sets.append(
                Implied(set: set, node: Self.manifest(of: node), owner: "\(group.owner.kind) \(group.workload)"))
        }
    }

    /// A claim that is named after a volume and the pod was created from a template.
    private static func restoreClaims(of pod: Pod, in set: inout StatefulSet, _ objects: ClusterObjects) {
        for volume in pod.spec.volumes {
            guard case .claim(let name) = volume.source, name == "\(volume.name)-\(pod.name)" else { continue }
            var template =
                objects.persistentVolumeClaims.first { $0.name == name && $0.namespace == pod.namespace }
                ?? PersistentVolumeClaim(name: name, requestBytes: 0, accessModes: [.readWriteOnce])
            template.name = volume.name
            template.uid = nil
            template.volumeName = nil
            template.phase = .pending
            template.selectedNode = nil
            set.volumeClaimTemplates.append(template)
            set.template.spec.volumes.removeAll { $0.name == volume.name }
        }
    }

    /// Converts the Pod to the template of a workload.
    private static func manifest(of pod: YAMLNode) -> YAMLNode {
        func mapping(_ entries: [(String, YAMLNode)]) -> YAMLNode {
            YAMLNode(
                content: .mapping(
                    entries.map { key, value in YAMLNode.Entry(key: key, keyLocation: value.location, value: value) }),
                location: pod.location)
        }
        let parts = ["metadata", "spec"].compactMap { key in pod[key].map { (key, $0) } }
        return mapping([("spec", mapping([("template", mapping(parts))]))])
    }
}
