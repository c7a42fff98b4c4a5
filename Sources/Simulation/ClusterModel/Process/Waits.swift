import DiscreteEvent
import Quantities
import RedisCluster

/// Processes that wait for storage, or whose writes pause, and the visible effects.
extension ClusterSimulation {
    /// Longer waits are downtime for clients and are reported; shorter ones are part of every write's latency.
    static let longWait: Int64 = .milliseconds(100)

    /// pauseClients: availability is re-evaluated when the pause expires.
    func pauseWrites(_ p: Int, until end: Int64, at time: Int64) {
        processes[p].writesPausedUntil = end
        servingChanged(at: time)
        if !nodes[p].rules.endsPause { scheduleThaw(p, at: end) }
    }

    /// The main thread waits for storage: its clients do too.
    func stall(_ p: Int, from time: Int64, until end: Int64) {
        guard end - time > ClusterSimulation.longWait else { return }
        // The writes of this loop iteration have been executed, but not yet sent to the replicas. Under `always` they
        // have not been answered either.
        if underLoad, availability.acceptsWrites(p), nodes[p].conf.appendFsync != .always {
            leaveWriteUnsent(p, at: time)
        }
        tallyStall(p, from: time, until: end)
        processes[p].stalledUntil = end
        note(p, at: time, "waits for storage")
        servingChanged(at: time)
        scheduleThaw(p, at: end)
    }

    /// Adds a wait to the run's figures. Consecutive waits without a loop iteration between them count as one.
    private func tallyStall(_ p: Int, from time: Int64, until end: Int64) {
        if processes[p].stalledUntil != time { processes[p].stalledSince = time }
        guard faultTime > 0, time <= horizon, min(end, horizon) > faultTime, faults.haveBegun else { return }
        if !processes[p].hasStalled { outcome[.stalledServers] += 1 }
        processes[p].hasStalled = true
        let length = Double(min(end, horizon) - processes[p].stalledSince)
        outcome[.longestStall] = max(outcome[.longestStall], length)
    }

    private func scheduleThaw(_ p: Int, at end: Int64) {
        guard end < ClusterSimulation.never else { return }
        events.schedule(.thaw(Int16(p), generation: processes[p].generation), at: max(end, events.now))
    }

    /// Ends a wait for storage or a pause of writes, if its time is up, and sends the messages that were held back. In
    /// `stalledUntil` and `writesPausedUntil`, 0 means that there is none.
    func thaw(_ p: Int) {
        if processes[p].stalledUntil != 0, processes[p].stalledUntil <= events.now {
            processes[p].stalledUntil = 0
            sendUnsentWrite(p)
            note(p, "storage answers")
            servingChanged(at: events.now)
        }
        if processes[p].writesPausedUntil != 0, processes[p].writesPausedUntil <= events.now {
            processes[p].writesPausedUntil = 0
            servingChanged(at: events.now)
        }
        guard !queues.deferred.isEmpty else { return }
        let due = queues.deferred.filter { Int($0.process) == p && $0.at <= events.now }
        let now = events.now
        queues.deferred.removeAll { Int($0.process) == p && $0.at <= now }
        for send in due { network.transmit(send.message, from: p, at: now, &events, &bus) }
    }

    /// Messages that leave after a long wait are kept until then: the process may be killed before, or its peers may
    /// close the connection.
    func deferSends(_ p: Int, until time: Int64) {
        for position in queues.outgoing.indices {
            let message = queues.outgoing[position]
            if time < ClusterSimulation.never {
                queues.deferred.append(DeferredSend(process: Int16(p), at: time, message: message))
            } else {
                bus.release(message.message)
            }
        }
        scheduleThaw(p, at: time)
    }

    /// Drops the deferred messages of a dead process.
    func dropDeferred(of p: Int) {
        guard !queues.deferred.isEmpty else { return }
        for send in queues.deferred where Int(send.process) == p { bus.release(send.message.message) }
        queues.deferred.removeAll { Int($0.process) == p }
    }
}
