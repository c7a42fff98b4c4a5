/// What a server's other children need to know about its replication.
extension ClusterSimulation {
    /// The server is a replica that waits for the RDB of a full resync.
    func awaitsDataset(_ p: Int) -> Bool { links[p].state.awaitsDataset }

    /// The server is writing the RDB for a full resync.
    func hasResyncChild(_ p: Int) -> Bool { links[p].copies.childEnds > now }

    func startOfResyncChild(_ p: Int) -> Int64 { links[p].copies.childBegan }

    /// A snapshot keeps the replication ID and this offset, so that the server can resync partially after a restart.
    func saveHistory(of p: Int, at offset: Int64) { links[p].history.save(as: links[p].history.id, at: offset) }
}
