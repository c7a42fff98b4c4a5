/// One run, event by event. The first release wrote none of the optional fields.
package struct TimelineResult: CommandResult {
    package static let format = "rehearse.timeline/v1"
    @Inline package var header: ResultHeader
    package var model: String
    package var scenario: String
    package var seed: UInt64
    package var replication: Int
    package var horizon: Double?
    package var recovered: Bool
    /// The reason why the cluster has not recovered.
    package var obstacle: String?
    package var missing: [String]
    package var anySlotUnserved: Double?
    package var elections: Int?
    package var promotions: Int?
    /// The workers that are single points of failure at the end.
    package var fatalMachines: [String]?
    package var before: [InitialNodeLine]
    package var story: [StoryEvent]
    @InlineIfPresent package var scene: Scene?
    @InlineIfPresent package var provenance: ResultProvenance?

    package init(
        header: ResultHeader, model: String, scenario: String, seed: UInt64, replication: Int, horizon: Double?,
        recovered: Bool, obstacle: String?, missing: [String], anySlotUnserved: Double?, elections: Int?,
        promotions: Int?, fatalMachines: [String]?, before: [InitialNodeLine], story: [StoryEvent], scene: Scene?,
        provenance: ResultProvenance?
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
