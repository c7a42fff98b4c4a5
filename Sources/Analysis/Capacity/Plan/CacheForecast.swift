package import SystemModel

/// The behaviour of the largest shard of a cluster that evicts keys.
package struct CacheForecast: Sendable {
    /// The keys that a full server holds.
    package let keysWhenFull: Double
    package let isFull: Bool
    /// The mean seconds from a key's creation until it is evicted or expires; nil if the rate of new keys is unknown.
    ///
    /// By Little's law this is the keys held divided by the new keys per second, whichever keys the policy picks.
    package let lifetime: Double?
    /// The most resident bytes of a full server, and the state in which it needs them.
    package let peakWhenFull: MemoryStack
    /// The hard limit of a server or its volume that a full cache exceeds; nil if there is none.
    package let violationWhenFull: LimitUse?

    /// Nil if the servers never evict.
    package init?(_ model: CapacityModel, at amounts: Demand) {
        guard let capacity = model.keysOfFullCache, let fraction = model.shardShares.max(), fraction > 0 else {
            return nil
        }
        let master = model.busiestMaster(amounts)
        // Slightly more keys than fit, so that the largest shard is certainly full.
        let full = amounts.holding(keys: capacity / fraction * 1.001)
        guard let peak = model.uses(full).map(\.largest).max(by: { $0.resident < $1.resident }),
            master.lastingKeys < capacity
        else { return nil }
        keysWhenFull = capacity
        isFull = master.wantedKeys >= capacity
        peakWhenFull = peak
        violationWhenFull = (model.limits(full, .server) + model.limits(full, .storage)).worstViolation
        lifetime = Self.lifetime(at: amounts, evictableKeys: capacity - master.lastingKeys, shardFraction: fraction)
    }

    private static func lifetime(at amounts: Demand, evictableKeys: Double, shardFraction: Double) -> Double? {
        let timeToLive = amounts.expiring > 0 ? amounts.lifetime : nil
        var newKeysPerSecond = 0.0
        if amounts.newKeys.value > 0 {
            newKeysPerSecond = amounts.newKeys.value
        } else if let timeToLive {
            // In a steady state, keys are created as fast as they expire.
            let expiringKeys = amounts.wantedKeys - amounts.keys.value * (1 - amounts.expiring)
            newKeysPerSecond = expiringKeys / timeToLive
        }
        guard newKeysPerSecond > 0 else { return nil }
        return min(timeToLive ?? .infinity, evictableKeys / (newKeysPerSecond * shardFraction))
    }
}

extension CapacityModel {
    /// Eviction keeps these servers at their `maxmemory`.
    func evictsEnough(_ uses: [ServerUse]) -> Bool {
        keysOfFullCache.map { uses.largest(\.lastingKeys) <= $0 } ?? false
    }
}
