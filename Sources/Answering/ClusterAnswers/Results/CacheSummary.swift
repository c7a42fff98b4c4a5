package import Documents

/// The largest shard of a cluster that evicts keys at `maxmemory`.
package struct CacheSummary: Codable, Sendable {
    /// The value of `maxmemory-policy`.
    package let policy: String
    /// The number of keys that a full server holds.
    package let keysWhenFull: Double
    /// The months until keys are evicted; 0 if they are today, and nil beyond 50 years.
    package let months: Double?
    /// The date that `months` corresponds to.
    package let date: String?
    /// The mean time until a new key is evicted or expires, at the time of `--in`; nil if it is unknown.
    package let lifetimeSeconds: Double?
    /// The peak memory of a full server, in bytes.
    package let peakWhenFull: Double
    /// False if a full server exceeds its memory limit, its volume or its replica buffer.
    package let fitsWhenFull: Bool
    /// The same as text.
    package let sentences: [String]
    /// Omitted unless the hit rate was measured.
    @OmittedIfNil package private(set) var hitRate: HitRateSummary?
}

/// A cache's hit rate under the measured traffic. Hit rates are fractions from 0 to 1.
package struct HitRateSummary: Codable, Sendable {
    /// The hit rate with one value of `maxmemory`.
    package struct Size: Codable, Sendable {
        /// The multiple of the cluster's `maxmemory`: 0.5, 1 or 2.
        package let factor: Double
        /// The `maxmemory` of each server, in bytes.
        package let maxmemory: Double
        /// Nil if only its bounds are known, as with LFU.
        package let hitRate: Double?
        /// The lowest hit rate that the measurement allows.
        package let low: Double
        /// The highest hit rate that the measurement allows.
        package let high: Double
        /// The misses per second of the whole cluster; nil if `hitRate` is.
        package let missesPerSecond: Double?
    }

    /// The hit rate during the measurement.
    package let measured: Double
    /// The hits and misses per second of the whole cluster during the measurement.
    package let lookupsPerSecond: Double
    /// The hit rate that no amount of memory exceeds.
    package let ceiling: Double
    /// Half, the same and twice the memory.
    package let sizes: [Size]
    /// The same as text, with the limits of the measurement.
    package let sentences: [String]
}
