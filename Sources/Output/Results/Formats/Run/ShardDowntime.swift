/// The number of shards that are out of service at each moment after a fault.
package struct ShardDowntime: Codable, Sendable {
    /// The quantiles of a number of shards, written as `[p5, p50, p95]`.
    package struct Counts: Codable, Sendable {
        package var p5: Int
        package var p50: Int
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
        /// The largest number of shards that are out at once.
        package var most: EstimateValue
        package var halfBack: DurationSummary
        package var allBack: DurationSummary

        package init(most: EstimateValue, halfBack: DurationSummary, allBack: DurationSummary) {
            self.most = most
            self.halfBack = halfBack
            self.allBack = allBack
        }
    }

    package struct Moment: Codable, Sendable {
        package var time: Double
        package var withoutWrites: Counts
        package var withoutMaster: Counts

        package init(time: Double, withoutWrites: Counts, withoutMaster: Counts) {
            self.time = time
            self.withoutWrites = withoutWrites
            self.withoutMaster = withoutMaster
        }
    }

    /// The number of shards that have slots at first.
    package var of: Int
    package var replications: Int
    package var withoutWrites: Recovery
    package var withoutMaster: Recovery
    package var moments: [Moment]
    /// `cluster-require-full-coverage`.
    package var fullCoverage: Bool?

    package init(
        of: Int, replications: Int, withoutWrites: Recovery, withoutMaster: Recovery, moments: [Moment],
        fullCoverage: Bool?
    ) {
        self.of = of
        self.replications = replications
        self.withoutWrites = withoutWrites
        self.withoutMaster = withoutMaster
        self.moments = moments
        self.fullCoverage = fullCoverage
    }
}
