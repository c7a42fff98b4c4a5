import Recording
import RedisCluster

/// Describes operator actions that have no note and that a replay can't repeat.
struct UnnotedCommands {
    private(set) var obstacles: [String] = []

    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime, nodeTimeout: Milliseconds) {
        if let node = Self.cutOff(recording, names, uptime, nodeTimeout) {
            obstacles.append(
                "\(node.shortText) was suspected though it kept answering: the servers were partitioned or "
                    + "overloaded, which can't be replayed without a note of the time"
            )
        }
        if let master = Self.reshardedMaster(recording) {
            obstacles.append("slots were moved to or from \(master.shortText), which can't be replayed")
        }
        if let unknownNode = Self.unknownNode(recording, names) {
            obstacles.append("\(unknownNode.shortText) joined during the recording, which can't be replayed")
        }
    }

    /// The first node that others flagged as failing although neither it nor they had been silent.
    private static func cutOff(
        _ recording: Recording, _ names: [NodeName], _ uptime: RecordedUptime, _ nodeTimeout: Milliseconds
    ) -> NodeName? {
        let numbers = names.numbersByName
        // A silence explains a PFAIL up to a node timeout and 2 s later, in µs. The cap prevents an overflow.
        let tolerance = min(nodeTimeout, 1 << 30) * 1000 + 2_000_000
        // The pairs [observer, subject] whose last line had no failure flag.
        var wasHealthy = Set<[Int]>()
        var answering = Set<Int>()
        for (observerName, interval, line) in recording.shownLines where observerName != line.id {
            guard let observer = numbers[observerName], let subject = numbers[line.id] else { continue }
            answering.insert(observer)
            guard line.flags.has(.failing) else {
                wasHealthy.insert([observer, subject])
                continue
            }
            guard wasHealthy.remove([observer, subject]) != nil, answering.contains(subject) else { continue }
            let isExplained = uptime.silences.contains { silence in
                (silence.node == observer || silence.node == subject) && silence.begins.after <= interval.before
                    && (silence.ends?.before ?? .max) >= interval.after - tolerance
            }
            if !isExplained { return line.id }
        }
        return nil
    }

    /// The first master whose slots changed from one non-empty set to another. In a failover the new master has none
    /// before, and the old one none after.
    private static func reshardedMaster(_ recording: Recording) -> NodeName? {
        var owned: [NodeName: [ClosedRange<Int>]] = [:]
        for (observer, _, line) in recording.shownLines where observer == line.id {
            let slots = line.flags.has(.master) ? line.slots : []
            if let before = owned[line.id], !before.isEmpty, !slots.isEmpty, before != slots { return line.id }
            owned[line.id] = slots
        }
        return nil
    }

    /// A node that was unknown at the start. A node that lost its files has a new id but keeps its address.
    private static func unknownNode(_ recording: Recording, _ names: [NodeName]) -> NodeName? {
        let known = Set(names)
        var begun: Set<NodeName> = []
        var addresses: Set<String> = []
        for case .view(let seen) in recording.entries where begun.insert(seen.observer).inserted {
            for line in seen.view.nodes where known.contains(line.id) {
                addresses.insert("\(line.address.ip):\(line.address.port)")
            }
        }
        let initialNodes = FirstViews(recording).everybody
        // A pod that has lost its volume comes back with another ID and address. So a new node counts as a join only
        // before the first silence.
        let firstSilence = recording.entries.compactMap { entry -> Int64? in
            guard case .silence(let silence) = entry, silence.kind != .answers, known.contains(silence.observer) else {
                return nil
            }
            return silence.interval.before
        }.min()
        return recording.shownLines.first { observer, interval, line in
            if let firstSilence, interval.before >= firstSilence { return false }
            guard known.contains(observer), !line.flags.has(.handshake), !line.flags.has(.noAddress) else {
                return false
            }
            let hasNewID = !known.contains(line.id) && !initialNodes.contains(line.id)
            return hasNewID && !addresses.contains("\(line.address.ip):\(line.address.port)")
        }?.line.id
    }
}
