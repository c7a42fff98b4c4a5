import RedisCluster
import RedisText

/// The load of a server whose commands were not counted over a known time. Counters since its start show the mix of
/// its commands and their cost. Only a gauge shows that the load still exists.
extension ServerSample {
    private static let counters = [
        "uptime_in_seconds", "total_commands_processed", "total_reads_processed", "eventloop_cycles",
        "eventloop_duration_cmd_sum", "used_cpu_user", "used_cpu_sys", "used_cpu_user_main_thread",
        "used_cpu_sys_main_thread", "total_net_input_bytes", "total_net_output_bytes", "total_connections_received",
        "total_writes_processed",
    ]

    private var uptime: Double? { after.amount("uptime_in_seconds").flatMap { $0 >= 1 ? $0 : nil } }

    /// The server as if it had been watched since its start; for one second if its uptime is unknown.
    var sinceStart: ServerSample {
        var start = Dictionary(uniqueKeysWithValues: Self.counters.map { ($0, "0") })
        start["run_id"] = after["run_id"]
        var sample = ServerSample(
            before: InfoReply(fields: start), after: after, seconds: uptime ?? 1, isMaster: isMaster)
        sample.isSinceStart = true
        return sample
    }

    private var meanOperations: Double? {
        let calls = after.commands.values.reduce(0) { $0 + $1.calls }
        guard let uptime, let total = after.amount("total_commands_processed") ?? (calls > 0 ? calls : nil) else {
            return nil
        }
        return total / uptime
    }

    /// Commands per second now; nil if only their mean since the start is known, or nothing.
    var currentOperations: Double? { rate("total_commands_processed") ?? after.amount("instantaneous_ops_per_sec") }

    /// The fractions of its commands since the start that were reads and writes; nil if unknown.
    var commandMix: (reads: Double, writes: Double)? {
        let history = sinceStart
        let calls = history.calls(of: Set(history.commands.keys)).calls
        if calls > 0 {
            let writes = history.calls(of: CommandNames.writes).calls
            var others = history.calls(of: CommandNames.others).calls / calls
            // Monitoring and replication don't grow with the load.
            if let now = currentOperations, let mean = meanOperations, now > mean { others *= mean / now }
            let requests = calls - history.calls(of: CommandNames.others).calls
            let writeFraction = requests > 0 ? writes / requests : 0
            return ((1 - others) * (1 - writeFraction), (1 - others) * writeFraction)
        }
        guard let hits = after.amount("keyspace_hits"), let total = after.amount("total_commands_processed"), total > 0
        else { return nil }
        // The rest may be writes or monitoring, which only the replication stream tells apart.
        return (min(1, (hits + (after.amount("keyspace_misses") ?? 0)) / total), 0)
    }

    /// The counters from which the costs of requests follow, and the factor from their load to the current one. Nil if
    /// the load is far higher than it has been, because requests then cost less.
    var costs: (sample: ServerSample, factor: Double)? {
        if hasCommandRates { return (self, 1) }
        if threadSeconds != nil { return nil }
        guard let now = currentOperations, let mean = meanOperations, mean > 0, now <= 2 * mean else { return nil }
        // The gauge covers less than two seconds, and varies by several percent.
        return (sinceStart, now < 0.9 * mean ? now / mean : 1)
    }

    /// The CPU time per second that the replies show, which may include that of other threads.
    private var reportedCores: Double? {
        var cores = threadSeconds.map { $0 / seconds }
        if cores == nil, let (sample, factor) = costs {
            cores = (sample.threadSeconds ?? CommandTimes(sample).totalSeconds) / sample.seconds * factor
        }
        if seconds == 0, let ofPod = after.amount(ServerReport.ToolField.podCores) { cores = max(cores ?? 0, ofPod) }
        return cores
    }

    /// It may be saturated, but the time of other threads is included, or the main thread spins for I/O threads.
    var isThreadInDoubt: Bool {
        guard let reportedCores else { return false }
        return reportedCores > (after["io_threads_active"] == "1" ? 0.95 : 1.05)
    }

    /// The CPU time of the main thread per second, as far as it is known.
    var cores: Double? {
        guard isThreadInDoubt else { return reportedCores.map { min($0, 1) } }
        // Commands run only on the main thread, which needs at least 5 % more to receive and answer them.
        let ofCommands = costs.map { CommandTimes($0.sample).totalSeconds / $0.sample.seconds * $0.factor } ?? 0
        return min(1, max(0.9, 1.05 * ofCommands))
    }

    /// The main thread is hardly ever idle, but waits for a core, so its CPU time is less than it needs.
    var isThreadStarved: Bool {
        guard !syncsEveryWrite, let threadSeconds else { return false }
        let ofCommands = calls(of: CommandNames.reads.union(CommandNames.writes).union(CommandNames.keyless))
        let busySeconds = (increase("eventloop_duration_sum") ?? ofCommands.microseconds) / 1e6
        return busySeconds > 0.85 * seconds && threadSeconds < 0.75 * busySeconds
    }

    /// Whether it has served requests, at whatever rate.
    var showsLoad: Bool {
        let calls = sinceStart.calls(of: CommandNames.reads.union(CommandNames.writes)).calls
        let commands = max(calls, after.amount("total_commands_processed") ?? 0, after.amount("keyspace_hits") ?? 0)
        return commands >= 1000 || (cores ?? 0) >= 0.1
    }
}
