import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The fault that fills a server's volume.
extension ClusterSimulation {
    /// The retry interval for a failed snapshot (CONFIG_BGSAVE_RETRY_DELAY).
    private static let snapshotRetryDelay: Int64 = .seconds(5)

    /// A master that can't append to its AOF or save a snapshot refuses writes with -MISCONF and stays master. With
    /// `appendfsync always` it exits (aof.c, flushAppendOnlyFile). A server without persistence is unaffected.
    func fillDisk(of p: Int, for duration: Int64?) {
        let conf = nodes[p].conf
        guard conf.appendOnly || conf.savePoints else { return note(p, "writes no files, so it needs no disk space") }
        let end = duration.map { events.now + $0 } ?? ClusterSimulation.never
        note(p, "has no disk space for its files")
        if conf.appendOnly, conf.appendFsync == .always {
            faults.exitOnEachWrite(of: p, until: end)
            exitOnFullDisk(p)
            if pods == nil, let duration { scheduleStart(p, after: duration, newAddress: false) }
            return
        }
        if conf.appendOnly { return refuseWrites(of: p, from: events.now, until: end) }
        guard conf.stopsWritesOnSaveError else {
            return note(p, "can't save snapshots, but still accepts writes")
        }
        let start = events.now + untilNextSnapshot()
        // It notices the free space at its next retry.
        let untilRetry =
            end == ClusterSimulation.never ? 0 : Int64(faults.rng.uniform() * Double(Self.snapshotRetryDelay))
        guard start < end else { return note(p, "has disk space again before its next snapshot") }
        refuseWrites(of: p, from: start, until: end + untilRetry)
    }

    private func exitOnFullDisk(_ p: Int) {
        note(p, "can't write its AOF, and exits")
        die(p, closesSockets: true)
    }

    /// A restarted server exits on its first write for as long as the disk is full.
    func exitsOnFullDisk(_ p: Int) -> Bool {
        guard faults.exitsOnNextWrite(p, at: events.now), nodes[p].isMaster else { return false }
        exitOnFullDisk(p)
        return true
    }

    /// The time until the next snapshot, which fails. Without a stated write load it may be due at once.
    private func untilNextSnapshot() -> Int64 {
        let writes = model.environment.load
        guard let period = model.conf.snapshotRules.compactMap({ $0.period(writes: writes) }).min() else { return 0 }
        return Int64(faults.rng.uniform() * period * 1e9)
    }

    private func refuseWrites(of p: Int, from start: Int64, until end: Int64) {
        faults.refuseWrites(of: p, during: start..<end)
        // The event `cutEnds` only makes the simulation evaluate availability again, which is needed at both times.
        if start > events.now { events.schedule(.cutEnds, at: start) }
        if end < ClusterSimulation.never { events.schedule(.cutEnds, at: end) }
        servingChanged(at: events.now)
    }
}
