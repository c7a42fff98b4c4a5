import DiscreteEvent
import RedisCluster

/// The schedule of serverCron. It runs `hz` times a second, with a period in whole milliseconds, and tasks with their
/// own period run in every n-th tick (run_with_period).
struct CronPeriods {
    /// Restarted when the handler returns (fixed delay, not fixed rate); ns.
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

/// Schedules serverCron without simulating each idle tick separately.
///
/// A quiet tick is invisible outside its process. So quiet ticks are processed lazily, in a batch, when the process is
/// next accessed: each draws its own durations and moves the tick's phase just as if an event had announced it. Each
/// process has one alarm, at or before the first tick that may not be quiet.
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
        while max(process.pointee.tickAt, process.pointee.busyUntil) <= time,
            process.pointee.untilReplicationCron > 0, nodes[p].ticksUntilRandomPing > 1, mayTickQuietly(p, process),
            catchUpTicks(p, process, until: time)
        {
            passRefusals(p, until: time)
        }
    }

    /// Only the cluster's own timers are waiting for a tick.
    @inline(__always)
    private func mayTickQuietly(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>) -> Bool {
        process.pointee.state == .running && process.pointee.inboxCount == 0 && !process.pointee.shutdownRequested
            && !storage.appends && !sleep.isAsleep && batchesQuietTicks && nodes[p].todo.rawValue == 0
    }

    /// Catches up on all quiet ticks, or on a single one that connects, since its result moves the next tick. False if
    /// the first tick is not quiet.
    private func catchUpTicks(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>, until time: Int64) -> Bool {
        let node = nodes + p
        let most = node.pointee.lacksLinks ? 1 : quietTicks(p, process)
        let ahead = servers.ticks.next(p)
        let start = max(process.pointee.tickAt, process.pointee.busyUntil) &- ahead.pointee.since
        var quietEnd = simulated(endOf: node.pointee.quietUntil)
        var passed = 0
        while passed < most {
            let tick = start &+ ahead[passed].since
            if tick > time { break }
            if tick >= quietEnd {
                guard node.pointee.findsNothingDue(at: wall(tick &+ ahead[passed].cost)) else { break }
                quietEnd = simulated(endOf: node.pointee.quietUntil)
            }
            passed &+= 1
        }
        guard passed > 0 else { return false }
        let last = ahead[passed &- 1]
        var end = start &+ last.since &+ last.cost
        connectWhereMissing(p, &end)
        eventCount &+= passed
        node.pointee.ticksUntilRandomPing &-= passed
        process.pointee.untilReplicationCron &-= Int32(truncatingIfNeeded: passed)
        process.pointee.busyUntil = end
        process.pointee.timerDue = end &+ cronPeriods.period
        process.pointee.wakeUp = last.wakeUp
        process.pointee.tickAt = end &+ cronPeriods.period &+ last.wakeUp
        servers.ticks.pass(p, passed)
        return true
    }

    /// How many of the next ticks run neither the random ping nor replicationCron.
    @inline(__always)
    private func quietTicks(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>) -> Int {
        min(Int(process.pointee.untilReplicationCron), nodes[p].ticksUntilRandomPing &- 1)
    }

    /// The simulated time at which the wall clock passes a millisecond. All times beyond every horizon are equivalent.
    @inline(__always)
    private func simulated(endOf millisecond: Milliseconds) -> Int64 {
        (min(millisecond, ClusterSimulation.never / 1_000_000) + 1) &* 1_000_000 &- clock.offset
    }

    /// True if the alarm is still valid, provided that no tick has run and the next has not moved earlier since it was
    /// set: its bound holds as long as no new work waits for a tick.
    @inline(__always)
    func isAlarmValid(_ p: Int) -> Bool {
        let process = processes + p
        let alarm = alarms[p]
        return alarm > events.now && alarm < .max && nodes[p].quietUntil >= process.pointee.alarmQuietUntil
            && process.pointee.inboxCount == 0 && nodes[p].todo.rawValue == 0 && !process.pointee.awaitsConnect
            && nodes[p].linksLost == process.pointee.alarmLinksLost
    }

    /// Ensures that the alarm is not later than the next tick that may have something to do.
    func ensureTick(_ p: Int) {
        let process = processes + p
        // An alarm that fires now does not cover future ticks.
        let pending = alarms[p] > events.now ? alarms[p] : .max
        // Nothing is needed before the next tick.
        guard process.pointee.tickAt < pending else { return }
        let needed = max(firstBusyTick(p, process), process.pointee.busyUntil, events.now)
        process.pointee.alarmQuietUntil = nodes[p].quietUntil
        process.pointee.alarmLinksLost = nodes[p].linksLost
        guard needed < pending, needed < ClusterSimulation.never else { return }
        alarms.set(p, at: needed)
    }

    /// No serverCron runs before `end`.
    func suspendTicks(_ p: Int, until end: Int64) {
        passQuietTicks(p, until: events.now)
        processes[p].timerDue = max(processes[p].timerDue, end)
        processes[p].tickAt = max(processes[p].tickAt, end)
    }

    /// A lower bound for the first tick that may not be quiet. A tick that is busy by its number is predicted exactly.
    /// One that follows a deadline is not, since packets delay ticks and a different tick may be the first after it.
    @inline(__always)
    private func firstBusyTick(_ p: Int, _ process: UnsafeMutablePointer<RedisProcess>) -> Int64 {
        let tick = process.pointee.tickAt
        guard mayTickQuietly(p, process), !process.pointee.awaitsConnect, tick < ClusterSimulation.never,
            !nodes[p].lacksLinks && process.pointee.refusedAt == .max || retriesAreFutile(p)
        else { return tick }
        let quiet = quietTicks(p, process)
        guard quiet > 0 else { return tick }
        let ahead = servers.ticks.next(p)
        let start = max(tick, process.pointee.busyUntil) &- ahead.pointee.since
        return max(tick, min(start &+ ahead[quiet].since, simulated(endOf: nodes[p].quietUntil)))
    }
}
