/// Recordings of real clusters, compared with the simulation. `replay` and `compare` write it.
package struct ReplayResult: CommandResult {
    package static let format = "rehearse.replay/v1"

    package enum Verdict: String, Codable, Sendable {
        case agrees, disagrees
        case tooLittleData = "too little data"
    }

    /// A change of the model that would fit the recordings better.
    package struct Explanation: Codable, Sendable {
        package var ifOnly: String
        package var gain: Double?

        package init(ifOnly: String, gain: Double?) {
            self.ifOnly = ifOnly
            self.gain = gain
        }
    }

    /// The observed time minus the predicted one, in ms.
    package struct TimingError: IntervalEstimate, Codable, Sendable {
        package var median: Double?
        package var interval: Bounds?

        package init(median: Double?, interval: Bounds?) {
            self.median = median
            self.interval = interval
        }

        package var value: Double? { median }
    }

    /// The agreement of one stage of a failover, over all recordings.
    package struct Stage: Codable, Sendable {
        package var stage: String
        package var words: String?
        package var reached: Int
        package var expected: Double?
        package var occurrenceProbability: Double?
        package var compared: Int
        /// The Kolmogorov-Smirnov distance.
        package var distance: Double?
        package var limit: Double?
        package var pValue: Double?
        package var error: TimingError?
        package var observedMedian: Double?
        package var predictedMedian: Double?

        package init(
            stage: String, words: String?, reached: Int, expected: Double?, occurrenceProbability: Double?,
            compared: Int, distance: Double?, limit: Double?, pValue: Double?, error: TimingError?,
            observedMedian: Double?, predictedMedian: Double?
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
        package var nominal: Double
        package var covered: Double?
        package var interval: Bounds?
        package var count: Int
        /// The equivalent number of independent transitions.
        package var worth: Double?

        package init(nominal: Double, covered: Double?, interval: Bounds?, count: Int, worth: Double?) {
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
        package var kind: String
        package var words: String?
        package var count: Int
        package var distance: Double?
        package var limit: Double?
        package var error: TimingError?
        package var bands: [Band]

        package init(
            kind: String, words: String?, count: Int, distance: Double?, limit: Double?, error: TimingError?,
            bands: [Band]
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
        package var shard: Int
        package var slots: String
        package var master: String?
        package var clients: String

        package init(shard: Int, slots: String, master: String?, clients: String) {
            self.shard = shard
            self.slots = slots
            self.master = master
            self.clients = clients
        }
    }

    /// A recording as a timeline, with the same field names as `TimelineResult`.
    package struct Timeline: Codable, Sendable {
        package var horizon: Double
        package var recovered: Bool
        package var anySlotUnserved: Double
        package var promotions: Int
        package var before: [InitialNodeLine]
        package var machines: [Scene.Machine]
        package var servers: [Scene.Server]
        package var slots: [SlotRange]
        package var story: [StoryEvent]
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
    package var verdict: Verdict
    package var reasons: [String]
    package var pointsTo: Explanation?
    /// The source of the latencies.
    package var environment: String
    package var seed: UInt64
    package var replications: Int
    package var complete: Bool
    /// The number of recordings that could not be read or replayed.
    package var unreadable: Int
    package var recordings: [ReplayedRecording]
    package var stages: [Stage]
    package var transitions: [TransitionKind]
    package var bands: [Band]
    /// Present if there is only one recording.
    package var scene: Timeline?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, verdict: Verdict, reasons: [String], pointsTo: Explanation?, environment: String,
        seed: UInt64, replications: Int, complete: Bool, unreadable: Int, recordings: [ReplayedRecording],
        stages: [Stage], transitions: [TransitionKind], bands: [Band], scene: Timeline?, provenance: ResultProvenance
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
        self.provenance = provenance
    }
}
