/// The acknowledged writes that each fault loses, with and without protection.
package struct LossesResult: CommandResult {
    package static let format = "rehearse.losses/v1"

    package struct WaitLatency: Codable, Sendable {
        /// The median.
        package var p50: Double?
        /// The 99th percentile.
        package var p99: Double?
    }

    package struct LostWrites: Codable, Sendable {
        /// The mean over the runs.
        package var mean: EstimateValue
        /// The 99th percentile.
        package var p99: EstimateValue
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
}
