package import Documents
import Wording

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
    package let name: String
    /// The object that the limit applies to.
    package let subject: String
    /// The subject without its server or worker, such as `memory limit`.
    @OmittedIfNil package private(set) var noun: String?
    /// The effect of exceeding the limit.
    package let consequence: String
    /// True if an assumption decides whether the workload reaches the limit.
    @OmittedIfEmpty package private(set) var undecided: Bool = false
    /// `hard`; `agreed` if nothing enforces the limit; or `eviction` if a cache evicts keys there.
    package let kind: Kind
    /// The unit of `use` and `capacity`. A `share` is a fraction.
    package let unit: Unit
    /// The amount that today's workload uses.
    package let use: Numeral?
    /// The amount that is available.
    package let capacity: Numeral?
    /// True if today's workload exceeds the limit.
    package let exceeded: Bool
    /// The multiple of today's keys, reads and writes that reaches the limit; nil above a million.
    package let factor: Double?
    /// For throughput and latency: the range in which `factor` may lie, given how well the thread's speed is known.
    package let interval: Bounds?
    /// The percentage by which the workload can grow.
    package let headroomPercent: Double?
    /// The months until the limit is reached; nil beyond 50 years.
    package let months: Double?
    /// The date that `months` corresponds to.
    package let date: String?
    /// The range of that date, if the forecast is from a history.
    @OmittedIfNil package private(set) var range: LimitDates? = nil

    package init(
        name: String, subject: String, noun: String, consequence: String, kind: Kind, unit: Unit, use: Numeral? = nil,
        capacity: Numeral? = nil, exceeded: Bool, factor: Double? = nil, interval: Bounds? = nil,
        headroomPercent: Double? = nil, months: Double? = nil, date: String? = nil, undecided: Bool = false,
        range: LimitDates? = nil
    ) {
        self.name = name
        self.subject = subject
        self.noun = noun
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
        self.undecided = undecided
        self.range = range
    }
}

extension CapacityLimit {
    /// Texts give no date for a limit that is more months away.
    package static var datedMonths: Double { 60 }
}

extension CapacityLimit.Unit {
    package func text(_ value: Double) -> String {
        switch self {
        case .bytes: KubernetesUnits.approximate(value)
        case .bytesPerSecond: "\(KubernetesUnits.approximate(value))/s"
        case .share: Phrase.use(value)
        case .seconds: Phrase.duration(value * 1e9)
        case .count: Phrase.amount(value.rounded())
        }
    }
}

/// When a limit is reached at the two ends of a forecast from a history.
package struct LimitDates: Codable, Sendable {
    /// The months at the high end of the forecast.
    package let earliestMonths: Double
    /// The months at its low end; nil beyond 50 years.
    package let latestMonths: Double?
    /// The date that `earliestMonths` corresponds to.
    package let earliest: String?
    /// The date that `latestMonths` corresponds to.
    package let latest: String?
    /// The range in words, such as `February to September 2027`.
    package let text: String

    package init(earliestMonths: Double, latestMonths: Double?, earliest: String?, latest: String?, text: String) {
        self.earliestMonths = earliestMonths
        self.latestMonths = latestMonths
        self.earliest = earliest
        self.latest = latest
        self.text = text
    }
}
