package import RedisCluster
import RedisText
package import SystemModel

/// One or two replies of a server to INFO, and some of its keys.
package struct ServerSample: Sendable {
    /// The later reply.
    let after: InfoReply
    /// Seconds between the two replies; 0 if there is only one.
    let seconds: Double
    let isMaster: Bool
    let databases: [InfoReply.Database]
    /// The calls and total time in µs of each command between the two replies.
    let commands: [String: CommandTotals]
    /// False if the replies have no commandstats, or if those were reset in between.
    let hasCommandRates: Bool
    /// Whether it runs with `appendfsync always`.
    package var syncsEveryWrite = false
    /// The durations of single fsyncs in seconds; empty if they were not sampled.
    package var fsyncs: [Double] = []
    /// Nil if it was not asked for CLIENT LIST.
    package var clients: ConnectedClients?
    package var keys: [SampledKey] = []
    package var idleKeys: [IdleKey] = []
    /// Whether it uses the allocator bundled with Redis; nil if unknown.
    package var hasBundledAllocator: Bool?
    /// The lowest slot that it owns; nil if unknown.
    package var firstSlot: Int?
    /// Its address or pod; empty if unknown.
    package var name: String = ""
    /// The reply has a keyspace section, even if that is empty.
    var listsAllKeys: Bool = true
    /// Its `used_memory` is derived from the working set of its pod.
    var isMemoryEstimated: Bool = false
    /// The earlier reply is made up, with every counter at 0.
    var isSinceStart: Bool = false
    private let before: InfoReply

    /// - Parameter seconds: the time between the replies, for a server that does not report its own clock.
    package init(before: InfoReply, after: InfoReply, seconds: Double? = nil, isMaster: Bool) {
        func elapsed(_ clock: String) -> Double? { Self.increase(of: clock, from: before, to: after) }
        let serverSeconds = elapsed("server_time_usec").map { $0 / 1e6 }
        let uptimeSeconds = elapsed("uptime_in_seconds") ?? 0
        // The most precise clock that is available.
        let window = serverSeconds ?? seconds ?? uptimeSeconds
        // Rates need at least half a second, and no restart, which resets the counters.
        let hasRates = window >= 0.5 && before["run_id"] == after["run_id"]
        self.seconds = hasRates ? window : 0
        self.before = before
        self.after = after
        self.isMaster = isMaster
        databases = after.databases
        let increases = hasRates ? Self.commands(from: before, to: after) : nil
        hasCommandRates = increases != nil
        commands = increases ?? [:]
    }

    /// Nil if the calls between the replies are unknown.
    private static func commands(from before: InfoReply, to after: InfoReply) -> [String: CommandTotals]? {
        let earlier = before.commands
        let later = after.commands
        let wasReset = earlier.contains { name, start in (later[name]?.calls ?? 0) < start.calls }
        // A server that has run no command yet has no commandstats.
        let lacksEarlier = earlier.isEmpty && (before.amount("total_commands_processed") ?? 0) > 0
        guard !later.isEmpty, !wasReset, !lacksEarlier else { return nil }
        var increases: [String: CommandTotals] = [:]
        for (name, end) in later {
            let start = earlier[name] ?? (calls: 0, microseconds: 0)
            increases[name] = (end.calls - start.calls, max(0, end.microseconds - start.microseconds))
        }
        return increases
    }

    private static func increase(of name: String, from before: InfoReply, to after: InfoReply) -> Double? {
        guard let first = before.amount(name), let last = after.amount(name), last >= first else { return nil }
        return last - first
    }

    func increase(_ name: String) -> Double? { seconds > 0 ? Self.increase(of: name, from: before, to: after) : nil }

    /// The server at its earlier reply; nil if it has restarted since.
    var atStart: ServerSample? {
        guard before["run_id"] == after["run_id"] else { return nil }
        var sample = ServerSample(before: before, after: before, isMaster: isMaster)
        sample.name = name
        sample.listsAllKeys = listsAllKeys
        sample.isMemoryEstimated = isMemoryEstimated
        return sample
    }

    /// Whether a counter is higher in the later reply, even if the time between the replies is unknown.
    func hasRisen(_ counter: (InfoReply) -> Double?) -> Bool {
        // A line of errorstats appears only with its first error.
        let isComparable = before["run_id"] == after["run_id"] && before["total_commands_processed"] != nil
        guard let last = counter(after), let first = counter(before) ?? (isComparable ? 0 : nil) else { return false }
        return last > first
    }

    /// A field's increase per second.
    func rate(_ name: String) -> Double? { increase(name).map { $0 / seconds } }

    /// The CPU time of the main thread. Before Redis 6.2, only that of all threads together is known.
    var threadSeconds: Double? {
        for suffix in ["_main_thread", ""] {
            guard let user = increase("used_cpu_user\(suffix)"), let system = increase("used_cpu_sys\(suffix)") else {
                continue
            }
            return user + system
        }
        return nil
    }

    /// A command's calls between the two replies, by the upper bound of their time in seconds, ascending. Empty unless
    /// both replies come with LATENCY HISTOGRAM.
    func histogram(of command: String) -> [(bound: Double, calls: Double)] {
        func callsByBound(_ reply: InfoReply) -> [Double: Double] {
            var calls: [Double: Double] = [:]
            var callsBelow = 0.0
            for pair in (reply[LatencyHistogramReply.fieldPrefix + command] ?? "").split(separator: ",") {
                let numbers = pair.split(separator: "=").compactMap { UInt64($0) }.map { Double($0) }
                guard numbers.count == 2 else { continue }
                calls[numbers[0] / 1e6] = numbers[1] - callsBelow
                callsBelow = numbers[1]
            }
            return calls
        }
        let earlier = callsByBound(before)
        guard !earlier.isEmpty || before["cmdstat_\(command)"] == nil else { return [] }
        return callsByBound(after).map { (bound: $0.key, calls: $0.value - (earlier[$0.key] ?? 0)) }
            .filter { $0.calls > 0 }.sorted { $0.bound < $1.bound }
    }

    /// The calls and total time in µs of the given commands between the two replies.
    func calls(of names: Set<String>) -> CommandTotals {
        var sum: CommandTotals = (calls: 0, microseconds: 0)
        // These are whole numbers, so the order of the sum does not matter.
        for (name, totals) in commands where names.contains(name) {
            sum.calls += totals.calls
            sum.microseconds += totals.microseconds
        }
        return sum
    }

    /// The command that took more than half of the time in commands, such as `CLUSTER SLOTS`.
    var costliestCommand: String? {
        let times = after.names.filter { $0.hasPrefix("cmdstat_") }.sorted().map { name in
            (name: name, time: (after.amount("usec", of: name) ?? 0) - (before.amount("usec", of: name) ?? 0))
        }
        guard let most = times.max(by: { $0.time < $1.time }), most.time > times.reduce(0, { $0 + $1.time }) / 2 else {
            return nil
        }
        let name = most.name.dropFirst("cmdstat_".count).prefix(40).uppercased().map { $0 == "|" ? " " : $0 }
        return String(name.filter { $0.isASCII && ($0.isLetter || $0.isNumber || " _.-".contains($0)) })
    }

    /// False if the reply lacks the keyspace section, and its memory may hold keys.
    var isKeyCountKnown: Bool {
        let isEmpty = after["used_memory"] != nil && MemoryParts(after).data < ShardSize.smallestMeasurable
        return listsAllKeys || !databases.isEmpty || isEmpty
    }

    /// Whether it shows the size of a shard. An empty replica may not have been synchronised yet.
    var showsData: Bool { keyCount > 0 || (isKeyCountKnown ? isMaster : after["used_memory"] != nil) }

    /// Only INFO counts the keys that expire.
    var countsExpiringKeys: Bool { databases.contains { after.part("expires", of: "db\($0.number)") != nil } }
    var mayHaveExpiringKeys: Bool { expiringCount > 0 || (!countsExpiringKeys && (keyCount > 0 || !isKeyCountKnown)) }

    var keyCount: Double { databases.reduce(0) { $0 + $1.keys } }
    var expiringCount: Double { databases.reduce(0) { $0 + $1.expires } }

    /// The keys that are created per second, apart from those that clients delete again.
    var newKeys: Double {
        guard seconds > 0, countsExpiringKeys, listsAllKeys || !before.databases.isEmpty else { return 0 }
        let growth = (keyCount - before.databases.reduce(0) { $0 + $1.keys }) / seconds
        return max(0, growth + (rate("evicted_keys") ?? 0) + (rate("expired_keys") ?? 0))
    }

    /// The change in the number of keys without a TTL between the replies; nil if it is unknown.
    var addedLastingKeys: Double? {
        guard seconds > 0, !isSinceStart, countsExpiringKeys, listsAllKeys || !before.databases.isEmpty else {
            return nil
        }
        return keyCount - expiringCount - before.databases.reduce(0) { $0 + $1.keys - $1.expires }
    }

    /// Client bytes per second in and out, excluding replication (networking.c). Before 7.0 replication has no separate
    /// counter, so the offset is used.
    var traffic: (received: Double, sent: Double)? {
        guard let received = rate("total_net_input_bytes"), let sent = rate("total_net_output_bytes") else {
            return nil
        }
        let stream = rate("master_repl_offset") ?? 0
        let copied = isMaster ? stream * (after.amount("connected_slaves") ?? 0) : 0
        let ofReplication = (
            received: rate("total_net_repl_input_bytes") ?? (isMaster ? 0 : stream),
            sent: rate("total_net_repl_output_bytes") ?? copied
        )
        // The counter includes the first INFO reply of this measurement.
        let ofMeasurement = Double(before.length) / seconds
        return (max(0, received - ofReplication.received), max(0, sent - ofReplication.sent - ofMeasurement))
    }
}
