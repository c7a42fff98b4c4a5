/// A limit, and the workload at which it is reached.
package struct CapacityLimit: Codable, Sendable {
    package enum Kind: String, Codable, Sendable {
        case hard
        /// A limit that is not enforced.
        case agreed
    }

    package enum Unit: String, Codable, Sendable { case bytes, bytesPerSecond, share, seconds }

    package var name: String
    package var subject: String
    package var consequence: String
    package var kind: Kind
    package var unit: Unit
    package var use: Numeral?
    package var capacity: Numeral?
    package var exceeded: Bool
    /// The multiple of today's workload at which it is reached; nil if it never is.
    package var factor: Double?
    package var interval: Bounds?
    package var headroomPercent: Double?
    package var months: Double?
    package var date: String?

    package init(
        name: String, subject: String, consequence: String, kind: Kind, unit: Unit, use: Numeral?, capacity: Numeral?,
        exceeded: Bool, factor: Double?, interval: Bounds?, headroomPercent: Double?, months: Double?, date: String?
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
