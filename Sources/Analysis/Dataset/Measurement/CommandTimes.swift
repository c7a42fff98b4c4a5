import SystemModel

/// The time inside one master's commands, from INFO commandstats. Slow calls are kept apart, because a mean over all
/// calls hides the wait that they cause.
struct CommandTimes {
    /// Calls of one command that take about the same time.
    struct SlowCalls {
        let name: String
        let calls: Double
        var seconds: Double

        /// The wait that they cause grows with the square of their time.
        var weight: Double { calls * seconds * seconds }
    }

    /// The slow calls that cause the most waiting, in that order.
    private(set) var slow: [SlowCalls] = []
    /// The time of all other calls, without the keyless commands.
    private(set) var quickSeconds = 0.0
    /// The time of all calls.
    private(set) var totalSeconds = 0.0
    private(set) var keylessSeconds = 0.0

    /// From this time on, a call takes several times as long as the network I/O of a request, s.
    private static let slowSeconds = 50e-6
    /// A few slow calls of a quick command are those during which the server lost its core.
    private static let minOutliers = 5.0
    /// A longer call counts even if it is the only one. A CPU limit stops a thread for less than this, s.
    private static let longestLostCore = 0.1
    /// A nearly idle server runs each call with cold CPU caches, so that a quick command may take this long, s.
    /// Such a call says nothing about the same command under load.
    static let longestColdCall: Double = 1e-3
    private static let maxSlowClasses = 20
    /// The time of these includes that of the commands that they run, which are counted too.
    private static let containers: Set<String> = [
        "eval", "evalsha", "eval_ro", "evalsha_ro", "fcall", "fcall_ro", "exec",
    ]

    init(_ master: ServerSample) {
        let counted = master.calls(of: Set(master.commands.keys)).microseconds / 1e6
        let elapsed = counted - Self.nestedSeconds(of: master, counted: counted)
        // commandstats counts elapsed time, which includes waiting for a core.
        totalSeconds = min(elapsed, master.threadSeconds ?? .infinity)
        guard totalSeconds > 0 else { return }
        // A keyless command is other work of the thread, unless its calls are long enough to stop the server.
        let keyless = CommandNames.keyless.filter { name in
            master.commands[name].map { $0.microseconds / 1e6 <= $0.calls * Self.longestLostCore } ?? false
        }
        let clientSeconds = max(0, elapsed - master.calls(of: keyless).microseconds / 1e6)
        let classes = master.commands.sorted { $0.key < $1.key }.filter { !keyless.contains($0.key) }
            .flatMap { Self.slowCalls(of: $0.key, $0.value, on: master) }
            // A few calls since the server's start may have been an administrator's.
            .filter { !master.isSinceStart || $0.calls >= Self.minOutliers }
        slow = Array(classes.sorted { $0.weight > $1.weight }.prefix(Self.maxSlowClasses))
        let slowSeconds = slow.reduce(0) { $0 + $1.calls * $1.seconds }
        let onCPU = totalSeconds / elapsed
        keylessSeconds = (elapsed - clientSeconds) * onCPU
        quickSeconds = max(0, clientSeconds - slowSeconds) * onCPU
        // A slow command in a slow script is in both classes.
        let scale = onCPU * min(1, clientSeconds / slowSeconds)
        for index in slow.indices { slow[index].seconds *= scale }
    }

    /// The slow calls of a nearly idle server that neither cold caches nor a lost core explain. Among so few calls, a
    /// single one would be a large share of any workload.
    func slowUnderLoadToo(on master: ServerSample) -> [SlowCalls] {
        let long: [SlowCalls] = slow.filter { $0.seconds >= Self.longestColdCall }
        return long.filter { (candidate: SlowCalls) -> Bool in
            let longCalls: Double = long.filter { $0.name == candidate.name }.reduce(0) { $0 + $1.calls }
            let allCalls: Double = master.commands[candidate.name]?.calls ?? 0
            return candidate.seconds > Self.longestLostCore || longCalls >= min(Self.minOutliers, allCalls / 2)
        }
    }

    /// The time that is counted twice, because scripts and transactions run other commands.
    private static func nestedSeconds(of master: ServerSample, counted: Double) -> Double {
        let ofContainers = master.calls(of: containers).microseconds / 1e6
        // This counter has only the commands that clients sent. Without it, all commands are taken to be nested.
        let nested =
            master.increase("eventloop_duration_cmd_sum").map { counted - $0 / 1e6 }
            ?? master.calls(of: CommandNames.reads.union(CommandNames.writes)).microseconds / 1e6
        return max(0, min(ofContainers, nested))
    }

    private static func slowCalls(of name: String, _ totals: CommandTotals, on master: ServerSample) -> [SlowCalls] {
        guard totals.calls > 0 else { return [] }
        let seconds = totals.microseconds / 1e6
        let mean = seconds / totals.calls
        let buckets = master.histogram(of: name)
        let secondsAtBounds = buckets.reduce(0) { $0 + $1.calls * $1.bound }
        guard secondsAtBounds > 0 else {
            if mean >= slowSeconds { return [SlowCalls(name: name, calls: totals.calls, seconds: mean)] }
            return tail(of: name, calls: totals.calls, mean: mean, on: master)
        }
        // The bounds are powers of two, so the times are scaled to the known total.
        let slow = buckets.map { SlowCalls(name: name, calls: $0.calls, seconds: $0.bound * seconds / secondsAtBounds) }
            .filter { $0.seconds >= slowSeconds }
        let slowCallCount = slow.reduce(0) { $0 + $1.calls }
        let longest = slow.map(\.seconds).max() ?? 0
        let wasOnCPU = longest > longestLostCore && longest <= master.threadSeconds ?? .infinity
        return wasOnCPU || slowCallCount >= min(minOutliers, totals.calls / 100) ? slow : []
    }

    /// The slow calls of a quick command, from INFO latencystats. Those percentiles cover the server's whole life, so
    /// the number of slow calls is chosen to explain the mean that was measured.
    private static func tail(of name: String, calls: Double, mean: Double, on master: ServerSample) -> [SlowCalls] {
        func percentile(_ level: String) -> Double? {
            master.after.amount(level, of: "latency_percentiles_usec_\(name)").map { $0 / 1e6 }
        }
        guard let median = percentile("p50"),
            let slowTime = ["p99", "p99.9"].compactMap(percentile).first(where: { $0 >= slowSeconds }),
            slowTime > median
        else { return [] }
        let slowCallCount = calls * (mean - median) / (slowTime - median)
        return slowCallCount >= minOutliers ? [SlowCalls(name: name, calls: slowCallCount, seconds: slowTime)] : []
    }
}
