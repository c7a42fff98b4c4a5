/// The consecutive lines of one process in one file.
package struct ProcessLog: Sendable {
    package struct Source: Sendable, Hashable {
        package let file: Int
        package let label: LogLabel
        package let pid: Int
    }

    package let source: Source
    package let firstLine: Int
    /// The `LogEntry.sequence` of that line.
    let sequence: Int
    /// The times of the first and the last line, recognised or not.
    package var first: Int
    package var last: Int
    package var entries: [LogEntry] = []
    /// False at `loglevel warning`, which hides most recoveries.
    package var hasNotices: Bool = false
    private var masterAddress: String?
    private var isSaveNews: Bool = true

    /// A server retries a refused connection every second, and a save every 5 s. In ms, with a margin.
    private static let longestRedial: Int = 2500
    private static let longestRetry: Int = 10_000
    /// The most entries in one round of a loop, times two.
    private static let longestLoop: Int = 12

    init(source: Source, firstLine: Int, sequence: Int, time: Int) {
        self.source = source
        self.firstLine = firstLine
        self.sequence = sequence
        (first, last) = (time, time)
    }

    /// Keeps only the first and the last round of a loop. Returns whether the log has grown.
    mutating func add(_ entry: LogEntry) -> Bool {
        switch entry.kind {
        case .masterLost, .follows: masterAddress = nil
        case .connecting where masterAddress == entry.message.value, .saved where !isSaveNews: return false
        case .connecting: masterAddress = entry.message.value
        case .saved, .writeError: isSaveNews = entry.kind == .writeError
        default: break
        }
        let count: Int = entries.count
        var next: LogEntry = entry
        let recent: Range<Int> = entries.indices.suffix(Self.longestLoop)
        let pause: Int = entry.kind == .refused ? Self.longestRedial : Self.longestRetry
        if entry.isRepetitive, let previous = recent.last(where: { entries[$0].message == entry.message }),
            entry.time - entries[previous].time <= pause || entry.kind == .unknownWarning
        {
            next.continuesSeries = true
            let isLoop: Bool = entries[previous...].allSatisfy { $0.isRepetitive && $0.continuesSeries }
            if isLoop { entries.remove(at: previous) }
        }
        entries.append(next)
        return entries.count > count
    }
}
