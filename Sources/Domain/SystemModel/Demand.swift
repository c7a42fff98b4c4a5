package import DiscreteEvent
import Glibc

/// The applications' load on the cluster and the other inputs to sizing: the content of `demand.yaml`.
///
/// Key counts and rates are totals for the whole cluster. Sizes are in bytes, times in seconds and rates per second,
/// unless a name says otherwise.
package struct Demand: Sendable {
    package var keys = Amount(0)
    /// Bytes of a key's name.
    package var keySize = ByteSizes(constant: 24)
    /// The kinds of values. Their fractions sum to 1.
    package var values: [ValueClass] = [ValueClass()]
    /// The fraction of keys that expire, 0 ... 1.
    package var expiring = 0.0
    /// Seconds from writing a key to its expiry; nil if the file does not say.
    package var lifetime: Double?
    /// The keys that are created per second; 0 if unknown.
    package var newKeys = Amount(0)
    /// The keys without a TTL that a measurement saw accumulate, per second; 0 if it saw none.
    package var accumulatingKeys = 0.0
    package var reads = Amount(0)
    package var writes = Amount(0)
    /// Client connections to each server.
    package var connections = Amount(0)
    /// Requests that a client sends before it reads a reply.
    package var pipelining = 1.0
    /// Whether an application's threads send on one connection without waiting for each other's replies. Otherwise
    /// each connection has one round trip at a time, as in a pool.
    package var sharesConnections = false
    /// The new client connections for each read or write.
    package var reconnects: Double = 0
    package var peak = Peak()
    /// The fraction of all requests that go to one key, 0 ... 1.
    package var hotKey = 0.0
    /// The largest fraction of a server's memory that writes touch during a fork, 0 ... 1. They are random within it.
    package var writeSpread = 1.0
    /// The key count of the fullest shard divided by that of the average shard; at least 1.
    package var hottestShard = 1.0
    /// The same ratio for requests; nil means equal to `hottestShard`.
    package var hottestLoad: Double?
    /// The measured shards, in the order of their first slots. They replace the two ratios above as long as the cluster
    /// has that many shards.
    package var shards: [Shard] = []
    /// The fraction of a shard's memory whose content the measurement could not see, at the worst shard.
    package var unexplained = 0.0
    /// The fraction of reads that replicas serve.
    package var replicaReads = 0.0
    /// The commands that take far longer than `server.commandTime`.
    package var slowCommands: [SlowCommand] = []
    /// Nil unless the servers are a cache whose hit rate was measured.
    package var hitRate: HitRateCurve?
    package var observed = Observed()
    /// What the cluster's monitoring has recorded; nil without a history.
    package var history: LoadHistory?
    /// The days of the history that are left out, such as that of a load test.
    package var ignoredDays: [CivilDate] = []
    /// Nil until the amounts have been taken from `history`.
    package var historyUse: HistoryUse?
    package var server = Server()
    package var hardware = Hardware()
    package var expectations = Expectations()
    /// Its timeout is also that of `expectations`.
    package var client = ClientPolicy()
    package var purchasing = Purchasing()
    /// The date on which the amounts apply. Without it, the time until a limit is reached has no date.
    package var asOf: CivilDate?
    /// Where each number came from.
    package var provenance: [Environment.Provenance] = []

    package init() {}

    /// A number and how it grows.
    package struct Amount: Sendable, Equatable {
        package var value: Double
        package var growth = Growth.none

        package init(_ value: Double, growth: Growth = .none) {
            self.value = value
            self.growth = growth
        }

        /// Changes the rate of growth so that the number reaches `goal` after `months`.
        package mutating func aim(at goal: Double, in months: Double) {
            if case .compound = growth, value > 0, goal > 0 {
                growth = .compound(perMonth: pow(goal / value, 1 / months) - 1)
            } else if growth != .none {
                growth = .linear(perMonth: (goal - value) / months)
            }
        }

        /// The number `months` from now.
        package func after(months: Double) -> Double {
            switch growth {
            case .none: value
            case .linear(let perMonth): max(0, value + perMonth * months)
            case .compound(let perMonth): value * pow(1 + perMonth, months)
            }
        }
    }

    package enum Growth: Sendable, Equatable {
        case none
        /// A fixed increase per month.
        case linear(perMonth: Double)
        /// A relative increase per month: 0.05 is 5 %.
        case compound(perMonth: Double)
    }

    /// The amounts of one shard, relative to those of the others.
    package struct Shard: Sendable, Hashable {
        package var memory: Double
        package var snapshot: Double
        /// By bytes of the replication stream.
        package var writes: Double
        package var reads: Double

        package init(memory: Double, snapshot: Double, writes: Double, reads: Double) {
            self.memory = memory
            self.snapshot = snapshot
            self.writes = writes
            self.reads = reads
        }
    }

    package struct SlowCommand: Sendable, Equatable {
        package var name: String
        /// Its calls, as a fraction of all reads and writes.
        package var share: Double
        /// Seconds per call.
        package var time: Double

        package init(name: String, share: Double, time: Double) {
            self.name = name
            self.share = share
            self.time = time
        }
    }

    /// One kind of value.
    package struct ValueClass: Sendable {
        package enum Kind: String, Sendable, CaseIterable { case string, hash, list, set, zset }

        package var kind = Kind.string
        /// The fraction of all keys, 0 ... 1.
        package var share = 1.0
        /// Elements of a key: fields, members, items. 1 for strings.
        package var elements = 1.0
        /// Bytes of a hash's field names.
        package var fieldSize = ByteSizes(constant: 16)
        /// Bytes of a string, an element, or a hash's value.
        package var size = ByteSizes(constant: 100)

        package init() {}
    }

    /// The cost of server operations, by default as published; seconds and bytes. The pages of redis.io are
    /// https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/benchmarks/ and
    /// https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/.
    package struct Server: Sendable {
        /// Resident over allocated memory; public sizers count 1.2 to 1.5
        /// (https://backendbytes.com/tools/redis-memory-sizer).
        package var fragmentation = 1.2
        /// The time to read one request from its socket, and to write the reply. 72,000 requests/s unpipelined and
        /// about 450,000 with a pipeline of 16 (redis.io, benchmarks) imply 12.4 us.
        package var requestTime = 12.4e-6
        /// The time of one turn of the event loop, which its requests share; nil for the usual ratio to `requestTime`.
        package var turnTime: Double?
        /// The mean time that an fsync takes; 0 if it follows from the latencies of the storage.
        package var fsyncTime = 0.0
        /// The p99 of that time divided by its median; nil if unknown.
        package var fsyncSpread: Double?
        /// The time to accept, set up and close a connection; nil for the usual ratio to `requestTime`.
        package var connectionTime: Double?
        /// The requests per second of the busiest master when the thread's costs were measured; 0 if unknown.
        package var measuredAt: Double = 0
        /// The coefficient of variation of the thread's speed over time; nil for the default.
        package var speedVariation: Double?
        /// The time of the command itself: the remainder of the 13.9 us per request.
        package var commandTime = 1.5e-6
        /// The time per byte of requests and replies: 100,000 requests/s of 4 KiB use only half a thread.
        package var byteTime = 0.3e-9
        /// The number of connections at which throughput halves (redis.io, benchmarks).
        package var connectionsAtHalf = 30_000.0
        /// Pause of fork() for each GiB of resident memory (redis.io, latency: 9 to 13 ms, physical and VMware).
        package var forkPerGibibyte = 0.012
        /// Bytes per second that the forked child writes to a snapshot.
        package var snapshotRate = 60e6
        /// Bytes per second that a starting server loads.
        package var loadRate = 100e6
        /// The source of either rate if nobody has stated or measured it.
        package static let defaultRateSource = "guess: a normal core; less with small keys or elements"
        /// True if `snapshotRate` and `loadRate` were measured on these servers. The CPU limit then does not lower them
        /// further, and sizing adds no safety margin to the times, because the rates include one.
        package var ratesIncludeCPULimit = false
        /// Ratio of compressed to uncompressed snapshot size.
        package var compression = 1.0
        /// The allocator of redis-server's own build, as in the official image; false for the system's jemalloc.
        package var bundledAllocator = true
        /// Measured memory per key. This and the following measurements replace the formulas; nil if not measured.
        package var bytesPerKey: Double?
        /// Measured bytes of the replication stream per write.
        package var bytesPerWrite: Double?
        /// Measured snapshot bytes per key.
        package var snapshotPerKey: Double?
        /// Measured bytes of the largest AOF.
        package var aofBytes: Double?
        /// Measured bytes that a client sends, and receives, per read.
        package var bytesPerRequest: Double?
        package var bytesPerReply: Double?

        package init() {}
    }

    /// Bandwidths, in bytes per second.
    package struct Hardware: Sendable {
        package var workerBandwidth = 125e6
        package var storageBandwidth = 125e6
        /// The measured traffic of a worker, if it has refuted the default of `workerBandwidth`; otherwise 0.
        package var carriedTraffic: Double = 0

        package init() {}
    }

    /// Service objectives, measured at the server's socket.
    package struct Expectations: Sendable {
        /// The quantile of the latency that is bounded, and its bound in seconds.
        package var quantile = 0.99
        package var latency = 0.005
        /// A request without an answer for this long has failed, seconds.
        package var timeout = 1.0
        /// The fraction of requests that must succeed.
        package var availability = 0.999
        /// Whether the latency target is the user's own.
        package var isStated = false

        package init() {}

        /// Such as `p99` or `p99.9`.
        package var quantileName: String {
            let percent = (quantile * 1e6).rounded() / 1e4
            return percent == percent.rounded() ? "p\(Int(percent))" : "p\(percent)"
        }
    }

    /// The steady-state number of keys with a TTL: creation rate times lifetime. Nil if either is unknown, or if no
    /// keys expire.
    package var levelOfExpiringKeys: Double? {
        guard let lifetime, newKeys.value > 0, expiring > 0 else { return nil }
        return newKeys.value * lifetime
    }

    /// The keys that the cluster would come to hold if it evicted none.
    package var wantedKeys: Double { max(keys.value, keys.value * (1 - expiring) + (levelOfExpiringKeys ?? 0)) }

    /// The same traffic on exactly this many keys.
    package func holding(keys count: Double) -> Demand {
        var adjusted = self
        adjusted.keys.value = count
        adjusted.newKeys.value = 0
        return adjusted
    }

    /// The source of a setting; nil if it has its default value.
    package func source(of path: String) -> String? {
        let entryPrefix: String = "\(path)["
        let source = provenance.first { $0.path == path || $0.path.utf8.starts(with: entryPrefix.utf8) }?.source
        let isDefault = source == Environment.Provenance.defaultSource || source == Server.defaultRateSource
        return isDefault ? nil : source
    }

    /// Everything that grows, `months` from now.
    package func after(months: Double) -> Demand {
        var later = self
        for amount in [\Demand.keys, \.newKeys, \.reads, \.writes, \.connections] {
            later[keyPath: amount].value = self[keyPath: amount].after(months: months)
        }
        // The keys that accumulate have no TTL, so the number of those that expire stays the same.
        if hasMeasuredGrowth, later.keys.value > 0 { later.expiring = expiring * keys.value / later.keys.value }
        // If all keys expire, their number stops growing once as many expire as are created.
        if let steadyStateKeys = later.levelOfExpiringKeys, expiring == 1 {
            later.keys.value = min(later.keys.value, max(keys.value, steadyStateKeys))
        }
        return later
    }

    /// A copy with `factor` times the keys, reads and writes.
    package func scaled(by factor: Double) -> Demand {
        var adjusted = self
        for amount in [\Demand.keys, \.newKeys, \.reads, \.writes] { adjusted[keyPath: amount].value *= factor }
        return adjusted
    }

    /// True if any amount grows.
    package var grows: Bool {
        [keys, newKeys, reads, writes, connections].contains { amount in
            switch amount.growth {
            case .none: false
            case .linear(let perMonth): perMonth > 0
            case .compound(let perMonth): perMonth > 0 && amount.value > 0
            }
        }
    }
}

/// A distribution of sizes in bytes.
package struct ByteSizes: Sendable {
    package let distribution: Distribution
    /// The distribution as it appears in output.
    package let text: String
    /// Sizes of equal probability that represent the distribution, ascending.
    package let points: [Double]

    private static let pointCount = 200

    package init(_ distribution: Distribution, text: String) {
        self.distribution = distribution
        self.text = text
        if case .constant(let value) = distribution.form {
            points = [value]
        } else {
            points = (0..<Self.pointCount).map { bin in
                let midpoint = (Double(bin) + 0.5) / Double(Self.pointCount)
                return distribution.quantile(midpoint).rounded()
            }
        }
    }

    package init(constant bytes: Double) { self.init(.constant(bytes), text: "\(Int(bytes)) B") }

    package var mean: Double { mean { $0 } }

    /// The mean of `value` over the sizes.
    package func mean(of value: (Double) -> Double) -> Double {
        points.mean(of: value)
    }
}

extension [Double] {
    /// The mean of `value` over the elements. It is evaluated once for each series of equal elements.
    package func mean(of value: (Double) -> Double) -> Double {
        var sum: Double = 0
        // NaN equals nothing, so the first element is always evaluated.
        var last: (element: Double, value: Double) = (.nan, 0)
        for element in self {
            if element != last.element { last = (element, value(element)) }
            sum += last.value
        }
        return sum / Double(count)
    }
}
