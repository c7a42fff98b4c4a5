/// The placements that the scheduler may choose for the pods, with their probabilities.
package struct PlaceResult: CommandResult {
    package static let format = "rehearse.place/v1"
    package static let rowLists = ["placements"]

    package struct Probability: Codable, Sendable {
        package var value: Double
        /// The exact value, such as `1/8`. Omitted if the placements were sampled.
        @OmittedIfNil package var fraction: Nullable<String>?
        /// The 95 % interval, if the placements were sampled.
        @OmittedIfNil package var interval: Bounds?
        @OmittedIfNil package var words: String?

        package init(value: Double, fraction: Nullable<String>? = nil, interval: Bounds? = nil, words: String? = nil) {
            self.value = value
            self.fraction = fraction
            self.interval = interval
            self.words = words
        }
    }

    package struct Zone: Codable, Sendable {
        package var kind: String
        package var label: String
        package var value: String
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
    package var model: String
    package var set: [String]
    package var answer: String
    /// The current placement, if the files show it.
    package var today: ServerPlacement?
    package var statefulSet: String
    package var kubernetes: String
    package var exact: Bool
    package var trials: Int?
    package var seed: UInt64?
    package var probabilities: OrderedMap<Probability>
    package var zones: [Zone]?
    /// The likeliest first.
    package var placements: [Outcome]
    /// The names of the pods, unless they follow from `statefulSet`.
    @OmittedIfNil package var pods: [String]?
    /// The kind of controller, unless it is a StatefulSet.
    @OmittedIfNil package var controller: String?
    /// The reasons why pods stay Pending.
    @OmittedIfNil package var pending: [String]?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, set: [String], answer: String, today: ServerPlacement?,
        statefulSet: String, kubernetes: String, exact: Bool, trials: Int?, seed: UInt64?,
        probabilities: OrderedMap<Probability>, zones: [Zone]?, placements: [Outcome], pods: [String]? = nil,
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
