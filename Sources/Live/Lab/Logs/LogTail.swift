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
        let events: [LogEvent] = unparsed[..<end].split(separator: UInt8(ascii: "\n")).compactMap(LogEvent.init(bytes:))
        unparsed.removeSubrange(...end)
        return events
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
