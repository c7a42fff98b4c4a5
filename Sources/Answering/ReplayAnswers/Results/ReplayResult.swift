package import Documents

// A transition is one change in one server's view, such as flagging a master as PFAIL. A stage is a step of the
// failover as a whole. The recorded times of both are compared with their distribution over many simulated runs.

/// Recordings of real clusters, compared with the simulation. `replay` and `compare` write it.
package struct ReplayResult: CommandResult {
    package static let format = "rehearse.replay/v1"

    package enum Verdict: String, CaseIterable, Codable, Sendable {
        case agrees, disagrees
        case tooLittleData = "too little data"
    }

    /// A change of the model that would fit the recordings better.
    package struct Explanation: Codable, Sendable {
        /// The change, as text.
        package let ifOnly: String
        /// The fraction by which it reduces the mean continuous ranked probability score of all transitions.
        package let gain: Double?
    }

    /// The observed time minus the predicted one, in ms.
    package struct TimingError: IntervalEstimate, Codable, Sendable {
        /// The median error, in ms.
        package let median: Double?
        /// The 95 % confidence interval.
        package let interval: Bounds?

        package var value: Double? { median }
    }

    /// The agreement of one stage of a failover, over all recordings.
    package struct Stage: Codable, Sendable {
        /// The stage's name.
        package let stage: String
        /// The display text.
        package let words: String?
        /// The number of recordings that reach the stage.
        package let reached: Int
        /// The number that the forecast expects.
        package let expected: Double?
        /// The probability of such a difference between `reached` and `expected`.
        package let occurrenceProbability: Double?
        /// The number of times that were compared.
        package let compared: Int
        /// The Kolmogorov-Smirnov distance.
        package let distance: Double?
        /// The limit for `distance`, which is 1.63 / sqrt(n).
        package let limit: Double?
        /// The p-value of the Kolmogorov-Smirnov test.
        package let pValue: Double?
        package let error: TimingError?
        /// The median of the recordings, in ms after the fault.
        package let observedMedian: Double?
        /// The median of the replays, in ms after the fault.
        package let predictedMedian: Double?
    }

    /// The fraction of transitions that came within the middle `nominal` of their predictions.
    package struct Band: IntervalEstimate, Codable, Sendable {
        /// The middle part of the forecast: 0.5, 0.9 or 0.99.
        package let nominal: Double
        /// The fraction of transitions within that part.
        package let covered: Double?
        /// The 95 % confidence interval.
        package let interval: Bounds?
        /// The number of transitions that were compared.
        package let count: Int
        /// The equivalent number of independent transitions.
        package let worth: Double?

        package var value: Double? { covered }
    }

    /// The agreement of one kind of transition, over all recordings.
    package struct TransitionKind: Codable, Sendable {
        /// `suspected`, `failed`, `cleared`, `promoted`, `demoted`, `follows`, `moved`, `stateDown` or `stateUp`.
        package let kind: String
        /// The display text.
        package let words: String?
        /// The number of transitions that were compared.
        package let count: Int
        /// The Kolmogorov-Smirnov distance.
        package let distance: Double?
        /// The limit for `distance`, which is 1.63 / sqrt(n).
        package let limit: Double?
        package let error: TimingError?
        package let bands: [Band]
    }

    @Inline package private(set) var header: ResultHeader
    /// Whether the recordings agree with the simulation of their own settings. See `modelCheck` for the model.
    package let verdict: Verdict
    /// The reasons for the verdict.
    package let reasons: [String]
    /// The downtime was `within` the range from p5 to p95, `justOutside` it, or `beyond` all runs. Nil if something
    /// else has decided the verdict.
    @OmittedIfNil package private(set) var downtimeFit: String? = nil
    /// The reasons why the recordings rule out the model's own forecast; nil if there is no model.
    @OmittedIfNil package private(set) var forecastRuledOut: [String]?
    /// The verdict on the replay alone, if the forecast of `compare` has overruled it.
    @OmittedIfNil package private(set) var replayVerdict: Verdict?
    /// After a disagreement, the change of the model that fits best; nil if no change gains 25 %.
    package private(set) var pointsTo: Explanation?
    /// The source of the latencies.
    package let environment: String
    /// The random seed.
    package let seed: UInt64
    /// The number of runs for each recording. A typical incident in the logs of a large cluster may get fewer.
    package let replications: Int
    /// False if interrupted. `recordings` then has those that were finished.
    package let complete: Bool
    /// The number of recordings that could not be read or replayed.
    package let unreadable: Int
    /// The comparison of each recording. Their files are listed in `inputs`.
    package let recordings: [ReplayedRecording]
    package let stages: [Stage]
    package let transitions: [TransitionKind]
    package let bands: [Band]
    /// The timeline of a single recording; nil for several.
    package let scene: RecordedTimeline?
    /// Set if the input was servers' logs. Each entry of `recordings` is then an incident, in order of time.
    @OmittedIfNil package private(set) var logs: LogSummary?
    /// The differences between the model and the cluster; nil if no model was named.
    @OmittedIfNil package private(set) var modelCheck: ModelCheck?
    /// The result of `--fail-on`, if it was given.
    @OmittedIfNil package private(set) var gate: GateResult?
    @Inline package private(set) var provenance: ResultProvenance
}
