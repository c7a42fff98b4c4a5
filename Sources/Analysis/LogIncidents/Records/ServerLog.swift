package import LogLines

/// The recognised lines of one server, from all its processes and files. Times are in ms since 1970.
package struct ServerLog {
    package var name: String
    package var id: String?
    /// Whether the name is that of a pod or a container.
    var isNameUnique: Bool
    /// The phrase that is used for a name, if the logs give none.
    var placeholder: String?
    package var entries: [LogEntry]
    /// The period that each piece of the log covers.
    package var periods: [ClosedRange<Int>]
    /// False at `loglevel warning`. A missing notice then means nothing.
    var showsNotices: Bool = true
    /// The line with which it left the cluster for good.
    var departure: LogEntry?

    package var lastTime: Int { periods.map(\.upperBound).max() ?? 0 }

    func covers(_ start: Int, _ end: Int) -> Bool { periods.contains { $0.contains(start) && $0.contains(end) } }

    /// Uses `during`, a binary search that relies on the entries being sorted by time. `ClusterLogs` asserts that.
    func entries(from start: Int, to end: Int = .max - 1) -> ArraySlice<LogEntry> { entries.during(start, end) }

    /// The entries that follow one of its own.
    func entries(after entry: LogEntry, to end: Int = .max - 1) -> ArraySlice<LogEntry> {
        entries(from: entry.time, to: end).drop { $0.sequence != entry.sequence }.dropFirst()
    }

    /// Whether that entry is from a process that is not yet ready.
    func isStarting(at index: Int) -> Bool {
        entries[..<index].last(.started, .ready, .stateOk, .stateFail, .connecting)?.kind == .started
    }

    /// The role in its last line before that time.
    package func role(before time: Int) -> LogLine.Role? {
        entries.during(.min, time - 1).last { $0.kind != .unknownWarning && $0.kind != .stillDown }?.roleAfterwards
    }
}

extension [LogEntry] {
    var isSortedByTime: Bool { zip(self, dropFirst()).allSatisfy { $0.time <= $1.time } }
}

extension LogEntry {
    /// For a line with a snapshot's age: when the save began, give or take a second.
    var snapshotTime: Int? { UInt32(message.value ?? "").map { time - 1000 * Int($0) } }

    /// Nil while the server starts, because it calls itself a master until it has finished.
    var roleAfterwards: LogLine.Role? {
        switch kind {
        case .follows, .gaveSlotsAway: .replica
        case .electionWon, .takenOver: .master
        case _ where role == .replica: .replica
        case .started, .port, .standalone, .newID, .loadedID, .ready, .ownAddress, .loadedSnapshot, .loadedAOF,
            .loadedKeys,
            .snapshotAge, .unknownWarning, .stillDown, .created:
            nil
        default: kind.endsStart ? nil : role
        }
    }
}

/// Whether both are known, and are not the same.
func differ<Value: Equatable>(_ one: Value?, _ other: Value?) -> Bool { one != nil && other != nil && one != other }
