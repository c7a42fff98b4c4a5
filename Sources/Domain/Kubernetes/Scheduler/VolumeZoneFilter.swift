/// Restricts volumes with a zone or region label to the nodes in that zone or region.
///
/// v1.17 (predicates.go, NewVolumeZonePredicate) supports only the older label names. The current release
/// (volumezone/volume_zone.go) also matches a volume's older label against a node's newer one.
enum VolumeZoneFilter {
    private static let older = ["failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region"]
    private static let newer = ["topology.kubernetes.io/zone", "topology.kubernetes.io/region"]

    static func reasons(for claims: VolumeFilter.Claims, on node: KubernetesNode, version: KubernetesVersion)
        -> [String]
    {
        guard !claims.volumeLabels.isEmpty else { return [] }
        let keys = version == .v117 ? older : older + newer
        // A node without any such label accepts every volume.
        guard keys.contains(where: { node.labels[$0] != nil }) else { return [] }
        let isElsewhere = claims.volumeLabels.contains { labels in
            keys.contains { key in
                guard let zones = labels[key].flatMap(zones) else { return false }
                return !zones.contains(zone(of: node, key, version) ?? "")
            }
        }
        return isElsewhere ? ["node(s) had no available volume zone"] : []
    }

    private static func zone(of node: KubernetesNode, _ key: String, _ version: KubernetesVersion) -> String? {
        if let zone = node.labels[key] { return zone }
        guard version == .current, let index = older.firstIndex(of: key) else { return nil }
        return node.labels[newer[index]]
    }

    /// The zones or regions in a volume's label, which are joined by `__`; nil if one is empty, since such a label is
    /// ignored.
    private static func zones(_ label: String) -> [String]? {
        let zones = label.split(separator: "__", omittingEmptySubsequences: false).map(String.init)
        return zones.contains("") ? nil : zones
    }
}
