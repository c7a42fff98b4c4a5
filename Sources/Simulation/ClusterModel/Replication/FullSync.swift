import DiscreteEvent
import RedisCluster
import SystemModel

/// A process's state in full resynchronisations.
struct FullSyncState: BitwiseCopyable {
    /// As a source: until when it has a child process for full resyncs, and whether replicas wait for one.
    var childEnds: Int64 = 0
    fileprivate var isAwaited = false
    /// The time and the replication offset at which that child was forked.
    fileprivate(set) var childBegan: Int64 = 0
    fileprivate var childOffset: Int64 = 0
    /// As a replica: when it requested a full resync.
    fileprivate(set) var askedAt: Int64 = 0
    /// The offset of the dataset that it receives, and the time to load it once received.
    fileprivate(set) var datasetOffset: Int64 = 0
    fileprivate var loadingTime: Int64 = 0
}

/// Full resynchronisation (syncCommand, replicationCron, startBgsaveForReplication): a child process streams the
/// dataset to the replicas' sockets, or writes a file that its parent sends.
///
/// The replica's link goes through `waiting`, `saving` (only with a file), `transfer` and `loading` to `connected`.
/// Times are simulated ns.
///
/// `r` is the replica and `q` its source, the server that it replicates. `links[p].copies` is a `FullSyncState`.
extension ClusterSimulation {
    /// Begins a full resync, because PSYNC can't continue the stream.
    func beginFullSync(_ r: Int, from q: Int) {
        let time = events.now + secondHandshake(r, with: q)
        links[r].state = .waiting
        links[r].since = time
        links[r].copies.askedAt = time
        links[q].copies.isAwaited = true
        guard storage.childWrites[q] == nil else { return note(r, "waits until its master has saved its files") }
        let hasRunningChild = links[q].copies.childEnds > time
        if hasRunningChild {
            if !nodes[q].conf.disklessSync { joinChild(r, of: q) }
            return
        }
        // If there is a delay, replicationCron starts the child.
        if !nodes[q].conf.disklessSync || nodes[q].conf.disklessSyncDelaySeconds == 0 { startChild(of: q, at: time) }
    }

    /// In Redis 8 a replica requests the full resync on a separate connection (rdbChannelFullSyncWithMaster). Returns
    /// the time until the source receives that PSYNC, ns.
    private func secondHandshake(_ r: Int, with q: Int) -> Int64 {
        guard nodes[q].conf.usesRDBChannel, nodes[q].conf.disklessSync else { return 0 }
        var duration: Int64 = 0
        // TCP's SYN and its answer, REPLCONF and its answer, PSYNC.
        for _ in 0..<5 { duration += network.delay(r, q, &rng[r].replication) }
        return duration
    }

    /// Lets a replica share the RDB file that the source's child is writing for another replica. If no other replica is
    /// waiting for that file, the transfer starts when the child ends.
    private func joinChild(_ r: Int, of q: Int) {
        if (0..<count).contains(where: { links[$0].state == .saving && Int(links[$0].source) == q }) {
            links[r].state = .saving
            scheduleStep(r, at: links[q].copies.childEnds)
        } else {
            transfer(r, from: links[q].copies.childEnds)
        }
    }

    /// replicationCron's work for waiting replicas. A newline keeps each from timing out, and a child starts once the
    /// longest wait or the number of waiting replicas is large enough (shouldStartChildReplication). Waits are
    /// differences of whole seconds.
    func serveWaitingReplicas(of q: Int, at time: Int64) {
        guard links[q].copies.isAwaited else { return }
        links[q].copies.isAwaited = hasWaitingReplicas(q)
        var waitingCount = 0
        var longestWaitSeconds: Int64 = 0
        for r in 0..<count where isWaiting(r, for: q) && links[r].copies.askedAt <= time {
            waitingCount += 1
            longestWaitSeconds = max(
                longestWaitSeconds, clock.second(at: time) - clock.second(at: links[r].copies.askedAt))
            if network.cutUntil(q, r, at: time) == nil { links[r].since = time }
        }
        guard waitingCount > 0, links[q].copies.childEnds <= time, storage.childWrites[q] == nil else { return }
        let maxReplicas = nodes[q].conf.disklessSyncMaxReplicas
        let isDelayOver = longestWaitSeconds >= nodes[q].conf.disklessSyncDelaySeconds
        let hasEnoughReplicas = maxReplicas > 0 && waitingCount >= maxReplicas
        if isDelayOver || hasEnoughReplicas || !nodes[q].conf.disklessSync { startChild(of: q, at: time) }
    }

    private func isWaiting(_ r: Int, for q: Int) -> Bool {
        links[r].state == .waiting && Int(links[r].source) == q
            && links[r].sourceGeneration == processes[q].generation
    }

    private func hasWaitingReplicas(_ q: Int) -> Bool {
        for r in 0..<count where isWaiting(r, for: q) { return true }
        return false
    }

    /// Forks the child that produces one RDB for all replicas that are waiting.
    private func startChild(of q: Int, at time: Int64) {
        links[q].copies.childBegan = time
        links[q].copies.childEnds = time
        links[q].copies.childOffset = offset(of: q, at: time)
        if !nodes[q].conf.disklessSync {
            links[q].copies.childEnds = storage.fileEnd(q, bytes: Storage.pageBytes, at: time, now: events.now)
        }
        for r in 0..<count where isWaiting(r, for: q) && links[r].copies.askedAt <= time {
            if nodes[q].conf.disklessSync {
                links[q].copies.childEnds = max(links[q].copies.childEnds, transfer(r, from: time))
            } else {
                links[r].state = .saving
                scheduleStep(r, at: links[q].copies.childEnds)
            }
        }
        links[q].copies.isAwaited = hasWaitingReplicas(q)
        shareBandwidth(at: time)
        checkForkMemory(q, copyingUntil: links[q].copies.childEnds)
    }

    /// The child has written its file, which its parent notices in its next serverCron (checkChildrenDone).
    func noticeChild(_ r: Int, of q: Int) {
        passQuietTicks(q, until: events.now)
        links[q].copies.childEnds = max(processes[q].tickAt, processes[q].busyUntil, events.now)
        keepFile(q, of: links[q].history, upTo: links[q].copies.childOffset)
        transfer(r, from: links[q].copies.childEnds)
    }

    /// The dataset goes to the replica, which then loads it for as long as it would at a start. Returns when the
    /// transfer ends, ns.
    @discardableResult
    private func transfer(_ r: Int, from time: Int64) -> Int64 {
        links[r].state = .transfer
        links[r].since = time
        links[r].copies.datasetOffset = links[Int(links[r].source)].copies.childOffset
        // `resyncTime` covers both transfer and loading. The loading part is split off and simulated afterwards.
        let load = load(of: Int(links[r].source))
        let size: Double = relativeDataSize(of: Int(links[r].source))
        let resyncTime = Int64(
            size * load.relativeFullCopy * Double(model.environment.process.fullCopy.sample(&rng[r].dataset)))
        let estimatedLoadingTime = Int64(
            load.loadingFraction.map { $0 * Double(resyncTime) }
                ?? size * load.relativeLoading * model.environment.process.loading.quantile(0.5))
        links[r].copies.loadingTime = loadsFromSocket(r) ? 0 : min(resyncTime, estimatedLoadingTime)
        let end =
            time + model.environment.process.startUp.sample(&rng[r].replication) + resyncTime
            - links[r].copies.loadingTime
        scheduleStep(r, at: end)
        beginFlow(of: size * load.snapshotBytes, to: r, from: time, until: end)
        if loadsFromSocket(r) { servingChanged(at: events.now) }
        return end
    }

    // MARK: Loading

    /// Whether it answers -LOADING: it is loading its new dataset, or reading it from the socket in place of the old
    /// one.
    func isLoadingDuringSync(_ p: Int) -> Bool {
        if isLoadingRDB(p) { return true }
        return links[p].state == .transfer && loadsFromSocket(p) && nodes[p].conf.disklessLoad != .swapDatabase
    }

    /// A replica has all of its new dataset, and loads it.
    @inline(__always)
    func isLoadingRDB(_ p: Int) -> Bool { links[p].state == .loading }

    /// The end of readSyncBulkPayload: the replica's old data is gone, and it no longer needs the source. Until the new
    /// dataset is loaded it reads the bus and answers, every 2 MB, but runs no serverCron and so starts no election
    /// (processEventsWhileBlocked).
    func beginLoading(_ r: Int, from q: Int) {
        guard traits[r].format.canSync(from: traits[q].format) else { return failSync(r) }
        let time = events.now
        // This must precede `keepDataset`, which marks the replica as not empty.
        let freeingTime = timeToFree(r)
        killChild(of: r)
        adoptHistory(r, of: q)
        keepDataset(r, of: q)
        links[r].offset = links[r].copies.datasetOffset
        links[r].offsetTime = time
        links[r].state = .loading
        let end = time + freeingTime + links[r].copies.loadingTime
        guard end > time else { return endLoading(r) }
        countWhileLoading(r, for: q, freeingUntil: time + freeingTime)
        suspendTicks(r, until: end)
        scheduleStep(r, at: end)
        servingChanged(at: time)
        if freeingTime > 0, !nodes[r].rules.answersWhileEmptying {
            freeze(r, for: freeingTime, "is blocked while it frees its old data")
        }
    }

    /// The replica first frees its old data (replicationEmptyDbCallback). This blocks the main thread, so the replica
    /// is unresponsive, unless its version answers -LOADING meanwhile.
    private func timeToFree(_ r: Int) -> Int64 {
        guard !links[r].isEmpty, !nodes[r].conf.replicaLazyFlush, nodes[r].conf.disklessLoad != .swapDatabase else {
            return 0
        }
        return Int64(load(of: r).relativeEmptying * model.environment.process.emptying.quantile(0.5))
    }

    /// Only now does the replica read what the source sent meanwhile, or notice that it is gone. Its link counts as
    /// lost just now, so it may still be promoted.
    func endLoading(_ r: Int) {
        guard processes[r].state == .running, processes[r].stalledUntil <= events.now else {
            return scheduleStep(r, at: events.now + Self.stalledPeerPoll)
        }
        // Either check OOM-kills the replica if it fails. The second may also disconnect it from its source.
        guard !isKilledByLoading(r), survivesLoading(r) else { return }
        connected(r, partial: false)
        rewriteAfterFullSync(r)
        servingChanged(at: events.now)
        if links[r].source < 0 { loseSource(r, at: events.now) }
    }

    // MARK: State after a full resync

    /// Sets up the RDB files left by the first sync, at cluster creation. Under load they are omitted, because no
    /// backlog reaches that far back.
    func keepFirstDataset(_ p: Int, isReplica: Bool) {
        guard !underLoad else { return }
        if isReplica {
            links[p].isEmpty = true
            keepDataset(p, of: p)
        } else if !nodes[p].conf.disklessSync {
            keepFile(p, of: links[p].history, upTo: 0)
        }
    }

    /// readSyncBulkPayload: the dataset is in dump.rdb before it is loaded, whatever `save` says, unless it was loaded
    /// from the socket; and the backlog restarts.
    func keepDataset(_ r: Int, of q: Int) {
        links[r].history.beginBacklog(at: links[r].copies.datasetOffset)
        if !loadsFromSocket(r) { keepFile(r, of: links[q].history, upTo: links[r].copies.datasetOffset) }
        links[r].isEmpty = false
        shareData(of: q, with: r)
        links[r].shard = links[q].shard
    }

    /// useDisklessLoad: it loads the data as they arrive, and needs the source to the end.
    func loadsFromSocket(_ r: Int) -> Bool {
        switch nodes[r].conf.disklessLoad {
        case .disabled: false
        case .onEmptyDatabase: links[r].isEmpty
        case .swapDatabase, .flushBeforeLoad, .flushDatabase: true
        }
    }

    /// Records a new dump.rdb, which a server without persistence may be set to delete (rdb-del-sync-files). The AOF is
    /// ignored here: it is off during a sync, and if it is on, the file is never read.
    private func keepFile(_ p: Int, of history: History, upTo offset: Int64) {
        let isDeleted = nodes[p].conf.deletesSyncFiles && !nodes[p].conf.savePoints
        links[p].history.save(as: isDeleted ? History.noID : history.id, at: offset)
    }
}
