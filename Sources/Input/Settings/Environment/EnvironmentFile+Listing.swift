import RedisCluster
package import RedisText
package import SystemModel

/// Reconciles environment.yaml and `--set` with CLUSTER NODES (the listing). If both describe the same cluster, the
/// listing wins, because it shows the current roles and health.
extension EnvironmentFile {
    /// Whether the given counts, if any, match a shape.
    package func hasSize(of shape: ClusterShape) -> Bool {
        if let masters, masters.value != shape.masters { return false }
        guard let replicasPerMaster else { return true }
        return shape.masters * (1 + replicasPerMaster.value) == shape.nodes
    }

    /// Whether it is clear that the file is not meant to describe the listed cluster.
    package func describesAnotherCluster(than listing: ClusterListing) -> Bool {
        if isResized { return true }
        if let written = created?.writtenIDs { return !listing.members.contains { written.contains($0.id.text) } }
        return masters.map { $0.value != listing.shape.masters } ?? false
    }

    /// The file without its size and roles if they describe the listed cluster, as in a file that `--starter` wrote.
    /// They are kept if the size or the node IDs differ, or if the same masters have other replicas.
    package func yielding(to listing: ClusterListing?) -> EnvironmentFile {
        guard let listing, hasSize(of: listing.shape) else { return self }
        let listed = listing.members.map(\.id.text)
        let written = created?.writtenIDs
        if let written, written.sorted() != listed.sorted() { return self }
        let hasOtherRoles = written.map { $0 != listed } ?? false
        if let follows, follows.masters != listing.shape.pairing, !hasOtherRoles { return self }
        var file = self
        file.masters = nil
        file.replicasPerMaster = nil
        file.follows = nil
        guard let written else { return file }
        file.created = nil
        file.hostsFollowNodeIDs = true
        // Masters are numbered first, so a failover changes the numbers.
        for host in hosts.indices {
            file.hosts[host].processes = hosts[host].processes?.map { number in
                guard written.indices.contains(number) else { return number }
                return listed.firstIndex(of: written[number]) ?? number
            }
        }
        return file
    }
}
