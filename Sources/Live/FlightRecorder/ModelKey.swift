import Recording
import RedisCluster

extension LiveClusterState {
    /// The observed inputs of a model: members, replication, placement and configuration. A forecast holds as long as
    /// this text stays the same.
    package var modelText: String {
        servers.keys.sorted().map { id in
            let server = servers[id]
            let line = server?.ownLine
            let words = [
                id.text, line?.master?.text ?? "-", server?.answers == true ? "answers" : "away",
                server?.found?.worker ?? "-", server?.found?.version ?? "-",
                line?.master == nil || server?.isInSync == true ? "-" : "unsynced", server?.writeError?.rawValue ?? "-",
            ]
            let slots = line?.slots.map { "\($0.lowerBound)-\($0.upperBound)" } ?? []
            let moves = line?.moves.map(\.text) ?? []
            let settings = server?.found?.configuration.map { "\($0.name)=\($0.value)" } ?? []
            return (words + slots + moves + settings).joined(separator: " ") + "\n"
        }.joined()
    }
}
