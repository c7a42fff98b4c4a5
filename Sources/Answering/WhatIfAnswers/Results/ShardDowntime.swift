package import Documents

/// The number of shards that are out of service at each moment after a fault.
package struct ShardDowntime: Codable, Sendable {
    /// The quantiles of a number of shards, written as `[p5, p50, p95]`.
    package struct Counts: Codable, Sendable {
        /// The 5th percentile.
        package var p5: Int
        /// The median.
        package var p50: Int
        /// The 95th percentile.
        package var p95: Int

        package init(p5: Int, p50: Int, p95: Int) {
            self.p5 = p5
            self.p50 = p50
            self.p95 = p95
        }

        package init(from decoder: any Decoder) throws {
            var counts = try decoder.unkeyedContainer()
            p5 = try counts.decode(Int.self)
            p50 = try counts.decode(Int.self)
            p95 = try counts.decode(Int.self)
        }

        package func encode(to encoder: any Encoder) throws { try [p5, p50, p95].encode(to: encoder) }
    }

    package struct Recovery: Codable, Sendable {
        /// The median of the largest number of shards that are down at once.
        package var most: EstimateValue
        /// The time after the fault from which at most half of them remain down, in ms.
        package var halfBack: DurationSummary
        /// The time after the fault from which none remains down, in ms.
        package var allBack: DurationSummary
    }

    package struct Moment: Codable, Sendable {
        /// The time after the fault, in ms.
        package var time: Double
        /// The shards in which some slot refuses writes.
        package var withoutWrites: Counts
        /// The shards without writes whose master is gone or cut off with a minority, and is not replaced yet.
        package var withoutMaster: Counts
    }

    /// The number of shards that have slots at first.
    package var of: Int
    /// The number of runs analysed: at most the first 10,000.
    package var replications: Int
    /// The shards in which some slot refuses writes.
    package var withoutWrites: Recovery
    /// The shards without writes whose master is gone or cut off with a minority, and is not replaced yet.
    package var withoutMaster: Recovery
    /// The numbers of shards over time.
    package var moments: [Moment]
    /// True if `cluster-require-full-coverage` is on. All shards then refuse writes until each has a master.
    package var fullCoverage: Bool?
}
