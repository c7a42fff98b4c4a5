/// Requested or available amounts of CPU, memory and other resources.
package struct Resources: Sendable, Equatable {
    /// Milli-cores.
    package var cpuMilli: Int
    /// Bytes.
    package var memoryBytes: Int
    /// Other resources by name, such as ephemeral storage or GPUs.
    package var others: ResourceAmounts

    package init(cpuMilli: Int = 0, memoryBytes: Int = 0, others: ResourceAmounts = [:]) {
        self.cpuMilli = cpuMilli
        self.memoryBytes = memoryBytes
        self.others = others
    }
}

package struct Taint: Sendable, Equatable {
    package enum Effect: String, Sendable, CaseIterable {
        case noSchedule = "NoSchedule"
        case preferNoSchedule = "PreferNoSchedule"
        case noExecute = "NoExecute"
    }

    package var key: String
    package var value: String
    package var effect: Effect

    package init(key: String, value: String = "", effect: Effect) {
        self.key = key
        self.value = value
        self.effect = effect
    }
}

/// An image that a node reports as present, under each of its names.
package struct NodeImage: Sendable, Equatable {
    package var names: [String]
    package var sizeBytes: Int

    package init(names: [String], sizeBytes: Int) {
        self.names = names
        self.sizeBytes = sizeBytes
    }
}

/// An entry of the annotation `scheduler.alpha.kubernetes.io/preferAvoidPods` (read by v1.17 only).
package struct AvoidedOwner: Sendable, Equatable {
    package var kind: String
    package var uid: String

    package init(kind: String, uid: String) {
        self.kind = kind
        self.uid = uid
    }
}

/// Attachable volumes on a node, as the alpha gate BalanceAttachedNodeVolumes of v1.17 counts them.
package struct AttachedVolumes: Sendable, Equatable {
    package var requested: Int
    package var allocatable: Int

    package init(requested: Int, allocatable: Int) {
        self.requested = requested
        self.allocatable = allocatable
    }
}

/// The fields of a Node object that scheduling and the node lifecycle use.
package struct KubernetesNode: Sendable, Equatable {
    package var name: String
    package var labels: Labels
    package var annotations: Labels
    package var taints: [Taint]
    /// `spec.unschedulable`: cordoned.
    package var unschedulable: Bool
    /// `spec.podCIDR`: the range of its pods' addresses.
    package var podCIDR: String?
    package var allocatable: Resources
    /// `spec.providerID`: the cloud instance, such as `aws:///eu-central-1a/i-0123`.
    package var providerID: String?
    /// The maximum number of pods on the node; kubelets default to 110.
    package var allocatablePods: Int
    package var images: [NodeImage]
    /// The Ready condition.
    package var ready: Bool
    package var avoidedOwners: [AvoidedOwner]
    package var attachedVolumes: AttachedVolumes?
    /// `status.addresses`, the one of type InternalIP.
    package var address: String?
    /// `status.nodeInfo.kubeletVersion`, such as `v1.29.3`; nil if absent.
    package var kubeletVersion: String? {
        didSet { release = kubeletVersion.flatMap { KubernetesRelease($0) } }
    }
    private(set) var release: KubernetesRelease?
    /// `status.nodeInfo.kernelVersion`, such as `5.4.0-42-generic`; nil if absent.
    package var kernelVersion: String?
    /// `status.nodeInfo.containerRuntimeVersion`, such as `containerd://1.6.20`; nil if absent.
    package var runtimeVersion: String?

    package init(
        name: String, labels: Labels = [:], annotations: Labels = [:], taints: [Taint] = [],
        unschedulable: Bool = false, podCIDR: String? = nil,
        allocatable: Resources = Resources(), allocatablePods: Int = 110, images: [NodeImage] = [], ready: Bool = true,
        avoidedOwners: [AvoidedOwner] = [], attachedVolumes: AttachedVolumes? = nil
    ) {
        self.name = name
        self.labels = labels
        self.annotations = annotations
        self.taints = taints
        self.unschedulable = unschedulable
        self.podCIDR = podCIDR
        self.allocatable = allocatable
        self.allocatablePods = allocatablePods
        self.images = images
        self.ready = ready
        self.avoidedOwners = avoidedOwners
        self.attachedVolumes = attachedVolumes
    }
}

extension KubernetesNode {
    /// The node's zone, from the current label or the deprecated beta label; nil if it has neither.
    package var zone: String? {
        labels["topology.kubernetes.io/zone"] ?? labels["failure-domain.beta.kubernetes.io/zone"]
    }

    /// Whether a cloud provider can tell if the machine still exists. Portable distributions write provider IDs of
    /// their own, which don't count.
    package var isCloudInstance: Bool {
        guard let scheme = providerID?.split(separator: ":").first else { return false }
        let nonCloudSchemes: [Substring] = ["kind", "k3s", "rke2", "k0s", "microk8s", "minikube"]
        return !nonCloudSchemes.contains(scheme)
    }

    /// Whether the node has one of kubeadm's control-plane roles, as a label or as a taint.
    package var isControlPlane: Bool {
        let roles = ["node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane"]
        return roles.contains { role in labels[role] != nil || taints.contains { $0.key == role } }
    }
}

extension KubernetesNode {
    /// The annotation on nodes that Rehearse makes up because the input has no Node object for them.
    package static let assumedMark = "rehearse/assumed"

    /// True if no Node object describes it: its capacity is only what its pods are assumed to need.
    package var isAssumed: Bool { annotations[Self.assumedMark] != nil }
}
