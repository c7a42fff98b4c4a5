import DiscreteEvent
import RedisCluster
import SystemModel

/// An optimisation that stops simulating gossip while it can't change any server's view. The cluster bus is then said
/// to be "at rest", and is put to sleep. `checkForRest` does that, and `noteChange` wakes it.
///
/// Most of a long run is spent waiting for Kubernetes or for a resync, while the servers exchange pings that change
/// nothing. While the bus sleeps, a server runs at most replicationCron. Anything that a server could notice wakes the
/// bus, and the pongs are then as old as they were when it fell asleep, to the nearest second.
struct BusSleep {
    /// When it fell asleep; nil while it is awake.
    fileprivate(set) var since: Int64?
    /// When it wakes at the latest.
    fileprivate(set) var endsAt = ClusterSimulation.never
    /// The last time that something happened which a server could notice.
    fileprivate var lastChange: Int64 = 0
    /// The last time that a server changed its view.
    fileprivate(set) var lastChangeOfView: Int64 = 0
    /// A `restCheck` event is pending.
    fileprivate var isCheckScheduled = false

    /// The server that last prevented a short rest. It is asked first, because it probably still does.
    var lastRestless: Int = 0
    /// Servers stop their timers after their next replicationCron; see `ParkedServers`.
    var parksServers: Bool = false
    /// The bus would be asleep now, but sleeping is disabled (`skipsIdleGossip` is false).
    fileprivate var wouldSleep = false
    /// Without `skipsIdleGossip`: how often a server learned something while the bus would have slept. Tests require 0.
    fileprivate(set) var missedChanges = 0

    var isAsleep: Bool { since != nil }

    /// How long nothing must have changed, and the longest interval between checks; ns.
    fileprivate static let quietTime: Int64 = 2_000_000_000
    fileprivate static let checkInterval: Int64 = 1_000_000_000
}

extension ClusterSimulation {
    /// Whether the model allows the bus to sleep at all. Servers must be fast enough that pings never time out by
    /// themselves, every serverCron must run clusterCron, and the AOF must not need a flush in every serverCron.
    var canSleep: Bool { costs.isPrompt && cronPeriods.cluster == 1 && !storage.appendsSlowly }

    private var quietTime: Int64 { takesShortRests ? BusSleep.shortQuietTime : BusSleep.quietTime }

    /// Call before anything that a server could notice: it wakes the bus, and keeps it awake for a while.
    @inline(__always)
    func noteChange() {
        sleep.lastChange = events.now
        if sleep.isAsleep || sleep.wouldSleep { wakeBus() }
    }

    /// Call before a command or a signal reaches a server.
    func noteChange(at p: Int) {
        noteChange()
        endIsolation(of: p)
    }

    /// Call when a server has changed its view.
    func noteChangeOfView(_ observation: Observation, by p: Int) {
        if sleep.wouldSleep, !mayComeLate(observation, by: p) { sleep.missedChanges += 1 }
        sleep.lastChangeOfView = events.now
        noteChange()
    }

    /// Schedules the first check for after the scenario's last step. Until then gossip is simulated, so that the pong
    /// ages are realistic at each fault.
    func beginRestChecks() {
        let lastStep = scenario?.timeline.last?.at ?? 0
        if canSleep { scheduleRestCheck(at: faultTime + lastStep + quietTime) }
    }

    private func scheduleRestCheck(at time: Int64) {
        guard !sleep.isCheckScheduled else { return }
        sleep.isCheckScheduled = true
        events.schedule(.restCheck, at: time)
    }

    /// Puts the bus to sleep if nothing has changed for a while and nothing is about to. Otherwise it checks again
    /// later.
    func checkForRest() {
        sleep.isCheckScheduled = false
        let quietAt = sleep.lastChange + quietTime
        guard now >= quietAt else { return scheduleRestCheck(at: quietAt) }
        let sinceChange = now - sleep.lastChange
        guard let end = endOfRest ?? (isInStalemate(quietTime: sinceChange) ? Self.never : nil) else {
            letIsolatedServersSleep()
            return scheduleRestCheck(at: now + min(sinceChange, BusSleep.checkInterval))
        }
        sleep.endsAt = end
        if end < Self.never { events.schedule(.timeoutNears, at: end) }
        if skipsIdleGossip { fallAsleep(asOf: now) } else { pretendToSleep() }
    }

    /// Until when no server has anything to learn or to decide, unless something happens; nil if one has now. Reading
    /// it catches up on the servers' quiet ticks.
    var endOfRest: Int64? {
        guard network.isFaultFree else { return endOfSettledCut }
        let end: Int64? = takesShortRests ? endOfShortRest : endOfFullRest
        return end == nil || awaitsMigration ? nil : end
    }

    private var endOfFullRest: Int64? {
        var runningCount = 0
        for p in 0..<count where processes[p].state == .running {
            passQuietTicks(p, until: now)
            guard nodes[p].isAtRest, isIdle(p) else { return nil }
            runningCount += 1
        }
        for p in 0..<count where processes[p].state == .running {
            guard knowsAll(p, among: runningCount) else { return nil }
        }
        return Self.never
    }

    /// Whether a server's view of every running server is current, and all others have failed and own no slots.
    private func knowsAll(_ p: Int, among runningCount: Int) -> Bool {
        guard nodes[p].table.count == runningCount + nodes[p].failedPeersWithoutSlots else { return false }
        let wallTime = wall(now)
        for q in 0..<count where q != p && processes[q].state == .running {
            guard nodes[p].isCurrent(about: nodes[q], at: network.addresses[q], now: wallTime) else { return false }
        }
        return true
    }

    /// Whether a server has no pending work, shutdown or long wait. Work that waits for an RDB to load does not count,
    /// and nor does the volume of a server that a cut keeps all writes from.
    func isIdle(_ p: Int) -> Bool {
        (nodes[p].todo.isEmpty || isLoadingRDB(p)) && !processes[p].shutdownRequested
            && max(processes[p].busyUntil, processes[p].stalledUntil) <= now + Self.longWait
            && (!storage.mayDelayAppend(p, at: now) || !network.isFaultFree && !writesReach(p))
    }

    /// - Parameter time: the instant to which the servers' pong times refer.
    func fallAsleep(asOf time: Int64) {
        sleep.since = time
        if !network.isFaultFree { pauseConnectsThroughCut() }
        sleep.parksServers = isReplicationSteady
        for p in 0..<count where processes[p].state == .running { ensureTick(p) }
    }

    /// Stays awake, and counts the changes that a sleeping bus would miss.
    func pretendToSleep() { sleep.wouldSleep = true }

    @inline(never)
    private func wakeBus() {
        defer { scheduleRestCheck(at: now + quietTime) }
        sleep.wouldSleep = false
        sleep.endsAt = Self.never
        guard let since = sleep.since else { return }
        sleep.since = nil
        unparkServers()
        noteOffsets()
        for p in 0..<count where processes[p].state == .running && !hangsThroughCut(p) {
            if processes[p].isolatedSince == nil { wakeServer(p, asleepSince: since) } else { ensureTick(p) }
        }
    }

    /// Resumes a server's gossip and its ticks. Call `noteOffsets` first.
    func wakeServer(_ p: Int, asleepSince since: Int64) {
        // Short rests would mostly be rounded down, and the pongs would age.
        let sleptSeconds =
            takesShortRests
            ? clock.second(at: now) - clock.second(at: since) : (now - since + 500_000_000) / 1_000_000_000
        resumeGossip(of: p, after: sleptSeconds * 1000, since: since)
        restoreSkippedTicks(p)
        ensureTick(p)
    }
}

extension Event {
    /// Whether the event always wakes the bus. The handlers of the others call `noteChange` if they change something.
    var isChange: Bool {
        switch self {
        case .arrive, .wake, .connectDone, .closed, .acknowledged, .retransmit, .lossyStream, .restCheck,
            .timeoutNears, .child:
            false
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
            .order, .asked, .handOver, .warmUpEnds, .remoteCall, .clientsStall, .flap:
            true
        }
    }
}
