/// The workload up to which one kind of event is survived.
package struct EventLimit: Codable, Sendable {
    /// The event's ID.
    package var id: String
    /// The multiple of today's workload; nil if the size of the dataset is unknown.
    package var factor: Double?
    /// The bytes that the busiest master then uses.
    package var usedMemory: Double
    /// The months until the limit is reached; nil beyond 50 years.
    package var months: Double?
    /// The date that `months` corresponds to.
    package var date: String?
    /// The ID of the cause, such as `workerMemory`.
    package var cause: String
    /// The cause as a clause.
    package var consequence: String
    /// True if the downtime is over its limit today, so that the event only recovers up to this point.
    @OmittedIfNil package var overDowntimeLimit: Bool?
    /// The diagnosis of the event just beyond this point; omitted if a limit of the capacity comes first.
    @OmittedIfNil package var diagnosis: Diagnosis?

    package init(
        id: String, factor: Double? = nil, usedMemory: Double, months: Double? = nil, date: String? = nil,
        cause: String, consequence: String, overDowntimeLimit: Bool? = nil
    ) {
        self.id = id
        self.factor = factor
        self.usedMemory = usedMemory
        self.months = months
        self.date = date
        self.cause = cause
        self.consequence = consequence
        self.overDowntimeLimit = overDowntimeLimit
    }
}
