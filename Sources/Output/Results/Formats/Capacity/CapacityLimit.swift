/// A limit, and the workload at which it is reached.
package struct CapacityLimit: Codable, Sendable {
    package enum Kind: String, CaseIterable, Codable, Sendable {
        case hard
        /// A limit that is not enforced.
        case agreed
        /// A limit at which a cache evicts keys.
        case eviction
    }

    package enum Unit: String, CaseIterable, Codable, Sendable { case bytes, bytesPerSecond, share, seconds, count }

    /// The limit's ID, such as `storage.volume`.
    package var name: String
    /// The object that the limit applies to.
    package var subject: String
    /// The effect of exceeding the limit.
    package var consequence: String
    /// True if an assumption decides whether the workload reaches the limit.
    @OmittedIfNil package var undecided: Bool?
    /// `hard`; `agreed` if nothing enforces the limit; or `eviction` if a cache evicts keys there.
    package var kind: Kind
    /// The unit of `use` and `capacity`. A `share` is a fraction.
    package var unit: Unit
    /// The amount that today's workload uses.
    package var use: Numeral?
    /// The amount that is available.
    package var capacity: Numeral?
    /// True if today's workload exceeds the limit.
    package var exceeded: Bool
    /// The multiple of today's keys, reads and writes that reaches the limit; nil above a million.
    package var factor: Double?
    /// For throughput and latency: the range in which `factor` may lie, given how well the thread's speed is known.
    package var interval: Bounds?
    /// The percentage by which the workload can grow.
    package var headroomPercent: Double?
    /// The months until the limit is reached; nil beyond 50 years.
    package var months: Double?
    /// The date that `months` corresponds to.
    package var date: String?
    /// The range of that date, if the forecast is from a history.
    @OmittedIfNil package var range: LimitDates? = nil

    package init(
        name: String, subject: String, consequence: String, kind: Kind, unit: Unit, use: Numeral? = nil,
        capacity: Numeral? = nil, exceeded: Bool, factor: Double? = nil, interval: Bounds? = nil,
        headroomPercent: Double? = nil, months: Double? = nil, date: String? = nil
    ) {
        self.name = name
        self.subject = subject
        self.consequence = consequence
        self.kind = kind
        self.unit = unit
        self.use = use
        self.capacity = capacity
        self.exceeded = exceeded
        self.factor = factor
        self.interval = interval
        self.headroomPercent = headroomPercent
        self.months = months
        self.date = date
    }
}

extension CapacityLimit {
    /// Texts give no date for a limit that is more months away.
    package static var datedMonths: Double { 60 }
}
