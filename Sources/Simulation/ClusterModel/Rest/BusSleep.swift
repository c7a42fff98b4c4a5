import DiscreteEvent
import RedisCluster
import SystemModel

/// The state of the cluster bus: awake, or asleep because no server can learn anything from it.
///
/// Most of a long run is spent waiting for Kubernetes or for a resync, while the servers exchange pings that change
/// nothing. While the bus sleeps, a server runs at most replicationCron. Anything that a server could notice wakes the
/// bus, and the pongs are then as old as they were when it fell asleep, to the nearest second.
struct BusSleep {
    /// When it fell asleep; nil while it is awake.
    fileprivate(set) var since: Int64?
    /// The last time that something happened which a server could notice.
    fileprivate var lastChange: Int64 = 0
    /// A check for rest is among the events.
    fileprivate var isCheckScheduled = false

    /// Servers stop their timers after their next replicationCron; see `ParkedServers`.
    var parksServers: Bool = false
    /// Without `skipsIdleGossip`: the bus would be asleep.
    fileprivate var wouldSleep = false
    /// Without `skipsIdleGossip`: how often a server learned something while the bus would have slept. Tests require 0.
    fileprivate(set) var missedChanges = 0

    var isAsleep: Bool { since != nil }

    /// How long nothing must have changed, and the interval between checks; ns.
    fileprivate static let quietTime: Int64 = 2_000_000_000
    fileprivate static let checkInterval: Int64 = 1_000_000_000
}

extension ClusterSimulation {
    /// Pings could fail by themselves if servers are slow, and an AOF on slow storage is flushed in every tick.
    var canSleep: Bool { costs.isPrompt && cronPeriods.cluster == 1 && !storage.appendsSlowly }

    /// Call before anything that a server could notice: it wakes the bus, and keeps it awake for a while.
    @inline(__always)
    func noteChange() {
        sleep.lastChange = events.now
        if sleep.isAsleep || sleep.wouldSleep { wakeBus() }
    }

    /// Call when a server has changed its view.
    func noteChangeOfView() {
        if sleep.wouldSleep { sleep.missedChanges += 1 }
        noteChange()
    }

    /// The bus stays awake from the first step of the scenario to the last, so that each fault meets pongs whose ages
    /// have been free to spread out.
    func beginRestChecks() {
        let lastStep = scenario?.timeline.last?.at ?? 0
        if canSleep { scheduleRestCheck(at: faultTime + lastStep + BusSleep.quietTime) }
    }

    private func scheduleRestCheck(at time: Int64) {
        guard !sleep.isCheckScheduled else { return }
        sleep.isCheckScheduled = true
        events.schedule(.restCheck, at: time)
    }

    func checkForRest() {
        sleep.isCheckScheduled = false
        let quietAt = sleep.lastChange + BusSleep.quietTime
        guard now >= quietAt else { return scheduleRestCheck(at: quietAt) }
        guard isBusAtRest || isInStalemate(quietTime: now - sleep.lastChange) else {
            return scheduleRestCheck(at: now + BusSleep.checkInterval)
        }
        if skipsIdleGossip { fallAsleep(asOf: now) } else { pretendToSleep() }
    }

    /// No server has anything to learn or to decide.
    var isBusAtRest: Bool {
        guard network.isFaultFree else { return false }
        var running = 0
        for p in 0..<count where processes[p].state == .running {
            passQuietTicks(p, until: now)
            guard nodes[p].isAtRest, isIdle(p) else { return false }
            running += 1
        }
        let time = wall(now)
        for p in 0..<count where processes[p].state == .running {
            guard nodes[p].table.count == running + nodes[p].failedPeersWithoutSlots else { return false }
            for q in 0..<count where q != p && processes[q].state == .running {
                guard nodes[p].isCurrent(about: nodes[q], at: network.addresses[q], now: time) else { return false }
            }
        }
        return !awaitsMigration
    }

    /// A server that loads an RDB leaves its pending work until it has finished.
    func isIdle(_ p: Int) -> Bool {
        (nodes[p].todo.isEmpty || isLoadingRDB(p)) && !processes[p].shutdownRequested
            && max(processes[p].busyUntil, processes[p].stalledUntil) <= now + Self.longWait
            && !storage.mayDelayAppend(p, at: now)
    }

    /// - Parameter time: the instant to which the servers' pong times refer.
    func fallAsleep(asOf time: Int64) {
        sleep.since = time
        sleep.parksServers = isReplicationSteady
        for p in 0..<count where processes[p].state == .running { ensureTick(p) }
    }

    /// Stays awake, and counts the changes that a sleeping bus would miss.
    func pretendToSleep() { sleep.wouldSleep = true }

    @inline(never)
    private func wakeBus() {
        defer { scheduleRestCheck(at: now + BusSleep.quietTime) }
        sleep.wouldSleep = false
        guard let since = sleep.since else { return }
        sleep.since = nil
        unparkServers()
        let pause = (now - since + 500_000_000) / 1_000_000_000 * 1000
        for p in 0..<count where processes[p].state == .running {
            nodes[p].resume(after: pause, at: wall(now)) { node in
                let q = recorder.process(of: node, count: count)
                return q < 0 ? nil : offset(of: q, at: now)
            }
            restoreSkippedTicks(p)
            ensureTick(p)
        }
    }
}

extension Event {
    /// Whether a server could notice it. Those that only may lead to a change call `noteChange` when they do.
    var isChange: Bool {
        switch self {
        case .arrive, .wake, .connectDone, .closed, .acknowledged, .restCheck: false
        case .kubernetes(_, let step, _):
            switch step {
            case .probed, .ready, .bind, .reconcile, .upgrade, .drained, .objectRemoved, .unknown, .taint, .operate,
                .rejoin:
                false
            case .signal, .graceOver, .sandboxStopped, .started, .restarted, .evict, .back, .nodeRemoved, .collected,
                .hooked, .lookUpNames:
                true
            }
        case .replication, .fault, .cutEnds, .start, .loaded, .resume, .exit, .starved, .portClosed, .thaw, .creation,
            .order, .asked, .handOver, .warmUpEnds, .remoteCall:
            true
        }
    }
}
