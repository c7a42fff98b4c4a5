/// The largest shard of a cluster that evicts keys at `maxmemory`.
package struct CacheSummary: Codable, Sendable {
    /// The value of `maxmemory-policy`.
    package var policy: String
    /// The number of keys that a full server holds.
    package var keysWhenFull: Double
    /// The months until keys are evicted; 0 if they are today, and nil beyond 50 years.
    package var months: Double?
    /// The date that `months` corresponds to.
    package var date: String?
    /// The mean time until a new key is evicted or expires, at the time of `--in`; nil if it is unknown.
    package var lifetimeSeconds: Double?
    /// The peak memory of a full server, in bytes.
    package var peakWhenFull: Double
    /// False if a full server exceeds its memory limit, its volume or its replica buffer.
    package var fitsWhenFull: Bool
    /// The same as text.
    package var sentences: [String]
    /// Omitted unless the hit rate was measured.
    @OmittedIfNil package var hitRate: HitRateSummary?

    package init(
        policy: String, keysWhenFull: Double, months: Double? = nil, date: String? = nil,
        lifetimeSeconds: Double? = nil, peakWhenFull: Double, fitsWhenFull: Bool, sentences: [String],
        hitRate: HitRateSummary? = nil
    ) {
        self.policy = policy
        self.keysWhenFull = keysWhenFull
        self.months = months
        self.date = date
        self.lifetimeSeconds = lifetimeSeconds
        self.peakWhenFull = peakWhenFull
        self.fitsWhenFull = fitsWhenFull
        self.sentences = sentences
        self.hitRate = hitRate
    }
}

/// A cache's hit rate under the measured traffic. Hit rates are fractions from 0 to 1.
package struct HitRateSummary: Codable, Sendable {
    /// The hit rate with one value of `maxmemory`.
    package struct Size: Codable, Sendable {
        /// The multiple of the cluster's `maxmemory`: 0.5, 1 or 2.
        package var factor: Double
        /// The `maxmemory` of each server, in bytes.
        package var maxmemory: Double
        /// Nil if only its bounds are known, as with LFU.
        package var hitRate: Double?
        /// The lowest hit rate that the measurement allows.
        package var low: Double
        /// The highest hit rate that the measurement allows.
        package var high: Double
        /// The misses per second of the whole cluster; nil if `hitRate` is.
        package var missesPerSecond: Double?

        package init(
            factor: Double, maxmemory: Double, hitRate: Double?, low: Double, high: Double, missesPerSecond: Double?
        ) {
            self.factor = factor
            self.maxmemory = maxmemory
            self.hitRate = hitRate
            self.low = low
            self.high = high
            self.missesPerSecond = missesPerSecond
        }
    }

    /// The hit rate during the measurement.
    package var measured: Double
    /// The hits and misses per second of the whole cluster during the measurement.
    package var lookupsPerSecond: Double
    /// The hit rate that no amount of memory exceeds.
    package var ceiling: Double
    /// Half, the same and twice the memory.
    package var sizes: [Size]
    /// The same as text, with the limits of the measurement.
    package var sentences: [String]

    package init(measured: Double, lookupsPerSecond: Double, ceiling: Double, sizes: [Size], sentences: [String]) {
        self.measured = measured
        self.lookupsPerSecond = lookupsPerSecond
        self.ceiling = ceiling
        self.sizes = sizes
        self.sentences = sentences
    }
}
