import DiscreteEvent
import Quantities
import Randomness
import RedisCluster
import SystemModel

/// Acknowledged writes that one master has lost.
package struct WriteLoss: Sendable, Equatable {
    package enum Reason: String, Sendable {
        /// The replica that took over had not received them.
        case notReplicated
        /// The old master accepted them after the failover, before it learned of it.
        case afterFailover
        /// The master restarted from files that lack them.
        case notOnDisk
    }

    package let reason: Reason
    package let server: Int
    package let writes: Double
}

/// The part of a master's replication stream that exists nowhere else.
struct Losses: BitwiseCopyable {
    /// For a deposed master: the offset that its successor had reached; -1 if it was not deposed.
    fileprivate var successorOffset: Int64 = -1
    /// For a deposed master: the bytes that its successor lacked when it took over.
    fileprivate var lagAtFailover: Int64 = 0
    /// For a master that died: bytes of its stream that its files lack, and the history that they belong to.
    fileprivate var unwritten: Int64 = 0
    fileprivate var history: UInt32 = 0
    /// Its newest file is a snapshot from before the crash.
    fileprivate var hasOnlySnapshot = false
}

/// Lost acknowledged writes: those that a deposed master's successor never received, and those that were not yet on
/// disk when a master died and came back as master.
///
/// A possible loss is recorded when it arises (`supersede`, `leaveUnwritten`), and added to the outcome once it is
/// certain (`countLoss`, `countUnwritten`). `links[p]` is the replication state of server `p`. Its `dataset` identifies
/// the shard whose keys the server holds, by the index of that shard's initial master.
extension ClusterSimulation {
    /// Whether the server is not empty. `holdsShard` tells whether its keys are from before the fault.
    func hasData(_ p: Int) -> Bool { !links[p].isEmpty }

    /// Whether the server has the keys that some shard had before the fault.
    func holdsShard(_ p: Int) -> Bool { links[p].dataset >= 0 }

    /// Drops the server's keys, and with them any replication history that it shares with others.
    func dropData(of p: Int) {
        links[p].isEmpty = true
        links[p].dataset = ReplicaLink.noDataset
        links[p].history.begin(newReplicationID())
    }

    /// Whether the server had a shard's keys when the run began, and no resharding has moved them all away.
    func hadDataset(_ p: Int) -> Bool { links[p].hadDataset }

    /// Records that resharding moves all keys out of the server's shard, so that their absence is not counted as a
    /// loss.
    func retireShard(of p: Int) { links[Int(links[p].dataset)].hadDataset = false }

    /// Whether the replica deleted its keys for a full resync whose RDB it then could not load.
    func wasEmptied(_ r: Int) -> Bool { links[r].wasEmptied }

    /// readSyncBulkPayload with an RDB of an unknown version. The replica tries again, and fails each time.
    func failSync(_ r: Int) {
        note(r, "can't read the RDB of its master's version")
        comebacks[r].fail(.unreadableData)
        if !traits[r].format.keepsKeysIfSyncFails {
            links[r].wasEmptied = links[r].wasEmptied || holdsShard(r)
            dropData(of: r)
        }
        loseSource(r, at: now)
    }

    // MARK: Losses at a failover

    /// From now on the winner's history is the shard's. Any other writes that the deposed master has acknowledged, or
    /// acknowledges before it learns of the failover, are lost when it follows the winner.
    func supersede(_ deposed: Int, for winner: Int) {
        guard deposed >= 0, deposed != winner, underLoad else { return }
        let successorOffset = offset(of: winner, at: events.now)
        links[deposed].losses.successorOffset = successorOffset
        links[deposed].losses.lagAtFailover = offset(of: deposed, at: events.now) - successorOffset
        // WAIT 1 accepts any replica's acknowledgement: writes that another replica had but the winner lacks are still
        // lost. They are a part of the writes that `countLoss` adds, but are known only now.
        let highestReplicaOffset = replicas(of: deposed).map { offset(of: $0, at: events.now) }.max() ?? successorOffset
        outcome.confirmedWritesLost += wholeWrites(in: highestReplicaOffset - successorOffset, of: deposed)
        links[deposed].losses.unwritten = 0
    }

    /// Adds to the outcome the writes that `p` acknowledged as a master and its successor never got.
    func countLoss(of p: Int) {
        guard links[p].losses.successorOffset >= 0 else { return }
        let lostBytes = links[p].offset - links[p].losses.successorOffset
        links[p].losses.successorOffset = -1
        lose(lostBytes, of: p, lostBytes > 2 * links[p].losses.lagAtFailover ? .afterFailover : .notReplicated)
    }

    private func lose(_ bytes: Int64, of p: Int, _ reason: WriteLoss.Reason) {
        let writes: Double = wholeWrites(in: bytes, of: p)
        outcome[.writesLost] += writes
        guard writes > outcome.largestLoss?.writes ?? 0 else { return }
        outcome.largestLoss = WriteLoss(reason: reason, server: p, writes: writes)
    }

    /// Converts bytes of the replication stream to a whole number of writes. It rounds up or down at random, so that
    /// the mean over runs is exact.
    private func wholeWrites(in bytes: Int64, of p: Int) -> Double {
        guard bytes > 0 else { return 0 }
        var rng = stream(.workload, p)
        return (Double(bytes) / load(of: p).bytesPerWrite + rng.uniform()).rounded(.down)
    }

    // MARK: Losses at a crash

    /// Records the part of a dying master's stream that is in no file that survives until its restart.
    ///
    /// - Parameters:
    ///   - workerIsLost: data that the kernel had not flushed is lost too.
    ///   - isCleanShutdown: the server has completed its shutdown saves.
    func leaveUnwritten(_ p: Int, workerIsLost: Bool, isCleanShutdown: Bool, at time: Int64) {
        let isDeposed = links[p].losses.successorOffset >= 0
        guard underLoad, isMasterWithSlots(p), !isDeposed else { return }
        // A second crash before the master accepts writes again loses nothing more.
        let bytes = max(links[p].losses.unwritten, unwrittenBytes(p, workerIsLost, isCleanShutdown, at: time))
        links[p].losses.hasOnlySnapshot = !nodes[p].conf.appendOnly && keepsDatasetInFiles(p)
        // A snapshot can be older than the run, so its gap is not limited to the writes of the run.
        links[p].losses.unwritten = links[p].losses.hasOnlySnapshot ? bytes : min(bytes, bytesWrittenInRun(of: p))
        links[p].losses.history = links[p].history.id
    }

    /// All bytes that clients have written to it during the simulation.
    private func bytesWrittenInRun(of p: Int) -> Int64 { max(0, links[p].offset - ClusterSimulation.initialOffset) }

    private func unwrittenBytes(_ p: Int, _ workerIsLost: Bool, _ isCleanShutdown: Bool, at time: Int64) -> Int64 {
        if storage.lost(of: p).contains(.dataset) { return bytesWrittenInRun(of: p) }
        if isCleanShutdown, nodes[p].conf.appendOnly || nodes[p].conf.savePoints { return 0 }
        guard nodes[p].conf.appendOnly else { return bytesSinceSnapshot(of: p) }
        let persistedUntil = workerIsLost ? storage.lastDurable(p, at: time) : storage.lastWritten(p, at: time)
        return Int64(Double(max(0, time - persistedUntil)) * streamRate(of: p))
    }

    /// The crash falls anywhere between two save points. Without save points, all writes of the run are lost.
    private func bytesSinceSnapshot(of p: Int) -> Int64 {
        let periods = nodes[p].conf.snapshotRules.compactMap { $0.period(writes: writeRate(of: p)) }
        guard let period = periods.min() else { return bytesWrittenInRun(of: p) }
        // The streams below `count` belong to `wholeWrites`.
        var rng = stream(.workload, count + p)
        // A snapshot is as old as its save once it is complete. The next one takes a period and another save.
        let saveSeconds = load(of: p).saveSeconds
        let snapshotAgeSeconds = saveSeconds + rng.uniform() * (period + saveSeconds)
        // With very few writes, the period has no practical bound, so the age is limited.
        let secondsPerDay: Double = 86_400
        return Int64(min(snapshotAgeSeconds, secondsPerDay) * 1e9 * streamRate(of: p))
    }

    /// Counts the writes that a restarted master's files lack as lost. Call it when the master accepts writes again,
    /// because its replicas then roll back to its older data.
    func countUnwritten(_ p: Int) {
        guard links[p].losses.unwritten > 0 else { return }
        lose(links[p].losses.unwritten, of: p, .notOnDisk)
        if links[p].losses.hasOnlySnapshot {
            outcome.missing.insert(.keys)
            note(p, "has only its last snapshot: the keys that were written since then are lost")
        }
        links[p].losses.unwritten = 0
    }

    /// At the end of a run, counts a crashed master's unsaved writes as lost if it is the master again, or if no other
    /// server has them.
    func countUnwrittenAtHorizon(_ p: Int) {
        guard links[p].losses.unwritten > 0 else { return }
        let isMasterAgain = processes[p].isAlive && isMasterWithSlots(p)
        let history = links[p].losses.history
        let hasOtherCopy = (0..<count).contains { r in
            r != p && processes[r].isAlive && links[r].history.shares(history)
        }
        if isMasterAgain || !hasOtherCopy { countUnwritten(p) }
    }

    // MARK: Whole shards

    /// Whether its dataset survives a restart, in an AOF or a snapshot.
    func keepsDatasetInFiles(_ p: Int) -> Bool {
        !storage.lost(of: p).contains(.dataset)
            && (nodes[p].conf.appendOnly || nodes[p].conf.savePoints || links[p].history.hasSavedKeys)
    }

    /// Shards, by master, whose keys no server has at the horizon. A server that is down counts with its files. Keys
    /// moved between shards are not tracked.
    package var emptiedShards: [Int] {
        let movesSlots = scenario?.timeline.contains { if case .moveSlots = $0.action { true } else { false } } ?? false
        guard !movesSlots else { return [] }
        return (0..<shape.masters).filter { shard in
            guard links[shard].hadDataset, let part = model.initialState.part(ofMaster: shard) else { return false }
            // Any other copy is overwritten once its server follows the empty master.
            let master: Int = availability.servers[part]
            if master >= 0, Int(links[master].shard) == shard, !holdsShard(master) { return true }
            let hasCopy = (0..<count).contains { p in
                links[p].dataset == Int16(shard) && (processes[p].isAlive || keepsDatasetInFiles(p))
            }
            return !hasCopy
        }
    }
}
