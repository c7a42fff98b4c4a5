import ArgumentParser
import LiveCluster

/// How often a live cluster's servers are polled.
struct PollingOptions: ParsableArguments {
    private static let shortest = DurationArgument(RecordingOptions.shortestInterval)
    private static let longest = DurationArgument(RecordingOptions.longestInterval)
    private static let range = "\(shortest.defaultValueDescription) to \(longest.defaultValueDescription)"

    @Option(help: "Polling interval for each server, \(PollingOptions.range).")
    var interval = DurationArgument(RecordingOptions().interval)

    func validate() throws {
        let shortest = PollingOptions.shortest.nanoseconds
        let longest = PollingOptions.longest.nanoseconds
        guard (shortest...longest).contains(interval.nanoseconds) else {
            throw ValidationError(
                "--interval \(interval.defaultValueDescription) is out of range: use \(PollingOptions.range)")
        }
    }
}
