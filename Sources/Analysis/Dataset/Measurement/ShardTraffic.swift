import RedisCluster

/// One server's traffic per second, from INFO. The bytes written come from its replication offset, and the numbers of
/// reads and writes from its command statistics.
struct ShardTraffic {
    /// Bytes of the replication stream.
    private(set) var stream: Double = 0
    private(set) var writes: Double = 0
    private(set) var reads: Double = 0
    /// False if the replies don't show how many commands the server gets now.
    private(set) var isKnown: Bool = false

    var requests: Double { reads + writes }

    /// The bytes of a SET besides its value, with a name of 24 bytes.
    private static let smallWrite: Double = 52
    /// A stream of up to this many bytes per second has no writes: a master pings its replicas with 14 bytes, at most
    /// once a second.
    private static let idleStream: Double = 30

    init(_ server: ServerSample) {
        if server.seconds > 0 {
            self.init(watching: server)
        } else {
            self.init(at: server.after, isMaster: server.isMaster)
        }
        isKnown = server.hasCommandRates || server.currentOperations != nil
        if !server.hasCommandRates, let operations = server.currentOperations { divide(operations, of: server) }
    }

    /// The same reads, with the writes of another server.
    func withWrites(of other: ShardTraffic) -> ShardTraffic {
        var traffic = self
        traffic.stream = other.stream
        traffic.writes = other.writes
        return traffic
    }

    /// Divides the commands per second into reads and writes. Commands of an unknown kind count as a master's reads.
    private mutating func divide(_ operations: Double, of server: ServerSample) {
        let mix = server.commandMix
        guard server.isMaster else {
            reads = min(operations * (mix?.reads ?? 0), max(0, operations - writes))
            return
        }
        let hasStreamCounter = server.seconds > 0 || server.after["instantaneous_output_repl_kbps"] != nil
        let hasReplicas = (server.after.amount("connected_slaves") ?? 0) > 0
        let knowsStream = hasStreamCounter && (hasReplicas || (server.seconds > 0 && stream > 0))
        let countsWrites = !server.after.commands.isEmpty
        if let mix, !knowsStream {
            // The bytes that it receives include those of reads.
            stream *= countsWrites ? mix.writes : 1 - mix.reads
            writes = countsWrites ? operations * mix.writes : min(writes, operations * (1 - mix.reads))
        } else if let mix, countsWrites, mix.writes > 0, stream > 0 {
            // The estimate from the stream takes every write to be small.
            writes = min(writes, max(1, operations * mix.writes))
        }
        if writes == 0 { stream = 0 }
        let fractionOfRequests = countsWrites ? mix.map { $0.reads + $0.writes } ?? 1 : 1
        reads = max(0, operations * fractionOfRequests - writes)
    }

    /// From the differences between two INFO replies.
    private init(watching server: ServerSample) {
        func rate(_ names: Set<String>) -> Double { server.calls(of: names).calls / server.seconds }
        writes = rate(CommandNames.writes)
        reads = rate(CommandNames.reads)
        let offsets = server.rate("master_repl_offset") ?? 0
        stream = offsets > Self.idleStream ? offsets : 0
        // Unknown commands, such as a module's, count as writes as far as they explain changed keys, else as reads.
        let listed = CommandNames.reads.union(CommandNames.writes).union(CommandNames.others)
        let unlisted = rate(Set(server.commands.keys).subtracting(listed))
        let changes = server.rate("rdb_changes_since_last_save") ?? stream / Self.smallWrite
        let unlistedWrites = min(unlisted, max(0, changes - writes))
        writes += unlistedWrites
        reads = reads + unlisted - unlistedWrites
        guard stream > 0 else { return }
        // A stream proves that something is written, even if no command shows it.
        let estimate = writes > 0 ? writes : min(changes, stream / Self.smallWrite)
        writes = max(0.1, estimate)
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
