/// The forecast for one scenario. Times are in ms.
package struct RunResult: CommandResult {
    package static let format = "rehearse.run/v1"

    package struct Probabilities: Codable, Sendable {
        package var promoted: ShareValue
        package var recovered: ShareValue
        package var withoutReplica: ShareValue
        package var withoutPod: ShareValue
        package var undrained: ShareValue
        package var withoutKeys: ShareValue?

        package init(
            promoted: ShareValue, recovered: ShareValue, withoutReplica: ShareValue, withoutPod: ShareValue,
            undrained: ShareValue, withoutKeys: ShareValue?
        ) {
            self.promoted = promoted
            self.recovered = recovered
            self.withoutReplica = withoutReplica
            self.withoutPod = withoutPod
            self.undrained = undrained
            self.withoutKeys = withoutKeys
        }
    }

    package struct Outages: Codable, Sendable {
        package var anySlot: Downtime
        package var worstSlot: Downtime

        package init(anySlot: Downtime, worstSlot: Downtime) {
            self.anySlot = anySlot
            self.worstSlot = worstSlot
        }
    }

    /// A reason why the cluster does not recover.
    package struct Obstacle: Codable, Sendable {
        package var why: String
        @Inline package var share: ShareValue

        package init(why: String, share: ShareValue) {
            self.why = why
            self.share = share
        }
    }

    package struct MilestoneTimes: Codable, Sendable {
        /// The number of runs that reach the milestone.
        package var count: Int
        @Inline package var spread: Spread

        package init(count: Int, spread: Spread) {
            self.count = count
            self.spread = spread
        }
    }

    /// A single run, such as the one with the median downtime.
    package struct Example: Codable, Sendable {
        package var `case`: String
        package var replication: Int
        package var anySlotUnserved: Double
        package var unended: Bool
        package var recovered: Bool
        package var milestones: OrderedMap<Double>
        /// The periods in which some slot accepts no writes.
        package var unserved: [Bounds]

        package init(
            case: String, replication: Int, anySlotUnserved: Double, unended: Bool, recovered: Bool,
            milestones: OrderedMap<Double>, unserved: [Bounds]
        ) {
            self.case = `case`
            self.replication = replication
            self.anySlotUnserved = anySlotUnserved
            self.unended = unended
            self.recovered = recovered
            self.milestones = milestones
            self.unserved = unserved
        }
    }

    package struct RelatedQuestion: Codable, Sendable {
        package var question: String
        package var command: String

        package init(question: String, command: String) {
            self.question = question
            self.command = command
        }
    }

    /// The most frequent problem at the end: `count` of the `of` runs that were examined have it.
    package struct Remains: Codable, Sendable {
        package var sentence: String
        package var count: Int
        package var of: Int
        /// The number of runs with any problem; omitted if all have one.
        @OmittedIfNil package var wrong: Int?

        package init(sentence: String, count: Int, of: Int, wrong: Int? = nil) {
            self.sentence = sentence
            self.count = count
            self.of = of
            self.wrong = wrong
        }
    }

    /// A rolling restart or a drain.
    package struct Operation: Codable, Sendable {
        package var name: String
        package var takes: DurationSummary

        package init(name: String, takes: DurationSummary) {
            self.name = name
            self.takes = takes
        }
    }

    package struct Keys: Codable, Sendable {
        package var count: Double
        package var writesPerSecond: Double
        package var shards: Int

        package init(count: Double, writesPerSecond: Double, shards: Int) {
            self.count = count
            self.writesPerSecond = writesPerSecond
            self.shards = shards
        }
    }

    @Inline package var header: ResultHeader
    package var model: String
    package var scenario: String
    package var seed: UInt64
    package var replications: Int
    package var engine: String
    package var question: String
    package var parameters: OrderedMap<String>
    package var set: [String]
    package var horizon: Double
    package var probabilities: Probabilities
    package var outage: Outages
    package var obstacles: [Obstacle]
    package var shards: ShardDowntime?
    @Inline package var figures: FigureSpreads
    package var milestones: OrderedMap<MilestoneTimes>
    package var cases: [Example]
    package var placement: ServerPlacement?
    package var related: [RelatedQuestion]
    package var remains: Remains?
    package var work: Operation?
    package var end: FinalPlacement?
    @OmittedIfNil package var drift: RoleDrift?
    @Inline package var advice: ChangeAdvice
    /// The scene of the median run.
    package var picture: Scene?
    package var intervention: OperatorAction?
    @OmittedIfNil package var precision: PrecisionOutcome?
    @OmittedIfNil package var expectations: [ExpectationOutcome]?
    @OmittedIfNil package var observed: ObservedIncident?
    @OmittedIfNil package var sensitivity: SensitivityTable?
    /// `min-replicas-to-write`, if it is in effect.
    @OmittedIfNil package var minReplicas: Int?
    @OmittedIfNil package var keys: Keys?
    /// True if the scheduler places the pods anew in each run.
    @OmittedIfNil package var drawn: Bool?
    /// The meaning of the milestones if the fault hits no server.
    @OmittedIfNil package var stagesMean: String?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, scenario: String, seed: UInt64, replications: Int, engine: String,
        question: String, parameters: OrderedMap<String>, set: [String], horizon: Double, probabilities: Probabilities,
        outage: Outages, obstacles: [Obstacle], shards: ShardDowntime?, figures: FigureSpreads,
        milestones: OrderedMap<MilestoneTimes>, cases: [Example], placement: ServerPlacement?,
        related: [RelatedQuestion], remains: Remains?, work: Operation?, end: FinalPlacement?, drift: RoleDrift? = nil,
        advice: ChangeAdvice,
        picture: Scene?, intervention: OperatorAction?, precision: PrecisionOutcome? = nil,
        expectations: [ExpectationOutcome]? = nil, observed: ObservedIncident? = nil,
        sensitivity: SensitivityTable? = nil, minReplicas: Int? = nil, keys: Keys? = nil, drawn: Bool? = nil,
        stagesMean: String? = nil, provenance: ResultProvenance
    ) {
        self.header = header
        self.model = model
        self.scenario = scenario
        self.seed = seed
        self.replications = replications
        self.engine = engine
        self.question = question
        self.parameters = parameters
        self.set = set
        self.horizon = horizon
        self.probabilities = probabilities
        self.outage = outage
        self.obstacles = obstacles
        self.shards = shards
        self.figures = figures
        self.milestones = milestones
        self.cases = cases
        self.placement = placement
        self.related = related
        self.remains = remains
        self.work = work
        self.end = end
        self.drift = drift
        self.advice = advice
        self.picture = picture
        self.intervention = intervention
        self.precision = precision
        self.expectations = expectations
        self.observed = observed
        self.sensitivity = sensitivity
        self.minReplicas = minReplicas
        self.keys = keys
        self.drawn = drawn
        self.stagesMean = stagesMean
        self.provenance = provenance
    }
}
