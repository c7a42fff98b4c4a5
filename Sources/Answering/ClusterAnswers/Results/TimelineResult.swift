package import Documents

/// One run, event by event. The first release wrote none of the optional fields.
package struct TimelineResult: CommandResult {
    package static let format = "rehearse.timeline/v1"
    @Inline package private(set) var header: ResultHeader
    /// The name of the model.
    package let model: String
    /// The name of the scenario.
    package let scenario: String
    /// The random seed.
    package let seed: UInt64
    /// The run's number, for `timeline --run`.
    package let replication: Int
    /// The simulated time of a run, in ms.
    package let horizon: Double?
    /// True if the cluster has recovered at the end.
    package let recovered: Bool
    /// The reason why the cluster has not recovered.
    package let obstacle: String?
    /// Anything that is still missing at the end, as text.
    package let missing: [String]
    /// The number of shards that have lost all their keys; omitted if there is none.
    @OmittedIfNil package private(set) var shardsEmptied: Int?
    /// The total time in which at least one slot refuses writes, in ms.
    package let anySlotUnserved: Double?
    /// The number of elections that were started.
    package let elections: Int?
    /// The number of replicas that were promoted.
    package let promotions: Int?
    /// The workers that are single points of failure at the end.
    package let fatalMachines: [String]?
    package let before: [InitialNodeLine]
    /// The events, in order of time.
    package let story: [StoryEvent]
    @InlineIfPresent package private(set) var scene: Scene?
    @InlineIfPresent package private(set) var provenance: ResultProvenance?
}
