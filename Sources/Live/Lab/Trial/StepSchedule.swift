import SystemModel

/// The remaining steps of a trial, with their times in ns after the fault.
struct StepSchedule {
    enum Entry: Equatable {
        /// A step of the scenario's timeline.
        case step(Int)
        case thaw([Int])
        /// Restarts a server, which may have to exit first.
        case start(Int, newAddress: Bool)
        /// The network fault of this step begins, or begins again if it flaps.
        case drop(Int)
        /// The network fault of this step ends or pauses.
        case heal(Int)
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

    /// Adds what follows when a step's network fault begins at `time`: its end, and its next beginning if it flaps.
    ///
    /// - Parameter end: when the fault is over; nil if never.
    mutating func addHealing(ofStep step: Int, from time: Int64, until end: Int64?, _ flapping: PacketDrop.Flapping?) {
        let limit = end ?? .max
        guard let flapping, flapping.down < limit - time else {
            if let end { add(.heal(step), at: end) }
            return
        }
        let healed = time + flapping.down
        add(.heal(step), at: healed)
        if flapping.up < limit - healed { add(.drop(step), at: healed + flapping.up) }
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
