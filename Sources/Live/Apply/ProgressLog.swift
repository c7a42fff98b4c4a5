import Rollouts

/// Turns the events of a rollout into lines. Waits are frequent, so one is shown only after a silence.
struct ProgressLog {
    private var firstEventTime: Double?
    private var lastShown: (event: RolloutRunner.Event, time: Double)?

    /// Nil if the event is not shown. `now` is in seconds.
    mutating func line(for event: RolloutRunner.Event, at now: Double) -> String? {
        let seconds = max(0, Int(now - (firstEventTime ?? now)))
        // The elapsed time as m:ss, right-aligned in six columns.
        let time = "\(seconds / 60):\(seconds % 60 / 10)\(seconds % 10)"
        let clock = String(repeating: " ", count: max(0, 6 - time.count)) + time
        firstEventTime = firstEventTime ?? now
        let silence = requiredSilence(before: event)
        guard silence == 0 || now >= (lastShown?.time ?? 0) + silence else { return nil }
        lastShown = (event, now)
        switch event {
        case .section(let number, let total, let title): return "[\(number)/\(total)] \(title)"
        case .action(.tell(let text)): return "NOTE: \(text)"
        case .action(.ask): return nil
        case .action(let action): return "\(clock)  \(action.summary)"
        case .waiting(let reason): return "\(clock)  waiting: \(reason)"
        case .retrying(let reason): return "\(clock)  trying again: \(reason)"
        case .loss(let clause): return "WARNING: \(clause)"
        }
    }

    /// The time since the last line after which this event is shown, s.
    private func requiredSilence(before event: RolloutRunner.Event) -> Double {
        let isRepeated = event == lastShown?.event
        switch event {
        case .section, .action, .loss: return 0
        case .waiting: return isRepeated ? 60 : 10
        case .retrying: return isRepeated ? 60 : 0
        }
    }
}
