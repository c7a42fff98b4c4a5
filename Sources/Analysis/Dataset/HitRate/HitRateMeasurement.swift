import Glibc
import InputFields
import SystemModel

/// Derives a cache's `HitRateCurve` from its counters and idle times.
struct HitRateMeasurement {
    private let shards: [CacheShard]
    /// The hits and misses per second of all servers that were read.
    private let hits: Double
    private let lookups: Double
    private let replicaLookups: Double
    private let seconds: Double
    /// The number of shards divided by the number that were read.
    private let coverage: Double

    /// With fewer, the measured hit rate can be off by more than 4 points.
    private static let fewestLookups: Double = 500
    /// The points of the curve that halve the memory, and the most halvings.
    private static let stepsPerHalving: Int = 4
    private static let mostHalvings: Int = 10

    /// Nil unless all masters evict with the same policy, and were watched under traffic.
    init?(_ servers: [ServerSample], shardCount: Int) {
        let masters = servers.filter(\.isMaster)
        shards = masters.compactMap(CacheShard.init)
        guard shards.count == masters.count, Set(shards.map(\.policy)).count == 1 else { return nil }
        let replicas = servers.filter { !$0.isMaster }
        let replicaHits = replicas.reduce(0) { $0 + ($1.rate("keyspace_hits") ?? 0) }
        replicaLookups = replicas.reduce(replicaHits) { $0 + ($1.rate("keyspace_misses") ?? 0) }
        hits = shards.reduce(replicaHits) { $0 + $1.hits }
        lookups = shards.reduce(replicaLookups) { $0 + $1.hits + $1.misses }
        seconds = masters.map(\.seconds).min() ?? 0
        coverage = max(1, Double(shardCount) / Double(shards.count))
        guard lookups * seconds >= Self.fewestLookups else { return nil }
    }

    func add(to draft: inout DemandDraft) {
        draft.setMeasured("hitRate", text: QuantityUnit.share.text(hits / lookups)) { $0.hitRate = curve }
    }

    var curve: HitRateCurve {
        let avoidable = shards.reduce(replicaLookups > 0 ? replicaAvoidableMisses : 0) { $0 + $1.avoidableMisses }
        var curve = HitRateCurve(
            policy: shards[0].policy, memory: coverage * shards.reduce(0) { $0 + $1.maxMemory },
            lookups: coverage * lookups, measured: hits / lookups, ceiling: min(1, (hits + avoidable) / lookups))
        if let obstacle {
            curve.notes = [obstacle]
        } else {
            curve.points = points(around: curve)
            curve.notes = limitations
        }
        if shards.contains(where: \.isFilling) {
            curve.notes.append("The cache is still filling, so its hit rate may rise without more memory.")
        }
        return curve
    }

    /// Replicas don't evict, so any of their misses may come from a master's eviction.
    private var replicaAvoidableMisses: Double {
        guard shards.contains(where: { $0.avoidableMisses > 0 }) else { return 0 }
        return lookups - hits - shards.reduce(0) { $0 + $1.misses }
    }

    /// The reason why there is no forecast.
    private var obstacle: String? {
        guard shards[0].policy.hasSuffix("-lru") else { return "A forecast is possible only with an LRU policy." }
        if shards.contains(where: { $0.idle == nil }) {
            return "A forecast needs the idle times of at least \(IdleTimes.fewestKeys) keys on each master, which "
                + "rehearse import and capacity --from read."
        }
        if replicaLookups > 0.1 * lookups {
            return "There is no forecast, because replicas serve reads, which the masters' idle times don't show."
        }
        if !shards.allSatisfy(\.isResolved) {
            return
                "There is no forecast, because most keys are idle for only a few seconds, or have the same idle time."
        }
        if !shards.allSatisfy(\.matchesTraffic) {
            return "There is no forecast, because the keys' idle times come from other traffic than the measured one. "
                + "Measure again under steady traffic."
        }
        return nil
    }

    /// The reasons why the ranges are wider than usual.
    private var limitations: [String] {
        var notes: [String] = []
        if shards.contains(where: { $0.hits > 0 && $0.readFraction < 0.8 }) {
            notes.append(
                "Many writes update existing keys. The forecast assumes that these are the keys that are read.")
        }
        if shards.contains(where: { !(0.8...1.25).contains($0.trafficRatio) }) {
            notes.append(
                "The measured traffic differs from the servers' average, which widens the range. Measure again at a "
                    + "typical hour.")
        }
        return notes
    }

    /// From twice the memory down to the least that the idle times cover.
    private func points(around curve: HitRateCurve) -> [HitRateCurve.Point] {
        var points: [HitRateCurve.Point] = []
        for step in -Self.stepsPerHalving...(Self.mostHalvings * Self.stepsPerHalving) {
            let factor = exp2(-Double(step) / Double(Self.stepsPerHalving))
            guard var point = point(atMemory: factor, of: curve) else { break }
            if step == 0 { (point.low, point.high) = (curve.measured, curve.measured) }
            // Less memory never gives more hits, whatever the noise says.
            if let larger = points.last { point.hitRate = min(point.hitRate, larger.hitRate) }
            point.low = min(point.low, point.hitRate)
            points.append(point)
        }
        func isFlat(at index: Int) -> Bool {
            guard index > 0, index < points.count - 1 else { return false }
            return [points[index - 1], points[index + 1]].allSatisfy {
                ($0.hitRate, $0.low, $0.high) == (points[index].hitRate, points[index].low, points[index].high)
            }
        }
        return points.indices.reversed().filter { !isFlat(at: $0) }.map { points[$0] }
    }

    private func point(atMemory factor: Double, of curve: HitRateCurve) -> HitRateCurve.Point? {
        let changes = shards.compactMap { $0.extraMisses(atMemory: factor) }
        guard changes.count == shards.count else { return nil }
        func total(_ part: (CacheShard.ExtraMisses) -> Double) -> Double { changes.reduce(0) { $0 + part($1) } }
        func hitRate(_ extraMisses: Double) -> Double { min(curve.ceiling, max(0, (hits - extraMisses) / lookups)) }
        let noise = 2 * total(\.variance).squareRoot()
        let least = total(\.least)
        return HitRateCurve.Point(
            memory: (curve.memory * factor).rounded(), hitRate: hitRate(total(\.expected)),
            low: hitRate(total(\.most) + noise), high: hitRate(least > 0 ? max(0, least - noise) : least))
    }
}
