/// `rehearse.counts/v1`: the events that `watch` has seen in one cluster, and how long it has observed it.
package struct EventCounts: Codable, Sendable, Equatable {
    package static let currentFormat = "rehearse.counts/v1"
    /// Its name in the folder of `watch`.
    package static let fileName = "counts.json"

    package var format = EventCounts.currentFormat
    package var seconds = 0.0
    /// The same, summed over the workers that had servers, and over the servers.
    package var workerSeconds = 0.0
    package var serverSeconds = 0.0
    package var workerFailures = 0
    /// One for each worker of an upgrade.
    package var drains = 0
    package var rollingRestarts = 0
    package var serverCrashes = 0

    package init() {}
}
