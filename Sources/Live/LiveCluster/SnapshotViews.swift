import Recording
import RedisCluster

extension ClusterFollower {
    /// The current view of every answering node, as at the start of a recording. A later recording can start from these
    /// entries.
    func snapshotViews(at now: Int64) -> [Recording.Entry] {
        nodes.keys.sorted().flatMap { id -> [Recording.Entry] in
            guard let node = nodes[id], node.silence == nil, let poll = node.lastPoll,
                let view = try? ClusterView(parsing: String(decoding: node.reply, as: UTF8.self))
            else { return [] }
            let fields = node.status.sorted { $0.key < $1.key }
                .map { ObservedServer.Setting(name: $0.key, value: $0.value) }
            var entries: [Recording.Entry] = [
                .view(ObservedView(interval: poll, observer: id, view: view)),
                .status(ObservedStatus(interval: poll, observer: id, fields: fields)),
            ]
            if var server = node.server {
                server.at = min(now, poll.before)
                entries.insert(.server(server), at: 0)
            }
            return entries
        }
    }
}
