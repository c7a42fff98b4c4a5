import DiscreteEvent
import RedisCluster

/// The schedule of serverCron. It runs `hz` times a second, with a period in whole milliseconds, and tasks with their
/// own period run in every n-th tick (run_with_period).
struct CronPeriods {
    /// The time from the end of one serverCron to the start of the next, in ns.
    let period: Int64
    /// Ticks from one clusterCron to the next, and from one replicationCron to the next: at least 1.
    let cluster: Int32
    let replication: Int32

    init(hz: Int64) {
        let milliseconds = 1000 / hz
        period = milliseconds * 1_000_000
        cluster = Int32(max(1, 100 / milliseconds))
        replication = Int32(max(1, 1000 / milliseconds))
    }
}

/// Schedules the ticks (runs of serverCron) without an event for each.
///
/// A tick is quiet if it sends nothing and no timeout expires in it, and busy otherwise. A quiet tick is invisible
/// outside its process. So quiet ticks are processed in a batch when the process is next accessed, with the same
/// durations that they would have had one by one. Each process has one alarm, at or before its first busy tick.
///
/// A node's `quietUntil` is the wall-clock time up to which none of its timeouts can expire.
extension ClusterSimulation {
    /// Handles the alarm: catches up on quiet ticks, then runs the busy one.
    @inline(__always)
    func tickDue(_ p: Int) {
        let process = processes + p
        let time = events.now
        if process.pointee.state == .running {
            process.pointee.awaitsConnect = false
            passQuietTicks(p, until: time)
            if max(process.pointee.tickAt, process.pointee.busyUntil) <= time {
                eventCount &+= 1
                iterate(p, at: time)
            } else {
                ensureTick(p)
            }
        }
        // A process that is not running needs no alarm.
        if alarms[p] <= time { alarms.set(p, at: .max) }
    }

    /// Catches up on the ticks up to `time` that find nothing to do, and on refused connects.
    @inline(__always)
    func passQuietTicks(_ p: Int, until time: Int64) {
        let process = processes + p
        passRefusals(p, until: time)
        // Stop before the tick that runs replicationCron or sends the random ping.
        while max(process.pointee.tickAt, process.pointee.busyUntil) <= time,
            process.pointee.untilReplicationCron > 0, nodes[p].ticksUntilRandomPing > 1, mayTickQuietly(p, process),
            catchUpTicks(p, process, until: time)
        {
            passRefusals(p, until: time)
        }
    }

    /// Whether the process has no input, shutdown, AOF or beforeSleep work that would make its next tick busy.
    @inline(__always)
    private func mayTickQuietly(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>) -> Bool {
        process.pointee.state == .running && process.pointee.inboxCount == 0 && !process.pointee.shutdownRequested
            && !storage.appends && !skipsGossip(of: p) && batchesQuietTicks && nodes[p].todo.rawValue == 0
    }

    /// Catches up on all quiet ticks, or on a single one that connects, since its result moves the next tick. False if
    /// the first tick is not quiet.
    private func catchUpTicks(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>, until time: Int64) -> Bool {
        let node = nodes + p
        let maxTicks = node.pointee.lacksLinks ? 1 : ticksBeforePeriodicWork(p, process)
        let upcoming = servers.ticks.next(p)
        // A tick begins at `baseTime` plus its `since`, which is a running total.
        let baseTime = max(process.pointee.tickAt, process.pointee.busyUntil) &- upcoming.pointee.since
        let lastStart: Int64 = min(time, simulatedTime(endOf: node.pointee.quietUntil) &- 1)
        var ticksPassed = 0
        while ticksPassed < maxTicks, baseTime &+ upcoming[ticksPassed].since <= lastStart { ticksPassed &+= 1 }
        guard ticksPassed > 0 else { return false }
        let lastTick = upcoming[ticksPassed &- 1]
        var end = baseTime &+ lastTick.since &+ lastTick.cost
        connectWhereMissing(p, &end)
        eventCount &+= ticksPassed
        node.pointee.ticksUntilRandomPing &-= ticksPassed
        process.pointee.untilReplicationCron &-= Int32(truncatingIfNeeded: ticksPassed)
        process.pointee.busyUntil = end
        process.pointee.timerDue = end &+ cronPeriods.period
        process.pointee.wakeUp = lastTick.wakeUp
        process.pointee.tickAt = end &+ cronPeriods.period &+ lastTick.wakeUp
        servers.ticks.pass(p, ticksPassed)
        return true
    }

    /// How many of the next ticks run neither the random ping nor replicationCron.
    @inline(__always)
    private func ticksBeforePeriodicWork(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>) -> Int {
        min(Int(process.pointee.untilReplicationCron), nodes[p].ticksUntilRandomPing &- 1)
    }

    /// The simulated time at which a wall-clock millisecond ends. The input is capped, so that it can't overflow.
    @inline(__always)
    private func simulatedTime(endOf millisecond: Milliseconds) -> Int64 {
        (min(millisecond, ClusterSimulation.never / 1_000_000) + 1) &* 1_000_000 &- clock.offset
    }

    /// Whether the alarm is still early enough, because no new work has come up since it was set. The caller must check
    /// that no tick has run, and that the next one has not moved earlier.
    @inline(__always)
    func isAlarmValid(_ p: Int) -> Bool {
        let process = processes + p
        let alarm = alarms[p]
        let isAlarmPending = alarm > events.now && alarm < .max
        guard isAlarmPending else { return false }
        let hasEarlierTimeout = nodes[p].quietUntil < process.pointee.alarmQuietUntil
        guard !hasEarlierTimeout else { return false }
        let hasWork = process.pointee.inboxCount != 0 || nodes[p].todo.rawValue != 0 || process.pointee.awaitsConnect
        return !hasWork && nodes[p].linksLost == process.pointee.alarmLinksLost
    }

    /// Ensures that the alarm is not later than the next tick that may have something to do.
    func ensureTick(_ p: Int) {
        let process = processes + p
        // An alarm that fires now does not cover future ticks.
        let currentAlarm = alarms[p] > events.now ? alarms[p] : .max
        // An alarm at or before the next tick is always early enough.
        guard process.pointee.tickAt < currentAlarm else { return }
        let neededAlarm = max(firstBusyTick(p, process), process.pointee.busyUntil, events.now)
        process.pointee.alarmQuietUntil = nodes[p].quietUntil
        process.pointee.alarmLinksLost = nodes[p].linksLost
        guard neededAlarm < currentAlarm, neededAlarm < ClusterSimulation.never else { return }
        alarms.set(p, at: neededAlarm)
    }

    /// No serverCron runs before `end`.
    func suspendTicks(_ p: Int, until end: Int64) {
        passQuietTicks(p, until: events.now)
        processes[p].timerDue = max(processes[p].timerDue, end)
        processes[p].tickAt = max(processes[p].tickAt, end)
    }

    /// A lower bound for the time of the first busy tick. The tick of the next random ping or replicationCron is known
    /// exactly. For a timeout, the bound is the timeout itself, because packets may still shift the ticks around it.
    @inline(__always)
    private func firstBusyTick(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>) -> Int64 {
        let nextTick = process.pointee.tickAt
        guard mayTickQuietly(p, process), !process.pointee.awaitsConnect, nextTick < ClusterSimulation.never
        else { return nextTick }
        let hasAllLinks = !nodes[p].lacksLinks && process.pointee.refusedAt == .max
        guard hasAllLinks || retriesAreFutile(p) else { return nextTick }
        let quietTickCount = ticksBeforePeriodicWork(p, process)
        guard quietTickCount > 0 else { return nextTick }
        let upcoming = servers.ticks.next(p)
        let baseTime = max(nextTick, process.pointee.busyUntil) &- upcoming.pointee.since
        let periodicWorkAt = baseTime &+ upcoming[quietTickCount].since
        let firstTimeoutAt = simulatedTime(endOf: nodes[p].quietUntil)
        return max(nextTick, min(periodicWorkAt, firstTimeoutAt))
    }
}
