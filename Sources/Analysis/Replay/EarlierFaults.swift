import Recording
import RedisCluster

/// Describes faults that began before the recording. Their start is unknown, so they can't be replayed.
struct EarlierFaults {
    private(set) var obstacles: [String] = []

    init(_ recording: Recording, names: [NodeName]) {
        let numbers = names.numbersByName
        // When each node first answered, and when another first flagged it as failing; `.max` for never.
        var answered = [Int64](repeating: .max, count: names.count)
        var suspected = answered
        let beginning = FirstViews(recording)
        for (observer, interval, line) in recording.shownLines {
            if let node = numbers[observer] { answered[node] = min(answered[node], interval.before) }
            guard observer != line.id, let subject = numbers[line.id], line.flags.has(.failing) else { continue }
            suspected[subject] = min(suspected[subject], interval.before)
        }
        if let name = Self.returning(recording, beginning, simulated: Set(names)) {
            obstacles.append(
                "\(name.shortText) was down or had no role when the recording began, and joined later, which "
                    + "can't be replayed; start recording while the cluster is healthy"
            )
        }
        for (node, name) in names.enumerated() where suspected[node] < .max {
            if answered[node] > beginning.latest, suspected[node] < answered[node] {
                obstacles.append(
                    "\(name.shortText) did not answer when the recording began, and was flagged PFAIL later: the "
                        + "start of its silence is unknown; start recording while the cluster is healthy"
                )
            } else if beginning.views.contains(where: { $0.view[name]?.flags.has(.failing) == true }) {
                obstacles.append(
                    "\(name.shortText) was already flagged PFAIL or FAIL when the recording began: the "
                        + "cause was not recorded; start recording while the cluster is healthy")
            }
        }
    }

    /// The first node that is left out of the simulation, but later answers again or owns slots.
    private static func returning(
        _ recording: Recording, _ beginning: FirstViews, simulated: Set<NodeName>
    ) -> NodeName? {
        let leftOut = Set(beginning.everybody).subtracting(simulated)
        guard !leftOut.isEmpty else { return nil }
        let down = leftOut.filter(beginning.isDown)
        return recording.shownLines.first { observer, _, line in
            guard leftOut.contains(line.id) else { return false }
            let answersAgain = observer == line.id && down.contains(observer)
            return answersAgain || !line.slots.isEmpty
        }?.line.id
    }
}
