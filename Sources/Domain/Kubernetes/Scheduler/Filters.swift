/// kube-scheduler's default filters for one pod. Each returns its reasons for rejecting a node, or none.
///
/// v1.17 orders them by predicates.Ordering and reports one reason per node; the current release orders them as its
/// default plugins and reports every reason of the first filter that fails.
struct Filters {
    let pod: Pod
    let version: KubernetesVersion
    private let snapshot: ClusterSnapshot
    private let request: Resources
    private let affinity: InterPodAffinityFilter
    private let spread: TopologySpreadFilter?
    /// Another pod uses a claim that only one pod may use.
    private let isClaimTaken: Bool
    private let claims: VolumeFilter.Claims
    private let hostPorts: [HostPort]

    init(pod: Pod, snapshot: ClusterSnapshot, version: KubernetesVersion) {
        self.pod = pod
        self.version = version
        self.snapshot = snapshot
        request = pod.spec.requests(version)
        affinity = InterPodAffinityFilter(pod: pod, snapshot: snapshot, version: version)
        // The gate EvenPodsSpread is alpha and off in v1.17: the field has no effect there.
        spread = version == .v117 ? nil : TopologySpreadFilter(pod: pod, snapshot: snapshot)
        isClaimTaken = VolumeFilter.isClaimTaken(of: pod, snapshot)
        claims = VolumeFilter.Claims(of: pod, in: snapshot.objects)
        hostPorts = HostPort.all(of: pod.spec, version)
    }

    /// The result of every filter for one node, in the version's order. Empty reasons mean that the filter passes.
    func verdicts(on node: NodeSnapshot) -> [FilterVerdict] {
        switch version {
        case .v117:
            [
                FilterVerdict(name: "NodeUnschedulable", reasons: unschedulable(node)),
                FilterVerdict(name: "NodeResourcesFit", reasons: Array(insufficientResources(node).prefix(1))),
                FilterVerdict(name: "NodePorts", reasons: ports(node)),
                FilterVerdict(name: "NodeAffinity", reasons: nodeAffinity(node)),
                FilterVerdict(name: "TaintToleration", reasons: taints(node)),
                FilterVerdict(name: "VolumeBinding", reasons: volumes(node)),
                FilterVerdict(name: "VolumeZone", reasons: volumeZone(node)),
                FilterVerdict(name: "InterPodAffinity", reasons: affinity.reasons(on: node)),
            ]
        case .current:
            [
                FilterVerdict(name: "NodeUnschedulable", reasons: unschedulable(node)),
                FilterVerdict(name: "TaintToleration", reasons: taints(node)),
                FilterVerdict(name: "NodeAffinity", reasons: nodeAffinity(node)),
                FilterVerdict(name: "NodePorts", reasons: ports(node)),
                FilterVerdict(name: "NodeResourcesFit", reasons: insufficientResources(node)),
                FilterVerdict(name: "VolumeRestrictions", reasons: isClaimTaken ? [VolumeFilter.takenReason] : []),
                FilterVerdict(name: "VolumeBinding", reasons: volumes(node)),
                FilterVerdict(name: "VolumeZone", reasons: volumeZone(node)),
                FilterVerdict(name: "PodTopologySpread", reasons: spread?.reasons(on: node) ?? []),
                FilterVerdict(name: "InterPodAffinity", reasons: affinity.reasons(on: node)),
            ]
        }
    }

    private func unschedulable(_ node: NodeSnapshot) -> [String] {
        Taints.isCordoned(node.node, for: pod.spec) ? ["node(s) were unschedulable"] : []
    }

    private func insufficientResources(_ node: NodeSnapshot) -> [String] {
        var reasons: [String] = []
        if node.pods.count + 1 > node.node.allocatablePods {
            reasons.append(version == .v117 ? "Insufficient pods" : "Too many pods")
        }
        let storage = ResourceAmounts.ephemeralStorage
        // A pod that requests nothing needs no further check. As upstream, an extended resource counts as requested
        // even with an amount of 0, but ephemeral storage does not.
        let requestsOtherResources = request.others.entries.contains { $0.value != 0 || $0.key != storage }
        if request.cpuMilli == 0, request.memoryBytes == 0, !requestsOtherResources { return reasons }
        let allocatable = node.node.allocatable
        let used = node.requested
        if exceeds(request.cpuMilli, allocatable.cpuMilli &- used.cpuMilli) { reasons.append("Insufficient cpu") }
        if exceeds(request.memoryBytes, allocatable.memoryBytes &- used.memoryBytes) {
            reasons.append("Insufficient memory")
        }
        if request.others.isEmpty, used.others.isEmpty { return reasons }
        // Ephemeral storage comes first; upstream iterates over the rest in Go map order.
        let names = [storage] + request.others.entries.map(\.key).filter { $0 != storage }
        for name in names {
            let free = (allocatable.others[name] ?? 0) &- (used.others[name] ?? 0)
            if exceeds(request.others[name] ?? 0, free) { reasons.append("Insufficient \(name)") }
        }
        return reasons
    }

    /// v1.17 also rejects a node that is overcommitted in a resource that the pod does not request.
    private func exceeds(_ request: Int, _ free: Int) -> Bool {
        request > free && (request > 0 || version == .v117)
    }

    private func ports(_ node: NodeSnapshot) -> [String] {
        guard !hostPorts.isEmpty else { return [] }
        let used = node.pods.flatMap { HostPort.all(of: $0.spec, version) }
        let conflict = used.contains { port in hostPorts.contains { $0.conflicts(with: port) } }
        return conflict ? ["node(s) didn't have free ports for the requested pod ports"] : []
    }

    private func nodeAffinity(_ node: NodeSnapshot) -> [String] {
        if RequiredNodeAffinity.admits(node.node, pod.spec) { return [] }
        switch version {
        case .v117: return ["node(s) didn't match node selector"]
        case .current: return ["node(s) didn't match Pod's node affinity/selector"]
        }
    }

    private func taints(_ node: NodeSnapshot) -> [String] {
        guard let taint = Taints.firstUntolerated(of: node.node, by: pod.spec) else { return [] }
        switch version {
        case .v117: return ["node(s) had taints that the pod didn't tolerate"]
        case .current: return ["node(s) had untolerated taint {\(taint.key): \(taint.value)}"]
        }
    }

    private func volumes(_ node: NodeSnapshot) -> [String] {
        VolumeFilter.reasons(for: claims, on: node.node, in: snapshot.objects, version: version)
    }

    private func volumeZone(_ node: NodeSnapshot) -> [String] {
        VolumeZoneFilter.reasons(for: claims, on: node.node, version: version)
    }
}

/// A host port that a container reserves.
struct HostPort {
    let address: String
    let number: Int
    let `protocol`: String

    /// Current releases support sidecars, whose ports stay reserved too.
    static func all(of spec: PodSpec, _ version: KubernetesVersion) -> [HostPort] {
        let sidecars = version == .current ? spec.initContainers.filter(\.isSidecar) : []
        return (spec.containers + sidecars).flatMap(\.ports).compactMap { port in
            let hostPort = port.hostPort ?? (spec.hostNetwork ? port.containerPort : nil)
            guard let hostPort, hostPort > 0 else { return nil }
            return HostPort(address: port.hostIP, number: hostPort, protocol: port.protocol)
        }
    }

    /// The wildcard address collides with every address.
    func conflicts(with other: HostPort) -> Bool {
        let sameAddress = address == other.address || address == "0.0.0.0" || other.address == "0.0.0.0"
        return sameAddress && number == other.number && `protocol` == other.protocol
    }
}

/// `nodeSelector` and required node affinity: both must admit the node.
enum RequiredNodeAffinity {
    static func admits(_ node: KubernetesNode, _ spec: PodSpec) -> Bool {
        guard LabelSelector(matchLabels: spec.nodeSelector).matches(node.labels) else { return false }
        guard let terms = spec.affinity.node.required else { return true }
        return terms.contains { $0.matches(node) }
    }

    /// The only nodes that the pod can use, if every term lists nodes by `metadata.name`, as for a DaemonSet. Nil if
    /// some term has no such list; empty if the lists contradict each other (nodeaffinity's PreFilter).
    static func nodeNames(_ spec: PodSpec) -> [String]? {
        guard let terms = spec.affinity.node.required, !terms.isEmpty else { return nil }
        var names: [String] = []
        for term in terms {
            let fields = term.matchFields.filter { $0.key == "metadata.name" && $0.operator == .isIn }
            guard let first = fields.first else { return nil }
            // Requirements within a term intersect, and terms add up.
            names += first.values.filter { name in fields.allSatisfy { $0.values.contains(name) } }
        }
        return names
    }
}

extension KubernetesNode {
    /// Whether its labels and taints allow such a pod, whatever else runs on it.
    package func admits(_ spec: PodSpec) -> Bool {
        RequiredNodeAffinity.admits(self, spec) && Taints.firstUntolerated(of: self, by: spec) == nil
    }
}

enum Taints {
    /// The first taint that keeps new pods away (NoSchedule or NoExecute) and that the pod does not tolerate.
    static func firstUntolerated(of node: KubernetesNode, by spec: PodSpec) -> Taint? {
        node.taints.first { taint in
            taint.effect != .preferNoSchedule && !spec.tolerations.contains { $0.tolerates(taint) }
        }
    }

    /// Kubernetes gives every cordoned node a taint, which the node's list of taints may not show.
    static func isCordoned(_ node: KubernetesNode, for spec: PodSpec) -> Bool {
        let cordon = Taint(key: "node.kubernetes.io/unschedulable", effect: .noSchedule)
        return node.unschedulable && !spec.tolerations.contains { $0.tolerates(cordon) }
    }
}
