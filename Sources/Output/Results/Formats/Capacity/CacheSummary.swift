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

    package init(
        policy: String, keysWhenFull: Double, months: Double? = nil, date: String? = nil,
        lifetimeSeconds: Double? = nil, peakWhenFull: Double, fitsWhenFull: Bool, sentences: [String]
    ) {
        self.policy = policy
        self.keysWhenFull = keysWhenFull
        self.months = months
        self.date = date
        self.lifetimeSeconds = lifetimeSeconds
        self.peakWhenFull = peakWhenFull
        self.fitsWhenFull = fitsWhenFull
        self.sentences = sentences
    }
}
