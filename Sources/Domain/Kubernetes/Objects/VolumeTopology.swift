/// The nodes that can mount a volume provisioned by a class.
package enum VolumeTopology: Sendable, Equatable {
    case everywhere
    /// Only nodes in the volume's zone. A node's zone is the value of the first of `labels` that the node has.
    case zone(labels: [String])
    /// Only the node on which the volume was provisioned.
    case node

    /// The zone labels of nodes; the second is from releases before 1.17.
    private static let standardZoneLabels = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"]

    /// The drivers of zonal cloud disks. `label` is the driver's own zone label; nil if it uses the standard ones.
    private static let zonalDrivers: [(driver: String, label: String?)] = [
        ("ebs.csi.aws.com", "topology.ebs.csi.aws.com/zone"), ("kubernetes.io/aws-ebs", nil),
        ("ebs.csi.eks.amazonaws.com", nil),
        ("pd.csi.storage.gke.io", "topology.gke.io/zone"), ("kubernetes.io/gce-pd", nil),
        ("disk.csi.azure.com", "topology.disk.csi.azure.com/zone"), ("kubernetes.io/azure-disk", nil),
        ("cinder.csi.openstack.org", "topology.cinder.csi.openstack.org/zone"), ("kubernetes.io/cinder", nil),
        ("diskplugin.csi.alibabacloud.com", "topology.diskplugin.csi.alibabacloud.com/zone"),
        ("blockvolume.csi.oraclecloud.com", nil), ("vpc.block.csi.ibm.io", nil),
    ]

    /// Directories and logical volumes that are local to one node.
    private static let nodeLocalProvisioners = [
        "rancher.io/local-path", "openebs.io/local", "local.csi.openebs.io", "zfs.csi.openebs.io", "topolvm.io",
        "topolvm.cybozu.com", "microk8s.io/hostpath", "hostpath.csi.k8s.io", "localdisk.csi.acstor.io",
        "directpv-min-io", "kubevirt.io.hostpath-provisioner",
    ]

    /// - Parameter parameters: the class's parameters, which may request regional disks.
    package init(provisioner: String, parameters: Labels = [:]) {
        if Self.nodeLocalProvisioners.contains(provisioner) || provisioner.contains("local-path") {
            self = .node
        } else if let disk = Self.zonalDrivers.first(where: { $0.driver == provisioner }), !Self.isRegional(parameters)
        {
            self = .zone(labels: [disk.label].compactMap { $0 } + Self.standardZoneLabels)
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
        // One representative node for each zone, or every node for node-local volumes.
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
        let offset: UInt32 = ordinal ?? 0
        let domainIndex = Int((hash &+ offset) % UInt32(domains.count))
        return domains[domainIndex].node
    }
}

extension PersistentVolume {
    /// Whether the volume is pinned to `node`: every term of its affinity requires the node's name or hostname.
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
