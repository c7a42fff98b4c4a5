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
        package var ifOnly: String
        /// The fraction by which it reduces the mean continuous ranked probability score of all transitions.
        package var gain: Double?

        package init(ifOnly: String, gain: Double? = nil) {
            self.ifOnly = ifOnly
            self.gain = gain
        }
    }

    /// The observed time minus the predicted one, in ms.
    package struct TimingError: IntervalEstimate, Codable, Sendable {
        /// The median error, in ms.
        package var median: Double?
        /// The 95 % confidence interval.
        package var interval: Bounds?

        package init(median: Double? = nil, interval: Bounds? = nil) {
            self.median = median
            self.interval = interval
        }

        package var value: Double? { median }
    }

    /// The agreement of one stage of a failover, over all recordings.
    package struct Stage: Codable, Sendable {
        /// The stage's name.
        package var stage: String
        /// The display text.
        package var words: String?
        /// The number of recordings that reach the stage.
        package var reached: Int
        /// The number that the forecast expects.
        package var expected: Double?
        /// The probability of such a difference between `reached` and `expected`.
        package var occurrenceProbability: Double?
        /// The number of times that were compared.
        package var compared: Int
        /// The Kolmogorov-Smirnov distance.
        package var distance: Double?
        /// The limit for `distance`, which is 1.63 / sqrt(n).
        package var limit: Double?
        /// The p-value of the Kolmogorov-Smirnov test.
        package var pValue: Double?
        package var error: TimingError?
        /// The median of the recordings, in ms after the fault.
        package var observedMedian: Double?
        /// The median of the replays, in ms after the fault.
        package var predictedMedian: Double?

        package init(
            stage: String, words: String? = nil, reached: Int, expected: Double? = nil,
            occurrenceProbability: Double? = nil, compared: Int, distance: Double? = nil, limit: Double? = nil,
            pValue: Double? = nil, error: TimingError? = nil, observedMedian: Double? = nil,
            predictedMedian: Double? = nil
        ) {
            self.stage = stage
            self.words = words
            self.reached = reached
            self.expected = expected
            self.occurrenceProbability = occurrenceProbability
            self.compared = compared
            self.distance = distance
            self.limit = limit
            self.pValue = pValue
            self.error = error
            self.observedMedian = observedMedian
            self.predictedMedian = predictedMedian
        }
    }

    /// The fraction of transitions that came within the middle `nominal` of their predictions.
    package struct Band: IntervalEstimate, Codable, Sendable {
        /// The middle part of the forecast: 0.5, 0.9 or 0.99.
        package var nominal: Double
        /// The fraction of transitions within that part.
        package var covered: Double?
        /// The 95 % confidence interval.
        package var interval: Bounds?
        /// The number of transitions that were compared.
        package var count: Int
        /// The equivalent number of independent transitions.
        package var worth: Double?

        package init(nominal: Double, covered: Double? = nil, interval: Bounds? = nil, count: Int, worth: Double? = nil)
        {
            self.nominal = nominal
            self.covered = covered
            self.interval = interval
            self.count = count
            self.worth = worth
        }

        package var value: Double? { covered }
    }

    /// The agreement of one kind of transition, over all recordings.
    package struct TransitionKind: Codable, Sendable {
        /// `suspected`, `failed`, `cleared`, `promoted`, `demoted`, `follows`, `moved`, `stateDown` or `stateUp`.
        package var kind: String
        /// The display text.
        package var words: String?
        /// The number of transitions that were compared.
        package var count: Int
        /// The Kolmogorov-Smirnov distance.
        package var distance: Double?
        /// The limit for `distance`, which is 1.63 / sqrt(n).
        package var limit: Double?
        package var error: TimingError?
        package var bands: [Band]

        package init(
            kind: String, words: String? = nil, count: Int, distance: Double? = nil, limit: Double? = nil,
            error: TimingError? = nil, bands: [Band]
        ) {
            self.kind = kind
            self.words = words
            self.count = count
            self.distance = distance
            self.limit = limit
            self.error = error
            self.bands = bands
        }
    }

    /// The fields of `Scene.SlotRange`, in the order in which this format has them.
    package struct SlotRange: Codable, Sendable {
        /// The shard's number, from 1.
        package var shard: Int
        /// The range of slots.
        package var slots: String
        /// The server that accepts writes to these slots; nil if none does.
        package var master: String?
        /// The reply to a write: `OK`, `CLUSTERDOWN`, `LOADING`, `NOREPLICAS`, `MOVED`, `connection refused`, `no route
        /// to host`, or `no answer` for a second or more.
        package var clients: String

        package init(shard: Int, slots: String, master: String? = nil, clients: String) {
            self.shard = shard
            self.slots = slots
            self.master = master
            self.clients = clients
        }

    }

    /// A recording as a timeline, with the field names of `rehearse.timeline/v1`.
    package struct Timeline: Codable, Sendable {
        /// The time that the timeline covers, in ms.
        package var horizon: Double
        /// True if the cluster has recovered at the end.
        package var recovered: Bool
        /// The total time in which at least one slot refuses writes, in ms.
        package var anySlotUnserved: Double
        /// The number of replicas that were promoted.
        package var promotions: Int
        package var before: [InitialNodeLine]
        /// The workers that ever hold a server.
        package var machines: [Scene.Machine]
        /// The state of each server before the fault.
        package var servers: [Scene.Server]
        /// The ranges of slots that move together.
        package var slots: [SlotRange]
        /// The events, in order of time.
        package var story: [StoryEvent]
        /// The changes, in order of time.
        package var changes: [SceneChange]

        package init(
            horizon: Double, recovered: Bool, anySlotUnserved: Double, promotions: Int, before: [InitialNodeLine],
            machines: [Scene.Machine], servers: [Scene.Server], slots: [SlotRange], story: [StoryEvent],
            changes: [SceneChange]
        ) {
            self.horizon = horizon
            self.recovered = recovered
            self.anySlotUnserved = anySlotUnserved
            self.promotions = promotions
            self.before = before
            self.machines = machines
            self.servers = servers
            self.slots = slots
            self.story = story
            self.changes = changes
        }

        package var scene: Scene {
            let slots = slots.map {
                Scene.SlotRange(slots: $0.slots, shard: $0.shard, master: $0.master, clients: $0.clients)
            }
            return Scene(machines: machines, servers: servers, slots: slots, changes: changes)
        }
    }

    @Inline package var header: ResultHeader
    /// Whether the recordings agree with the simulation of their own settings. See `modelCheck` for the model.
    package var verdict: Verdict
    /// The reasons for the verdict.
    package var reasons: [String]
    /// The reasons why the recordings rule out the model's own forecast; nil if there is no model.
    @OmittedIfNil package var forecastRuledOut: [String]?
    /// The verdict on the replay alone, if `compare` disagrees because its forecast is ruled out.
    @OmittedIfNil package var replayVerdict: Verdict?
    /// After a disagreement, the change of the model that fits best; nil if no change gains 25 %.
    package var pointsTo: Explanation?
    /// The source of the latencies.
    package var environment: String
    /// The random seed.
    package var seed: UInt64
    /// The number of runs for each recording.
    package var replications: Int
    /// False if interrupted. `recordings` then has those that were finished.
    package var complete: Bool
    /// The number of recordings that could not be read or replayed.
    package var unreadable: Int
    /// The comparison of each recording. Their files are listed in `inputs`.
    package var recordings: [ReplayedRecording]
    package var stages: [Stage]
    package var transitions: [TransitionKind]
    package var bands: [Band]
    /// The timeline of a single recording; nil for several.
    package var scene: Timeline?
    /// Set if the input was servers' logs. Each entry of `recordings` is then an incident, in order of time.
    @OmittedIfNil package var logs: LogSummary?
    /// The differences between the model and the cluster; nil if no model was named.
    @OmittedIfNil package var modelCheck: ModelCheck?
    /// The result of `--fail-on`, if it was given.
    @OmittedIfNil package var gate: OverviewResult.Gate?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, verdict: Verdict, reasons: [String], pointsTo: Explanation? = nil, environment: String,
        seed: UInt64, replications: Int, complete: Bool, unreadable: Int, recordings: [ReplayedRecording],
        stages: [Stage], transitions: [TransitionKind], bands: [Band], scene: Timeline? = nil,
        modelCheck: ModelCheck? = nil, gate: OverviewResult.Gate? = nil, provenance: ResultProvenance
    ) {
        self.header = header
        self.verdict = verdict
        self.reasons = reasons
        self.pointsTo = pointsTo
        self.environment = environment
        self.seed = seed
        self.replications = replications
        self.complete = complete
        self.unreadable = unreadable
        self.recordings = recordings
        self.stages = stages
        self.transitions = transitions
        self.bands = bands
        self.scene = scene
        self.modelCheck = modelCheck
        self.gate = gate
        self.provenance = provenance
    }
}
