import DiscreteEvent
import Kubernetes
import Randomness
import RedisCluster
import SystemModel

/// A server's plans for its next fork. `storage.childWrites` has the child that is running.
struct ChildSchedule: BitwiseCopyable {
    /// When the next snapshot and the next AOF rewrite are due.
    fileprivate var snapshotDue: Int64 = ClusterSimulation.never
    fileprivate var rewriteDue: Int64 = ClusterSimulation.never
    /// A command that waits for the end of another child.
    fileprivate var request: ChildKind?
    /// The time of the fork for its newest complete snapshot; nil if its snapshots are not simulated.
    fileprivate(set) var savedAt: Int64?
    /// This process has opened a new AOF since it accepted its bus links.
    fileprivate(set) var hasRewrittenAOF: Bool = false
    /// Counts its `child` events. Only the last one is valid.
    fileprivate var step: UInt32 = 0

    fileprivate subscript(due kind: ChildKind) -> Int64 {
        get { kind == .snapshot ? snapshotDue : rewriteDue }
        set { if kind == .snapshot { snapshotDue = newValue } else { rewriteDue = newValue } }
    }
}

/// The forks for snapshots and AOF rewrites (serverCron, rdbSaveBackground, rewriteAppendOnlyFileBackground).
///
/// A server has one child at a time, so a full resync waits for these children, and they wait for its child. While a
/// child runs, writes copy pages, which can get the server OOM-killed, and the child competes for the disk.
///
/// Routine forks begin with the scenario, each at a random point of its cycle. They don't wake the cluster bus unless
/// they do harm. Their pauses belong to the latency and the false failovers, so only a requested fork has one here.
extension ClusterSimulation {
    /// The time until a server that can't fork tries again, and the shortest time between two checks of its memory.
    private static let forkRetry: Int64 = .seconds(1)
    private static let memoryCheck: Int64 = .milliseconds(100)

    private func nanoseconds(_ seconds: Double) -> Int64 { Int64(min(seconds, 1e8) * 1e9) }

    private func isRoutine(_ kind: ChildKind, for p: Int) -> Bool {
        kind == .snapshot ? nodes[p].conf.savePoints : nodes[p].conf.appendOnly
    }

    // MARK: Starting

    func beginRoutineChildren() {
        guard hasDatasets else { return }
        for p in 0..<count where processes[p].state == .running {
            let shard: ShardLoad = load(of: p)
            var random: RandomStream = stream(.workload, 2 * count + p)
            for kind in ChildKind.allCases {
                let phase: Double = random.uniform()
                guard isRoutine(kind, for: p), let pause = shard.children.pause(between: kind) else { continue }
                let cycle: Int64 = nanoseconds(shard.saveSeconds + pause)
                let age = Int64(phase * Double(cycle))
                let stream: Int64 = bytesWritten(to: p, from: now - age, until: now)
                // A server that is up now has not had a child that killed it.
                let isRunning: Bool =
                    age < nanoseconds(shard.saveSeconds) && storage.childWrites[p] == nil
                    && Double(stream) < shard.children.streamLimit
                children[p][due: kind] = now - age + cycle
                if kind == .rewrite { children[p].hasRewrittenAOF = true }
                if kind == .snapshot {
                    children[p].savedAt = now - age - (age < nanoseconds(shard.saveSeconds) ? cycle : 0)
                }
                if isRunning { startChild(kind, of: p, isRequested: false, age: age) }
            }
            scheduleChildStep(p)
        }
    }

    /// BGSAVE or BGREWRITEAOF.
    func requestChild(_ kind: ChildKind, of p: Int) {
        guard processes[p].isAlive else { return }
        children[p].request = kind
        if hasChild(p) { note(p, "waits for the end of its other child process") }
        advanceChild(p)
    }

    /// A server counts from its start, and takes the AOF that it has loaded as the base for the next rewrite.
    func restartChildSchedule(_ p: Int) {
        children[p].hasRewrittenAOF = false
        guard hasDatasets, faults.haveBegun else { return }
        for kind in ChildKind.allCases { planNext(kind, of: p) }
        scheduleChildStep(p)
    }

    /// A replica rewrites its AOF after a full resync (restartAOFAfterSYNC).
    func rewriteAfterFullSync(_ r: Int) {
        guard isRoutine(.rewrite, for: r), load(of: r).children.rewritePause != nil else { return }
        children[r].rewriteDue = now
        scheduleChildStep(r)
    }

    private func planNext(_ kind: ChildKind, of p: Int) {
        let pause: Double? = isRoutine(kind, for: p) ? load(of: p).children.pause(between: kind) : nil
        children[p][due: kind] = pause.map { now + max(Self.forkRetry, nanoseconds($0)) } ?? Self.never
    }

    private func forkIfDue(_ p: Int) {
        let isFree: Bool = processes[p].state == .running && processes[p].stalledUntil <= now
        guard isFree, !processes[p].shutdownRequested, !hasChild(p), !awaitsDataset(p), !isLoadingRDB(p),
            let kind = children[p].request ?? ChildKind.allCases.first(where: { children[p][due: $0] <= now })
        else { return }
        let isRequested: Bool = children[p].request != nil
        children[p].request = nil
        startChild(kind, of: p, isRequested: isRequested, age: 0)
        let pause: Int64 = nanoseconds(load(of: p).children.forkPause * relativeDataSize(of: p))
        if kind == .rewrite, nodes[p].conf.appendOnly { children[p].hasRewrittenAOF = true }
        if kind == .rewrite, nodes[p].rules.hasAOFManifest { syncManifest(p, isRequested: isRequested) }
        if isRequested, pause > Self.longWait, processes[p].stalledUntil <= now {
            record(SaveIncident(.forkPause, of: p, kind, time: pause))
            freeze(p, for: pause, "is blocked in fork()")
        }
    }

    private func startChild(_ kind: ChildKind, of p: Int, isRequested: Bool, age: Int64) {
        let shard: ShardLoad = load(of: p)
        storage.childWrites[p] = ChildWrite(
            kind, of: relativeDataSize(of: p) * shard.snapshotBytes, shard.children, isRequested: isRequested,
            began: now - age, offset: offset(of: p, at: now) - bytesWritten(to: p, from: now - age, until: now), at: now
        )
        if isRequested { note(p, "forks a child for its \(kind.noun)") }
        shareDisk(of: p)
    }

    /// Before it forks, the main thread opens a new incremental file and syncs the manifest, whatever `appendfsync`
    /// says (openNewIncrAofForAppend).
    private func syncManifest(_ p: Int, isRequested: Bool) {
        let end: Int64 = storage.syncEnd(p, bytes: 1, at: storage.usableAfter(p, now), now: now)
        guard end - now > (isRequested ? Self.longWait : nanoseconds(Storage.harmlessFsync)) else { return }
        noteChange(at: p)
        guard let time = nextTurn(p), time < end else { return }
        noteBusyDisk(p, blocking: end - time)
        stall(p, from: time, until: end)
        finishSideIteration(p, end)
    }

    // MARK: Running

    /// Whether it has a child for a snapshot, a rewrite or a full resync (hasActiveChildProcess).
    func hasChild(_ p: Int) -> Bool { storage.childWrites[p] != nil || hasResyncChild(p) }

    func pauseWritesForGood(_ p: Int) { processes[p].writesPausedUntil = Self.never }

    /// A child that the scenario has asked for is still to run, or is running.
    var awaitsRequestedChild: Bool {
        (0..<count).contains { p in
            processes[p].state == .running
                && (children[p].request != nil || storage.childWrites[p]?.isRequested == true)
        }
    }

    /// The time since which `no-appendfsync-on-rewrite` has suspended the fsyncs of the AOF; nil if it does not now.
    func unsyncedSince(_ p: Int) -> Int64? {
        guard hasChild(p), load(of: p).children.skipsFsync else { return nil }
        return storage.childWrites[p]?.began ?? startOfResyncChild(p)
    }

    func childStep(_ p: Int, _ step: UInt32) { if children[p].step == step { advanceChild(p) } }

    private func advanceChild(_ p: Int) {
        if let write = storage.childWrites[p] {
            guard streamUntilKill(p, write) >= 0 else { return killDuringChild(p, write) }
            if write.progress(at: now) >= write.goal, storage.usableAfter(p, now) <= now {
                completeChild(p, write)
            } else if write.rate == 0 {
                shareDisk(of: p)
            }
        }
        forkIfDue(p)
        scheduleChildStep(p)
    }

    /// The bytes of writes that the server can still take before its copied pages exceed its memory limit.
    private func streamUntilKill(_ p: Int, _ write: ChildWrite) -> Double {
        guard relativeDataSize(of: p) >= 1 else { return .infinity }
        return load(of: p).children.streamLimit - Double(max(0, offset(of: p, at: now) - write.offset))
    }

    private func killDuringChild(_ p: Int, _ write: ChildWrite) {
        record(SaveIncident(.copyOnWrite, of: p, write.kind, time: now - write.began))
        note(p, "reaches its memory limit with the pages that it has copied during its \(write.kind.noun)")
        events.schedule(.starved(Int16(p), generation: processes[p].generation), at: now)
    }

    private func completeChild(_ p: Int, _ write: ChildWrite) {
        if write.kind == .snapshot {
            saveHistory(of: p, at: write.offset)
            if children[p].savedAt != nil { children[p].savedAt = write.began }
        }
        if write.isRequested { note(p, "has completed its \(write.kind.noun)") }
        planNext(write.kind, of: p)
        storage.childWrites[p] = nil
        shareDisk(of: p)
    }

    /// A server kills its child when it shuts down or loads a new dataset, and the child dies with its container.
    func killChild(of p: Int) {
        children[p].request = nil
        guard storage.childWrites[p] != nil else { return }
        storage.childWrites[p] = nil
        shareDisk(of: p)
        scheduleChildStep(p)
    }

    /// Sets the speeds of the children on the disk of `p`. Call it when one starts or ends, and when the disk fails.
    func shareDisk(of p: Int) {
        let hasOwnDisk: Bool = pods.map { $0.hasDisks[$0.roster.seats[p].set] } ?? false
        let servers: [Int] =
            hasOwnDisk && !storage.onNFS ? [p] : (0..<count).filter { storage.onNFS || network.areOnOneHost(p, $0) }
        let rates: [Double?] = servers.map { storage.childWrites[$0]?.rate }
        let appending: [Int] = servers.filter { processes[$0].state == .running && nodes[$0].conf.appendOnly }
        if storage.shareDisk(of: servers, appending: appending, load(of: p).children, now: now) { noteChange() }
        for (q, rate) in zip(servers, rates) where storage.childWrites[q]?.rate != rate { scheduleChildStep(q) }
    }

    /// Schedules the next fork, or the first time at which the child may end or its server may be killed.
    private func scheduleChildStep(_ p: Int) {
        children[p].step &+= 1
        guard processes[p].isAlive else { return }
        var next: Int64
        if let write = storage.childWrites[p] {
            let bytesLeft: Double = max(0, write.goal - write.progress(at: now))
            next = write.rate > 0 ? now + 1000 + nanoseconds(bytesLeft / write.rate) : storage.usableAfter(p, now)
            let headroom: Double = streamUntilKill(p, write)
            if headroom.isFinite {
                let seconds: Double = headroom > 0 ? headroom / streamRate(of: p) / 1e9 : 0
                next = min(next, now + max(Self.memoryCheck, nanoseconds(seconds)))
            }
        } else {
            next = children[p].request == nil ? min(children[p].snapshotDue, children[p].rewriteDue) : now
            if next <= now {
                // A server that waits for its storage skips the tries until then.
                let wait: Int64 = min(processes[p].stalledUntil, Self.never) - now
                next = now + Self.forkRetry * (1 + max(0, wait - 1) / Self.forkRetry)
            }
        }
        if next < Self.never { events.schedule(.child(Int16(p), step: children[p].step), at: next) }
    }
}
