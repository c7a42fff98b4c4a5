package import Documents

// The JSON of `rehearse place`. A placement assigns a worker to each pod. The probabilities are exact if all of the
// scheduler's random choices could be enumerated, and are otherwise estimated from samples. An `@Inline` property has
// its fields directly in the enclosing JSON object.

/// The placements that the scheduler may choose for the pods, with their probabilities.
package struct PlaceResult: CommandResult {
    package static let format = "rehearse.place/v1"
    package static let rowLists = ["placements"]

    package struct Probability: Codable, Sendable {
        /// The probability, from 0 to 1.
        package let value: Double
        /// The exact value, such as `1/8`. Omitted if the placements were sampled.
        @OmittedIfNil package private(set) var fraction: Nullable<String>?
        /// The 95 % interval, if the placements were sampled.
        @OmittedIfNil package private(set) var interval: Bounds?
        /// The display text.
        @OmittedIfNil package private(set) var words: String?
    }

    package struct Zone: Codable, Sendable {
        /// The kind of fault domain, such as `zone` or `rack`.
        package let kind: String
        /// The label that assigns workers to it.
        package let label: String
        /// The value of that label.
        package let value: String
        /// The names of its workers.
        package let machines: [String]
    }

    package struct Outcome: Codable, Sendable {
        /// The worker of each pod; nil if it has none.
        package let nodes: [String?]
        /// The probability of this placement.
        package let probability: Probability
        /// The indices of the pods that are never created. The other pods without a worker are Pending.
        @OmittedIfEmpty package private(set) var notCreated: [Int] = []
    }

    @Inline package private(set) var header: ResultHeader
    /// The name of the model.
    package let model: String
    /// The `--set` options.
    package let set: [String]
    /// The result in one line.
    package let answer: String
    /// The current placement, if the files show it.
    package let today: ServerPlacement?
    /// The StatefulSet's name, or several names in one string.
    package let statefulSet: String
    /// The version of the scheduler's rules.
    package let kubernetes: String
    /// True if every random choice of the scheduler was enumerated.
    package let exact: Bool
    /// The number of samples, unless the result is exact.
    package let trials: Int?
    /// The random seed.
    package let seed: UInt64?
    /// The probabilities that a master shares a worker with its replica (`masterBesideOwnReplica`), that one worker has
    /// a majority of the masters (`majorityOnOneNode`), and that a pod stays Pending (`somePodPending`).
    /// `shardInOneZone` and `majorityInOneZone` are the first two for zones or racks. Keys such as `split 2-1` are the
    /// ways to spread the masters.
    package let probabilities: OrderedMap<Probability>
    /// The zones and racks.
    package let zones: [Zone]?
    /// The possible placements, the likeliest first.
    package let placements: [Outcome]
    /// The pods' names in the order of `nodes`; nil for one StatefulSet, whose order is by ordinal.
    @OmittedIfNil package private(set) var pods: [String]?
    /// The kind of controller, unless it is a StatefulSet.
    @OmittedIfNil package private(set) var controller: String?
    /// The reasons why pods stay Pending.
    @OmittedIfEmpty package private(set) var pending: [String] = []
    @Inline package private(set) var provenance: ResultProvenance
}
