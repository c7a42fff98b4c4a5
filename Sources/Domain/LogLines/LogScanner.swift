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
    /// The log of the last line is kept out of `open`, which saves most lookups.
    private var current: ProcessLog?
    private var fingerprints: Set<[Int]> = []
    private var keptCount: Int = 0
    private var pending: [UInt8] = []
    private var file: Int = 0
    private var lineNumber: Int = 1
    /// The lines that a carriage return has ended. They are numbered only in a file without line feeds.
    private var returns: Int = 0
    /// The number of servers' lines in all files.
    private var sequence: Int = 0
    private var now: Int
    /// The time of the last line that has one.
    private var time: Int = 0
    private let capacity: Int

    /// The rest of a longer line is ignored. Servers cut their messages at 1,024 bytes, and collectors add labels.
    package static let longestLine: Int = 16_384

    /// - Parameter now: ms since 1970, for lines without a year.
    package init(now: Int, capacity: Int = 60_000) {
        self.now = now
        self.capacity = capacity
    }

    /// Whether the newest lines come first, as in the exports of some log viewers.
    package var isReversed: Bool { backwardSteps > 0 }

    /// The logs of the finished files, in the order of the input.
    package var logs: [ProcessLog] { closed.sorted { $0.sequence < $1.sequence } }

    package mutating func read(_ chunk: ArraySlice<UInt8>) {
        chunk.withUnsafeBufferPointer { bytes in
            var start: Int = 0
            for end in bytes.indices where bytes[end] <= 13 {
                // Leaving out zeros reads UTF-16 too, and the holes that logrotate's copytruncate leaves.
                guard bytes[end] == 10 || bytes[end] == 13 || bytes[end] == 0 else { continue }
                if end > start { keep(bytes[start..<end]) }
                if bytes[end] != 0 { endLine() }
                if bytes[end] == 10 { lineNumber += 1 } else if bytes[end] == 13 { returns += 1 }
                start = end + 1
            }
            keep(bytes[start...])
        }
    }

    /// Adds a line of an export, which has been sorted by time.
    package mutating func read(_ line: LogLine, number: Int) {
        lineNumber = number
        accept(line)
    }

    /// Returns whether the file had any line of a server.
    @discardableResult
    package mutating func endFile() -> Bool {
        endLine()
        putAsideCurrent()
        for log in open.values.sorted(by: { $0.sequence < $1.sequence }) { close(log) }
        defer { (open, fingerprints, file, lineNumber, returns, serverLines, time) = ([:], [], file + 1, 1, 0, 0, 0) }
        return serverLines > 0
    }

    private mutating func keep(_ bytes: Slice<UnsafeBufferPointer<UInt8>>) {
        pending.append(contentsOf: UnsafeBufferPointer(rebasing: bytes.prefix(Self.longestLine - pending.count)))
    }

    private mutating func endLine() {
        guard !pending.isEmpty else { return }
        let line: LogLine? = pending.withUnsafeBufferPointer { [now] in LogLine.parse($0, now: now) }
        pending.removeAll(keepingCapacity: true)
        if let line { accept(line) }
    }

    private mutating func accept(_ line: LogLine) {
        serverLines += 1
        sequence += 1
        if line.hasTime {
            time = line.time.milliseconds
            if line.time.hasYear { now = time + 180 * LogTime.day } else { hasYears = false }
            if !line.time.hasZone { hasZones = false }
        }
        guard line.role != .child || line.message?.kind == .started || line.message?.kind.endsStart == true else {
            return
        }
        if time > droppedUntil ?? .min { add(line) }
        if keptCount > capacity { dropOlderHalf() }
    }

    private mutating func add(_ line: LogLine) {
        let source = ProcessLog.Source(file: file, label: line.label, pid: line.pid)
        var log: ProcessLog? = current?.source == source ? current.take() : open.removeValue(forKey: source)
        putAsideCurrent()
        if let last = log?.last {
            backwardSteps += (last - time).signum()
            // In containers, all processes have the same PID. If the time goes back, another log was appended.
            if time < last - 100 || line.message?.kind == .started, let ended = log.take() { close(ended) }
        }
        if log == nil { keptCount += 1 }
        let number: Int = lineNumber == 1 ? returns + 1 : lineNumber
        var own: ProcessLog =
            log.take() ?? ProcessLog(source: source, firstLine: number, sequence: sequence, time: time)
        own.hasNotices = own.hasNotices || !line.isWarning
        own.last = max(time, own.last)
        if let message = line.message {
            let entry = LogEntry(
                time: time, role: line.role, message: message, file: file, line: number, sequence: sequence)
            if own.add(entry) { keptCount += 1 }
        }
        current = own
    }

    private mutating func putAsideCurrent() {
        if let log = current.take() { open[log.source] = log }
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
        putAsideCurrent()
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
