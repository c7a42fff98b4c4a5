/// The forecast for one scenario. Times are in ms.
package struct RunResult: CommandResult {
    package static let format = "rehearse.run/v1"

    package struct Probabilities: Codable, Sendable {
        /// The runs in which a replica is promoted.
        package var promoted: ShareValue
        /// The runs that end with all slots writable, `cluster_state:ok` everywhere, and no server stuck.
        package var recovered: ShareValue
        /// The runs that recover, but leave some master without a replica in sync.
        package var withoutReplica: ShareValue
        /// The runs that recover, but leave some pod waiting for a worker.
        package var withoutPod: ShareValue
        /// The runs that recover, but in which a PodDisruptionBudget still blocks the drain.
        package var undrained: ShareValue
        /// The runs that lose some shard's keys, whether or not the cluster recovers.
        package var withoutKeys: ShareValue?

        package init(
            promoted: ShareValue, recovered: ShareValue, withoutReplica: ShareValue, withoutPod: ShareValue,
            undrained: ShareValue, withoutKeys: ShareValue? = nil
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
        /// The total time in which at least one slot refuses writes, in ms.
        package var anySlot: Downtime
        /// The total downtime of the worst slot, in ms.
        package var worstSlot: Downtime

        package init(anySlot: Downtime, worstSlot: Downtime) {
            self.anySlot = anySlot
            self.worstSlot = worstSlot
        }
    }

    /// A reason why the cluster does not recover.
    package struct Obstacle: Codable, Sendable {
        /// The reason, as text.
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
        /// The quantile of the downtime that this run represents, or `typical`.
        package var `case`: String
        /// The run's number, for `timeline --run`.
        package var replication: Int
        /// The total time in which at least one slot refuses writes, in ms.
        package var anySlotUnserved: Double
        /// True if the downtime lasts beyond the horizon.
        package var unended: Bool
        /// True if the cluster has recovered at the end.
        package var recovered: Bool
        /// The time of each milestone that was reached, in ms after the fault.
        package var milestones: OrderedMap<Double>
        /// The periods in which some slot refuses writes, as `[from, to]` in ms.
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
        /// The follow-up question.
        package var question: String
        /// The command that answers it.
        package var command: String

        package init(question: String, command: String) {
            self.question = question
            self.command = command
        }
    }

    /// The most frequent problem at the end: `count` of the `of` runs that were examined have it.
    package struct Remains: Codable, Sendable {
        /// The problem, as text.
        package var sentence: String
        /// The number of runs with this problem.
        package var count: Int
        /// The number of runs that were examined.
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
        /// The operation's name.
        package var name: String
        /// The duration of the operation, in ms.
        package var takes: DurationSummary

        package init(name: String, takes: DurationSummary) {
            self.name = name
            self.takes = takes
        }
    }

    package struct Keys: Codable, Sendable {
        /// The number of keys.
        package var count: Double
        /// The number of writes per second.
        package var writesPerSecond: Double
        /// The number of shards.
        package var shards: Int

        package init(count: Double, writesPerSecond: Double, shards: Int) {
            self.count = count
            self.writesPerSecond = writesPerSecond
            self.shards = shards
        }
    }

    @Inline package var header: ResultHeader
    /// The name of the model.
    package var model: String
    /// The name of the scenario.
    package var scenario: String
    /// The random seed.
    package var seed: UInt64
    /// The number of completed runs.
    package var replications: Int
    /// The server and its version, such as `redis:7.0`.
    package var engine: String
    /// The question that the scenario answers.
    package var question: String
    /// The values of the scenario's parameters, by name.
    package var parameters: OrderedMap<String>
    /// The `--set` options.
    package var set: [String]
    /// The simulated time of a run, in ms.
    package var horizon: Double
    /// A gate's default limit on the p99 downtime of this kind of event, in ms. It does not affect the exit status. It
    /// is omitted if the scenario has no such event, or has events with different limits.
    @OmittedIfNil package var defaultLimit: Double?
    /// Whether the cluster survives the scenario with the given workload, by the rules of the overview.
    @OmittedIfNil package var verdict: VerdictValue?
    /// The label for that verdict and for the harm in the runs. It disregards the limits on downtime.
    @OmittedIfNil package var status: ClusterOverview.Status?
    /// The harm as a clause; omitted if there is none.
    @OmittedIfNil package var harm: String?
    /// The number of workers, if the answer depends on it and the input does not state it.
    @OmittedIfNil package var assumedWorkers: Int? = nil
    @OmittedIfNil package var diagnosis: Diagnosis?
    /// The result of the search for a fix. `bestChange` describes the same fix.
    @OmittedIfNil package var fix: EventFix?
    /// The command that the answer suggests.
    @OmittedIfNil package var next: String?
    /// The remarks that a brief answer shows besides the figures and their causes.
    @OmittedIfNil package var remarks: [AnswerNote]?
    /// The probability of each state at the horizon.
    package var probabilities: Probabilities
    /// The downtime, in ms.
    package var outage: Outages
    /// The reasons why runs did not recover, the most frequent first.
    package var obstacles: [Obstacle]
    /// The shards that are down over time; nil unless two or more are down at once in half of the runs. Text and
    /// reports show it from five shards on. A shard here is the slots that one master has, or had last.
    package var shards: ShardDowntime?
    @Inline package var figures: FigureSpreads
    /// The time of each milestone in ms after the fault, over the runs that reach it. Milestones are observed by the
    /// servers that the fault did not hit. They are about the masters that it hit, or about the replicas if it hit no
    /// master, also in rolling restarts and drains. If it hit no server, `demoted` and `resynchronised` are about any
    /// server. A pod that never started has no milestones. `promoted` counts only servers that were not hit, so it
    /// differs from `probabilities.promoted` and `promotions` if a host that is cut off holds the majority.
    package var milestones: OrderedMap<MilestoneTimes>
    /// The runs with the median and the p99 downtime, and a typical one if the median run takes an unusual course.
    package var cases: [Example]
    /// The initial placement. If its probability is below 1, it is the scheduler's likeliest.
    package var placement: ServerPlacement?
    /// The follow-up questions.
    package var related: [RelatedQuestion]
    package var remains: Remains?
    /// The rolling restart or drain, if there is one. Without `until`, it is simulated to its end.
    package var work: Operation?
    package var end: FinalPlacement?
    @OmittedIfNil package var drift: RoleDrift?
    @Inline package var advice: ChangeAdvice
    /// The scene of the typical run, or else of the median one; nil with more than 60 servers.
    package var picture: Scene?
    /// The manual action for a cluster that does not recover by itself. It is simulated with a delay of one minute, or
    /// less in a short network fault, and is nil if no action is needed or none helps.
    package var intervention: OperatorAction?
    /// The steps that repair the cluster, if it does not recover by itself.
    @OmittedIfNil package var repair: RepairAdvice?
    @OmittedIfNil package var precision: PrecisionOutcome?
    /// The verdicts for `--expect` and the scenario's `expect`.
    @OmittedIfNil package var expectations: [ExpectationOutcome]?
    @OmittedIfNil package var observed: ObservedIncident?
    /// The result of `--sensitivity`, which halves and doubles each estimate, and flips each switch, one at a time.
    @OmittedIfNil package var sensitivity: SensitivityTable?
    /// `min-replicas-to-write`, if it is in effect.
    @OmittedIfNil package var minReplicas: Int?
    /// The workload, if the model has one.
    @OmittedIfNil package var keys: Keys?
    /// The workload's requests during the typical run, if the input shows any.
    @OmittedIfNil package var requests: EventRequests?
    /// True if the scheduler places the pods anew in each run.
    @OmittedIfNil package var drawn: Bool?
    /// The meaning of the milestones if the fault hits no server.
    @OmittedIfNil package var stagesMean: String?
    /// Sentences to read before the figures, such as that the lost worker runs no server.
    @OmittedIfNil package var caveats: [String]?
    /// The reason why most runs have no failover.
    @OmittedIfNil package var noFailover: String?
    /// Set if the scenario only drops some packets, or cuts links between servers.
    @OmittedIfNil package var network: NetworkEffect?
    /// True if the command was stopped early; otherwise omitted.
    @OmittedIfNil package var interrupted: Bool?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, scenario: String, seed: UInt64, replications: Int, engine: String,
        question: String, parameters: OrderedMap<String>, set: [String], horizon: Double, defaultLimit: Double? = nil,
        probabilities: Probabilities, outage: Outages, obstacles: [Obstacle], shards: ShardDowntime? = nil,
        figures: FigureSpreads, milestones: OrderedMap<MilestoneTimes>, cases: [Example],
        placement: ServerPlacement? = nil, related: [RelatedQuestion], remains: Remains? = nil, work: Operation? = nil,
        end: FinalPlacement? = nil, drift: RoleDrift? = nil, advice: ChangeAdvice, picture: Scene? = nil,
        intervention: OperatorAction? = nil, precision: PrecisionOutcome? = nil,
        expectations: [ExpectationOutcome]? = nil, observed: ObservedIncident? = nil,
        sensitivity: SensitivityTable? = nil, minReplicas: Int? = nil, keys: Keys? = nil, drawn: Bool? = nil,
        stagesMean: String? = nil, caveats: [String]? = nil, noFailover: String? = nil, interrupted: Bool? = nil,
        provenance: ResultProvenance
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
        self.defaultLimit = defaultLimit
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
        self.caveats = caveats
        self.noFailover = noFailover
        self.interrupted = interrupted
        self.provenance = provenance
    }
}

extension [RunResult.Example] {
    /// The run that pages draw. It is listed separately only if the median run is unlike most runs.
    package var typical: Element? { first { $0.case == "typical" } ?? first }
}
