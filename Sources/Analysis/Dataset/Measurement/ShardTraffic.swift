import RedisCluster

/// One server's traffic per second. The stream comes from its replication offset, and the commands only divide it.
struct ShardTraffic {
    private(set) var stream: Double = 0
    private(set) var writes: Double = 0
    private(set) var reads: Double = 0

    /// The bytes of a SET besides its value, with a name of 24 bytes.
    private static let smallWrite: Double = 52
    /// A master pings its replicas with 14 bytes, at most once a second.
    private static let idleStream: Double = 30

    init(_ server: ServerSample) {
        guard server.seconds > 0 else {
            self.init(at: server.after, isMaster: server.isMaster)
            return
        }
        self.init(watching: server)
    }

    private init(watching server: ServerSample) {
        func rate(_ names: Set<String>) -> Double { server.calls(of: names).calls / server.seconds }
        (writes, reads) = (rate(CommandNames.writes), rate(CommandNames.reads))
        let offsets = server.rate("master_repl_offset") ?? 0
        stream = offsets > Self.idleStream ? offsets : 0
        // Commands that no list knows are writes as far as the server counted changes for them.
        let unlisted = rate(
            Set(server.commands.keys).subtracting(CommandNames.reads).subtracting(CommandNames.writes).subtracting(
                CommandNames.others))
        let changes = server.rate("rdb_changes_since_last_save") ?? stream / Self.smallWrite
        let unlistedWrites = min(unlisted, max(0, changes - writes))
        (writes, reads) = (writes + unlistedWrites, reads + unlisted - unlistedWrites)
        if stream > 0 { writes = max(0.1, writes > 0 ? writes : min(changes, stream / Self.smallWrite)) }
    }

    /// A single INFO has rates that are averaged over the last 1.6 s. Before Redis 7 they don't separate replication,
    /// so a master's include its read requests.
    private init(at info: InfoReply, isMaster: Bool) {
        guard isMaster || info["master_link_status"] == "up" else { return }
        let replicas = info.amount("connected_slaves") ?? 0
        let sent = replicas > 0 ? info.amount("instantaneous_output_repl_kbps").map { $0 / replicas } : nil
        let replicated = isMaster ? sent : info.amount("instantaneous_input_repl_kbps")
        let bytes = 1024 * (replicated ?? info.amount("instantaneous_input_kbps") ?? 0)
        guard bytes >= 1024 else { return }
        stream = bytes
        writes = max(1, min(info.amount("instantaneous_ops_per_sec") ?? 0, bytes / Self.smallWrite))
    }
}
