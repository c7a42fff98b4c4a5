import ClusterModel
import Randomness
import RedisCluster

/// How often a recorder polls, ns. A state that comes and goes between two polls is never seen.
package struct Polling: Sendable, Equatable {
    /// For CLUSTER NODES.
    package var views: Int64
    /// For CLUSTER INFO; nil if changes of cluster_state are not looked for, as in a recording without that field.
    package var states: Int64?

    package init(views: Int64, states: Int64?) {
        self.views = max(1, views)
        self.states = states.map { max(1, $0) }
    }
}

/// The polls of one observer: at a fixed interval, with an unknown phase.
private struct PollSchedule {
    let interval: Int64
    let phase: Int64
    /// Periods in which no poll is answered.
    let blindSpots: [Range<Int64>]

    init(every interval: Int64, except blindSpots: [Range<Int64>], _ rng: inout RandomStream) {
        self.interval = interval
        self.blindSpots = blindSpots
        phase = Int64(rng.uniform() * Double(interval))
    }

    /// When the observer answers for the first time, if not from the beginning.
    var begins: Int64? { blindSpots.first.flatMap { $0.lowerBound == .min ? $0.upperBound : nil } }

    /// The answer time of a poll that is never answered.
    static let never = Int64.max

    /// When the first poll after `time` is sent and answered.
    func next(after time: Int64) -> Int64 {
        var pollTime = due(after: time)
        for spot in blindSpots where spot.contains(pollTime) {
            guard spot.upperBound < Self.never else { return Self.never }
            pollTime = due(after: spot.upperBound - 1)
        }
        return pollTime
    }

    /// The first scheduled poll after `time`, whether or not it is answered.
    private func due(after time: Int64) -> Int64 {
        let shifted = time - phase
        // Division that rounds down, also for negative times.
        let elapsedIntervals = shifted >= 0 ? shifted / interval : (shifted - interval + 1) / interval
        return (elapsedIntervals + 1) * interval + phase
    }
}

/// The observations that a polling recorder would have made of a run, with both the exact times and the times of the
/// polls.
///
/// A `Watch` has every change of every server's view in a run. Each server (the observer) gets a `PollSchedule`, and
/// changes that no poll would have seen are dropped, so that the run can be compared with a real recording.
struct SimulatedViewChanges {
    private var collector: ViewChangeCollector
    private let polling: Polling
    private let blindSpots: BlindSpots
    private let count: Int
    private var rng: RandomStream

    /// `rng` is the random stream for the phases of the polls.
    static func of(
        _ watch: Watch, names: [NodeName], polling: Polling, _ blindSpots: BlindSpots, rng: RandomStream
    ) -> [Seen] {
        var viewChanges = SimulatedViewChanges(
            collector: ViewChangeCollector(names: names), polling: polling, blindSpots: blindSpots, count: names.count,
            rng: rng)
        viewChanges.take(watch)
        return viewChanges.collector.seen
    }

    private mutating func take(_ watch: Watch) {
        // The first lines only set the initial state, so their times are never used.
        for (observer, view) in watch.beginning.enumerated() {
            for line in view.nodes {
                collector.take(line, by: observer, at: { _ in (0, 0) }, shown: { _ in (0, 0) })
            }
        }
        var changes = Array(repeating: [Watch.NodeLineChange](), count: count)
        for change in watch.sights { changes[change.observer].append(change) }
        for observer in 0..<count {
            let polls = PollSchedule(every: polling.views, except: blindSpots.of(observer), &rng)
            addViewChanges(changes[observer], of: observer, polls)
        }
        guard let interval = polling.states else { return }
        for observer in 0..<count {
            let polls = PollSchedule(every: interval, except: blindSpots.of(observer), &rng)
            addStateChanges(watch.states.filter { $0.observer == observer }, of: observer, polls)
        }
    }

    private mutating func addStateChanges(
        _ states: [Watch.ClusterStateChange], of observer: Int, _ polls: PollSchedule
    ) {
        var lastShownIsOk = true
        for (position, state) in states.enumerated() {
            if let begins = polls.begins, state.time < begins {
                lastShownIsOk = state.isOk
                continue
            }
            let pollTime = polls.next(after: state.time)
            if pollTime == PollSchedule.never { break }
            // The state changed again before the next poll.
            if position + 1 < states.count, polls.next(after: states[position + 1].time) == pollTime { continue }
            guard lastShownIsOk != state.isOk else { continue }
            lastShownIsOk = state.isOk
            collector.add(
                state.isOk ? .stateUp : .stateDown, observer, observer, (state.time, state.time),
                shown: (pollTime, pollTime))
        }
    }

    /// Changes between two polls are merged.
    private mutating func addViewChanges(_ changes: [Watch.NodeLineChange], of observer: Int, _ polls: PollSchedule) {
        var pending: [Watch.NodeLineChange] = []
        var pollTime = Int64.min
        for change in changes {
            if let begins = polls.begins, change.time < begins {
                collector.begin(with: change.line, by: observer)
                continue
            }
            let next = polls.next(after: change.time)
            if next != pollTime {
                flush(&pending, observer, shownAt: pollTime)
                pollTime = next
            }
            pending.append(change)
        }
        flush(&pending, observer, shownAt: pollTime)
    }

    /// Reports the changes since the previous poll. The poll sees only the last line for each node.
    private mutating func flush(_ pending: inout [Watch.NodeLineChange], _ observer: Int, shownAt pollTime: Int64) {
        defer { pending.removeAll(keepingCapacity: true) }
        if pollTime == PollSchedule.never { return }
        for (position, change) in pending.enumerated() {
            let isLastForNode = !pending[(position + 1)...].contains { $0.line.id == change.line.id }
            guard isLastForNode else { continue }
            let changesOfNode = pending[...position].filter { $0.line.id == change.line.id }
            collector.take(change.line, by: observer) { aspect in
                // When this aspect took its current value.
                var since = change.time
                for other in changesOfNode.reversed() {
                    guard aspect.isSame(other.line, change.line) else { break }
                    since = other.time
                }
                return (since, since)
            } shown: { _ in
                (pollTime, pollTime)
            }
        }
    }
}
