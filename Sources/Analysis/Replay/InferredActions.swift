import Recording
import RedisCluster
import SystemModel

/// Infers actions that have no note. A closed port or a new run id is a death. Silence is a freeze or a partition,
/// which the recorder can't distinguish. Other role changes are `InferredCommands`.
///
/// A replica that loads a full resync has no fault. The recorder's own problems are `BlindSpots`, not faults.
struct InferredActions {
    private(set) var steps: [ImpliedScenario.Step] = []

    init(_ recording: Recording, names: [NodeName], uptime: RecordedUptime, model: SystemModel) {
        let startUp = model.typicalReturn / 1000
        for silence in uptime.faults {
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
                ? .kill(target, restartAfter: downtime, newAddress: silence.hasNewAddress)
                : .freeze(target, duration: downtime)
            steps.append(ImpliedScenario.Step(interval: silence.begins, action: action, targets: [silence.node]))
        }
        for var command in InferredCommands(recording, names: names, uptime: uptime, model: model).steps {
            // FORCE and TAKEOVER follow the loss of the master, however close together the two were seen.
            if case .failover(_, let mode) = command.action, mode != .plain,
                let loss = steps.last(where: {
                    $0.action.makesUnavailable && $0.interval.after < command.interval.before
                }),
                loss.middle >= command.middle
            {
                command.interval = loss.interval
            }
            steps.append(command)
        }
        // The sort is stable, so a command follows a fault of the same moment.
        steps.sort { $0.middle < $1.middle }
    }
}
