package import Dataset
import RESP
package import RedisClient
package import RedisCluster
import RedisText
import SystemModel

/// Two readings of one server, and a sample of its keys.
package struct ServerReading: Sendable {
    package var address: ServerAddress
    /// INFO at the start of the observation.
    package var before: InfoReply
    /// INFO at the end of the observation.
    package var after: InfoReply
    /// Seconds between the two readings.
    package var seconds: Double
    /// The directives by name; empty if the user lacks permission.
    package var configuration: [String: String]
    package var keys: [SampledKey]
    /// Empty unless it is a master that evicts with LRU.
    package var idleKeys: [IdleKey] = []
    /// Whether it uses the allocator bundled with Redis; nil if not asked or not permitted.
    package var hasBundledAllocator: Bool?

    /// Its own line of CLUSTER NODES; nil if not asked or not permitted.
    package var ownLine: ClusterView.Node?
    /// Whether the cluster lists it as a slot owner; nil without a cluster.
    package var ownsSlots: Bool?

    /// The durations of single fsyncs in seconds, and the clients' libraries. Only the busiest master is asked.
    var fsyncs: [Double] = []
    var clients: ConnectedClients?

    /// The commands between the two readings.
    var commands: Double {
        (after.number("total_commands_processed") ?? 0) - (before.number("total_commands_processed") ?? 0)
    }

    /// Its `io-threads`; nil without I/O threads.
    package var ioThreads: Int? { configuration["io-threads"].flatMap { Int($0) }.flatMap { $0 > 1 ? $0 : nil } }

    /// A master without slots does not count.
    package var isMaster: Bool { after["role"] == "master" && ownsSlots != false }

    var sample: ServerSample {
        var sample = ServerSample(before: before, after: after, seconds: seconds, isMaster: isMaster)
        sample.name = address.description
        sample.keys = keys
        sample.idleKeys = idleKeys
        sample.fsyncs = fsyncs
        sample.clients = clients
        sample.syncsEveryWrite = configuration["appendonly"] == "yes" && configuration["appendfsync"] == "always"
        sample.hasBundledAllocator = hasBundledAllocator
        sample.firstSlot = ownLine?.slots.map(\.lowerBound).min()
        return sample
    }
}

/// The read-only queries to one server.
///
/// Commands that an ACL may forbid use `pipeline`, which returns error replies instead of throwing them. A `refusal`
/// describes the error reply that ended the sampling.
struct ServerQueries {
    /// Keys per pipeline: a server needs less than a millisecond for one batch.
    private static let batch = 20

    static let directives = [
        "appendonly", "appendfsync", "cluster-node-timeout", "maxmemory", "maxmemory-policy",
        "auto-aof-rewrite-percentage", "auto-aof-rewrite-min-size", "repl-backlog-size", "client-output-buffer-limit",
        "save", "hz", "repl-diskless-sync", "repl-diskless-load", "repl-timeout", "repl-rdb-channel",
        "dual-channel-replication-enabled", "replica-full-sync-buffer-limit", "no-appendfsync-on-rewrite",
        "aof-rewrite-incremental-fsync", "rdb-save-incremental-fsync",
    ]

    let connection: RedisConnection

    /// INFO, with the fields of LATENCY HISTOGRAM if the server has that command (since Redis 7) and allows it.
    func info() async throws(RedisError) -> InfoReply {
        func words(_ reply: RESPValue) -> [String] {
            if let parts = reply.elements ?? reply.pairs?.flatMap({ [$0.key, $0.value] }) {
                return parts.flatMap(words)
            }
            return [reply.text ?? reply.integer.map { "\($0)" } ?? ""]
        }
        let text = try await connection.send(["INFO", "all"]).text ?? ""
        guard text.contains("latency_percentiles_usec_") else { return InfoReply(text) }
        let histograms = try await connection.pipeline([["LATENCY", "HISTOGRAM"]])[0]
        let lines = LatencyHistogramReply.fields(ofWords: words(histograms)).map { "\($0.name):\($0.value)" }
        return InfoReply(([text] + lines).joined(separator: "\n"))
    }

    func ownLine() async throws(RedisError) -> ClusterView.Node? {
        let text = try await connection.pipeline([["CLUSTER", "NODES"]])[0].text ?? ""
        let line = text.split(whereSeparator: \.isNewline).first { $0.contains(" myself,") }
        return line.flatMap { try? ClusterView(parsing: String($0)).nodes.first }
    }

    /// Directives that the user may not read are omitted.
    func configuration(_ directives: [String]) async throws(RedisError) -> [String: String] {
        var values: [String: String] = [:]
        let replies = try await connection.pipeline(directives.map { ["CONFIG", "GET", $0] })
        for (name, reply) in zip(directives, replies) {
            if let value = reply[name]?.text { values[name] = value }
        }
        return values
    }

    /// Whether the allocator has the size classes of the jemalloc bundled with Redis, which is configured with a
    /// quantum of 8 bytes (deps/Makefile). Its version does not distinguish it from a distribution's jemalloc. Nil if
    /// the user lacks permission. The query keeps a server busy for a few milliseconds.
    func hasBundledAllocator() async throws(RedisError) -> Bool? {
        let reply = try await connection.pipeline([["MEMORY", "MALLOC-STATS"]])[0]
        return reply.text?.split(whereSeparator: \.isNewline).contains("Quantum size: 8")
    }

    /// Up to `count` random keys, split among the databases in proportion to their size.
    func sample(
        _ count: Int, of databases: [InfoReply.Database]
    ) async throws(RedisError) -> (keys: [SampledKey], refusal: String?) {
        let total = databases.reduce(0) { $0 + $1.keys }
        var keys: [SampledKey] = []
        for database in databases where database.keys > 0 {
            // A new connection starts in database 0.
            if database.number > 0 {
                let reply = try await connection.pipeline([["SELECT", "\(database.number)"]])[0]
                if let failure = reply.failure { return (keys, "SELECT \(database.number): \(failure.message)") }
            }
            let countInDatabase = Int((Double(count) * database.keys / total).rounded(.up))
            let (databaseKeys, refusal) = try await sample(countInDatabase)
            keys += databaseKeys
            if let refusal { return (keys, refusal) }
        }
        return (keys, nil)
    }

    /// Up to `count` random keys. Skips keys that vanish meanwhile, and names that are not text.
    private func sample(_ count: Int) async throws(RedisError) -> (keys: [SampledKey], refusal: String?) {
        var keys: [SampledKey] = []
        var remaining = count
        var dumpBudget = Self.maxDumpBytesPerServer
        while remaining > 0 {
            let batchSize = min(remaining, Self.batch)
            remaining -= batchSize
            let randomKeyReplies = try await connection.pipeline([[String]](repeating: ["RANDOMKEY"], count: batchSize))
            if let failure = randomKeyReplies.lazy.compactMap(\.failure).first {
                return (keys, "RANDOMKEY: \(failure.message)")
            }
            let names = randomKeyReplies.compactMap { $0.bytes.flatMap { String(validating: $0, as: UTF8.self) } }
            if names.isEmpty { break }
            let detailReplies = try await connection.pipeline(
                names.flatMap { [["TYPE", $0], ["MEMORY", "USAGE", $0], ["STRLEN", $0]] })
            var namedKeys: [(name: String, key: SampledKey)] = []
            for (index, name) in names.enumerated() {
                // Each key has three replies: TYPE, MEMORY USAGE and STRLEN.
                let keyReplies = Array(detailReplies[(index * 3)..<(index * 3 + 3)])
                // If one command is refused, the sample is incomplete and must not be reported as measured.
                for (command, reply) in zip(["TYPE", "MEMORY USAGE", "STRLEN"], keyReplies) {
                    // WRONGTYPE is the expected reply to STRLEN for a value that is not a string.
                    guard let failure = reply.failure, failure.code != "WRONGTYPE" else { continue }
                    return ([], "\(command): \(failure.message); key and value sizes are estimated")
                }
                guard let type = keyReplies[0].text, let bytes = keyReplies[1].integer else { continue }
                let length = type == "string" ? keyReplies[2].integer.map(Double.init) : nil
                let key = SampledKey(
                    nameLength: Double(name.utf8.count), type: type, bytes: Double(bytes), length: length)
                namedKeys.append((name, key))
            }
            keys += try await measureValues(into: namedKeys, &dumpBudget)
        }
        return (keys, nil)
    }

    /// Limits for dumping values to find their snapshot size: per value and per server, in bytes. Dumps are measured
    /// and discarded.
    private static let maxDumpBytesPerValue = 16_384.0
    private static let maxDumpBytesPerServer = 1_000_000.0
    /// In a DUMP reply, the RDB version and a checksum follow the value (cluster.c, createDumpPayload).
    private static let dumpTrailerBytes = 10

    /// The command that counts the elements of each type.
    private static let countCommands = ["hash": "HLEN", "list": "LLEN", "set": "SCARD", "zset": "ZCARD"]

    /// Reads the values' element counts and snapshot sizes. Anything that the user may not read stays nil.
    private func measureValues(
        into namedKeys: [(name: String, key: SampledKey)], _ dumpBudget: inout Double
    ) async throws(RedisError) -> [SampledKey] {
        var queries: [[String]] = []
        // For each query: the key's index, and whether the query is an element count or a DUMP.
        var purposes: [(index: Int, isCount: Bool)] = []
        for (index, entry) in namedKeys.enumerated() {
            if let countCommand = Self.countCommands[entry.key.type] {
                queries.append([countCommand, entry.name])
                purposes.append((index, true))
            }
            if entry.key.bytes <= Self.maxDumpBytesPerValue, entry.key.bytes <= dumpBudget {
                dumpBudget -= entry.key.bytes
                queries.append(["DUMP", entry.name])
                purposes.append((index, false))
            }
        }
        var keys = namedKeys.map(\.key)
        guard !queries.isEmpty else { return keys }
        for (purpose, reply) in zip(purposes, try await connection.pipeline(queries)) {
            if purpose.isCount {
                keys[purpose.index].elements = reply.integer.map(Double.init)
            } else if let bytes = reply.bytes {
                keys[purpose.index].saved = Double(bytes.count - Self.dumpTrailerBytes)
            } else if reply.failure != nil {
                // Servers log refused commands, so do not try again.
                dumpBudget = 0
            }
        }
        return keys
    }
}
