import Recording
import RedisCluster
import SystemModel

/// Turns a recording's notes, such as "killed this server at this time", into the steps of a scenario.
struct NotedActions {
    private(set) var steps: [ImpliedScenario.Step] = []
    /// A sentence for each note that can't be replayed.
    private(set) var obstacles: [String] = []
    /// The first fault that drops only some packets, or only at times.
    private(set) var networkFault: RecordedNetworkFault?
    /// True if any note has an action; nothing is inferred then.
    private(set) var isComplete = false
    private let notes: [Note]
    /// Each node's number in the simulation, by node ID.
    private let numbers: [NodeName: Int]
    private let uptime: RecordedUptime
    /// The time from a server's start until its peers hear from it, µs.
    private let startUpTime: Int64

    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime, model: SystemModel) {
        numbers = names.numbersByName
        self.uptime = uptime
        startUpTime = model.typicalReturn / 1000
        notes = recording.notes.filter { $0.action != nil }.enumerated()
            .sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element)
        isComplete = !notes.isEmpty
        for (position, note) in notes.enumerated() { addSteps(note, later: notes[(position + 1)...]) }
    }

    /// Adds the steps of one note. A note that ends a fault, such as a restart, gets no step. It is found in `later` by
    /// the note that began the fault, and sets that step's duration.
    private mutating func addSteps(_ note: Note, later: ArraySlice<Note>) {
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
                let hasNewAddress = uptime.silence(of: target, from: note.at)?.hasNewAddress ?? false
                addStep(.kill(.process(target), restartAfter: downtime, newAddress: hasNewAddress), [target], note)
            }
        case .terminate:
            for target in targets {
                let downtime = absence(of: target, from: endAfterSignal(to: target, note), note, later)
                let hasNewAddress = uptime.silence(of: target, from: note.at)?.hasNewAddress ?? false
                addStep(.terminate(.process(target), restartAfter: downtime, newAddress: hasNewAddress), [target], note)
            }
        case .loseVolume:
            for target in targets {
                addStep(
                    .loseVolume(.process(target), restartAfter: absence(of: target, from: note.at, note, later)),
                    [target], note)
            }
        case .freeze: for target in targets { freeze(target, note, later) }
        case .dropPackets:
            networkFault = networkFault ?? RecordedNetworkFault(note)
            let duration = timeUntilHealed(note, later)
            addStep(.dropPackets(.servers(targets), PacketDrop(), duration: duration), targets, note)
        case .cut:
            let others = (0..<numbers.count).filter { !targets.contains($0) }
            let duration = timeUntilHealed(note, later)
            addStep(.partition([.servers(targets), .servers(others)], duration: duration), targets, note)
        case .failover:
            for target in targets { addStep(.failover(.process(target), NotedActions.mode(note)), [target], note) }
        // For replicate, the last target is the new master. For forget, the forgotten node comes first, then the nodes
        // that forget it.
        case .replicate where targets.count > 1:
            let replicas = Array(targets.dropLast())
            addStep(.replicate(.servers(replicas), of: .process(targets[targets.count - 1])), replicas, note)
        case .forget where targets.count > 1:
            addStep(.forget(.process(targets[0]), by: .servers(Array(targets.dropFirst()))), [targets[0]], note)
        default: obstacles.append("the note \"\(note.text)\" describes an action that can't be replayed")
        }
    }

    private mutating func addStep(_ action: Action, _ targets: [Int], _ note: Note) {
        steps.append(
            ImpliedScenario.Step(
                interval: ObservedInterval(after: note.at, before: note.at), action: action, targets: targets))
    }

    /// In ns; nil if no later note heals the network fault.
    private func timeUntilHealed(_ note: Note, _ later: ArraySlice<Note>) -> Int64? {
        let healNote = later.first { other in
            other.recordedAction == .heal
                && (other.targets.isEmpty || !Set(other.targets).isDisjoint(with: note.targets))
        }
        return healNote.map { nanoseconds(from: note.at, to: $0.at) }
    }

    /// When the process actually exited: SIGTERM only asks it to.
    private func endAfterSignal(to target: Int, _ note: Note) -> Int64 {
        guard let silence = uptime.silence(of: target, from: note.at), silence.begins.before > note.at else {
            return note.at
        }
        return max(note.at, silence.begins.middle)
    }

    /// How long a process stayed down after it exited, ns; nil if it never came back.
    private func absence(of target: Int, from exitTime: Int64, _ note: Note, _ later: ArraySlice<Note>) -> Int64? {
        let startNote = later.first { $0.recordedAction == .start && $0.targets.contains { numbers[$0] == target } }
        // If the restart has no note, it is placed one start-up time before the first answer.
        let inferredRestart = uptime.silence(of: target, from: note.at)?.ends.map {
            max(exitTime, $0.before - startUpTime)
        }
        return (startNote?.at ?? inferredRestart).map { nanoseconds(from: exitTime, to: $0) }
    }

    private mutating func freeze(_ target: Int, _ note: Note, _ later: ArraySlice<Note>) {
        let notedThaw = later.first { $0.recordedAction == .thaw && $0.targets.contains { numbers[$0] == target } }?.at
        let firstAnswer = uptime.silence(of: target, from: note.at)?.ends?.before
        let duration = (notedThaw ?? firstAnswer).map { nanoseconds(from: note.at, to: $0) }
        addStep(.freeze(.process(target), duration: duration), [target], note)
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
