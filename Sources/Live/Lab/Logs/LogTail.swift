import Glibc

/// Reads the new complete lines of a growing log.
struct LogTail {
    let path: String
    private var offset: off_t = 0
    private var unparsed: [UInt8] = []

    init(path: String) { self.path = path }

    /// Skips the existing content.
    mutating func skipToEnd() {
        var status = stat()
        if stat(path, &status) == 0 { offset = status.st_size }
        unparsed.removeAll()
    }

    /// The events of the lines completed since the last call; empty if the file does not exist yet.
    mutating func read() -> [LogEvent] {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return [] }
        defer { close(file) }
        var chunk = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = pread(file, &chunk, chunk.count, offset)
            guard count > 0 else { break }
            offset += off_t(count)
            unparsed += chunk[..<count]
        }
        guard let end = unparsed.lastIndex(of: UInt8(ascii: "\n")) else { return [] }
        var events: [LogEvent] = []
        for line in unparsed[..<end].split(separator: UInt8(ascii: "\n")) where LogTail.mayBeRelevant(line) {
            if let event = LogEvent(line: Substring(decoding: line, as: UTF8.self)) { events.append(event) }
        }
        unparsed.removeSubrange(...end)
        return events
    }

    /// A quick filter for debug-level logs, which have a line for every packet and every gossip entry. The sixth word
    /// of a line is its level, which is `.` for debug. The only debug messages that matter begin with asterisks, such
    /// as `*** NODE ... possibly failing`.
    private static func mayBeRelevant(_ line: ArraySlice<UInt8>) -> Bool {
        var blanks = 0
        for position in line.indices.dropLast(2) where line[position] == UInt8(ascii: " ") {
            blanks += 1
            guard blanks == 5 else { continue }
            let isDebug = line[position + 1] == UInt8(ascii: ".")
            let message = line.dropFirst(position + 3 - line.startIndex)
            return !isDebug || message.first == UInt8(ascii: "*")
        }
        return false
    }

    /// The end of a log, for messages.
    static func lastLines(of path: String, _ count: Int) -> String {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return "" }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 4096)
        let read = pread(file, &bytes, bytes.count, max(0, lseek(file, 0, SEEK_END) - off_t(bytes.count)))
        let lines = String(decoding: bytes[..<max(0, read)], as: UTF8.self).split(separator: "\n")
        return lines.suffix(count).joined(separator: " | ")
    }
}
