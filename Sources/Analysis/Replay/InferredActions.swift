import Recording
import RedisCluster
import SystemModel

/// Infers actions that have no note. A closed port or a new run id is a death. Silence is a freeze or a partition,
/// which the recorder can't distinguish. A role change without either is a manual failover.
///
/// A replica that loads a full resync has no fault. The recorder's own problems are `BlindSpots`, not faults.
struct InferredActions {
    private(set) var steps: [ImpliedScenario.Step] = []

    /// The recorder can't see the command, only the promotion. That normally follows within two ticks, µs.
    private static let takeover: Int64 = 200_000

    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime, model: SystemModel) {
        let startUp = model.typicalReturn / 1000
        for silence in uptime.silences
        where !silence.isFullResync && !silence.isRecorderFault && !uptime.areAllSilent(during: silence) {
            // The step is done in the middle of its interval.
            let begins = silence.begins.middle
            let downtime = silence.ends.map { end -> Int64 in
                // A killed server was restarted one start-up time before it answered again.
                let starting = silence.died ? startUp : 0
                return max(0, end.middle.microsecondsLater(than: begins) - starting) * 1000
            }
            let target = Target.process(silence.node)
            let action: Action =
                silence.died
                ? .kill(target, restartAfter: downtime, newAddress: uptime.movesElsewhere(silence.node))
                : .freeze(target, duration: downtime)
            steps.append(ImpliedScenario.Step(interval: silence.begins, action: action, targets: [silence.node]))
        }
        steps += manualFailovers(recording, names)
        steps.sort { ($0.middle, $0.targets.first ?? 0) < ($1.middle, $1.targets.first ?? 0) }
    }

    /// Promotions whose master was never marked as failed.
    private func manualFailovers(_ recording: Recording, _ names: [NodeName]) -> [ImpliedScenario.Step] {
        var collector = ViewChangeCollector(names: names)
        var failed = Set<Int>()
        var masterOf: [Int: Int] = [:]
        var failovers: [ImpliedScenario.Step] = []
        for (observerName, interval, line) in recording.shownLines {
            guard let observer = collector.number(of: observerName), let subject = collector.number(of: line.id) else {
                continue
            }
            let earlierChanges = collector.seen.count
            // Only the kinds of change matter here, so their times are left at 0.
            collector.take(line, by: observer, at: { _ in (0, 0) }, shown: { _ in (0, 0) })
            for seen in collector.seen[earlierChanges...] where seen.viewChange.kind == .promoted {
                guard let master = masterOf[subject], !failed.contains(master),
                    !failovers.contains(where: { $0.targets == [subject] })
                else { continue }
                let earliest = max(interval.after - min(InferredActions.takeover, max(0, interval.after)), 0)
                failovers.append(
                    ImpliedScenario.Step(
                        interval: ObservedInterval(after: earliest, before: interval.before),
                        action: .failover(.process(subject), .plain), targets: [subject]))
            }
            if line.flags.has(.fail) { failed.insert(subject) }
            if let master = line.master.flatMap({ collector.number(of: $0) }) { masterOf[subject] = master }
        }
        return failovers
    }
}

extension Recording {
    /// Every line that any observer showed, in the order in which it became known.
    var shownLines: [(observer: NodeName, interval: ObservedInterval, line: ClusterView.Node)] {
        entries.flatMap { entry -> [(observer: NodeName, interval: ObservedInterval, line: ClusterView.Node)] in
            switch entry {
            case .view(let seen): seen.view.nodes.map { (seen.observer, seen.interval, $0) }
            case .change(let change): change.lines.map { (change.observer, change.interval, $0) }
            case .server, .status, .silence, .note: []
            }
        }
    }
}
