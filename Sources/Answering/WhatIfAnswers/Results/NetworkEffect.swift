package import Documents

/// The effect of a network fault that drops only some packets, or that separates only some servers. The run's downtime
/// is then the time in which requests wait longer than the clients' timeout, or fail.
package struct NetworkEffect: Codable, Sendable {
    /// The result in one sentence: whether a failover happens, and how long requests wait.
    package var summary: String
    /// The duration of the fault, in ms; omitted if it never ends.
    @OmittedIfNil package var duration: Double?
    /// The clients' timeout, in ms; omitted if the fault is only between servers.
    @OmittedIfNil package var clientTimeout: Double?
    /// The median downtime divided by `duration`. It exceeds 1 if the downtime outlasts the fault.
    @OmittedIfNil package var stalledShare: Double?
    /// The longest replication lag of a run, in ms, as the median of the first 200 runs.
    package var replicationLag: Double
    /// Sentences on effects that the downtime does not show, and on the assumptions.
    package var notes: [String]
}
