package import Documents

/// The workload up to which one kind of event is survived.
package struct EventLimit: Codable, Sendable {
    /// The event's ID.
    package let id: String
    /// The multiple of today's workload; nil if the size of the dataset is unknown.
    package let factor: Double?
    /// The bytes that the busiest master then uses.
    package let usedMemory: Double
    /// The months until the limit is reached; nil beyond 50 years.
    package let months: Double?
    /// The date that `months` corresponds to.
    package let date: String?
    /// The ID of the cause, such as `workerMemory`.
    package let cause: String
    /// The cause as a clause.
    package let consequence: String
    /// True if the downtime is over its limit today, so that the event only recovers up to this point.
    @OmittedIfEmpty package private(set) var overDowntimeLimit: Bool = false
    /// The diagnosis of the event just beyond this point; omitted if a limit of the capacity comes first.
    @OmittedIfNil package private(set) var diagnosis: Diagnosis?
}
