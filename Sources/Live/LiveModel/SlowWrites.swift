import LiveCluster
import RESP
import RedisClient

/// AOF events from LATENCY LATEST. It keeps only slow events, and only if `latency-monitor-threshold` is set. That
/// gives no distribution, but helps to choose a value for `disk.sync`.
struct SlowWrites: Sendable, Equatable {
    /// The longest duration of each event on any server, in ms, by event name.
    private(set) var longest: [String: Int64] = [:]

    /// `aof-fsync-always took 34 ms at most`; nil if none was slow.
    var text: String? {
        guard !longest.isEmpty else { return nil }
        return longest.sorted { $0.key < $1.key }.map { "\($0.key) took \($0.value) ms at most" }.joined(
            separator: ", ")
    }

    static func read(_ members: [ClusterContact.Member], _ options: ConnectionOptions) async -> SlowWrites {
        var slow = SlowWrites()
        for member in members {
            guard let connection = try? await RedisConnection.connect(to: member.address, options: options) else {
                continue
            }
            if let reply = try? await connection.send(["LATENCY", "LATEST"]) { slow.add(reply) }
            await connection.close()
        }
        return slow
    }

    /// Each entry has a name, the time and duration of the latest event, and the longest duration. Newer versions add
    /// more fields.
    mutating func add(_ reply: RESPValue) {
        for event in reply.elements ?? [] {
            guard let parts = event.elements, parts.count >= 4, let name = parts[0].text, name.hasPrefix("aof-"),
                let longest = parts[3].integer
            else { continue }
            self.longest[name] = max(longest, self.longest[name] ?? 0)
        }
    }
}
