import Documents
import LogIncidents
import LogLines
import SavedText
import SystemModel
import Wording

/// Writes the places and times of lines.
struct LogCitations {
    let logs: ClusterLogs
    let fileNames: [String]
    let hasYears: Bool
    let hasZones: Bool

    /// Leaves out the folders that all paths share, and control characters.
    static func shortNames(of paths: [String]) -> [String] {
        var parts: [ArraySlice<Substring>] = paths.map { $0.split(separator: "/")[...] }
        while !parts.isEmpty, parts.allSatisfy({ $0.count > 1 && $0.first == parts[0].first }) {
            parts = parts.map { $0.dropFirst() }
        }
        return parts.map { path in
            String(path.joined(separator: "/").unicodeScalars.filter { $0.properties.generalCategory != .control })
        }
    }

    func line(_ entry: LogEntry) -> LoggedIncident.Line {
        LoggedIncident.Line(
            clock: clock(entry.time), server: logs.servers[entry.server].name, file: fileNames[entry.file],
            line: entry.line, text: entry.message.text)
    }

    func line(_ event: PodEvent) -> LoggedIncident.Line? {
        guard case .file(let path, let number, _) = event.location else { return nil }
        return LoggedIncident.Line(
            clock: event.time.map { String(clock($0).prefix(8)) } ?? "",
            server: event.pod.isEmpty ? event.worker ?? "" : event.pod,
            file: Self.shortNames(of: [path])[0], line: number, text: event.kind.text)
    }

    private func clock(_ time: Int) -> String {
        guard time > 0 else { return "" }
        let parts: [Substring] = [time / 3_600_000 % 24, time / 60_000 % 60, time / 1000 % 60].map {
            "0\($0)".suffix(2)
        }
        return "\(parts.joined(separator: ":")).\("00\(time % 1000)".suffix(3))"
    }

    func date(_ time: Int) -> String {
        guard time > 0 else { return "an unknown time" }
        let day: String = CivilDate(days: time / LogTime.day).description
        return "\(day.suffix(hasYears ? 10 : 5)) \(clock(time).prefix(8))"
    }

    var period: String {
        let periods: [ClosedRange<Int>] = logs.servers.flatMap(\.periods).filter { $0.lowerBound > 0 }
        guard let first = periods.map(\.lowerBound).min(), let last = periods.map(\.upperBound).max() else {
            return "no line of a cluster"
        }
        let end: Substring = date(last).suffix(first / LogTime.day == last / LogTime.day ? 8 : 19)
        return "\(date(first)) to \(end)\(hasZones ? " UTC" : "")"
    }
}
