import Glibc
import ModelFile
import RedisClient
import RedisCluster
import ScratchModels
import Settings
import SystemModel
import Testing

@testable import Capacity
@testable import Dataset
@testable import LiveModel

@Suite("A cache's hit rate is forecast from its counters and idle times")
struct HitRateTests {
    /// An exact LRU cache whose clients use all keys equally often. Its hit rate is the fraction of them that it holds.
    private struct Cache {
        static let bytesPerKey: Double = 1000
        static let seconds: Double = 100

        var possibleKeys: Double = 250_000
        var heldKeys: Double = 100_000
        var reads: Double = 1000
        var updates: Double = 0
        var policy: String = "allkeys-lru"
        var startupBytes: Double = 0
        var freeBytes: Double = 0
        /// The traffic that made the idle times, as a multiple of the measured one.
        var earlierTraffic: Double = 1
        var sampleSize: Int = 4000
        var role: String = "master"

        var reading: ServerReading {
            let hitRate = heldKeys / possibleKeys
            let uses = reads + updates
            let usedMemory = heldKeys * Self.bytesPerKey + startupBytes
            let counters = [
                "keyspace_hits": reads * hitRate, "keyspace_misses": reads * (1 - hitRate),
                "evicted_keys": uses * (1 - hitRate),
            ]
            func info(after seconds: Double) -> InfoReply {
                let gauges = """
                    role:\(role)
                    redis_version:7.0.15
                    maxmemory_policy:\(policy)
                    maxmemory:\(Int(usedMemory + freeBytes))
                    used_memory:\(Int(usedMemory))
                    used_memory_startup:\(Int(startupBytes))
                    uptime_in_seconds:\(Int(seconds))
                    db0:keys=\(Int(heldKeys)),expires=0
                    cmdstat_set:calls=\(Int((reads * (1 - hitRate) + updates) * seconds)),usec=1
                    """
                return InfoReply(([gauges] + counters.map { "\($0):\(Int($1 * seconds))" }).joined(separator: "\n"))
            }
            let idleKeys = (0..<sampleSize).map { index in
                let rank = (Double(index) + 0.5) / Double(sampleSize)
                let idle = -log(1 - rank * hitRate) * possibleKeys / (uses * earlierTraffic)
                return IdleKey(idle: idle.rounded(.down), secondsLeft: nil)
            }
            var reading = ServerReading(
                address: ServerAddress(host: "127.0.0.1", port: 6379), before: info(after: 0),
                after: info(after: Self.seconds), seconds: Self.seconds, configuration: [:], keys: [])
            reading.idleKeys = idleKeys
            return reading
        }
    }

    private static func demand(_ caches: [Cache], base: Demand? = nil) throws -> Demand {
        LiveDemand(ClusterReading(servers: caches.map(\.reading), problems: []))
            .replacing(try base ?? DemandReader.read(overrides: []))
    }

    private static func curve(_ caches: Cache...) throws -> HitRateCurve { try #require(try demand(caches).hitRate) }

    private static func forecast(_ curve: HitRateCurve, at factor: Double) -> HitRateForecast {
        HitRateForecast(curve, memory: factor * curve.memory)
    }

    private static func expect(_ curve: HitRateCurve, at factor: Double, is expected: Double) throws {
        let forecast = forecast(curve, at: factor)
        #expect(abs(try #require(forecast.hitRate) - expected) < 0.02, "at \(factor): \(forecast)")
        #expect(forecast.range.contains(expected), "at \(factor): \(forecast)")
    }

    @Test(arguments: [0.3, 0.5, 0.6, 0.8, 1])
    func lessMemory(factor: Double) throws {
        try Self.expect(Self.curve(Cache()), at: factor, is: 0.4 * factor)
    }

    @Test func moreMemoryRangesUpToTheCeiling() throws {
        let curve = try Self.curve(Cache())
        let twice = Self.forecast(curve, at: 2)
        #expect(twice.range == 0.4...1 && twice.hitRate.map { $0 > 0.55 && $0 <= 0.8 } == true)
        #expect(Self.forecast(curve, at: 1).missesPerSecond == 600)
        #expect(Self.forecast(curve, at: 8).hitRate == nil && Self.forecast(curve, at: 0.01).hitRate == nil)
    }

    @Test func theEmptyServerDoesNotShrink() throws {
        // Half of 125 MB leaves 37.5 MB for keys.
        try Self.expect(Self.curve(Cache(startupBytes: 25e6)), at: 0.5, is: 0.15)
    }

    @Test func freeMemoryCostsNoHits() throws {
        let curve = try Self.curve(Cache(possibleKeys: 100_000, freeBytes: 300e6))
        for factor in [0.5, 2, 100] { #expect(Self.forecast(curve, at: factor).hitRate == 1) }
        try Self.expect(curve, at: 0.125, is: 0.5)
    }

    @Test func eachShardIsForecastOnItsOwn() throws {
        let roomy = Cache(possibleKeys: 40_000, heldKeys: 40_000, freeBytes: 60e6)
        try Self.expect(Self.curve(Cache(), roomy), at: 0.5, is: (0.2 + 1) / 2)
    }

    @Test func updatesAreNotLostHits() throws {
        let curve = try Self.curve(Cache(updates: 1000))
        try Self.expect(curve, at: 0.5, is: 0.2)
        #expect(curve.notes.contains { $0.contains("update existing keys") })
    }

    @Test func limitsOfTheMethodLeaveOnlyBounds() throws {
        let cases: [(caches: [Cache], reason: String)] = [
            ([Cache(policy: "allkeys-lfu")], "only with an LRU policy"), ([Cache(sampleSize: 0)], "idle times"),
            ([Cache(reads: 100_000)], "a few seconds"), ([Cache(earlierTraffic: 0.3)], "other traffic"),
            ([Cache(), Cache(role: "slave")], "replicas serve reads"),
        ]
        for (caches, reason) in cases {
            let curve = try #require(try Self.demand(caches).hitRate)
            #expect(curve.points.isEmpty && curve.notes.contains { $0.contains(reason) }, "\(curve.notes)")
            let half = Self.forecast(curve, at: 0.5)
            #expect(half.hitRate == nil && half.missesPerSecond == nil && half.range == 0...0.4)
        }
    }

    @Test func idleTimesOfHoursWidenTheRangeAtAnUnusualHour() throws {
        let cache = Cache(reads: 10)
        var quietHour = cache.reading
        for reply in [\ServerReading.before, \.after] {
            var fields = Dictionary(
                uniqueKeysWithValues: quietHour[keyPath: reply].names.map { ($0, quietHour[keyPath: reply][$0] ?? "") })
            fields["keyspace_hits"] = "\(Int(quietHour[keyPath: reply].amount("keyspace_hits") ?? 0) + 1000)"
            quietHour[keyPath: reply] = InfoReply(fields: fields)
        }
        let curve = try #require(HitRateMeasurement([quietHour.sample], shardCount: 1)?.curve)
        #expect(curve.notes.contains { $0.contains("typical hour") })
        let usual = Self.forecast(try Self.curve(cache), at: 0.5)
        #expect(Self.forecast(curve, at: 0.5).range.upperBound > usual.range.upperBound + 0.05)
    }

    @Test func noMeasurementGivesNoHitRate() throws {
        let earlier = try Self.demand([Cache()])
        for cache in [Cache(reads: 1), Cache(policy: "noeviction")] {
            let demand = try Self.demand([cache], base: earlier)
            #expect(demand.hitRate == nil && demand.source(of: "hitRate") == nil)
        }
    }

    @Test func aWorkloadFileKeepsTheForecast() throws {
        let measured = try Self.demand([Cache(updates: 1000)])
        let files = try ScratchModel(copyOf: "six-processes")
        let text = StarterDemand.text(
            of: measured, unlike: try DemandReader.read(overrides: []), name: "x", heading: [])
        try files.write(text, to: "demand.yaml")
        let original = try #require(measured.hitRate)
        let saved = try #require(try files.read().demand?.hitRate)
        #expect(saved.policy == original.policy && saved.notes == original.notes && saved.lookups == 1000)
        #expect(saved.points.map(\.memory) == original.points.map(\.memory))
        for (one, other) in zip(saved.points, original.points) {
            #expect(abs(one.hitRate - other.hitRate) + abs(one.low - other.low) + abs(one.high - other.high) < 3e-4)
        }
    }

    @Test(arguments: [
        "measured: 50%, ceiling: 40%", "measured: 150%", "ceiling: 90%", "measured: 50%, forecast: 3",
        "measured: 50%, forecast: [{memory: 2Gi, hitRate: 60%}, {memory: 1Mi, hitRate: 10%}]",
        "measured: 50%, forecast: [{memory: 2Gi, hitRate: 60%, low: 70%}]",
        "measured: 50%, forecast: [{memory: 0, hitRate: 0%}]",
    ])
    func aFaultySectionIsRefused(fields: String) throws {
        let files = try ScratchModel(copyOf: "six-processes")
        func write(_ fields: String) throws {
            try files.write(
                """
                apiVersion: rehearse/v1
                kind: Demand
                metadata: {name: cache}
                spec:
                  keys: 1k
                  hitRate: {policy: allkeys-lru, memory: 1Gi, lookups: 9/s, \(fields)}
                """, to: "demand.yaml")
        }
        try write("measured: 50%")
        #expect(try files.read().demand?.hitRate?.measured == 0.5)
        try write(fields)
        #expect(throws: (any Error).self) { try files.read() }
    }
}
