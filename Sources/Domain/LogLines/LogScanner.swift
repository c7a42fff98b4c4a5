/// A recognised line, and its place in the input.
package struct LogEntry: Sendable {
    /// In ms since 1970.
    package var time: Int
    package let role: LogLine.Role
    package let message: LogMessage
    /// The file's index.
    package let file: Int
    package let line: Int
    /// The server's index, once it is known.
    package var server: Int = 0

    package var kind: LogMessage.Kind { message.kind }

    /// Whether a server may write it every second.
    package var isRepetitive: Bool {
        switch kind {
        case .connecting, .refused, .masterReplied, .tooStale, .writeError, .slowDisk: true
        default: false
        }
    }
}

/// The consecutive lines of one process in one file.
package struct ProcessLog: Sendable {
    package struct Source: Sendable, Hashable {
        package let file: Int
        package let label: String
        package let isLabelUnique: Bool
        package let pid: Int
    }

    package let source: Source
    package let firstLine: Int
    /// The times of the first and the last line, recognised or not.
    package var first: Int
    package var last: Int
    package var entries: [LogEntry] = []
    fileprivate var masterAddress: String?

    /// Keeps only the first and the last of a series of equal lines. Returns whether the log has grown.
    fileprivate mutating func add(_ entry: LogEntry) -> Bool {
        if entry.kind == .masterLost || entry.kind == .follows { masterAddress = nil }
        if entry.kind == .connecting {
            if masterAddress == entry.message.value { return false }
            masterAddress = entry.message.value
        }
        let isRepeated: Bool = entry.isRepetitive && entries.suffix(2).count { $0.message == entry.message } == 2
        if isRepeated { entries.removeLast() }
        entries.append(entry)
        return !isRepeated
    }
}

/// Reads logs of any size in chunks, and keeps a limited number of recognised lines.
package struct LogScanner {
    /// The number of servers' lines in the current file.
    private var serverLines: Int = 0
    /// The lines that are older than the previous one of their process, less those that are newer.
    private var backwardSteps: Int = 0
    package private(set) var hasYears: Bool = true
    package private(set) var hasZones: Bool = true
    /// Lines up to this time were dropped to save memory.
    package private(set) var droppedUntil: Int?
    private var closed: [ProcessLog] = []
    private var open: [ProcessLog.Source: ProcessLog] = [:]
    private var fingerprints: Set<[Int]> = []
    private var keptCount: Int = 0
    private var pending: [UInt8] = []
    private var file: Int = 0
    private var lineNumber: Int = 1
    private var now: Int
    private let capacity: Int

    /// The rest of a longer line is ignored. Servers cut their messages at 1,024 bytes.
    private static let longestLine: Int = 2048

    /// - Parameter now: ms since 1970, for lines without a year.
    package init(now: Int, capacity: Int = 60_000) {
        self.now = now
        self.capacity = capacity
    }

    /// Whether the newest lines come first, as in the exports of some log viewers.
    package var isReversed: Bool { backwardSteps > 3 }

    /// The logs of the finished files, in the order of the input.
    package var logs: [ProcessLog] { closed.sorted { ($0.source.file, $0.firstLine) < ($1.source.file, $1.firstLine) } }

    package mutating func read(_ chunk: ArraySlice<UInt8>) {
        chunk.withUnsafeBufferPointer { bytes in
            var start: Int = 0
            for end in bytes.indices where bytes[end] <= 13 {
                // Leaving out zeros reads UTF-16 too, and the holes that logrotate's copytruncate leaves.
                guard bytes[end] == 10 || bytes[end] == 13 || bytes[end] == 0 else { continue }
                if end > start { keep(bytes[start..<end]) }
                if bytes[end] != 0 { endLine() }
                if bytes[end] == 10 { lineNumber += 1 }
                start = end + 1
            }
            keep(bytes[start...])
        }
    }

    /// Returns whether the file had any line of a server.
    @discardableResult
    package mutating func endFile() -> Bool {
        endLine()
        for log in open.values.sorted(by: { $0.firstLine < $1.firstLine }) { close(log) }
        defer { (open, fingerprints, file, lineNumber, serverLines) = ([:], [], file + 1, 1, 0) }
        return serverLines > 0
    }

    private mutating func keep(_ bytes: Slice<UnsafeBufferPointer<UInt8>>) {
        pending.append(contentsOf: UnsafeBufferPointer(rebasing: bytes.prefix(Self.longestLine - pending.count)))
    }

    private mutating func endLine() {
        guard !pending.isEmpty else { return }
        let line: LogLine? = pending.withUnsafeBufferPointer { [now] in LogLine.parse($0, now: now) }
        pending.removeAll(keepingCapacity: true)
        guard let line else { return }
        serverLines += 1
        if line.time.hasYear { now = line.time.milliseconds + 180 * LogTime.day } else { hasYears = false }
        if !line.time.hasZone { hasZones = false }
        guard line.role != .child || line.message?.kind == .started else { return }
        if line.time.milliseconds > droppedUntil ?? .min { add(line) }
        if keptCount > capacity { dropOlderHalf() }
    }

    private mutating func add(_ line: LogLine) {
        let source = ProcessLog.Source(file: file, label: line.label, isLabelUnique: line.isLabelUnique, pid: line.pid)
        let time: Int = line.time.milliseconds
        if let index = open.index(forKey: source) { backwardSteps += (open.values[index].last - time).signum() }
        // In containers, all processes have the same PID. If the time goes back, another log was appended.
        if let index = open.index(forKey: source),
            time < open.values[index].last - 100 || line.message?.kind == .started
        {
            close(open.remove(at: index).value)
        }
        if open.index(forKey: source) == nil {
            open[source] = ProcessLog(source: source, firstLine: lineNumber, first: time, last: time)
            keptCount += 1
        }
        guard let index = open.index(forKey: source) else { return }
        open.values[index].last = max(time, open.values[index].last)
        guard let message = line.message else { return }
        let entry = LogEntry(time: time, role: line.role, message: message, file: file, line: lineNumber)
        if open.values[index].add(entry) { keptCount += 1 }
    }

    /// Drops a log that the file has had before.
    private mutating func close(_ log: ProcessLog) {
        var hasher = Hasher()
        hasher.combine(log.source)
        for entry in log.entries { hasher.combine(entry.message) }
        if fingerprints.insert([log.first, log.last, hasher.finalize()]).inserted {
            closed.append(log)
        } else {
            keptCount -= log.entries.count + 1
        }
    }

    private mutating func dropOlderHalf() {
        let times: [Int] = (closed + open.values).flatMap { $0.entries.map(\.time) + [$0.last] }.sorted()
        let limit: Int = times[times.count / 2]
        func newerPart(of log: ProcessLog) -> ProcessLog? {
            guard log.last > limit else { return nil }
            var part: ProcessLog = log
            part.entries = log.entries.filter { $0.time > limit }
            part.first = max(log.first, limit)
            return part
        }
        closed = closed.compactMap(newerPart)
        open = open.compactMapValues(newerPart)
        fingerprints = []
        keptCount = times.count { $0 > limit }
        droppedUntil = limit
    }
}

extension [LogEntry] {
    /// The entries from `start` to `end` inclusive. They must be in order of time.
    package func during(_ start: Int, _ end: Int) -> ArraySlice<LogEntry> {
        func count(before time: Int) -> Int {
            var range: Range<Int> = indices
            while !range.isEmpty {
                let middle: Int = (range.lowerBound + range.upperBound) / 2
                range = self[middle].time < time ? middle + 1..<range.upperBound : range.lowerBound..<middle
            }
            return range.lowerBound
        }
        return self[count(before: start)..<count(before: Swift.max(start, end + 1))]
    }
}

extension ArraySlice<LogEntry> {
    package func first(_ kinds: LogMessage.Kind...) -> LogEntry? { first { kinds.contains($0.kind) } }
    package func last(_ kinds: LogMessage.Kind...) -> LogEntry? { last { kinds.contains($0.kind) } }
    package func all(_ kinds: LogMessage.Kind...) -> [LogEntry] { filter { kinds.contains($0.kind) } }
    /// The entries before the first one of these kinds.
    package func until(_ kinds: LogMessage.Kind...) -> Self { prefix { !kinds.contains($0.kind) } }
}
