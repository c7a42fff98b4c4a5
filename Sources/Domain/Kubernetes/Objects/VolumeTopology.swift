/// The nodes that can mount a volume provisioned by a class.
package enum VolumeTopology: Sendable, Equatable {
    case everywhere
    /// Only nodes in the zone of the node that it was provisioned for. The first of these labels on the node names it.
    case zone(labels: [String])
    case node

    /// The zone labels of nodes; the second is from releases before 1.17.
    private static let zones = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"]

    /// Drivers of the large clouds' zonal disks, each with its own zone label.
    private static let disks: [(driver: String, label: String?)] = [
        ("ebs.csi.aws.com", "topology.ebs.csi.aws.com/zone"), ("kubernetes.io/aws-ebs", nil),
        ("ebs.csi.eks.amazonaws.com", nil),
        ("pd.csi.storage.gke.io", "topology.gke.io/zone"), ("kubernetes.io/gce-pd", nil),
        ("disk.csi.azure.com", "topology.disk.csi.azure.com/zone"), ("kubernetes.io/azure-disk", nil),
        ("cinder.csi.openstack.org", "topology.cinder.csi.openstack.org/zone"), ("kubernetes.io/cinder", nil),
        ("diskplugin.csi.alibabacloud.com", "topology.diskplugin.csi.alibabacloud.com/zone"),
        ("blockvolume.csi.oraclecloud.com", nil), ("vpc.block.csi.ibm.io", nil),
    ]

    /// Directories and logical volumes that are local to one node.
    private static let local = [
        "rancher.io/local-path", "openebs.io/local", "local.csi.openebs.io", "zfs.csi.openebs.io", "topolvm.io",
        "topolvm.cybozu.com", "microk8s.io/hostpath", "hostpath.csi.k8s.io", "localdisk.csi.acstor.io",
        "directpv-min-io", "kubevirt.io.hostpath-provisioner",
    ]

    /// - Parameter parameters: the class's parameters, which may request regional disks.
    package init(provisioner: String, parameters: Labels = [:]) {
        if Self.local.contains(provisioner) || provisioner.contains("local-path") {
            self = .node
        } else if let disk = Self.disks.first(where: { $0.driver == provisioner }), !Self.isRegional(parameters) {
            self = .zone(labels: [disk.label].compactMap { $0 } + Self.zones)
        } else {
            self = .everywhere
        }
    }

    /// Google's `replication-type: regional-pd` and Azure's zone-redundant disks, such as `skuName: Premium_ZRS`.
    private static func isRegional(_ parameters: Labels) -> Bool {
        parameters.entries.contains { $0.value == "regional-pd" || $0.value.hasSuffix("_ZRS") }
    }

    /// The node affinity of a volume that was made for `node`; nil if every node can mount it, or if the node has no
    /// zone label.
    package func affinity(to node: KubernetesNode) -> [NodeSelectorTerm]? {
        switch self {
        case .everywhere: return nil
        case .node:
            return [
                NodeSelectorTerm(
                    matchFields: [LabelRequirement(key: "metadata.name", operator: .isIn, values: [node.name])])
            ]
        case .zone(let labels):
            guard let label = labels.first(where: { node.labels[$0] != nil }), let zone = node.labels[label] else {
                return nil
            }
            return [
                NodeSelectorTerm(matchExpressions: [LabelRequirement(key: label, operator: .isIn, values: [zone])])
            ]
        }
    }
}

extension VolumeTopology {
    /// A node in the zone chosen for a volume that is provisioned before its pod is scheduled. Zones are assigned round
    /// robin by claim ordinal, starting at a hash of the name (external-provisioner, topology.go,
    /// getPVCNameHashAndIndexOffset).
    func provisioningNode(of claim: String, among nodes: [KubernetesNode]) -> KubernetesNode? {
        guard self != .everywhere else { return nil }
        var domains: [(name: String, node: KubernetesNode)] = []
        for node in nodes {
            let requirement = affinity(to: node)?.first.flatMap { $0.matchExpressions.first ?? $0.matchFields.first }
            guard let name = requirement?.values.first, !domains.contains(where: { $0.name == name }) else { continue }
            domains.append((name, node))
        }
        guard !domains.isEmpty else { return nil }
        domains.sort { $0.name < $1.name }
        // For a StatefulSet's claim, such as `data-redis-2`, only `redis` is hashed, and 2 is the offset.
        let parts = claim.split(separator: "-", omittingEmptySubsequences: false)
        let ordinal = parts.count > 1 ? parts.last.flatMap { UInt32($0) } : nil
        let hashedName = ordinal == nil ? claim : String(parts[parts.count - 2])
        // FNV-1 of 32 bits.
        let hash = hashedName.utf8.reduce(2_166_136_261 as UInt32) { ($0 &* 16_777_619) ^ UInt32($1) }
        return domains[Int((hash &+ (ordinal ?? 0)) % UInt32(domains.count))].node
    }
}

extension PersistentVolume {
    /// Whether its affinity names this very node: by the node's name, its hostname, or a driver's label with either.
    package func isLocal(to node: KubernetesNode) -> Bool {
        guard let terms = nodeAffinity, !terms.isEmpty else { return false }
        let names = [node.name, node.labels["kubernetes.io/hostname"] ?? node.name]
        return terms.allSatisfy { term in
            (term.matchExpressions + term.matchFields).contains {
                $0.operator == .isIn && $0.values.allSatisfy(names.contains)
            }
        }
    }
}
