/// The acknowledged writes that each fault loses, with and without protection.
package struct LossesResult: CommandResult {
    package static let format = "rehearse.losses/v1"

    package struct WaitLatency: Codable, Sendable {
        package var p50: Double?
        package var p99: Double?

        package init(p50: Double?, p99: Double?) {
            self.p50 = p50
            self.p99 = p99
        }
    }

    package struct LostWrites: Codable, Sendable {
        package var mean: EstimateValue
        package var p99: EstimateValue

        package init(mean: EstimateValue, p99: EstimateValue) {
            self.mean = mean
            self.p99 = p99
        }
    }

    package struct Row: Codable, Sendable {
        package var fault: String
        package var protection: String
        /// The protection in words.
        package var words: String?
        package var lost: LostWrites
        package var anyLost: ShareValue
        package var wholeShard: ShareValue
        package var unavailable: DurationSummary

        package init(
            fault: String, protection: String, words: String?, lost: LostWrites, anyLost: ShareValue,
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
    package var waitLatency: WaitLatency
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
