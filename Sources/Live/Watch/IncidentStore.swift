import Dispatch
import FlightRecorder
import FoundationEssentials
import Glibc
import OperatingSystem
import Recording
import Synchronization

/// The folder of incidents. It writes the flight recorder's output on its own queue, and removes old incidents.
package final class IncidentStore: Sendable {
    package struct Failure: Error, CustomStringConvertible { package var description: String }

    struct Status: Sendable {
        /// The total size of the stored incidents.
        var bytes: Int64 = 0
        /// The number of failed writes.
        var errors = 0
        /// The name of the incident that is being recorded.
        var growing: String?
    }

    let folder: String
    private let retention: Retention
    private let log: WatchLog
    /// Called with the path of each completed recording.
    private let onComplete: @Sendable (String) -> Void
    private let queue = DispatchQueue(label: "rehearse.incidents")
    private let status = Mutex(Status())
    private let writer: WriterState

    /// Accessed only on the queue.
    private final class WriterState: @unchecked Sendable {
        var file: IncidentFile?
        /// The ongoing recording that an earlier recorder left unfinished.
        var interrupted: String?
        /// The current incident's unwritten text: its header at first, and later any text whose write failed.
        var pending = ""
        /// The unwritten text of incidents that are over.
        var unwritten: [(name: String, text: String)] = []
        var hasLoggedError = false
    }

    /// The most bytes of one incident that are kept in memory while the disk is full.
    private static let maxPendingBytes = 16 << 20

    init(
        folder: String, retention: Retention, log: WatchLog,
        isComplete: @escaping @Sendable (String) -> Void
    ) throws {
        do {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        } catch {
            throw Failure(description: "\(folder): can't create the directory; choose another one with --output")
        }
        self.folder = folder
        self.retention = retention
        self.log = log
        self.onComplete = isComplete
        writer = WriterState()
    }

    var current: Status { status.withLock { $0 } }

    /// - Parameters:
    ///   - wallClock: the recorder's time zero, in µs since 1970.
    ///   - interval: the polling interval of a server during an incident, in µs.
    func perform(_ actions: [FlightRecorder.Write], wallClock: Int64, interval: Int64) {
        guard !actions.isEmpty else { return }
        queue.async { [self] in
            for action in actions { perform(action, wallClock, interval) }
        }
    }

    /// Recordings that an earlier recorder had no time to evaluate, the newest last.
    static func unevaluated(in folder: String) -> [Retention.StoredIncident] {
        kept(in: folder).filter { !FileManager.default.fileExists(atPath: "\(folder)/\($0.name).txt") }
    }

    /// Appends the next recording to this one's file, under a new header.
    func resume(_ name: String) { queue.async { [self] in writer.interrupted = name } }

    /// Returns when all requested writes are done.
    func flush() { queue.sync {} }

    private func perform(_ action: FlightRecorder.Write, _ wallClock: Int64, _ interval: Int64) {
        switch action {
        case .begin(let start, let trigger, let entries):
            let startedAt = wallClock + start
            let date = Date(timeIntervalSince1970: Double(startedAt) / 1e6)
            let name = writer.interrupted ?? "incident-" + IncidentStore.stamp(date)
            writer.interrupted = nil
            log.say(.warn, "incident started", ("sign", trigger), ("recording", name))
            status.withLock { $0.growing = name }
            writer.pending = Recording.Header(startedAt: startedAt, interval: interval).line
            write(entries)
        case .append(let entries): write(entries)
        case .end:
            // Retry any pending text.
            write([])
            guard let name = current.growing else { return }
            log.say(.info, "incident ended", ("recording", name))
            status.withLock { $0.growing = nil }
            if writer.pending.isEmpty {
                onComplete("\(folder)/\(name).jsonl")
            } else {
                writer.unwritten = writer.unwritten.suffix(IncidentStore.maxUnwritten) + [(name, writer.pending)]
            }
            writer.file = nil
            writer.pending = ""
            removeOldIncidents()
        }
    }

    private func write(_ entries: [Recording.Entry]) {
        var text = writer.pending + entries.map(\.line).joined()
        guard !text.isEmpty, let name = current.growing else { return }
        do {
            if writer.file == nil { writer.file = try IncidentFile(path: "\(folder)/\(name).jsonl") }
            do {
                try writer.file?.append(text)
            } catch {
                // Remove old incidents to make room for the current one.
                guard removeOldIncidents(bytesNeeded: Int64(text.utf8.count)) else { throw error }
                try writer.file?.append(text)
            }
            text = ""
            writer.hasLoggedError = false
        } catch {
            status.withLock { $0.errors += 1 }
            if !writer.hasLoggedError {
                log.say(.error, "an incident can't be written", ("reason", error.systemMessage))
            }
            writer.hasLoggedError = true
        }
        // Beyond the limit, drop the newest entries, because the start of an incident matters most.
        if text.utf8.count <= IncidentStore.maxPendingBytes { writer.pending = text }
    }

    /// The number of earlier unwritten incidents that stay in memory when another one is added.
    private static let maxUnwritten = 3

    /// Retries the pending writes, in case the disk has room again.
    private func flushPending() {
        while let (name, text) = writer.unwritten.first {
            do {
                var file = try IncidentFile(path: "\(folder)/\(name).jsonl")
                try file.append(text)
            } catch {
                status.withLock { $0.errors += 1 }
                return
            }
            writer.unwritten.removeFirst()
            onComplete("\(folder)/\(name).jsonl")
        }
    }

    // MARK: Retention

    /// Applies the retention limits, and frees at least `bytesNeeded` if it can. Returns whether anything was removed.
    @discardableResult
    private func removeOldIncidents(bytesNeeded: Int64 = 0) -> Bool {
        var stored = IncidentStore.kept(in: folder)
        let bytes = stored.reduce(0) { $0 + $1.bytes }
        var limits = retention
        if bytesNeeded > 0 { limits.largest = min(limits.largest, bytes - bytesNeeded) }
        let outdated = limits.outdated(stored, now: Int64(Date().timeIntervalSince1970), growing: current.growing)
        for incident in outdated {
            for fileExtension in IncidentStore.fileExtensions { unlink("\(folder)/\(incident.name)\(fileExtension)") }
            log.say(.info, "old incident removed", ("recording", incident.name))
        }
        stored.removeAll { outdated.contains($0) }
        status.withLock { $0.bytes = stored.reduce(0) { $0 + $1.bytes } }
        return !outdated.isEmpty
    }

    /// Retries unwritten incidents and applies the retention limits. It is called periodically.
    func cleanUp() {
        queue.async { [self] in
            flushPending()
            removeOldIncidents()
        }
    }

    /// An incident's files: the recording, the result of its replay, the report and the verdict.
    private static let fileExtensions = [".jsonl", ".json", ".html", ".txt"]

    /// The incidents in a folder, oldest first.
    static func kept(in folder: String) -> [Retention.StoredIncident] {
        var incidentsByName: [String: Retention.StoredIncident] = [:]
        for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] {
            guard name.hasPrefix("incident-"), let fileExtension = fileExtensions.first(where: name.hasSuffix) else {
                continue
            }
            var file = stat()
            guard stat("\(folder)/\(name)", &file) == 0 else { continue }
            let stem = String(name.dropLast(fileExtension.count))
            var incident = incidentsByName[stem] ?? Retention.StoredIncident(name: stem, bytes: 0, time: 0)
            incident.bytes += Int64(file.st_size)
            incident.time = max(incident.time, Int64(file.st_mtim.tv_sec))
            incidentsByName[stem] = incident
        }
        return incidentsByName.values.sorted { ($0.time, $0.name) < ($1.time, $1.name) }
    }

    /// A timestamp for file names, such as `20261223T010203Z`.
    private static func stamp(_ date: Date) -> String {
        WatchLog.time(date).filter { $0 != "-" && $0 != ":" }
    }
}
