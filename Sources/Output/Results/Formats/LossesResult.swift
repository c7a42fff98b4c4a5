/// The acknowledged writes that each fault loses, with and without protection.
package struct LossesResult: CommandResult {
    package static let format = "rehearse.losses/v1"

    package struct WaitLatency: Codable, Sendable {
        /// The median.
        package var p50: Double?
        /// The 99th percentile.
        package var p99: Double?

        package init(p50: Double? = nil, p99: Double? = nil) {
            self.p50 = p50
            self.p99 = p99
        }
    }

    package struct LostWrites: Codable, Sendable {
        /// The mean over the runs.
        package var mean: EstimateValue
        /// The 99th percentile.
        package var p99: EstimateValue

        package init(mean: EstimateValue, p99: EstimateValue) {
            self.mean = mean
            self.p99 = p99
        }
    }

    package struct Row: Codable, Sendable {
        /// The fault, as text.
        package var fault: String
        /// `none`, `minReplicas`, `minReplicasSoon` (with a max-lag of 2 s) or `wait`.
        package var protection: String
        /// The protection in words.
        package var words: String?
        /// The number of writes lost per fault. With `wait`, only confirmed writes count.
        package var lost: LostWrites
        /// The runs in which any write is lost.
        package var anyLost: ShareValue
        /// The runs in which all servers of some shard were on the lost worker.
        package var wholeShard: ShareValue
        /// The time in ms in which some slot's writes are refused or, with `wait`, not confirmed.
        package var unavailable: DurationSummary

        package init(
            fault: String, protection: String, words: String? = nil, lost: LostWrites, anyLost: ShareValue,
            wholeShard: ShareValue, unavailable: DurationSummary
        ) {
            self.fault = fault
            self.protection = protection
            self.words = words
            self.lost = lost
            self.anyLost = anyLost
            self.wholeShard = wholeShard
            self.unavailable = unavailable
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// Writes per second per master.
    package var load: Double
    /// The time that WAIT 1 adds to a write, in ms.
    package var waitLatency: WaitLatency
    /// One row for each fault and protection.
    package var rows: [Row]
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, load: Double, waitLatency: WaitLatency, rows: [Row],
        advice: ChangeAdvice, provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.load = load
        self.waitLatency = waitLatency
        self.rows = rows
        self.advice = advice
        self.provenance = provenance
    }
}
