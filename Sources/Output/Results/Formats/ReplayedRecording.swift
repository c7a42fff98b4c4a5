// One entry of `ReplayResult.recordings`. A recording has the replies of a real cluster during a fault. The same fault
// is simulated many times, and those runs are the replay. A transition is one change in one server's view, such as
// flagging a master as PFAIL. A stage is a step of the failover as a whole.

/// One recording, compared with the simulation. Times are in ms after the fault.
package struct ReplayedRecording: Codable, Sendable {
    package enum TimeoutSource: String, CaseIterable, Codable, Sendable { case told, set, reckoned, assumed }

    /// An observation that the protocol forbids.
    package struct Violation: Codable, Sendable {
        /// The time after the fault, in ms.
        package var time: Double
        /// The observation, as text.
        package var seen: String
        /// The behaviour that the protocol requires.
        package var expected: String

        package init(time: Double, seen: String, expected: String) {
            self.time = time
            self.seen = seen
            self.expected = expected
        }
    }

    /// An observation that occurs in no run.
    package struct Unpredicted: Codable, Sendable {
        /// The time after the fault, in ms.
        package var time: Double
        /// The observation, as text.
        package var seen: String

        package init(time: Double, seen: String) {
            self.time = time
            self.seen = seen
        }
    }

    /// A note that the user typed while recording.
    package struct Note: Codable, Sendable {
        /// The time after the fault, in ms.
        package var time: Double
        /// The text of the note.
        package var text: String

        package init(time: Double, text: String) {
            self.time = time
            self.text = text
        }
    }

    package struct Prediction: Codable, Sendable {
        /// The fraction of runs in which it happens.
        package var share: Double?
        /// The 5th percentile.
        package var p5: Double?
        /// The median.
        package var p50: Double?
        /// The 95th percentile.
        package var p95: Double?

        package init(share: Double? = nil, p5: Double? = nil, p50: Double? = nil, p95: Double? = nil) {
            self.share = share
            self.p5 = p5
            self.p50 = p50
            self.p95 = p95
        }
    }

    /// An observation that came between `after` and `before`, and its rank among the predictions.
    package struct Timing: Codable, Sendable {
        /// The earliest time at which it may have happened, in ms; nil if it did not happen.
        package var after: Double?
        /// The latest such time. For a stage, both are the time of the reply that showed it, unless the fault's time is
        /// an interval or the reply was late.
        package var before: Double?
        /// The observation's quantile in the replay, from 0 to 1.
        package var rank: Double?
        /// The time in the replay, in ms after the fault.
        package var predicted: Prediction

        package init(after: Double? = nil, before: Double? = nil, rank: Double? = nil, predicted: Prediction) {
            self.after = after
            self.before = before
            self.rank = rank
            self.predicted = predicted
        }
    }

    /// The total time in which at least one shard accepted no writes.
    package struct Downtime: Codable, Sendable {
        /// The time that the recorder measured, in ms.
        package var measured: Double
        /// The true time may differ by this much, because each change lies between two polls, in ms; nil if logs
        /// give no upper bound.
        package var margin: Double?
        /// False if a shard still accepted no writes at the end.
        package var ended: Bool
        /// False if the recorder could not see some master, so that `measured` is only a lower bound.
        @OmittedIfNil package var observed: Bool?
        /// The downtime in the replay, in ms; nil if the recording can't be replayed.
        package var predicted: Prediction?
        /// The same for the shard that is down longest, in ms.
        package var predictedForWorstShard: Prediction?

        package init(
            measured: Double, margin: Double?, ended: Bool, predicted: Prediction? = nil,
            predictedForWorstShard: Prediction? = nil
        ) {
            self.measured = measured
            self.margin = margin
            self.ended = ended
            self.predicted = predicted
            self.predictedForWorstShard = predictedForWorstShard
        }
    }

    package struct Stage: Codable, Sendable {
        /// The stage's name.
        package var stage: String
        /// The display text.
        package var words: String?
        @Inline package var timing: Timing

        package init(stage: String, words: String? = nil, timing: Timing) {
            self.stage = stage
            self.words = words
            self.timing = timing
        }
    }

    package struct Transition: Codable, Sendable {
        /// `suspected`, `failed`, `cleared`, `promoted`, `demoted`, `follows`, `moved`, `stateDown` or `stateUp`.
        package var kind: String
        /// The server that saw the transition.
        package var observer: String
        /// The server that it is about.
        package var subject: String
        /// Its index among the repetitions of this transition, from 0.
        package var occurrence: Int
        @Inline package var timing: Timing

        package init(kind: String, observer: String, subject: String, occurrence: Int, timing: Timing) {
            self.kind = kind
            self.observer = observer
            self.subject = subject
            self.occurrence = occurrence
            self.timing = timing
        }
    }

    /// The recording's file.
    package var path: String
    /// The recorded servers' version.
    package var engine: String
    /// The number of masters.
    package var masters: Int
    /// The node IDs by number, masters first.
    package var nodes: [String]
    /// The value of `cluster-node-timeout`, in ms; nil for logs if no model or setting gives it.
    package var nodeTimeout: Int?
    /// The timeout is `told` by the servers, `set` by `--set`, `reckoned` from the times of PFAIL, or `assumed` from
    /// the model.
    package var nodeTimeoutSource: TimeoutSource?
    /// True if the recording notes the faults, false if they were inferred.
    package var noted: Bool
    /// The faults, in words.
    package var done: [String]
    /// The targets of the faults.
    package var victims: [String]
    /// The limitations of the comparison.
    package var caveats: [String]
    /// False if the recording has an action that can't be replayed. It is then not compared.
    package var repeatable: Bool?
    /// The kind of network fault that kept it from being replayed: `noted`, `intermittent`, `bus`, `dataPort`, `cut` or
    /// `unexplained`. `caveats` has the evidence.
    @OmittedIfNil package var networkFault: String?
    /// The measured and the replayed downtime.
    @OmittedIfNil package var downtime: Downtime?
    /// The model's forecast without this recording; nil if there is no model.
    @OmittedIfNil package var forecast: RecordingForecast?
    /// True if the replay takes the time at which a server returns from the recording.
    @OmittedIfNil package var usesRecordedReturn: Bool?
    /// True if the runs start with the recorded pings.
    package var pingsKnown: Bool
    /// The time that was compared, in ms.
    package var horizon: Double?
    /// The longest delay of a reply that showed a change, in ms. Above 250 ms a host or server stalled, and single
    /// times are not compared.
    package var lateness: Double?
    /// The number of runs.
    package var replications: Int
    package var violation: Violation?
    /// The first observation that occurs in no run, if there is one.
    package var unpredicted: Unpredicted?
    package var typed: [Note]?
    /// The fraction of runs whose times are as extreme.
    package var timingSurprise: Double?
    /// The fraction of runs that are as extreme in which transitions occur.
    package var occurrenceSurprise: Double?
    /// The transitions that were not seen, although 999 of 1,000 runs had them by then.
    package var missing: [String]
    /// The stages of the failover.
    package var stages: [Stage]
    /// The changes of state that each server saw.
    package var transitions: [Transition]
    /// The incident, if the entry comes from servers' logs.
    @OmittedIfNil package var incident: LoggedIncident?

    package init(
        path: String, engine: String, masters: Int, nodes: [String], nodeTimeout: Int?,
        nodeTimeoutSource: TimeoutSource? = nil, noted: Bool, done: [String], victims: [String], caveats: [String],
        repeatable: Bool? = nil, pingsKnown: Bool, horizon: Double? = nil, lateness: Double? = nil, replications: Int,
        violation: Violation? = nil, unpredicted: Unpredicted? = nil, typed: [Note]? = nil,
        timingSurprise: Double? = nil, occurrenceSurprise: Double? = nil, missing: [String], stages: [Stage],
        transitions: [Transition], networkFault: String? = nil, downtime: Downtime? = nil
    ) {
        self.path = path
        self.engine = engine
        self.masters = masters
        self.nodes = nodes
        self.nodeTimeout = nodeTimeout
        self.nodeTimeoutSource = nodeTimeoutSource
        self.noted = noted
        self.done = done
        self.victims = victims
        self.caveats = caveats
        self.repeatable = repeatable
        self.pingsKnown = pingsKnown
        self.horizon = horizon
        self.lateness = lateness
        self.replications = replications
        self.violation = violation
        self.unpredicted = unpredicted
        self.typed = typed
        self.timingSurprise = timingSurprise
        self.occurrenceSurprise = occurrenceSurprise
        self.missing = missing
        self.stages = stages
        self.transitions = transitions
        self.networkFault = networkFault
        self.downtime = downtime
    }
}
