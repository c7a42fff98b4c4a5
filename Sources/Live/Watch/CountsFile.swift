import ClusterAnswers
import Documents
import FlightRecorder
import FoundationEssentials
import OperatingSystem

/// The file in which `watch` adds up its counts of events, across its own restarts.
struct CountsFile: Sendable {
    let folder: String
    let log: WatchLog

    private var path: String { "\(folder)/\(EventCounts.fileName)" }

    /// A file that can't be read is left as it is.
    func add(_ tally: EventCounter.Tally) {
        guard tally != EventCounter.Tally() else { return }
        do {
            var counts =
                FileManager.default.fileExists(atPath: path) ? try EventCounts(readingFrom: path) : EventCounts()
            counts.seconds += (Double(tally.time) / 1e6).rounded()
            counts.workerSeconds += (Double(tally.workerTime) / 1e6).rounded()
            counts.serverSeconds += (Double(tally.serverTime) / 1e6).rounded()
            counts.workerFailures += tally.workerFailures
            counts.drains += tally.drains
            counts.rollingRestarts += tally.rollingRestarts
            counts.serverCrashes += tally.serverCrashes
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
            try (encoder.encode(counts) + Data("\n".utf8)).write(to: URL(filePath: path), options: .atomic)
        } catch {
            log.say(.warn, "the event counts can't be updated", ("file", path), ("reason", error.systemMessage))
        }
    }
}
