import Dataset
import RESP
import RedisClient
import RedisCluster

/// Reads the idle times of a cache's keys. None of its commands resets an idle time, or reads a value.
struct IdleSampler {
    private let connection: RedisConnection
    private let info: InfoReply

    /// Keys per pipeline: a server needs less than a millisecond for one batch.
    private static let batch: Int = 200
    /// The keys of all masters together, and the fewest of one master. The sample adds an error of about 1.4 % to the
    /// forecast misses.
    private static let keysPerCluster: Int = 12_000
    private static let fewestPerMaster: Int = 1000

    /// The error reply that ended the sampling.
    private struct Refusal: Error {
        var text: String
    }

    /// Nil unless the server evicts keys.
    init?(_ connection: RedisConnection, info: InfoReply) {
        guard let policy = info["maxmemory_policy"], policy != "noeviction", (info.number("maxmemory") ?? 0) > 0 else {
            return nil
        }
        self.connection = connection
        self.info = info
    }

    /// Keeps all later commands of the connection from protecting their keys against eviction, if the server has
    /// CLIENT NO-TOUCH (since 7.2) and allows it.
    func stopTouchingKeys() async throws(RedisError) {
        guard let version = ServerVersion(product: "redis", version: info["redis_version"] ?? ""),
            (version.major, version.minor) >= (7, 2)
        else { return }
        _ = try await connection.pipeline([["CLIENT", "NO-TOUCH", "ON"]])
    }

    /// Empty unless the policy is LRU, and database 0 has nearly all keys.
    func sample(masterCount: Int) async throws(RedisError) -> (keys: [IdleKey], refusal: String?) {
        let keyCount = info.databases.first { $0.number == 0 }?.keys ?? 0
        guard info["maxmemory_policy"]?.hasSuffix("-lru") == true, keyCount > 0,
            keyCount >= 0.9 * info.databases.reduce(0, { $0 + $1.keys })
        else { return ([], nil) }
        let count = max(Self.fewestPerMaster, Self.keysPerCluster / max(1, masterCount))
        do {
            return (try await sample(count, isEveryKey: keyCount <= Double(count)), nil)
        } catch let error as RedisError {
            throw error
        } catch {
            return ([], "\((error as? Refusal)?.text ?? "\(error)"); the hit rate has no forecast")
        }
    }

    /// SCAN returns keys in the order of their hashes, so its first keys are a fair sample. RANDOMKEY prefers the keys
    /// that eviction finds first, which are younger. But newer servers scan slot by slot, so RANDOMKEY is the lesser
    /// bias if hash tags put related keys into one slot.
    private func sample(_ count: Int, isEveryKey: Bool) async throws -> [IdleKey] {
        var keys: [IdleKey] = []
        var cursor = "0"
        var usesScan = true
        // Expired keys can make a batch smaller.
        for _ in 0..<(2 * count / Self.batch) where keys.count < count {
            var names: [[UInt8]] = []
            if usesScan {
                (cursor, names) = try await scan(from: cursor)
                let tagged = names.count { $0.contains(UInt8(ascii: "{")) }
                if !isEveryKey, tagged * 10 > names.count { (usesScan, keys) = (false, []) }
            }
            if !usesScan { names = try await randomNames() }
            keys += try await idleTimes(of: names)
            if usesScan, cursor == "0" { break }
        }
        return keys
    }

    private func scan(from cursor: String) async throws -> (cursor: String, names: [[UInt8]]) {
        let reply = try await connection.pipeline([["SCAN", cursor, "COUNT", "\(Self.batch)"]])[0]
        guard let parts = reply.elements, parts.count == 2, let next = parts[0].text else {
            throw Refusal(text: "SCAN: \(reply.failure?.message ?? "an unexpected reply")")
        }
        return (next, (parts[1].elements ?? []).compactMap(\.bytes))
    }

    private func randomNames() async throws -> [[UInt8]] {
        let replies = try await connection.pipeline([[String]](repeating: ["RANDOMKEY"], count: Self.batch))
        if let failure = replies.first?.failure { throw Refusal(text: "RANDOMKEY: \(failure.message)") }
        return replies.compactMap(\.bytes)
    }

    /// Skips keys that vanish or move to another server meanwhile.
    private func idleTimes(of names: [[UInt8]]) async throws -> [IdleKey] {
        let queries = [["OBJECT", "IDLETIME"], ["PTTL"]]
        let replies = try await connection.pipeline(
            encoded: names.flatMap { name in queries.map { RESPCommand(binary: $0.map { Array($0.utf8) } + [name]) } })
        for (index, reply) in replies.enumerated() {
            guard let failure = reply.failure, !["MOVED", "ASK", "TRYAGAIN"].contains(failure.code) else { continue }
            throw Refusal(text: "\(queries[index % 2].joined(separator: " ")): \(failure.message)")
        }
        return names.indices.compactMap { index in
            // PTTL is -1 without a TTL, and -2 without a key.
            guard let idle = replies[2 * index].integer, let left = replies[2 * index + 1].integer, left >= -1 else {
                return nil
            }
            return IdleKey(idle: Double(idle), secondsLeft: left >= 0 ? Double(left) / 1000 : nil)
        }
    }
}
