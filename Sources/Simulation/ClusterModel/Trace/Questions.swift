import DiscreteEvent
import Randomness

/// The effect of polling on a server: each query wakes the event loop, which then recomputes epoll's timeout, in whole
/// milliseconds rounded up. Asked every 50 ms, servers of 7.0.15 tick every 101.0 ms instead of 100.5 ms.
extension ClusterSimulation {
    /// Polls every process from now on at the same interval, ns, each with its own phase.
    func startPolling(every interval: Int64) {
        watch.pollingInterval = interval
        var phases = stream(.replay, 2)
        for p in 0..<count {
            events.schedule(.asked(Int16(p)), at: events.now + Int64(phases.uniform() * Double(interval)))
        }
    }

    /// Runs one query and schedules the next. A busy process answers in its next loop iteration, which sets its own
    /// timeout.
    func ask(_ p: Int) {
        events.schedule(.asked(Int16(p)), at: events.now + watch.pollingInterval)
        passQuietTicks(p, until: events.now)
        guard processes[p].state == .running, processes[p].busyUntil <= events.now,
            processes[p].tickAt > events.now
        else { return }
        iterate(p, at: events.now)
    }
}
