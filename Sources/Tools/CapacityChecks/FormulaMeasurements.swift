package import Capacity
import Foundation
import RESP
import RedisClient
package import RedisCluster
package import SystemModel

/// Measures on real servers the values that the sizing formulas predict.
package struct FormulaMeasurements: Sendable {
    /// The path on Debian.
    package static let defaultBinary = "/usr/bin/redis-server"

    /// A redis-server: a path, or a name along PATH.
    package let binary: String

    package init(binary: String = defaultBinary) { self.binary = binary }

    package struct TookTooLong: Error {}

    private static let keySize = 12

    /// A key with one of 256 hash tags, so each slot is as full as in a shard with millions of keys.
    private static func key(_ number: Int) -> String {
        // Hash the number (with SplitMix64's constants), so that consecutive numbers get unrelated tags.
        let mixed = (UInt64(number) &+ 1) &* 0x9E37_79B9_7F4A_7C15
        let tag = String(((mixed ^ (mixed >> 29)) &* 0xBF58_476D_1CE4_E5B9) >> 56, radix: 16)
        let digits = String(number)
        let paddedTag = (tag.count < 2 ? "0" : "") + tag
        let prefix = "{" + paddedTag + "}"
        return prefix + String(repeating: "0", count: keySize - prefix.count - digits.count) + digits
    }

    private static func text(_ length: Int) -> String { String(repeating: "x", count: length) }

    /// The server's version, and the spacing of jemalloc's smallest size classes: 8 bytes if it has a class of 24
    /// bytes, and otherwise 16.
    package func version(of server: MeasuredServer) async throws -> MeasuredVersion {
        let statistics = try await server.ask("MEMORY", "MALLOC-STATS").text ?? ""
        let hasClass24 = statistics.split(whereSeparator: \.isNewline).contains { line in
            line.split(separator: " ").first == "24"
        }
        let (name, version) = try await server.info().program
        return MeasuredVersion("\(name) \(version)", quantum: hasClass24 ? 8 : 16)
    }

    // MARK: Memory

    /// Measures the memory per key, in bytes, for values of one type and size.
    package func memory(
        _ server: MeasuredServer, _ kind: Demand.ValueClass.Kind, elements: Int = 1, size: Int, keys: Int,
        expiring: Bool = false
    ) async throws -> MeasuredCase {
        func fill(_ keys: Range<Int>) async throws {
            try await load(server, keys) { Self.write(kind, elements: elements, size: size, key: Self.key($0)) }
            if expiring { try await load(server, keys) { [["EXPIRE", Self.key($0), "100000"]] } }
        }
        // A command's first call allocates its latency histogram, which must not be charged to the keys.
        try await server.ask("FLUSHALL", "SYNC")
        try await fill(0..<1)
        try await server.ask("FLUSHALL", "SYNC")
        let before = try await settledMemory(of: server)
        try await fill(0..<keys)
        let after = try await settledMemory(of: server)
        let measurement = Measurement.memory(
            kind: kind, elements: elements, size: size, keySize: Self.keySize, keys: keys, expiring: expiring)
        return MeasuredCase(measurement, (after - before) / Double(keys), on: try await version(of: server))
    }

    /// The commands that create one key with `elements` elements of `size` bytes each.
    private static func write(_ kind: Demand.ValueClass.Kind, elements: Int, size: Int, key: String) -> [[String]] {
        func element(_ index: Int) -> String {
            let digits = String(index)
            return digits + text(max(0, size - digits.count))
        }
        func field(_ index: Int) -> String {
            let digits = String(index)
            return "f" + String(repeating: "0", count: Int(Measurement.fieldSize) - 1 - digits.count) + digits
        }
        let indices = 0..<elements
        // Value tables rehash incrementally as they are used, so reading them completes the rehash.
        return switch kind {
        case .string: [["SET", key, text(size)]]
        case .hash:
            [["HSET", key] + indices.flatMap { [field($0), element($0)] }, ["HMGET", key] + indices.map(field)]
        case .list: [["RPUSH", key] + indices.map(element)]
        case .set: [["SADD", key] + indices.map(element), ["SMISMEMBER", key] + indices.map(element)]
        case .zset:
            [
                ["ZADD", key] + indices.flatMap { ["\(1_234_567.25 + Double($0))", element($0)] },
                ["ZMSCORE", key] + indices.map(element),
            ]
        }
    }

    /// `used_memory` once it is stable: tables are rehashed and buffers shrunk in the background.
    private func settledMemory(of server: MeasuredServer) async throws -> Double {
        let toleranceBytes = 2000.0
        var previous = -1.0
        for _ in 0..<100 {
            let used = try await server.info().number("used_memory") ?? 0
            if (used - previous).magnitude < toleranceBytes { return used }
            previous = used
            try await Task.sleep(for: .milliseconds(300))
        }
        throw TookTooLong()
    }

    /// Sends the commands for each key number, pipelining those of 200 keys at a time.
    private func load(_ server: MeasuredServer, _ keys: Range<Int>, _ commands: (Int) -> [[String]]) async throws {
        let connection = try await server.connect()
        for start in stride(from: keys.lowerBound, to: keys.upperBound, by: 200) {
            let batch = (start..<min(start + 200, keys.upperBound)).flatMap(commands)
            let replies = try await connection.pipeline(batch)
            if let failure = replies.lazy.compactMap(\.failure).first {
                await connection.close()
                throw RedisError.server(code: failure.code, message: failure.message)
            }
        }
        await connection.close()
    }

    /// Measures the memory per connection, in bytes, just after each has sent a request.
    package func connection(_ server: MeasuredServer, count: Int = 200) async throws -> MeasuredCase {
        let before = try await settledMemory(of: server)
        var connections: [RedisConnection] = []
        for _ in 0..<count { connections.append(try await server.connect()) }
        for connection in connections { _ = try await connection.send(["PING"]) }
        let after = try await server.info().number("used_memory") ?? 0
        for connection in connections { await connection.close() }
        return MeasuredCase(.connection, (after - before) / Double(count), on: try await version(of: server))
    }

    // MARK: Files

    /// Measures the growth of the AOF per write, in bytes. The server must have `appendonly yes`.
    package func appendOnly(_ server: MeasuredServer, size: Int, writes: Int) async throws -> MeasuredCase {
        try await load(server, 0..<1) { [["SET", Self.key($0), "x"]] }
        let before = try await server.info().number("aof_current_size") ?? 0
        try await load(server, 0..<writes) { [["SET", Self.key($0), Self.text(size)]] }
        let after = try await server.info().number("aof_current_size") ?? 0
        return MeasuredCase(
            .appendOnly(keySize: Self.keySize, size: size), (after - before) / Double(writes),
            on: try await version(of: server))
    }

    /// Measures the size of an uncompressed RDB file per key, in bytes.
    package func snapshot(_ server: MeasuredServer, size: Int, keys: Int) async throws -> MeasuredCase {
        try await server.ask("FLUSHALL", "SYNC")
        try await server.ask("CONFIG", "SET", "rdbcompression", "no")
        try await save(server)
        let emptyFileSize = fileSize(server)
        try await load(server, 0..<keys) { [["SET", Self.key($0), Self.text(size)]] }
        try await save(server)
        return MeasuredCase(
            .snapshot(keySize: Self.keySize, size: size), (fileSize(server) - emptyFileSize) / Double(keys),
            on: try await version(of: server))
    }

    private func save(_ server: MeasuredServer) async throws {
        try await server.ask("BGSAVE")
        try await waitUntil { try await server.info()["rdb_bgsave_in_progress"] == "0" }
    }

    private func fileSize(_ server: MeasuredServer) -> Double {
        let attributes = try? FileManager.default.attributesOfItem(atPath: server.directory + "/dump.rdb")
        return (attributes?[.size] as? NSNumber)?.doubleValue ?? 0
    }

    /// Measures the copy-on-write memory, in bytes. It overwrites random keys during a snapshot that lasts for at least
    /// `seconds`.
    package func copied(
        _ server: MeasuredServer, size: Int, keys: Int, writes: Int, seconds: Double
    ) async throws -> MeasuredCase {
        try await server.ask("FLUSHALL", "SYNC")
        try await load(server, 0..<keys) { [["SET", Self.key($0), Self.text(size)]] }
        // The child waits this long at each key, us. The directive exists for redis-server's own tests.
        try await server.ask("CONFIG", "SET", "rdb-key-save-delay", "\(max(1, Int(seconds * 1e6) / keys))")
        try await server.ask("BGSAVE")
        var rng = SystemRandomNumberGenerator()
        try await load(server, 0..<writes) { _ in
            [["SET", Self.key(Int.random(in: 0..<keys, using: &rng)), Self.text(size)]]
        }
        guard try await server.info()["rdb_bgsave_in_progress"] == "1" else { throw TookTooLong() }
        try await waitUntil(maxPolls: 2400) { try await server.info()["rdb_bgsave_in_progress"] == "0" }
        try await server.ask("CONFIG", "SET", "rdb-key-save-delay", "0")
        return MeasuredCase(
            .copied(keys: keys, writes: writes, size: size),
            try await server.info().number("rdb_last_cow_size") ?? 0, on: try await version(of: server))
    }

    /// Measures fsyncs per second at a write rate, with random or evenly spaced writes. Each fsync is slowed to 200 ms,
    /// so polling every 10 ms misses none. Needs the SlowStorage library next to the program.
    package func commits(writes: Int, atRandom: Bool, seconds: Int) async throws -> MeasuredCase {
        try await withServer(.writingAOF, sync: 200_000_000) { server in
            try await commits(of: server, writes: writes, atRandom: atRandom, seconds: seconds)
        }
    }

    private func commits(
        of server: MeasuredServer, writes: Int, atRandom: Bool, seconds: Int
    ) async throws -> MeasuredCase {
        let connection = try await server.connect()
        let start = ContinuousClock.now
        let end = start + .seconds(seconds)
        var fsyncCount = 0
        var isSyncing = false
        var written = 0
        var nextWriteTime = 1 / Double(writes)
        while ContinuousClock.now < end {
            while nextWriteTime <= (ContinuousClock.now - start) / .seconds(1) {
                _ = try await connection.send(["SET", Self.key(written % 1000), "x"])
                written += 1
                // Random writes form a Poisson process, whose gaps are exponential. The lower bound avoids log(0).
                let relativeGap: Double = atRandom ? -log(Double.random(in: 0x1p-53...1)) : 1
                nextWriteTime += relativeGap / Double(writes)
            }
            let info = InfoReply(try await connection.send(["INFO", "persistence"]).text ?? "")
            let pendingFsyncs = info.number("aof_pending_bio_fsync") ?? 0
            if pendingFsyncs > 0, !isSyncing { fsyncCount += 1 }
            isSyncing = pendingFsyncs > 0
            try await Task.sleep(for: .milliseconds(10))
        }
        let elapsed = (ContinuousClock.now - start) / .seconds(1)
        await connection.close()
        // Random writes never match the mean rate exactly, so the actual rate is used.
        let rate = atRandom ? (Double(written) / elapsed * 1000).rounded() / 1000 : Double(writes)
        return MeasuredCase(
            .commits(writes: rate, atRandom: atRandom), Double(fsyncCount) / elapsed, on: try await version(of: server))
    }

    // MARK: The bus

    /// Measures the cluster bus messages that each node of an idle cluster sends per second. `nodeTimeout` is in ms.
    package func bus(nodes: Int, nodeTimeout: Int, seconds: Double) async throws -> MeasuredCase {
        var conf = RedisConf()
        conf.nodeTimeout = Int64(nodeTimeout)
        return try await withServers(nodes, conf) { servers in
            let before = try await totalMessagesSent(servers)
            let start = ContinuousClock.now
            try await Task.sleep(for: .seconds(seconds))
            let elapsed = (ContinuousClock.now - start) / .seconds(1)
            return MeasuredCase(
                .bus(nodes: nodes, nodeTimeout: Double(nodeTimeout) / 1000),
                (try await totalMessagesSent(servers) - before) / elapsed / Double(nodes),
                on: try await version(of: servers[0]))
        }
    }

    private func totalMessagesSent(_ servers: [MeasuredServer]) async throws -> Double {
        var sum = 0.0
        for server in servers {
            let text = try await server.ask("CLUSTER", "INFO").text ?? ""
            sum += InfoReply(text).number("cluster_stats_messages_sent") ?? 0
        }
        return sum
    }

    /// Polls up to `maxPolls` times, 50 ms apart. With a deadline, a busy machine would give up after too few polls.
    private func waitUntil(maxPolls: Int = 1200, _ condition: () async throws -> Bool) async throws {
        for _ in 0..<maxPolls {
            if try await condition() { return }
            try await Task.sleep(for: .milliseconds(50))
        }
        throw TookTooLong()
    }
}

extension RedisConf {
    /// A server that writes an AOF, and syncs it once a second.
    package static let writingAOF: RedisConf = {
        var conf = RedisConf()
        conf.appendOnly = true
        return conf
    }()
}
