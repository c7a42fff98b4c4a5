import Recording
import RedisCluster

extension LiveClusterState {
    /// The observed inputs of a model: members, replication, placement and configuration. A forecast holds as long as
    /// this text stays the same.
    package var modelText: String {
        servers.sorted { $0.key < $1.key }.map { id, server in
            let line = server.ownLine
            let details = server.found
            let isUnsynced = line?.master != nil && server.isInSync != true
            let fields = [
                id.text, line?.master?.text ?? "-", server.answers ? "answers" : "away", details?.worker ?? "-",
                details?.version ?? "-", isUnsynced ? "unsynced" : "-", server.writeError?.rawValue ?? "-",
            ]
            let slots = line?.slots.map { "\($0.lowerBound)-\($0.upperBound)" } ?? []
            let moves = line?.moves.map(\.text) ?? []
            let settings = details?.configuration.map { "\($0.name)=\($0.value)" } ?? []
            return (fields + slots + moves + settings).joined(separator: " ") + "\n"
        }.joined()
    }
}
