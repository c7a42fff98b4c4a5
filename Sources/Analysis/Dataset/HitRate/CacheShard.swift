import Glibc
import RedisCluster

/// One master of a cache, and the misses that another `maxmemory` would add or save. Rates are per second.
///
/// LRU keeps the keys with the shortest idle times. A cache that holds half the keys would therefore evict a key
/// whenever one passes today's median idle time, and the density of the idle times gives that rate. Some of these
/// keys leave today's cache unused anyway. The others are used again, and would be misses.
struct CacheShard {
    /// Additional misses; negative if misses are saved.
    struct ExtraMisses {
        var expected: Double = 0
        /// The bounds of the method, without the noise of the sample.
        var least: Double = 0
        var most: Double = 0
        var variance: Double = 0

        func scaled(by factor: Double) -> ExtraMisses {
            ExtraMisses(
                expected: expected * factor, least: least * factor, most: most * factor,
                variance: variance * factor * factor)
        }
    }

    let policy: String
    let maxMemory: Double
    let hits: Double
    let misses: Double
    /// Nil if too few were read.
    let idle: IdleTimes?
    /// The lookups now, divided by their mean since the server's start, if the idle times reach back so far that
    /// the traffic may have changed. Otherwise 1.
    let trafficRatio: Double

    private let seconds: Double
    private let evictions: Double
    private let expirations: Double
    private let newKeys: Double
    /// Writes and deletions of existing keys. They reset idle times as hits do, but can't miss.
    private let updates: Double
    /// The keys that the policy may evict, and their bytes.
    private let keys: Double
    private let keyMemory: Double
    private let usedMemory: Double

    /// The density is measured between the quantiles this far below and above the one in question.
    private static let window: Double = 0.15
    /// Redis evicts the oldest of a few random keys, which thins out the idle times above this quantile.
    private static let highestQuantile: Double = 0.6
    private static let lowestQuantile: Double = 0.1
    /// The ranges allow this fraction of the lost hits for the difference between Redis's LRU and an exact one.
    private static let margin: Double = 0.1
    /// The traffic of a short measurement is taken to represent this many seconds.
    private static let steadySeconds: Double = 900
    private static let expiryCommands: Set<String> = ["expire", "expireat", "pexpire", "pexpireat", "persist"]
    private static let deletions: Set<String> = ["del", "unlink"]
    private static let readingWrites: Set<String> = ["getex", "getdel", "getset", "hgetex", "hgetdel"]

    /// Nil unless the server has a `maxmemory` at which it evicts keys, and its counters were read twice.
    init?(_ server: ServerSample) {
        guard let policy = server.after["maxmemory_policy"], policy != "noeviction",
            let maxMemory = server.after.amount("maxmemory"), maxMemory > 0,
            let hits = server.rate("keyspace_hits"), let misses = server.rate("keyspace_misses"),
            let evictions = server.rate("evicted_keys")
        else { return nil }
        self.policy = policy
        self.maxMemory = maxMemory
        self.hits = hits
        self.misses = misses
        self.evictions = evictions
        seconds = server.seconds
        expirations = server.rate("expired_keys") ?? 0
        newKeys = server.newKeys
        // A key that is deleted and set again counts once.
        let otherWrites = Self.expiryCommands.union(Self.deletions).union(Self.readingWrites)
        updates = max(0, server.calls(of: CommandNames.writes.subtracting(otherWrites)).calls / seconds - newKeys)
        let evictsAnyKey = policy.hasPrefix("allkeys")
        keys = evictsAnyKey ? server.keyCount : server.expiringCount
        keyMemory = MemoryParts(server.after).data * keys / max(1, server.keyCount)
        let counted =
            (server.after.amount("used_memory") ?? 0) - (server.after.amount("mem_not_counted_for_evict") ?? 0)
        usedMemory = evictions > 0 ? maxMemory : min(maxMemory, counted)
        let idle = IdleTimes(server.idleKeys.filter { evictsAnyKey || $0.secondsLeft != nil })
        self.idle = idle
        let isSlow = (idle?.quantile(0.5) ?? 0) > Self.steadySeconds
        trafficRatio = isSlow ? Self.ratioToMean(hits + misses, server.after) : 1
    }

    private static func ratioToMean(_ lookups: Double, _ info: InfoReply) -> Double {
        let total = (info.amount("keyspace_hits") ?? 0) + (info.amount("keyspace_misses") ?? 0)
        guard total > 0, let uptime = info.amount("uptime_in_seconds"), uptime > 0 else { return 1 }
        return lookups * uptime / total
    }

    /// Whether most new keys add to the dataset, instead of replacing others.
    var isFilling: Bool { newKeys > 2 * (evictions + expirations) && newKeys > 0.01 * (hits + misses) }

    /// The misses that unlimited memory could save, at most: one for each evicted key, and those that fill the cache.
    var avoidableMisses: Double { min(misses, isFilling ? newKeys - expirations : evictions) }

    /// The fraction of the uses of existing keys that are reads.
    var readFraction: Double { hits > 0 ? hits / (hits + updates) : 0 }

    /// Whether the idle times can have come from the measured traffic. Keys can't pass the median more often than
    /// they are used, nor less often than they are evicted.
    var matchesTraffic: Bool {
        guard let passing = passing(0.5) else { return true }
        let noise = 3 * (passing.variance + (hits + newKeys) / seconds).squareRoot()
        return passing.rate + noise >= 0.8 * evictions && passing.rate - noise <= 2 * (hits + updates + newKeys)
    }

    /// Whether the idle times are long enough for the server's clock, which counts seconds.
    var isResolved: Bool { passing(0.5) != nil }

    /// Nil if the idle times don't reach that far.
    ///
    /// - Parameter factor: the multiple of today's `maxmemory`.
    func extraMisses(atMemory factor: Double) -> ExtraMisses? {
        guard keyMemory > 0 else { return ExtraMisses() }
        let keysHeld = 1 + (factor * maxMemory - usedMemory) / keyMemory
        if keysHeld >= 1 { return savedMisses(holding: keysHeld) }
        guard keysHeld > Self.highestQuantile else { return lostHits(holding: keysHeld) }
        guard let known = lostHits(holding: Self.highestQuantile) else { return nil }
        var estimate = known.scaled(by: log(keysHeld) / log(Self.highestQuantile))
        estimate.least = 0
        estimate.most = known.most
        return estimate
    }

    /// The keys that pass a quantile of the idle times.
    private func passing(_ fraction: Double) -> (rate: Double, variance: Double)? {
        guard let idle, fraction >= Self.lowestQuantile else { return nil }
        let window = min(Self.window, fraction / 2)
        let start = idle.quantile(fraction - window)
        let width = idle.quantile(fraction + window) - start
        // Only a part of the first second has passed.
        guard start >= 1, width >= 2 else { return nil }
        let rate = 2 * window * keys / width
        return (rate, rate * rate / (2 * window * min(idle.count, keys)))
    }

    /// - Parameter fraction: the fraction of today's keys that the smaller cache holds.
    private func lostHits(holding fraction: Double) -> ExtraMisses? {
        guard let idle, let passing = passing(fraction) else { return nil }
        // Keys that expire before they pass the quantile expire in the smaller cache too. Some of them would have been
        // evicted and set again before, with a new TTL.
        let earlyExpirations = expirations * idle.fractionExpiring(idleBelow: idle.quantile(fraction))
        let reused = passing.rate - newKeys
        let fewest = passing.rate * min(1, trafficRatio) - newKeys - updates
        let most = passing.rate * max(1, trafficRatio) - newKeys + earlyExpirations
        func bounded(_ lost: Double) -> Double { min(hits, max(0, lost)) }
        return ExtraMisses(
            expected: bounded((reused + earlyExpirations / 2) * readFraction),
            least: bounded(fewest * (1 - Self.margin)),
            most: bounded(most * (1 + Self.margin)),
            variance: (passing.variance + newKeys / seconds) * readFraction * readFraction)
    }

    /// Evicted keys leave no trace, so this extends the trend below today's size, by which each doubling of the keys
    /// saves the same number of misses.
    private func savedMisses(holding multiple: Double) -> ExtraMisses? {
        guard evictions > 0 else { return ExtraMisses(least: -avoidableMisses) }
        guard let nearest = lostHits(holding: Self.highestQuantile) else { return nil }
        var usable = multiple
        if let secondsLeft = idle?.meanSecondsLeft, newKeys > 0 {
            // No more keys exist than are created within a TTL. The average key is halfway through its stay.
            usable = min(multiple, max(1, newKeys * secondsLeft / keys + 0.5))
        }
        let saved = min(avoidableMisses, nearest.expected * log(usable) / -log(Self.highestQuantile))
        return ExtraMisses(expected: -saved, least: multiple > 1 ? -avoidableMisses : 0)
    }
}
