import Documents

/// `rehearse.counts/v1`: the events that `watch` has seen in one cluster, and how long it has observed it.
package struct EventCounts: Codable, Sendable, Equatable {
    package static let currentFormat = "rehearse.counts/v1"
    /// Its name in the folder of `watch`.
    package static let fileName = "counts.json"

    /// The name and version of the format.
    package var format = EventCounts.currentFormat
    /// The time of observation, in seconds.
    package var seconds = 0.0
    /// The seconds of observation, summed over the workers that had servers.
    package var workerSeconds = 0.0
    /// The seconds of observation, summed over the servers.
    package var serverSeconds = 0.0
    /// The number of worker failures.
    package var workerFailures = 0
    /// The number of drains. An upgrade counts once for each worker.
    package var drains = 0
    /// The number of rolling restarts.
    package var rollingRestarts = 0
    /// The number of server crashes.
    package var serverCrashes = 0

    package init() {}
}
