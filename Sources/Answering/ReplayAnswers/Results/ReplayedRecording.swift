package import Documents

// One entry of `ReplayResult.recordings`. A recording has the replies of a real cluster during a fault. The same fault
// is simulated many times, and those runs are the replay. A transition is one change in one server's view, such as
// flagging a master as PFAIL. A stage is a step of the failover as a whole.

/// One recording, compared with the simulation. Times are in ms after the fault.
package struct ReplayedRecording: Codable, Sendable {
    package enum TimeoutSource: String, CaseIterable, Codable, Sendable { case told, set, reckoned, assumed }

    /// An observation that the protocol forbids.
    package struct Violation: Codable, Sendable {
        /// The time after the fault, in ms.
        package let time: Double
        /// The observation, as text.
        package let seen: String
        /// The behaviour that the protocol requires.
        package let expected: String
    }

    /// An observation that occurs in no run.
    package struct Unpredicted: Codable, Sendable {
        /// The time after the fault, in ms.
        package let time: Double
        /// The observation, as text.
        package let seen: String
    }

    /// A note that the user typed while recording.
    package struct Note: Codable, Sendable {
        /// The time after the fault, in ms.
        package let time: Double
        /// The text of the note.
        package let text: String
    }

    package struct Prediction: Codable, Sendable {
        /// The fraction of runs in which it happens.
        package private(set) var share: Double?
        /// The 5th percentile.
        package private(set) var p5: Double?
        /// The median.
        package private(set) var p50: Double?
        /// The 95th percentile.
        package private(set) var p95: Double?
    }

    /// An observation that came between `after` and `before`, and its rank among the predictions.
    package struct Timing: Codable, Sendable {
        /// The earliest time at which it may have happened, in ms; nil if it did not happen.
        package let after: Double?
        /// The latest such time. For a stage, both are the time of the reply that showed it, unless the fault's time is
        /// an interval or the reply was late.
        package let before: Double?
        /// The observation's quantile in the replay, from 0 to 1.
        package let rank: Double?
        /// The time in the replay, in ms after the fault.
        package let predicted: Prediction
    }

    /// The total time in which at least one shard accepted no writes.
    package struct Downtime: Codable, Sendable {
        /// The time that the recorder measured, in ms.
        package let measured: Double
        /// The true time may differ by this much, because each change lies between two polls, in ms; nil if logs
        /// give no upper bound.
        package let margin: Double?
        /// False if a shard still accepted no writes at the end.
        package let ended: Bool
        /// False if the recorder could not see some master, so that `measured` is only a lower bound.
        @OmittedIfNil package private(set) var observed: Bool?
        /// The downtime in the replay, in ms; nil if the recording can't be replayed.
        package let predicted: Prediction?
        /// The same for the shard that is down longest, in ms.
        package private(set) var predictedForWorstShard: Prediction?
    }

    package struct Stage: Codable, Sendable {
        /// The stage's name.
        package let stage: String
        /// The display text.
        package let words: String?
        @Inline package private(set) var timing: Timing
    }

    package struct Transition: Codable, Sendable {
        /// `suspected`, `failed`, `cleared`, `promoted`, `demoted`, `follows`, `moved`, `stateDown` or `stateUp`.
        package let kind: String
        /// The server that saw the transition.
        package let observer: String
        /// The server that it is about.
        package let subject: String
        /// Its index among the repetitions of this transition, from 0.
        package let occurrence: Int
        @Inline package private(set) var timing: Timing
    }

    /// The recording's file.
    package let path: String
    /// The recorded servers' version.
    package let engine: String
    /// The number of masters.
    package let masters: Int
    /// The node IDs by number, masters first.
    package let nodes: [String]
    /// The value of `cluster-node-timeout`, in ms; nil for logs if no model or setting gives it.
    package let nodeTimeout: Int?
    /// The timeout is `told` by the servers, `set` by `--set`, `reckoned` from the times of PFAIL, or `assumed` from
    /// the model.
    package let nodeTimeoutSource: TimeoutSource?
    /// True if the recording notes the faults, false if they were inferred.
    package let noted: Bool
    /// The faults, in words.
    package let done: [String]
    /// The targets of the faults.
    package let victims: [String]
    /// The limitations of the comparison.
    package let caveats: [String]
    /// False if the recording has an action that can't be replayed. It is then not compared.
    package let repeatable: Bool?
    /// The kind of network fault that kept it from being replayed: `noted`, `intermittent`, `bus`, `dataPort`, `cut` or
    /// `unexplained`. `caveats` has the evidence.
    @OmittedIfNil package private(set) var networkFault: String?
    /// The measured and the replayed downtime.
    @OmittedIfNil package private(set) var downtime: Downtime?
    /// The model's forecast without this recording; nil if there is no model.
    @OmittedIfNil package private(set) var forecast: RecordingForecast?
    /// True if the replay takes the time at which a server returns from the recording.
    @EmptyIfMissing package private(set) var usesRecordedReturn: Bool = false
    /// True if the runs start with the recorded pings.
    package let pingsKnown: Bool
    /// The time that was compared, in ms.
    package private(set) var horizon: Double?
    /// The longest delay of a reply that showed a change, in ms. Above 250 ms a host or server stalled, and single
    /// times are not compared.
    package private(set) var lateness: Double?
    /// The number of runs.
    package let replications: Int
    package private(set) var violation: Violation?
    /// The first observation that occurs in no run, if there is one.
    package private(set) var unpredicted: Unpredicted?
    package private(set) var typed: [Note]?
    /// The fraction of runs whose times are as extreme.
    package let timingSurprise: Double?
    /// The fraction of runs that are as extreme in which transitions occur.
    package private(set) var occurrenceSurprise: Double?
    /// The transitions that were not seen, although 999 of 1,000 runs had them by then.
    package let missing: [String]
    /// The stages of the failover.
    package let stages: [Stage]
    /// The changes of state that each server saw.
    package let transitions: [Transition]
    /// The incident, if the entry comes from servers' logs.
    @OmittedIfNil package private(set) var incident: LoggedIncident?
}
