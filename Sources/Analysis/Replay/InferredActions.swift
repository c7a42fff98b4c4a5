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
            let away = silence.ends.map { end -> Int64 in
                max(0, end.middle.microsecondsLater(than: begins) - (silence.died ? startUp : 0)) * 1000
            }
            let whom = Target.process(silence.node)
            let action: Action =
                silence.died
                ? .kill(whom, restartAfter: away, newAddress: uptime.movesElsewhere(silence.node))
                : .freeze(whom, duration: away)
            steps.append(ImpliedScenario.Step(interval: silence.begins, action: action, targets: [silence.node]))
        }
        steps += manualFailovers(recording, names)
        steps.sort { ($0.middle, $0.targets.first ?? 0) < ($1.middle, $1.targets.first ?? 0) }
    }

    /// Promotions whose master was never marked as failed.
    private func manualFailovers(_ recording: Recording, _ names: [NodeName]) -> [ImpliedScenario.Step] {
        var collector = ViewChangeCollector(names: names)
        var failed = Set<Int>()
        var masters: [Int: Int] = [:]
        var ordered: [ImpliedScenario.Step] = []
        for (observer, interval, line) in recording.shownLines {
            guard let o = collector.number(of: observer), let s = collector.number(of: line.id) else { continue }
            let known = collector.seen.count
            collector.take(line, by: o, at: { _ in (0, 0) }, shown: { _ in (0, 0) })
            for seen in collector.seen[known...] where seen.viewChange.kind == .promoted {
                guard let master = masters[s], !failed.contains(master), !ordered.contains(where: { $0.targets == [s] })
                else { continue }
                let earliest = max(interval.after - min(InferredActions.takeover, max(0, interval.after)), 0)
                ordered.append(
                    ImpliedScenario.Step(
                        interval: ObservedInterval(after: earliest, before: interval.before),
                        action: .failover(.process(s), .plain), targets: [s]))
            }
            if line.flags.has(.fail) { failed.insert(s) }
            if let master = line.master.flatMap({ collector.number(of: $0) }) { masters[s] = master }
        }
        return ordered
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
