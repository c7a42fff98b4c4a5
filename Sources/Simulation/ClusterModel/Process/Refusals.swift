import DiscreteEvent
import RedisCluster

/// A connect that is refused before its process's next tick.
struct Refusal: BitwiseCopyable {
    var peer: PeerIndex
    /// The generation of the process that connected.
    var generation: UInt32
    var time: Int64
}

/// Refused connects. A server tries to reconnect to each dead peer in every tick (run of serverCron).
///
/// A refusal is invisible outside the process, which does not react before its next tick. So it has no event and no
/// connection record, and is processed lazily when the process is next accessed. The tick that reconnects has no event
/// either, as long as the connect is certain to be refused.
extension ClusterSimulation {
    func scheduleRefusal(_ p: Int, of peer: PeerIndex, at time: Int64) {
        network.skipConnection(p, peer)
        let refusal = Refusal(peer: peer, generation: processes[p].generation, time: time)
        queues.refusals.append(refusal, to: &processes[p].refusals)
        processes[p].refusedAt = min(processes[p].refusedAt, time)
    }

    /// Processes the connects that have failed by `time`. Each frees its link, and leaves ping_sent as it is.
    @inline(__always)
    func passRefusals(_ p: Int, until time: Int64) {
        if processes[p].refusedAt <= time { catchUpRefusals(p, until: time) }
    }

    @inline(never)
    private func catchUpRefusals(_ p: Int, until time: Int64) {
        var pending = processes[p].refusals
        processes[p].refusals = Queues<Refusal>.Queue()
        processes[p].refusedAt = .max
        while let refusal = queues.refusals.popFirst(&pending) {
            if refusal.time > time {
                queues.refusals.append(refusal, to: &processes[p].refusals)
                processes[p].refusedAt = min(processes[p].refusedAt, refusal.time)
            } else if refusal.generation == processes[p].generation {
                eventCount &+= 1
                readRefusal(p, at: refusal.time)
                // The peer or its link may have been dropped meanwhile.
                if nodes[p].link(to: refusal.peer) == .connecting {
                    nodes[p].forgetRefusedLink(refusal.peer)
                }
            }
        }
    }

    /// The refusal wakes the loop, which delays its next tick accordingly.
    private func readRefusal(_ p: Int, at time: Int64) {
        let process = processes + p
        guard process.pointee.state == .running, process.pointee.busyUntil < ClusterSimulation.never else { return }
        let end = max(time, process.pointee.busyUntil) + costs.packet.sample(&rng[p].loop)
        process.pointee.busyUntil = end
        setTick(process, computedAt: end, end)
    }

    /// Reconnects missing links in a tick that has nothing else to do.
    @inline(__always)
    func connectWhereMissing(_ p: Int, _ time: inout Int64) {
        if nodes[p].lacksLinks { connectToMissing(p, &time) }
    }

    private func connectToMissing(_ p: Int, _ time: inout Int64) {
        let now = wall(time)
        var pass = ClusterNode.ReconnectPass()
        while true {
            let peer = nodes[p].nextToConnect(&pass, at: now)
            if peer == noPeer { return }
            beginConnect(p, peer, &time)
        }
    }

    /// True if the address of every peer without a link quickly refuses connects. This holds until a process or the
    /// network changes, which `catchUpRetries` handles.
    func retriesAreFutile(_ p: Int) -> Bool {
        guard network.isFaultFree else { return false }
        return nodes[p].missingPeers { refusesAtOnce(p, $0, at: events.now) }
    }

    private func refusesAtOnce(_ p: Int, _ address: Address, at time: Int64) -> Bool {
        let resident = network.addresses.resident(at: address)
        if resident < 0 { return address != noAddress && pods == nil && !network.addresses.isSilent(address) }
        return !processes[resident].isAlive && processes[resident].portOpenUntil <= time
            && (network.areOnOneHost(resident, p) || costs.refusesBeforeNextTick)
    }

    /// Called before a change after which connects may succeed. Catches up on past ticks with refused connects; later
    /// ticks are simulated individually.
    func catchUpRetries() {
        for p in 0..<count where processes[p].state == .running {
            guard nodes[p].lacksLinks || processes[p].refusedAt < .max else { continue }
            passQuietTicks(p, until: events.now)
            let tick = max(processes[p].tickAt, processes[p].busyUntil, events.now)
            if tick < alarms[p], tick < ClusterSimulation.never { alarms.set(p, at: tick) }
        }
    }
}
