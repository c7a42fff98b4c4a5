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
        /// The master, or the replica that took over, restarted from files that lack them.
        case notOnDisk
    }

    package let reason: Reason
    package let server: Int
    package let writes: Double
}

/// The writes that a server has and lacks. Its position says how much of its shard's stream it has received, counted
/// across restarts.
struct Losses: BitwiseCopyable {
    /// The last writes before a server's position that a restart has taken from its data. A resync copies the gap
    /// with the data, or closes it.
    fileprivate struct Gap: BitwiseCopyable {
        var bytes: Int64 = 0
        /// The server that restarted.
        var origin: Int16 = -1
        /// Its newest file was a snapshot.
        var isSinceSnapshot: Bool = false
    }

    /// The position minus the replication offset, which starts again when a replica restarts.
    var forgottenBytes: Int64 = 0
    fileprivate var gap = Gap()
    /// For a master that died and has not been replaced: the history that the writes in its gap belong to.
    fileprivate var history: UInt32 = History.noID
    /// For a deposed master: the position that its successor had reached; -1 if it was not deposed.
    fileprivate var successorPosition: Int64 = -1
    /// For a deposed master: the bytes that its successor lacked when it took over.
    fileprivate var lagAtFailover: Int64 = 0
}

/// Lost acknowledged writes: those beyond the position of a master's successor, and those in the gap of a server that
/// accepts writes.
///
/// A possible loss is recorded when it arises (`supersede`, `leaveUnwritten`), and added to the outcome once it is
/// certain (`countLoss`, `countUnwritten`). `links[p]` is the replication state of server `p`. Its `dataset` identifies
/// the shard whose keys the server holds, by the index of that shard's initial master.
extension ClusterSimulation {
    /// Whether the server is not empty. `holdsShard` tells whether its keys are from before the fault.
    func hasData(_ p: Int) -> Bool { !links[p].isEmpty }

    /// Whether the server has the keys that some shard had before the fault.
    func holdsShard(_ p: Int) -> Bool { links[p].dataset >= 0 }

    /// The size of its data, relative to its shard's usual size. An emptied shard has at most the later writes.
    func relativeDataSize(of p: Int) -> Double {
        guard let start = links[p].refillsSince else { return 1 }
        return min(1, Double(bytesWritten(to: p, from: start, until: now)) / max(1, load(of: p).snapshotBytes))
    }

    /// Moved slots bring their keys, so the shard has its usual size again.
    func refillShard(of master: Int) {
        for p in [master] + replicas(of: master) { links[p].refillsSince = nil }
    }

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

    /// After a resync, a replica has the keys of its source, and lacks the same writes.
    func shareData(of source: Int, with r: Int) {
        links[r].dataset = links[source].dataset
        links[r].refillsSince = links[source].refillsSince
        links[r].losses.forgottenBytes = links[source].losses.forgottenBytes
        links[r].losses.gap = links[source].losses.gap
        links[r].losses.history = History.noID
    }

    private func position(of p: Int) -> Int64 { offset(of: p, at: events.now) + links[p].losses.forgottenBytes }

    // MARK: Losses at a failover

    /// From now on the winner's history is the shard's. Any other writes that the deposed master has acknowledged, or
    /// acknowledges before it learns of the failover, are lost when it follows the winner.
    func supersede(_ deposed: Int, for winner: Int) {
        guard deposed >= 0, deposed != winner, underLoad else { return }
        let successorPosition = position(of: winner)
        if model.environment.clientsWait {
            // WAIT 1 accepts any replica's acknowledgement, so writes that another replica has but the winner lacks are
            // still lost.
            let highestPosition = replicas(of: deposed).map(position).max() ?? successorPosition
            lose(highestPosition - successorPosition, of: deposed, .notReplicated)
        } else {
            links[deposed].losses.successorPosition = successorPosition
            links[deposed].losses.lagAtFailover = position(of: deposed) - successorPosition
        }
        links[deposed].losses.history = History.noID
    }

    /// Adds to the outcome the writes that `p` acknowledged as a master and its successor never got.
    func countLoss(of p: Int) {
        guard links[p].losses.successorPosition >= 0 else { return }
        let lostBytes = links[p].offset + links[p].losses.forgottenBytes - links[p].losses.successorPosition
        links[p].losses.successorPosition = -1
        lose(lostBytes, of: p, lostBytes > 2 * links[p].losses.lagAtFailover ? .afterFailover : .notReplicated)
    }

    private func lose(_ bytes: Int64, of p: Int, _ reason: WriteLoss.Reason) {
        let writes: Double = wholeWrites(in: bytes, of: p)
        outcome[.writesLost] += writes
        guard writes > outcome.largestLoss?.writes ?? 0 else { return }
        outcome.largestLoss = WriteLoss(reason: reason, server: p, writes: writes)
    }

    /// The writes in a part of the replication stream. The remainder consists of pings.
    private func wholeWrites(in bytes: Int64, of p: Int) -> Double {
        // The mean size of a write is no whole number, so rounding may have taken a byte from each end.
        bytes > 0 ? (Double(bytes + 2) / load(of: p).bytesPerWrite).rounded(.down) : 0
    }

    // MARK: Losses at a crash

    /// Records the part of a dying server's stream that is in no file that survives until its restart.
    ///
    /// - Parameters:
    ///   - workerIsLost: data that the kernel had not flushed is lost too.
    ///   - isCleanShutdown: the server has completed its shutdown saves.
    func leaveUnwritten(_ p: Int, workerIsLost: Bool, isCleanShutdown: Bool, at time: Int64) {
        let isDeposed = links[p].losses.successorPosition >= 0
        guard underLoad, isMasterWithSlots(p) || nodes[p].isReplica else { return }
        // A second crash before the server gets writes again loses nothing more.
        let bytes = max(links[p].losses.gap.bytes, unwrittenBytes(p, workerIsLost, isCleanShutdown, at: time))
        let hasOnlySnapshot: Bool = !nodes[p].conf.appendOnly && keepsDatasetInFiles(p)
        // A snapshot can be older than the run, so its gap is not limited to the writes of the run.
        links[p].losses.gap = Losses.Gap(
            bytes: hasOnlySnapshot ? bytes : min(bytes, bytesWrittenInRun(of: p)), origin: Int16(p),
            isSinceSnapshot: hasOnlySnapshot)
        links[p].losses.history = nodes[p].isMaster && !isDeposed ? links[p].history.id : History.noID
    }

    /// All bytes that clients have written to it during the simulation.
    private func bytesWrittenInRun(of p: Int) -> Int64 { max(0, position(of: p) - ClusterSimulation.initialOffset) }

    private func unwrittenBytes(_ p: Int, _ workerIsLost: Bool, _ isCleanShutdown: Bool, at time: Int64) -> Int64 {
        if storage.lost(of: p).contains(.dataset) { return bytesWrittenInRun(of: p) }
        if isCleanShutdown, nodes[p].conf.appendOnly || nodes[p].conf.savePoints { return 0 }
        guard nodes[p].conf.appendOnly else {
            // A full resync or a clean shutdown may have left a newer file than the save points would.
            return min(bytesSinceSnapshot(of: p), links[p].history.bytesSinceSave(at: links[p].offset) ?? .max)
        }
        let persistedUntil =
            workerIsLost
            ? storage.lastDurable(p, at: time, unsyncedSince: unsyncedSince(p)) : storage.lastWritten(p, at: time)
        return bytesWritten(to: p, from: persistedUntil, until: time)
    }

    /// The crash falls anywhere between two save points. Without save points, all writes of the run are lost.
    private func bytesSinceSnapshot(of p: Int) -> Int64 {
        let periods = nodes[p].conf.snapshotRules.compactMap { $0.period(writes: writeRate(of: p)) }
        guard let period = periods.min() else { return bytesWrittenInRun(of: p) }
        if hasSavedSinceLastWrite(p) { return 0 }
        // With very few writes, the period has no practical bound, so the age is limited.
        let secondsPerDay: Double = 86_400
        if let savedAt = children[p].savedAt {
            return bytesWritten(to: p, from: max(savedAt, now - Int64(secondsPerDay * 1e9)), until: now)
        }
        var rng = stream(.workload, count + p)
        // A snapshot is as old as its save once it is complete. The next one takes a period and another save.
        let saveSeconds = load(of: p).saveSeconds
        let snapshotAgeSeconds = saveSeconds + rng.uniform() * (period + saveSeconds)
        return bytesWritten(to: p, from: now - Int64(min(snapshotAgeSeconds, secondsPerDay) * 1e9), until: now)
    }

    /// Whether it is a replica that has been without its master for so long that a save point has covered everything.
    private func hasSavedSinceLastWrite(_ p: Int) -> Bool {
        guard nodes[p].isReplica, !nodes[p].replication.linkUp else { return false }
        let idleSeconds = Double(clock.second(at: now) - nodes[p].replication.downSince)
        return nodes[p].conf.snapshotRules.contains {
            $0.changes <= 1 && $0.seconds + 2 * load(of: p).saveSeconds < idleSeconds
        }
    }

    /// Counts the writes in a server's gap as lost. Call it when the server begins to accept writes, because all other
    /// copies then roll back to its data.
    func countUnwritten(_ p: Int) {
        let gap: Losses.Gap = links[p].losses.gap
        let isShardsMaster: Bool =
            links[p].losses.history != History.noID || (isMasterWithSlots(p) && links[p].losses.successorPosition < 0)
        guard isShardsMaster, wholeWrites(in: gap.bytes, of: p) > 0 else { return }
        let origin = Int(gap.origin)
        lose(gap.bytes, of: origin, .notOnDisk)
        if gap.isSinceSnapshot {
            outcome.missing.insert(.keys)
            let data: String = origin == p ? "its last snapshot" : "a copy of its old master's last snapshot"
            note(p, "has only \(data): the keys that were written since then are lost")
        }
        for q in 0..<count where links[q].losses.gap.origin == gap.origin { links[q].losses.gap = Losses.Gap() }
    }

    /// At the end of a run, counts a crashed master's unsaved writes as lost if it is the master again, or if no other
    /// server has them.
    func countUnwrittenAtHorizon(_ p: Int) {
        guard links[p].losses.gap.bytes > 0 else { return }
        let isMasterAgain = processes[p].isAlive && isMasterWithSlots(p)
        let history = links[p].losses.history
        let hasOtherCopy = (0..<count).contains { r in
            r != p && processes[r].isAlive && links[r].history.shares(history)
        }
        if isMasterAgain || (history != History.noID && !hasOtherCopy) { countUnwritten(p) }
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
