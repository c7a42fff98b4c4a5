import Quantities
import RedisCluster
import SystemModel

/// Which slots have a master that accepts writes, and a server that answers reads, over time.
///
/// Slots are tracked by part: a range of slots with one owner. After each change, `servingChanged` scans all servers
/// with `beginScan`, `find`, `findReplica` and `endScan`.
struct Availability {
    /// By slot range: the time in which no master accepts its writes.
    private(set) var parts: [Downtime] = []
    /// The process that accepts each part's writes; -1 if none does.
    private(set) var servers: [Int] = []
    /// The current or last server of each part; -1 if it never had one.
    private(set) var holders: [Int] = []
    /// The time in which at least one part accepts no writes.
    private(set) var any = Downtime()
    /// The time in which at least one part can't be read from its master.
    private(set) var reads = Downtime()
    /// The time in which at least one part can't be read from its master or any replica.
    private(set) var readsWithReplicas = Downtime()
    /// Processes that accept writes: their offsets grow under load.
    private var isAcceptingWrites: [Bool] = []
    /// By part, during a scan: which process accepts writes, and which kind of server answers reads.
    private var scan: [(writer: Int, readers: Readers)] = []
    /// For each part created by a split, in order: the part it came from, and when.
    private(set) var cuts: [(part: Int, time: Int64)] = []
    var shardHistory = ShardHistory()
    /// Never read. It makes the compiler pass this struct by address instead of copying it for each call.
    private let passedByAddress = PassedByAddress()

    private enum Readers: UInt8 { case none, replicas, master }

    mutating func reset(parts count: Int) {
        parts = Array(repeating: Downtime(), count: count)
        servers = Array(repeating: -1, count: count)
        holders = servers
        scan = Array(repeating: (writer: noProcess, readers: .none), count: count)
        any = Downtime()
        reads = Downtime()
        readsWithReplicas = Downtime()
        cuts.removeAll(keepingCapacity: true)
        shardHistory.reset(parts: count)
        for p in isAcceptingWrites.indices { isAcceptingWrites[p] = false }
    }

    func acceptsWrites(_ server: Int) -> Bool { server < isAcceptingWrites.count && isAcceptingWrites[server] }

    /// Records whether a process accepts writes, so that its replication offset grows.
    mutating func setGrows(_ p: Int, _ isWritable: Bool) {
        while isAcceptingWrites.count <= p { isAcceptingWrites.append(false) }
        isAcceptingWrites[p] = isWritable
    }

    /// Discards everything before the fault.
    mutating func begin(at time: Int64) {
        any.begin(at: time)
        reads.begin(at: time)
        readsWithReplicas.begin(at: time)
        for part in parts.indices { parts[part].begin(at: time) }
    }

    var unservedParts: [Int] { parts.indices.filter { parts[$0].isDown } }

    /// Adds a part split off another; it inherits that part's history.
    mutating func cut(_ part: Int, at time: Int64) {
        cuts.append((part, time))
        parts.append(parts[part])
        servers.append(servers[part])
        holders.append(holders[part])
        scan.append((writer: noProcess, readers: .none))
        shardHistory.cut(part)
    }

    // MARK: Scanning all servers

    mutating func beginScan() { for part in scan.indices { scan[part] = (writer: noProcess, readers: .none) } }

    /// Records in the scan that a master owns a part in its node table, and answers its reads.
    mutating func find(master p: Int, of part: Int, acceptsWrites: Bool) {
        if acceptsWrites { scan[part].writer = p }
        scan[part].readers = .master
    }

    func lacksReader(_ part: Int) -> Bool { scan[part].readers == .none }

    /// Records in the scan that a replica answers the reads of a part.
    mutating func findReplica(of part: Int) { scan[part].readers = .replicas }

    /// The process that accepts a part's writes, according to the scan.
    func writer(of part: Int) -> Int { scan[part].writer }

    mutating func endScan(at time: Int64) {
        var isAnyDown = false
        var lacksReadableMaster = false
        var lacksReadableServer = false
        for part in scan.indices {
            let (writer, readers) = scan[part]
            servers[part] = writer
            if writer >= 0 {
                holders[part] = writer
                shardHistory.setMaster(ofPart: part, to: writer)
            }
            parts[part].note(isDown: writer < 0, at: time)
            isAnyDown = isAnyDown || writer < 0
            lacksReadableMaster = lacksReadableMaster || readers != .master
            lacksReadableServer = lacksReadableServer || readers == .none
        }
        any.note(isDown: isAnyDown, at: time)
        reads.note(isDown: lacksReadableMaster, at: time)
        readsWithReplicas.note(isDown: lacksReadableServer, at: time)
    }
}

extension ClusterSimulation {
    /// Re-evaluates which servers serve which slots. Downtime begins and ends only here, so call it whenever a state or
    /// role changes, a process starts or stops, or a pause or stall ends.
    ///
    /// It also starts and stops the growth of masters' offsets, and counts the writes that a restarted master has lost.
    func servingChanged(at time: Int64) {
        let hasOpenSlots: Bool = !faults.openSlots.isEmpty
        if hasOpenSlots { updateOpenSlots() }
        availability.beginScan()
        for p in 0..<count {
            let isWritable = acceptsWrites(p, at: time)
            if isWritable != availability.acceptsWrites(p) {
                // The offset so far must be stored while the old value of `availability.acceptsWrites` still applies.
                updateOffset(p, at: time)
                availability.setGrows(p, isWritable)
                if isWritable {
                    countUnwritten(p)
                    comebacks[p].succeed()
                }
            }
            guard nodes[p].isMaster, answersReads(p, at: time), isWithMajority(p, at: time) else { continue }
            for part in bus.slots.span(of: nodes[p].table.peers[0].slots)
            where nodes[p].owners[part] == ClusterNode.myself && !(hasOpenSlots && hasUnreachableKeys(part)) {
                availability.find(master: p, of: part, acceptsWrites: isWritable)
            }
        }
        findReadableReplicas(at: time)
        if recorder.keepsServing {
            for part in availability.parts.indices where availability.servers[part] != availability.writer(of: part) {
                recorder.keepServing(part: part, by: availability.writer(of: part), at: time - faultTime)
            }
        }
        availability.endScan(at: time)
        countShards(at: time)
        updateDelay(at: time)
    }

    /// Adds the replicas to the scan, for the parts without a master that answers reads.
    private func findReadableReplicas(at time: Int64) {
        guard availability.parts.indices.contains(where: { availability.lacksReader($0) }) else { return }
        for r in 0..<count where answersReads(r, at: time) && !nodes[r].isMaster {
            let master = nodes[r].master
            guard master != noPeer, isWithMajority(r, at: time) else { continue }
            for part in bus.slots.span(of: nodes[r].table.peers[Int(master)].slots)
            where availability.lacksReader(part) && nodes[r].owners[part] == master {
                availability.findReplica(of: part)
            }
        }
    }

    /// Whether `p` can reach more than half of the nodes, counting itself and dead ones. A master in a minority keeps
    /// serving for a node timeout, but most clients can't reach it, and the writes that it acknowledges are lost once
    /// it is replaced. If a host is partitioned, clients are assumed to be on the other side, however many nodes it
    /// has.
    func isOnClientsSide(_ p: Int, at time: Int64) -> Bool {
        guard network.reachability.hasPartition(at: time) else { return true }
        if let isCutOff = network.isHostCutOff(p, at: time) { return !isCutOff }
        var reachableCount = 0
        for q in 0..<count where q == p || !network.reachability.arePartitioned(p, q, at: time) { reachableCount += 1 }
        // In an even split the first node's side counts, so that one side always has clients.
        if reachableCount * 2 == count { return p == 0 || !network.reachability.arePartitioned(p, 0, at: time) }
        return reachableCount * 2 > count
    }

    /// Like `isOnClientsSide`, but false while a grey fault makes the clients of `p` wait longer than their timeout.
    func isWithMajority(_ p: Int, at time: Int64) -> Bool {
        network.isFaultFree || (!network.reachability.stallsClients(of: p) && isOnClientsSide(p, at: time))
    }

    /// Whether the server gets and accepts writes at `time`. `availability.acceptsWrites` has the last scan's answer.
    private func acceptsWrites(_ p: Int, at time: Int64) -> Bool {
        wouldAcceptWrites(p, at: time) && (network.isFaultFree || !network.reachability.keepsWriters(from: p, at: time))
    }

    /// Whether the server accepts a write that reaches it.
    func wouldAcceptWrites(_ p: Int, at time: Int64) -> Bool {
        guard processes[p].state == .running, nodes[p].isMaster, nodes[p].stateIsOk else { return false }
        let isBlocked = processes[p].writesPausedUntil > time || processes[p].stalledUntil > time
        guard !isBlocked, !faults.hasFullDisk(p, at: time) else { return false }
        return hasGoodReplicas(p) && !traits[p].refusesWrites && !isStuckImporting(p)
    }

    /// Clients can read from a master, or from a replica after READONLY (getNodeByQuery). processCommand has the rules
    /// for a server that is loading or has no link to its master.
    func answersReads(_ p: Int, at time: Int64) -> Bool {
        guard processes[p].state == .running, nodes[p].stateIsOk || nodes[p].conf.allowReadsWhenDown,
            processes[p].stalledUntil <= time, !isLoadingDuringSync(p),
            nodes[p].conf.allowReadsWhenDown || !isStuckImporting(p)
        else { return false }
        if processes[p].isSavingBeforeExit, processes[p].writesPausedUntil > time { return false }
        return nodes[p].isMaster || nodes[p].replication.linkUp || nodes[p].conf.servesStaleData
    }

    /// Call when a replication link goes up or down. That affects reads only with `replica-serve-stale-data no`.
    func linkChanged(at time: Int64) { if !model.conf.servesStaleData { servingChanged(at: time) } }

    /// Computes the downtime totals at the horizon.
    func tallyService(at horizon: Int64) {
        for part in availability.parts.indices {
            outcome.worstSlotUnserved = max(outcome.worstSlotUnserved, availability.parts[part].total(at: horizon))
        }
        // Servers can be ahead of each other by the duration of a save, so one slot's downtime may exceed the "any
        // slot" total.
        outcome.anySlotUnserved = max(availability.any.total(at: horizon), outcome.worstSlotUnserved)
        outcome.unservedAtHorizon = availability.any.isDown
        outcome[.readOutage] = Double(availability.reads.total(at: horizon))
        outcome[.readOutageWithReplicas] = Double(availability.readsWithReplicas.total(at: horizon))
    }
}
