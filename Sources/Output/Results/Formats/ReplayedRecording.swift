/// One recording of a `ReplayResult`. Times are in ms after the fault.
package struct ReplayedRecording: Codable, Sendable {
    package enum TimeoutSource: String, Codable, Sendable { case told, set, reckoned, assumed }

    /// An observation that the protocol forbids.
    package struct Violation: Codable, Sendable {
        package var time: Double
        package var seen: String
        package var expected: String

        package init(time: Double, seen: String, expected: String) {
            self.time = time
            self.seen = seen
            self.expected = expected
        }
    }

    /// An observation that occurs in no run.
    package struct Unpredicted: Codable, Sendable {
        package var time: Double
        package var seen: String

        package init(time: Double, seen: String) {
            self.time = time
            self.seen = seen
        }
    }

    /// A note that the user typed while recording.
    package struct Note: Codable, Sendable {
        package var time: Double
        package var text: String

        package init(time: Double, text: String) {
            self.time = time
            self.text = text
        }
    }

    package struct Prediction: Codable, Sendable {
        /// The fraction of runs in which it happens.
        package var share: Double?
        package var p5: Double?
        package var p50: Double?
        package var p95: Double?

        package init(share: Double?, p5: Double?, p50: Double?, p95: Double?) {
            self.share = share
            self.p5 = p5
            self.p50 = p50
            self.p95 = p95
        }
    }

    /// An observation that came between `after` and `before`, and its rank among the predictions.
    package struct Timing: Codable, Sendable {
        package var after: Double?
        package var before: Double?
        package var rank: Double?
        package var predicted: Prediction

        package init(after: Double?, before: Double?, rank: Double?, predicted: Prediction) {
            self.after = after
            self.before = before
            self.rank = rank
            self.predicted = predicted
        }
    }

    package struct Stage: Codable, Sendable {
        package var stage: String
        package var words: String?
        @Inline package var timing: Timing

        package init(stage: String, words: String?, timing: Timing) {
            self.stage = stage
            self.words = words
            self.timing = timing
        }
    }

    package struct Transition: Codable, Sendable {
        package var kind: String
        package var observer: String
        package var subject: String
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

    package var path: String
    package var engine: String
    package var masters: Int
    package var nodes: [String]
    package var nodeTimeout: Int
    package var nodeTimeoutSource: TimeoutSource?
    /// True if the recording notes the faults, false if they were inferred.
    package var noted: Bool
    /// The faults, in words.
    package var done: [String]
    package var victims: [String]
    package var caveats: [String]
    package var repeatable: Bool?
    package var pingsKnown: Bool
    package var horizon: Double?
    package var lateness: Double?
    package var replications: Int
    package var violation: Violation?
    package var unpredicted: Unpredicted?
    package var typed: [Note]?
    package var timingSurprise: Double?
    package var occurrenceSurprise: Double?
    package var missing: [String]
    package var stages: [Stage]
    package var transitions: [Transition]

    package init(
        path: String, engine: String, masters: Int, nodes: [String], nodeTimeout: Int,
        nodeTimeoutSource: TimeoutSource?, noted: Bool, done: [String], victims: [String], caveats: [String],
        repeatable: Bool?, pingsKnown: Bool, horizon: Double?, lateness: Double?, replications: Int,
        violation: Violation?, unpredicted: Unpredicted?, typed: [Note]?, timingSurprise: Double?,
        occurrenceSurprise: Double?, missing: [String], stages: [Stage], transitions: [Transition]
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
    }
}
