import SystemModel

/// The remaining steps of a trial, with their times in ns after the fault.
struct StepSchedule {
    enum Entry: Equatable {
        /// A step of the scenario's timeline.
        case step(Int)
        case thaw([Int])
        /// Restarts a server, which may have to exit first.
        case start(Int, newAddress: Bool)
        case heal
        /// The keys of a resharding step have moved.
        case moveSlots(Int)
        /// No action; observation continues until this time.
        case watch
    }

    private var entries: [(time: Int64, entry: Entry)] = []

    init(_ scenario: Scenario) {
        for (index, step) in scenario.timeline.enumerated() { add(.step(index), at: step.at) }
    }

    /// Entries with the same time keep their insertion order.
    mutating func add(_ entry: Entry, at time: Int64) {
        let index = entries.firstIndex { $0.time > time } ?? entries.endIndex
        entries.insert((time, entry), at: index)
    }

    var isEmpty: Bool { entries.isEmpty }

    /// When the next entry is due; nil if there is none.
    var next: Int64? { entries.first?.time }

    /// Removes the first entry that is due, and returns it with its due time.
    mutating func take(dueAt time: Int64) -> (entry: Entry, due: Int64)? {
        guard let first = entries.first, first.time <= time else { return nil }
        entries.removeFirst()
        return (first.entry, first.time)
    }
}
