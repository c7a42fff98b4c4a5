import RedisCluster
package import RedisText
package import SystemModel

/// Values in environment.yaml and `--set` that merely repeat CLUSTER NODES must not hide the current state that it
/// reports.
extension EnvironmentFile {
    /// Whether the given counts, if any, match a shape.
    package func hasSize(of shape: ClusterShape) -> Bool {
        (masters?.value ?? shape.masters) == shape.masters
            && replicasPerMaster.map { shape.masters * (1 + $0.value) == shape.nodes } ?? true
    }

    /// Whether it is clear that the file is not meant to describe the listed cluster.
    package func describesAnotherCluster(than listing: ClusterListing) -> Bool {
        if isResized { return true }
        if let written = created?.writtenIDs { return !listing.members.contains { written.contains($0.id.text) } }
        return masters.map { $0.value != listing.shape.masters } ?? false
    }

    /// The file without its description of bare processes, if that describes the listed cluster, as `--starter` writes
    /// it. A different size, or different pairings of the same masters, describe another cluster and are kept.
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
                written.indices.contains(number) ? listed.firstIndex(of: written[number]) ?? number : number
            }
        }
        return file
    }
}
