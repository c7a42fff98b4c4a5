import Recording
import RedisCluster
import SystemModel

/// Turns a recording's notes, such as "killed this server at this time", into the steps of a scenario.
struct NotedActions {
    private(set) var steps: [ImpliedScenario.Step] = []
    private(set) var obstacles: [String] = []
    /// True if any note has an action; nothing is inferred then.
    private(set) var isComplete = false
    private let notes: [Note]
    private let numbers: [NodeName: Int]
    private let uptime: RecordedUptime
    /// The time from a server's start until its peers hear from it, µs.
    private let startUp: Int64

    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime, model: SystemModel) {
        numbers = names.numbersByName
        self.uptime = uptime
        startUp = model.typicalReturn / 1000
        notes = recording.notes.filter { $0.action != nil }.enumerated()
            .sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element)
        isComplete = !notes.isEmpty
        for (position, note) in notes.enumerated() { take(note, later: notes[(position + 1)...]) }
    }

    private mutating func take(_ note: Note, later: ArraySlice<Note>) {
        guard note.recordedAction?.endsFault != true else { return }
        let targets = note.targets.compactMap { numbers[$0] }
        guard !targets.isEmpty, targets.count == note.targets.count else {
            obstacles.append("the note \"\(note.text)\" refers to servers that are not in the replay")
            return
        }
        switch note.recordedAction {
        case .kill:
            for target in targets {
                let downtime = absence(of: target, from: note.at, note, later)
                let hasNewAddress = uptime.movesElsewhere(target)
                add(.kill(.process(target), restartAfter: downtime, newAddress: hasNewAddress), [target], note)
            }
        case .terminate:
            for target in targets {
                let downtime = absence(of: target, from: endAfterSignal(to: target, note), note, later)
                let hasNewAddress = uptime.movesElsewhere(target)
                add(.terminate(.process(target), restartAfter: downtime, newAddress: hasNewAddress), [target], note)
            }
        case .loseVolume:
            for target in targets {
                add(
                    .loseVolume(.process(target), restartAfter: absence(of: target, from: note.at, note, later)),
                    [target], note)
            }
        case .freeze: for target in targets { freeze(target, note, later) }
        case .cut:
            let healed = later.first { other in
                other.recordedAction == .heal
                    && (other.targets.isEmpty || !Set(other.targets).isDisjoint(with: note.targets))
            }
            let others = (0..<numbers.count).filter { !targets.contains($0) }
            let duration = healed.map { nanoseconds(from: note.at, to: $0.at) }
            add(.partition([.servers(targets), .servers(others)], duration: duration), targets, note)
        case .failover:
            for target in targets { add(.failover(.process(target), NotedActions.mode(note)), [target], note) }
        // For replicate, the last target is the new master. For forget, the forgotten node comes first, then the nodes
        // that forget it.
        case .replicate where targets.count > 1:
            let replicas = Array(targets.dropLast())
            add(.replicate(.servers(replicas), of: .process(targets[targets.count - 1])), replicas, note)
        case .forget where targets.count > 1:
            add(.forget(.process(targets[0]), by: .servers(Array(targets.dropFirst()))), [targets[0]], note)
        default: obstacles.append("the note \"\(note.text)\" describes an action that can't be replayed")
        }
    }

    private mutating func add(_ action: Action, _ targets: [Int], _ note: Note) {
        steps.append(
            ImpliedScenario.Step(
                interval: ObservedInterval(after: note.at, before: note.at), action: action, targets: targets))
    }

    /// When the process actually exited: SIGTERM only asks it to.
    private func endAfterSignal(to target: Int, _ note: Note) -> Int64 {
        guard let silence = uptime.silence(of: target, from: note.at), silence.begins.before > note.at else {
            return note.at
        }
        return max(note.at, silence.begins.middle)
    }

    /// How long a process stayed down after it exited, ns.
    private func absence(of target: Int, from gone: Int64, _ note: Note, _ later: ArraySlice<Note>) -> Int64? {
        let started = later.first { $0.recordedAction == .start && $0.targets.contains { numbers[$0] == target } }?.at
        // If the restart has no note, it is placed one start-up time before the first answer.
        let answered = uptime.silence(of: target, from: note.at)?.ends.map { max(gone, $0.before - startUp) }
        return (started ?? answered).map { nanoseconds(from: gone, to: $0) }
    }

    private mutating func freeze(_ target: Int, _ note: Note, _ later: ArraySlice<Note>) {
        let thawed = later.first { $0.recordedAction == .thaw && $0.targets.contains { numbers[$0] == target } }?.at
        let answered = uptime.silence(of: target, from: note.at)?.ends?.before
        let duration = (thawed ?? answered).map { nanoseconds(from: note.at, to: $0) }
        add(.freeze(.process(target), duration: duration), [target], note)
    }

    private func nanoseconds(from start: Int64, to end: Int64) -> Int64 {
        max(0, end.microsecondsLater(than: start)) * 1000
    }

    /// Notes without a `mode` may have it in their text.
    private static func mode(_ note: Note) -> FailoverMode {
        if let mode = note.mode.flatMap(FailoverMode.init) { return mode }
        let phrase = note.text.lowercased()
        if phrase.contains("takeover") { return .takeover }
        return phrase.contains("force") ? .force : .plain
    }
}
