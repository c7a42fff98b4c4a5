import RESP
import RedisCluster
import Rollouts

/// Some long-lived keys of each shard, chosen when a run begins and looked up again when the rollout ends.
///
/// Key names may be personal data. They stay in memory, and appear in no message. Neither SCAN nor PTTL reads a value,
/// or changes the order of evictions.
struct KeySample {
    private struct Key {
        let name: [UInt8]
        let database: Int
        /// Nil if it has no TTL.
        let expiry: ContinuousClock.Instant?
        /// The keys in its database divided by the keys that were scanned there.
        let weight: Double
    }

    private var keys: [Key] = []
    /// The parts that could not be sampled, as noun phrases.
    private var unchecked: Set<String> = []
    /// See `KeySampleResult.omission`.
    private var omission: String?
    private let isLate: Bool

    /// Each database of a master is scanned in this many places, for about `keysPerScan` keys each.
    private static let scans: Int = 10
    private static let keysPerScan: Int = 100
    /// A key with a shorter TTL would expire during a usual rollout.
    private static let shortestTTL: Duration = .seconds(300)
    /// A key that is this close to its expiry is not looked up, because the servers' clocks may differ.
    private static let expiryMargin: Duration = .seconds(60)

    /// - Parameter isLate: an earlier run has begun the rollout.
    init(of cluster: ObservedCluster, _ servers: any ServerConnection, isLate: Bool) {
        self.isLate = isLate
        for server in cluster.servers {
            guard let slots = server.status?.slots, !slots.isEmpty else { continue }
            do {
                let allSlots = slots.flatMap(\.self)
                // The first action follows at once, so one failed call gets a second try now.
                if (try? addLongLivedKeys(on: server.name, slots: allSlots, servers)) == nil {
                    try addLongLivedKeys(on: server.name, slots: allSlots, servers)
                }
            } catch {
                let cause = error.description.contains("NOPERM") ? "refused SCAN or PTTL" : "did not answer"
                unchecked.insert("a sample of the keys of \(server.name), which \(cause)")
                omission = "\(server.name) \(cause)"
            }
        }
    }

    private mutating func addLongLivedKeys(on master: String, slots: [Int], _ servers: any ServerConnection)
        throws(CallFailure)
    {
        let info = try servers.info(of: master)
        // Such a server may evict any key that has a TTL, but no other.
        let evictsKeysWithTTL = info["maxmemory_policy"]?.hasPrefix("volatile") == true && info["evicted_keys"] != "0"
        // The lowest bits of a cursor select a slot since Redis 7.4 and Valkey 8, and a bucket before that. So cursors
        // that are slot numbers spread the sample in all versions.
        let cursors = [0] + (1..<Self.scans).map { slots[$0 * slots.count / Self.scans] }
        let scanCommands: [ExactCommand] = cursors.map { ["SCAN", "\($0)", "COUNT", "\(Self.keysPerScan)"] }
        var found: [Key] = []
        for database in info.databases {
            var distinctNames: Set<[UInt8]> = []
            for reply in try servers.query(scanCommands, on: master, database: database) {
                distinctNames.formUnion(try reply.checked(on: master).values.dropFirst())
            }
            let names = Array(distinctNames)
            let start = ContinuousClock.now
            let weight = (info.part("keys", of: "db\(database)") ?? 0) / Double(max(1, names.count))
            let replies = try Self.timesToLive(of: names, on: master, database: database, servers)
            if replies.contains(where: { $0.error?.hasPrefix("NOPERM") == true }) { throw CallFailure("NOPERM") }
            // A key of a slot that is migrating may get a redirection, and is left out.
            for (name, reply) in zip(names, replies) {
                guard let milliseconds = reply.number else { continue }
                if milliseconds == -1 {
                    found.append(Key(name: name, database: database, expiry: nil, weight: weight))
                } else if evictsKeysWithTTL {
                    omission = "\(master) may evict any key with a TTL"
                } else if .milliseconds(milliseconds) >= Self.shortestTTL {
                    let expiry = start + .milliseconds(milliseconds)
                    found.append(Key(name: name, database: database, expiry: expiry, weight: weight))
                }
            }
        }
        keys += found
    }

    private static func timesToLive(
        of names: [[UInt8]], on master: String, database: Int, _ servers: any ServerConnection
    ) throws(CallFailure) -> [ExactReply] {
        guard !names.isEmpty else { return [] }
        return try servers.query(names.map { ExactCommand(["PTTL"], then: [$0]) }, on: master, database: database)
    }

    /// Asks the masters that own the keys now. Throws if one does not answer for all of its keys.
    func lookUp(in cluster: ObservedCluster, _ servers: any ServerConnection) throws(CallFailure) -> Inspection.Result {
        var result = Inspection.Result()
        result.unchecked = unchecked.sorted()
        result.sample.isLate = isLate
        result.sample.omission = omission
        let deadline = ContinuousClock.now + Self.expiryMargin
        let living = keys.filter { key in key.expiry.map { $0 > deadline } ?? true }
        let keysBySlot = Dictionary(grouping: living) { KeySlot.slot(of: $0.name) }
        for server in cluster.servers {
            let owned = (server.status?.slots ?? []).joined().flatMap { keysBySlot[$0] ?? [] }
            var shard = KeySampleResult.Shard()
            for (database, keys) in Dictionary(grouping: owned, by: \.database) {
                let replies = try Self.timesToLive(of: keys.map(\.name), on: server.name, database: database, servers)
                for (key, reply) in zip(keys, replies) {
                    // Only the error's code is shown, because its text may have the key's name.
                    let code = reply.error?.prefix { $0 != " " } ?? "no number"
                    guard code != "NOPERM" else {
                        result.unchecked.append("sampled keys for which \(server.name) refused PTTL")
                        result.sample.omission = "\(server.name) refused PTTL"
                        continue
                    }
                    guard let milliseconds = reply.number else {
                        throw CallFailure("\(server.name) answers \(code) for a sampled key")
                    }
                    shard.lookedUp += 1
                    guard milliseconds == -2 else { continue }
                    shard.missing += 1
                    shard.missingInShard += Int64(min(max(1, key.weight), 1e12))
                }
            }
            result.sample.byMaster[server.name] = shard
        }
        return result
    }
}
