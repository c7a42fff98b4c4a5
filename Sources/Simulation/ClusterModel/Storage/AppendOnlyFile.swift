import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The AOF: flushAppendOnlyFile on the main thread.
///
/// With `appendfsync everysec`, the first write of each second starts an fsync on another thread. While it runs, writes
/// are postponed for up to two seconds. After that the write is made anyway, hits pages under writeback, and blocks the
/// process until the fsync is done. With `always`, the main thread runs an fsync after each write. With `no`, there is
/// no fsync.
///
/// Older versions count wall-clock seconds, which are the same for all servers. Since Redis 7.4 and Valkey 8.0 each
/// server counts seconds from its own last fsync (`countsFromLastFsync`).
///
/// Fields that end in `Second` hold the number of such a second. The others are simulated times in ns.
struct AppendOnlyFile: BitwiseCopyable {
    /// The instant from which this server counts its own seconds.
    fileprivate var fsyncOrigin: Int64 = 0
    /// The last second in which everysec handed an fsync to the background thread.
    fileprivate var fsyncSecond: Int64 = 0
    /// When the running background fsync ends; 0 if none runs.
    fileprivate var fsyncEnds: Int64 = 0
    /// When the last two fsyncs began, and since when written bytes have been dirty.
    fileprivate var fsyncBegan: Int64 = 0
    fileprivate var previousFsyncBegan: Int64 = 0
    fileprivate var dirtySince: Int64 = 0
    /// The last second whose first write was simulated, and the time of that write.
    fileprivate var appendSecond: Int64 = 0
    fileprivate var appendDue: Int64 = 0
    /// When a write that waits for an fsync is made anyway; 0 if none is postponed.
    fileprivate var postponedUntil: Int64 = 0

    /// The result of a flush.
    enum Flush {
        case done
        /// A write waits for an fsync, and is made at this instant if that still runs then.
        case postponed(until: Int64)
        /// The main thread waits.
        case blocks(until: Int64)
    }
}

/// `logs[p]` is the AOF of process `p`. `appends` is true if its fsyncs can be slow enough to be simulated. `now` is
/// the simulation's time, and `time` that of the process, which may be ahead.
extension Storage {
    private static let second: Int64 = 1_000_000_000
    /// At most the writes of this period count as not yet flushed.
    private static let maxDirtyTime: Int64 = .seconds(60)

    /// For a long-running server that counts its own seconds, draws their phase at random.
    mutating func drawFsyncPhase(_ p: Int) {
        guard appends, countsFromLastFsync else { return }
        logs[p].fsyncOrigin = -Int64(rng[p].uniform() * Double(Self.second))
        logs[p].fsyncSecond = 1
        logs[p].appendSecond = 1
    }

    /// The number of the second that `time` is in: on the wall clock, or counted from 1 at the server's last fsync.
    private func second(_ p: Int, at time: Int64) -> Int64 {
        countsFromLastFsync ? 1 + (time - logs[p].fsyncOrigin) / Self.second : clock.second(at: time)
    }

    private func start(ofSecond second: Int64, _ p: Int) -> Int64 {
        countsFromLastFsync ? logs[p].fsyncOrigin + (second - 1) * Self.second : clock.start(ofSecond: second)
    }

    /// Clears the pending fsync and postponed write of the previous incarnation.
    mutating func resetAOF(_ p: Int) {
        logs[p].fsyncEnds = 0
        logs[p].postponedUntil = 0
    }

    @inline(__always)
    func isWritePostponed(_ p: Int) -> Bool { logs[p].postponedUntil != 0 }

    /// Continues at `time` after seconds that were not simulated, as if each of them had had its fsync. No outage is
    /// under way then, so the main thread does not wait.
    mutating func resumeFsyncs(_ p: Int, at time: Int64) {
        guard appendFsync == .everysec, logs[p].fsyncEnds <= time else { return }
        let skippedTime = max(0, (time - logs[p].fsyncBegan) / Self.second - 1) * Self.second
        logs[p].previousFsyncBegan += skippedTime
        logs[p].fsyncBegan += skippedTime
        logs[p].dirtySince += skippedTime
        _ = flushEverySecond(p, isWritten: true, syncs: true, at: time, now: time)
    }

    /// An outage, its backlog or a child may hold up the next flush.
    func mayDelayAppend(_ p: Int, at time: Int64) -> Bool {
        guard appends else { return false }
        let hasSlowFsync = logs[p].fsyncEnds > time + Self.second / 2
        return hasSlowFsync || !crowdedDisks.isEmpty || server.outages.contains { $0.hits[p] && time < $0.resumes }
    }

    /// Whether everysec has nothing left to do in the current second, as in most iterations of the event loop.
    /// It changes nothing, but without `mutating` the compiler copies the storage for each call.
    @inline(__always)
    mutating func hasSyncedThisSecond(_ p: Int, at time: Int64) -> Bool {
        guard appendFsync == .everysec, !isWritePostponed(p) else { return false }
        let lastSynced: Int64 = min(logs[p].appendSecond, logs[p].fsyncSecond)
        return logs[p].fsyncEnds <= time && time < start(ofSecond: lastSynced + 1, p)
    }

    /// flushAppendOnlyFile, at the end of a loop iteration and, for a postponed write, in serverCron.
    ///
    /// - Parameters:
    ///   - isWritten: whether the server receives writes, from clients or from its master.
    ///   - syncs: false while `no-appendfsync-on-rewrite` applies. An fsync that is running still holds up writes.
    mutating func flushAOF(_ p: Int, isWritten: Bool, syncs: Bool = true, at time: Int64, now: Int64)
        -> AppendOnlyFile.Flush
    {
        switch appendFsync {
        case .everysec: flushEverySecond(p, isWritten: isWritten, syncs: syncs, at: time, now: now)
        case .always: flushAlways(p, isWritten: isWritten && syncs, at: time, now: now)
        case .no: .done
        }
    }

    /// Simulates the writes since the process was last accessed. Each is answered after its fsync, and writes that
    /// arrive during one fsync share the next. Only a running fsync affects later events, so only the last writes are
    /// simulated.
    private mutating func flushAlways(_ p: Int, isWritten: Bool, at time: Int64, now: Int64) -> AppendOnlyFile.Flush {
        // Look back by about 64 writes, and by 100 ms at most.
        let window = Int64(min(100e6, 64e9 / loads[p].writes))
        if logs[p].appendDue < time - window { logs[p].appendDue = time - window + untilNextWrite(p) }
        while logs[p].appendDue <= time, isWritten {
            let end = syncEnd(p, bytes: Int(loads[p].bytesPerWrite), at: logs[p].appendDue, now: now)
            logs[p].appendDue = min(end, ClusterSimulation.never) + untilNextWrite(p)
            if end > time { return .blocks(until: end) }
        }
        return .done
    }

    /// While an fsync runs, a write is first postponed, and then blocks. Otherwise a new second begins a new fsync.
    private mutating func flushEverySecond(_ p: Int, isWritten: Bool, syncs: Bool, at time: Int64, now: Int64)
        -> AppendOnlyFile.Flush
    {
        let second = second(p, at: time)
        let fsyncEnd = logs[p].fsyncEnds
        if fsyncEnd > time {
            if !isWritePostponed(p) { return isWritten ? postpone(p, second, at: time, now: now) : .done }
            guard time >= logs[p].postponedUntil else { return .done }
            // The write can't be postponed any longer, so it blocks until the fsync ends.
            logs[p].postponedUntil = 0
            logs[p].appendDue = fsyncEnd
            if syncs { beginSync(p, self.second(p, at: fsyncEnd), at: fsyncEnd, now: now) }
            return .blocks(until: fsyncEnd)
        }
        // No fsync is running, so a postponed write is made now.
        if isWritePostponed(p) { logs[p].appendDue = time }
        logs[p].postponedUntil = 0
        if second > logs[p].appendSecond, isWritten {
            // The first write of a new second, or at least the first since the process was last accessed.
            logs[p].appendSecond = second
            logs[p].appendDue = start(ofSecond: second, p) + untilNextWrite(p)
        }
        if syncs { beginSync(p, second, at: time, now: now) }
        return .done
    }

    /// Postpones a write during an fsync by up to two seconds. Returns `.done` if the process needs no wake-up for it,
    /// as when the fsync ends first.
    private mutating func postpone(_ p: Int, _ second: Int64, at time: Int64, now: Int64) -> AppendOnlyFile.Flush {
        logs[p].postponedUntil = countsFromLastFsync ? time + 2 * Self.second : clock.start(ofSecond: second + 2)
        let forcedWriteAt = logs[p].postponedUntil + untilNextWrite(p)
        let needsWakeUp = logs[p].fsyncEnds > forcedWriteAt && forcedWriteAt > now
        return needsWakeUp ? .postponed(until: forcedWriteAt) : .done
    }

    /// The first write of a second hands its fsync to the background thread. The fsync starts at that write, which may
    /// be slightly in the past. That is safe, because only its end is waited for.
    private mutating func beginSync(_ p: Int, _ second: Int64, at time: Int64, now: Int64) {
        guard second > logs[p].fsyncSecond, logs[p].appendDue <= time else { return }
        logs[p].fsyncSecond = second
        let start = max(logs[p].appendDue, logs[p].fsyncEnds)
        guard start < ClusterSimulation.never else { return }
        if countsFromLastFsync {
            logs[p].fsyncOrigin = start
            logs[p].fsyncSecond = 1
            logs[p].appendSecond = 1
        }
        let dirtyTime = min(max(start - logs[p].fsyncBegan, 0), Self.maxDirtyTime)
        logs[p].previousFsyncBegan = logs[p].fsyncBegan
        logs[p].fsyncBegan = start
        logs[p].dirtySince = start
        let bytes = max(1, Int(Double(dirtyTime) * loads[p].bytesPerNanosecond))
        logs[p].fsyncEnds = syncEnd(p, bytes: bytes, at: start, now: now)
        volumes[p].noteAppend()
    }

    /// An outage began during an fsync, so the fsync completes when the outage ends.
    mutating func prolongSync(_ p: Int, now: Int64) {
        guard logs[p].fsyncEnds > now else { return }
        logs[p].fsyncEnds = max(logs[p].fsyncEnds, syncEnd(p, bytes: 1, at: now, now: now))
    }

    /// Writes arrive as a Poisson process: the time to the next is exponential.
    private mutating func untilNextWrite(_ p: Int) -> Int64 {
        Int64(min(Double(Self.gapAtOneWrite.sample(&rng[p])) / max(loads[p].writes, 1e-9), 1e16))
    }

    // MARK: Unsaved writes at a crash

    /// The dirty bytes in the kernel: everything written since the last fsync.
    func dirtyBytes(_ p: Int, at time: Int64) -> Int {
        guard appends, appendFsync != .always else { return 0 }
        let dirtyTime = min(max(time - logs[p].dirtySince, 0), Self.maxDirtyTime)
        return Int(Double(dirtyTime) * loads[p].bytesPerNanosecond)
    }

    /// The time up to which all writes have reached the kernel, which keeps what a killed process has written; only a
    /// postponed write is still in the process's own buffer.
    func lastWritten(_ p: Int, at time: Int64) -> Int64 {
        guard appends, logs[p].postponedUntil != 0, logs[p].fsyncEnds > time else { return time }
        return max(logs[p].fsyncBegan, logs[p].postponedUntil - 2 * Self.second)
    }

    /// The time up to which all writes are on stable storage.
    ///
    /// - Parameter unsyncedSince: the time since which the server has made no fsyncs because of a child, if any.
    mutating func lastDurable(_ p: Int, at time: Int64, unsyncedSince: Int64? = nil) -> Int64 {
        if let unsyncedSince, appendFsync != .no { return max(min(unsyncedSince, time), lastWriteback(p, at: time)) }
        switch appendFsync {
        case .always: return time
        case .no: return lastWriteback(p, at: time)
        case .everysec where appends:
            return logs[p].fsyncEnds > time ? logs[p].previousFsyncBegan : logs[p].fsyncBegan
        case .everysec:
            // A local disk's background fsync: it begins with the first write of each second.
            let secondStart =
                countsFromLastFsync
                ? time - Int64(rng[p].uniform() * Double(Self.second)) : clock.start(ofSecond: clock.second(at: time))
            let firstWrite = secondStart + Distribution.exponential(mean: 1e9 / loads[p].writes).sample(&rng[p])
            let fsyncEnd = syncEnd(p, bytes: 1, at: firstWrite, now: time)
            return time >= fsyncEnd ? min(firstWrite, time) : secondStart - Self.second
        }
    }

    /// The kernel writes back pages that have been dirty for 30 s, and checks every 5 s (the defaults of
    /// vm.dirty_expire_centisecs and vm.dirty_writeback_centisecs).
    private mutating func lastWriteback(_ p: Int, at time: Int64) -> Int64 {
        let writebackPeriod = 30e9 + 5e9 * rng[p].uniform()
        return time - Int64(rng[p].uniform() * writebackPeriod)
    }
}
