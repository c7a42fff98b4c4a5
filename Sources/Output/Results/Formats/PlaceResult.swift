// The JSON of `rehearse place`. A placement assigns a worker to each pod. The probabilities are exact if all of the
// scheduler's random choices could be enumerated, and are otherwise estimated from samples. An `@Inline` property has
// its fields directly in the enclosing JSON object.

/// The placements that the scheduler may choose for the pods, with their probabilities.
package struct PlaceResult: CommandResult {
    package static let format = "rehearse.place/v1"
    package static let rowLists = ["placements"]

    package struct Probability: Codable, Sendable {
        /// The probability, from 0 to 1.
        package var value: Double
        /// The exact value, such as `1/8`. Omitted if the placements were sampled.
        @OmittedIfNil package var fraction: Nullable<String>?
        /// The 95 % interval, if the placements were sampled.
        @OmittedIfNil package var interval: Bounds?
        /// The display text.
        @OmittedIfNil package var words: String?

        package init(value: Double, fraction: Nullable<String>? = nil, interval: Bounds? = nil, words: String? = nil) {
            self.value = value
            self.fraction = fraction
            self.interval = interval
            self.words = words
        }
    }

    package struct Zone: Codable, Sendable {
        /// The kind of fault domain, such as `zone` or `rack`.
        package var kind: String
        /// The label that assigns workers to it.
        package var label: String
        /// The value of that label.
        package var value: String
        /// The names of its workers.
        package var machines: [String]

        package init(kind: String, label: String, value: String, machines: [String]) {
            self.kind = kind
            self.label = label
            self.value = value
            self.machines = machines
        }
    }

    package struct Outcome: Codable, Sendable {
        /// The worker of each pod; nil if it has none.
        package var nodes: [String?]
        /// The probability of this placement.
        package var probability: Probability
        /// The indices of the pods that are never created. The other pods without a worker are Pending.
        @OmittedIfNil package var notCreated: [Int]?

        package init(nodes: [String?], probability: Probability, notCreated: [Int]? = nil) {
            self.nodes = nodes
            self.probability = probability
            self.notCreated = notCreated
        }
    }

    @Inline package var header: ResultHeader
    /// The name of the model.
    package var model: String
    /// The `--set` options.
    package var set: [String]
    /// The result in one line.
    package var answer: String
    /// The current placement, if the files show it.
    package var today: ServerPlacement?
    /// The StatefulSet's name, or several names in one string.
    package var statefulSet: String
    /// The version of the scheduler's rules.
    package var kubernetes: String
    /// True if every random choice of the scheduler was enumerated.
    package var exact: Bool
    /// The number of samples, unless the result is exact.
    package var trials: Int?
    /// The random seed.
    package var seed: UInt64?
    /// The probabilities that a master shares a worker with its replica (`masterBesideOwnReplica`), that one worker has
    /// a majority of the masters (`majorityOnOneNode`), and that a pod stays Pending (`somePodPending`).
    /// `shardInOneZone` and `majorityInOneZone` are the first two for zones or racks. Keys such as `split 2-1` are the
    /// ways to spread the masters.
    package var probabilities: OrderedMap<Probability>
    /// The zones and racks.
    package var zones: [Zone]?
    /// The possible placements, the likeliest first.
    package var placements: [Outcome]
    /// The pods' names in the order of `nodes`; nil for one StatefulSet, whose order is by ordinal.
    @OmittedIfNil package var pods: [String]?
    /// The kind of controller, unless it is a StatefulSet.
    @OmittedIfNil package var controller: String?
    /// The reasons why pods stay Pending.
    @OmittedIfNil package var pending: [String]?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, set: [String], answer: String, today: ServerPlacement? = nil,
        statefulSet: String, kubernetes: String, exact: Bool, trials: Int? = nil, seed: UInt64? = nil,
        probabilities: OrderedMap<Probability>, zones: [Zone]? = nil, placements: [Outcome], pods: [String]? = nil,
        controller: String? = nil, pending: [String]? = nil, provenance: ResultProvenance
    ) {
        self.header = header
        self.model = model
        self.set = set
        self.answer = answer
        self.today = today
        self.statefulSet = statefulSet
        self.kubernetes = kubernetes
        self.exact = exact
        self.trials = trials
        self.seed = seed
        self.probabilities = probabilities
        self.zones = zones
        self.placements = placements
        self.pods = pods
        self.controller = controller
        self.pending = pending
        self.provenance = provenance
    }
}
