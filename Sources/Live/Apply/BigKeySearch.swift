import RedisCluster
import Rollouts
import SavedText
import Wording

/// Finds the keys for which MIGRATE would block both masters for too long, or that the target would refuse.
final class BigKeySearch {
    private struct Key {
        let name: [UInt8]
        let bytes: Int64
    }

    private let servers: any ServerConnection
    private let terminal: any ApplyTerminal
    /// In seconds. It is used if the target does not report its cluster-node-timeout.
    private let plannedNodeTimeout: Double
    /// The largest keys of each slot that this run has searched.
    private var largestKeys: [Int: [Key]] = [:]
    /// Descriptions of the sizes that could not be measured, for the user.
    private var unchecked: Set<String> = []
    private var slotsWithWarning: Set<Int> = []

    /// The assumed speed of MIGRATE. A sorted set of 177 MB blocked two servers on a busy machine for 19 s. Strings
    /// move faster.
    private static let bytesPerSecond: Double = 10e6
    /// redis-cli moves this many keys with one MIGRATE, and gives up after 60 s.
    private static let keysPerMigrate: Int = 10
    private static let maxMigrateSeconds: Double = 60
    /// GETKEYSINSLOT has no cursor, so a longer list would block the server itself.
    private static let keysPerQuery: Int64 = 100_000

    init(_ servers: any ServerConnection, terminal: any ApplyTerminal, nodeTimeout: Double) {
        self.servers = servers
        self.terminal = terminal
        plannedNodeTimeout = nodeTimeout
    }

    /// Checks the slots that are to move. Returns an objection for each slot whose migration may fail, and prints a
    /// warning, once, for each other slot that may block the source for a second or more.
    func inspect(_ ranges: [ClosedRange<Int>], from source: String, to target: String) throws(CallFailure)
        -> Inspection.Result
    {
        let limits = ["cluster-node-timeout", "proto-max-bulk-len", "client-query-buffer-limit"]
        let settings = try servers.statuses(of: [target], directives: limits)[0].get().settings
        func setting(_ name: String) -> Double? { settings[name].flatMap(Double.init) }
        let nodeTimeout = setting("cluster-node-timeout").map { $0 / 1000 } ?? plannedNodeTimeout
        let timeout = min(Self.maxMigrateSeconds, nodeTimeout)
        let bulkLimit = setting("proto-max-bulk-len") ?? 512 * 1024 * 1024
        let maxKeyBytes = min(bulkLimit, setting("client-query-buffer-limit") ?? .infinity)
        let info = try servers.info(of: source)
        var result = Inspection.Result()
        // Skip the search if all of the source's data fits the limit and would move within a second.
        guard (info.number("used_memory") ?? .infinity) > min(maxKeyBytes, Self.bytesPerSecond) else { return result }
        let slots = ranges.flatMap(\.self)
        try search(slots.filter { largestKeys[$0] == nil }, on: source, databases: info.databases)
        result.unchecked = unchecked.sorted()
        for slot in slots {
            guard let keys = largestKeys[slot], let largestKey = keys.first else { continue }
            let blockedSeconds = Double(keys.reduce(0) { $0 + $1.bytes }) / Self.bytesPerSecond
            guard blockedSeconds >= min(1, timeout) || Double(largestKey.bytes) > maxKeyBytes else { continue }
            let name = PrintableText.line(of: String(decoding: largestKey.name.prefix(100), as: UTF8.self))
            let subject = "the key \(name) (\(Phrase.bytes(Double(largestKey.bytes))), slot \(slot))"
            let blocking = "\(subject) may block \(source) for \(Int(blockedSeconds.rounded(.up))) s"
            if Double(largestKey.bytes) > maxKeyBytes {
                let text = "\(subject) may exceed proto-max-bulk-len or client-query-buffer-limit of \(target)"
                result.objections.append(Objection("slot:\(slot)", text))
            } else if blockedSeconds > timeout {
                let text = "\(blocking), and the limit is \(Int(timeout)) s (cluster-node-timeout, at most 60 s)"
                result.objections.append(Objection("slot:\(slot)", text))
            } else if slotsWithWarning.insert(slot).inserted {
                terminal.show("WARNING: \(blocking) while it moves, which the forecast does not include")
            }
        }
        return result
    }

    /// Fills `largestKeys` for these slots.
    private func search(_ slots: [Int], on server: String, databases: [Int]) throws(CallFailure) {
        var keysBySlot: [Int: [Key]] = [:]
        for database in databases where !slots.isEmpty {
            let counts = try ask(slots.map { ["CLUSTER", "COUNTKEYSINSLOT", "\($0)"] }, on: server, database: database)
            let total: Int64 = counts.reduce(0) { $0 + ($1.number ?? 0) }
            if total > Self.keysPerQuery {
                terminal.show("Measuring \(Phrase.count(Int(total), "key")) of \(server), to find big ones.")
            }
            // The keys of several small slots are listed in one call.
            var groups: [[Int]] = []
            var roomInGroup: Int64 = 0
            for (slot, count) in zip(slots, counts.map { $0.number ?? 0 }) where count > 0 {
                if count > Self.keysPerQuery {
                    unchecked.insert("the sizes of all but \(Self.keysPerQuery) keys of slot \(slot)")
                }
                if count > roomInGroup {
                    groups.append([])
                    roomInGroup = Self.keysPerQuery / 2
                }
                groups[groups.count - 1].append(slot)
                roomInGroup -= count
            }
            for group in groups {
                keysBySlot.merge(try measure(group, on: server, database: database), uniquingKeysWith: +)
            }
        }
        for slot in slots { largestKeys[slot] = Self.worstBatch(of: keysBySlot[slot] ?? []) }
    }

    private func measure(_ slots: [Int], on server: String, database: Int) throws(CallFailure) -> [Int: [Key]] {
        let listCommands: [ExactCommand] = slots.map { ["CLUSTER", "GETKEYSINSLOT", "\($0)", "\(Self.keysPerQuery)"] }
        let names = try ask(listCommands, on: server, database: database).map(\.values)
        let sizeCommands = names.joined().map { ExactCommand(["MEMORY", "USAGE"], then: [$0]) }
        var sizes = try ask(sizeCommands, on: server, database: database)[...]
        var keysBySlot: [Int: [Key]] = [:]
        for (slot, keys) in zip(slots, names) {
            keysBySlot[slot] = Self.worstBatch(of: keys.map { Key(name: $0, bytes: sizes.popFirst()?.number ?? 0) })
        }
        return keysBySlot
    }

    /// The worst case for one MIGRATE: the largest keys, ignoring those of 100 kB or less.
    private static func worstBatch(of keys: [Key]) -> [Key] {
        Array(keys.filter { $0.bytes > 100_000 }.sorted { $0.bytes > $1.bytes }.prefix(keysPerMigrate))
    }

    /// Empty if the server forbids the commands.
    private func ask(_ commands: [ExactCommand], on server: String, database: Int) throws(CallFailure) -> [ExactReply] {
        if terminal.isInterrupted { throw CallFailure("interrupted", isFinal: true) }
        let replies = try servers.query(commands, on: server, database: database)
        // Look at all errors except ASK, which only means that a key of a migrating slot has moved already.
        for reply in replies where reply.error?.hasPrefix("ASK") == false {
            guard try reply.ifAllowed(on: server) == nil else { continue }
            unchecked.insert("the sizes of the keys, because GETKEYSINSLOT or MEMORY USAGE is refused")
            return []
        }
        return replies
    }
}
