/// One run, event by event. The first release wrote none of the optional fields.
package struct TimelineResult: CommandResult {
    package static let format = "rehearse.timeline/v1"
    @Inline package var header: ResultHeader
    /// The name of the model.
    package var model: String
    /// The name of the scenario.
    package var scenario: String
    /// The random seed.
    package var seed: UInt64
    /// The run's number, for `timeline --run`.
    package var replication: Int
    /// The simulated time of a run, in ms.
    package var horizon: Double?
    /// True if the cluster has recovered at the end.
    package var recovered: Bool
    /// The reason why the cluster has not recovered.
    package var obstacle: String?
    /// Anything that is still missing at the end, as text.
    package var missing: [String]
    /// The number of shards that have lost all their keys; omitted if there is none.
    @OmittedIfNil package var shardsEmptied: Int?
    /// The total time in which at least one slot refuses writes, in ms.
    package var anySlotUnserved: Double?
    /// The number of elections that were started.
    package var elections: Int?
    /// The number of replicas that were promoted.
    package var promotions: Int?
    /// The workers that are single points of failure at the end.
    package var fatalMachines: [String]?
    package var before: [InitialNodeLine]
    /// The events, in order of time.
    package var story: [StoryEvent]
    @InlineIfPresent package var scene: Scene?
    @InlineIfPresent package var provenance: ResultProvenance?

    package init(
        header: ResultHeader, model: String, scenario: String, seed: UInt64, replication: Int, horizon: Double? = nil,
        recovered: Bool, obstacle: String? = nil, missing: [String], shardsEmptied: Int? = nil,
        anySlotUnserved: Double? = nil, elections: Int? = nil, promotions: Int? = nil, fatalMachines: [String]? = nil,
        before: [InitialNodeLine], story: [StoryEvent], scene: Scene? = nil, provenance: ResultProvenance? = nil
    ) {
        self.header = header
        self.model = model
        self.scenario = scenario
        self.seed = seed
        self.replication = replication
        self.horizon = horizon
        self.recovered = recovered
        self.obstacle = obstacle
        self.missing = missing
        self.shardsEmptied = shardsEmptied
        self.anySlotUnserved = anySlotUnserved
        self.elections = elections
        self.promotions = promotions
        self.fatalMachines = fatalMachines
        self.before = before
        self.story = story
        self.scene = scene
        self.provenance = provenance
    }
}
