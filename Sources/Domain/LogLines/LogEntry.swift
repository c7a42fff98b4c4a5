/// A recognised line, and its place in the input.
package struct LogEntry: Sendable {
    /// In ms since 1970.
    package var time: Int
    package var role: LogLine.Role
    package let message: LogMessage
    /// The file's index.
    package let file: Int
    package let line: Int
    /// Its position among all lines in the order of reading. Line numbers may repeat or go back in an export.
    package let sequence: Int
    /// The server's index, once it is known.
    package var server: Int = 0

    /// Whether the server has repeated this message without a pause, since its previous entry with it.
    package var continuesSeries: Bool = false

    package var kind: LogMessage.Kind { message.kind }

    /// Whether a server may write it every second.
    package var isRepetitive: Bool {
        switch kind {
        case .connecting, .refused, .masterReplied, .tooStale, .writeError, .slowDisk, .unreachable, .authFailed,
            .syncFailed, .aofError, .saved, .stillDown, .unknownWarning, .slotsImported, .slotsMoved:
            true
        default: false
        }
    }
}

extension Array {
    /// A binary search. The elements must be in order of time.
    package func count(before limit: Int, by time: (Element) -> Int) -> Int {
        var range: Range<Int> = indices
        while !range.isEmpty {
            let middle: Int = (range.lowerBound + range.upperBound) / 2
            range = time(self[middle]) < limit ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        return range.lowerBound
    }
}

extension [LogEntry] {
    /// The entries from `start` to `end` inclusive. They must be in order of time.
    package func during(_ start: Int, _ end: Int) -> ArraySlice<LogEntry> {
        self[count(before: start) { $0.time }..<count(before: Swift.max(start, end + 1)) { $0.time }]
    }
}

extension ArraySlice<LogEntry> {
    package func first(_ kinds: LogMessage.Kind...) -> LogEntry? { first { kinds.contains($0.kind) } }
    package func last(_ kinds: LogMessage.Kind...) -> LogEntry? { last { kinds.contains($0.kind) } }
    package func all(_ kinds: LogMessage.Kind...) -> [LogEntry] { filter { kinds.contains($0.kind) } }
    /// The entries before the first one of these kinds.
    package func until(_ kinds: LogMessage.Kind...) -> Self { prefix { !kinds.contains($0.kind) } }
}
