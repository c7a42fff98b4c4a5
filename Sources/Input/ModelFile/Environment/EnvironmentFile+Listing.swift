import RedisCluster
import SavedText
import SystemModel

/// Values that environment.yaml and `--set` only repeat must not hide today's state in CLUSTER NODES.
extension EnvironmentFile {
    /// Whether the counts that are given, if any, are those of a shape.
    func hasSize(of shape: ClusterShape) -> Bool {
        (masters?.value ?? shape.masters) == shape.masters
            && replicasPerMaster.map { shape.masters * (1 + $0.value) == shape.nodes } ?? true
    }

    /// Whether it is clear that the file is not meant to describe the listed cluster.
    func describesAnotherCluster(than listing: ClusterListing) -> Bool {
        if isResized { return true }
        if let written = created?.writtenIDs { return !listing.members.contains { written.contains($0.id.text) } }
        return masters.map { $0.value != listing.shape.masters } ?? false
    }

    /// The file without its description of bare processes, if that is of the listed cluster, as `--starter` writes it.
    /// Another size, or other pairs of the same masters, ask about another cluster, and stay.
    func yielding(to listing: ClusterListing?) -> EnvironmentFile {
        guard let listing, hasSize(of: listing.shape) else { return self }
        let listed = listing.members.map(\.id.text)
        let written = created?.writtenIDs
        if let written, written.sorted() != listed.sorted() { return self }
        let hasOtherRoles = written.map { $0 != listed } ?? false
        if let follows, follows.masters != listing.shape.pairing, !hasOtherRoles { return self }
        var file = self
        (file.masters, file.replicasPerMaster, file.follows) = (nil, nil, nil)
        guard let written else { return file }
        (file.created, file.hostsFollowNodeIDs) = (nil, true)
        // Masters are numbered first, so a failover changes the numbers.
        for host in hosts.indices {
            file.hosts[host].processes = hosts[host].processes?.map { number in
                written.indices.contains(number) ? listed.firstIndex(of: written[number]) ?? number : number
            }
        }
        return file
    }
}
