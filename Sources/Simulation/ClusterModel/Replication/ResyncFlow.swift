import DiscreteEvent
import RedisCluster
import SystemModel

/// The bytes of a server's full resyncs. They flow at a constant rate between events.
struct ResyncFlow: BitwiseCopyable {
    /// As a source: some replica may be receiving or loading its data.
    var isSource = false
    /// As a replica: the resyncs that have failed since it was last in sync, and the reason for the last one.
    var failures: Int32 = 0
    var failure: ResyncFailure?
    /// The bytes of the snapshot that were left at `time`.
    fileprivate var remaining = 0.0
    fileprivate var time: Int64 = 0
    /// The current transfer rate, and the rate without competing transfers, in bytes per second.
    fileprivate var rate = 0.0
    fileprivate var fullRate = 0.0
}

/// Bandwidth, buffers and memory during a full resync. `Capacity` has computed the limits: see `ShardLoad`.
///
/// `r` is a replica, and `q` the source of its data.
extension ClusterSimulation {
    /// The load does not change, so a resync that has failed this often in a row keeps failing.
    private static let failuresInLoop: Int32 = 3

    /// Starts an RDB transfer at the rate that finishes it at `end`. `shareBandwidth` may slow it down later.
    func beginFlow(of bytes: Double, to r: Int, from time: Int64, until end: Int64) {
        guard hasDatasets else { return }
        let snapshotBytes = max(1, bytes)
        let rate = snapshotBytes / Double(max(1, end - time)) * 1e9
        links[r].flow.remaining = snapshotBytes
        links[r].flow.time = time
        links[r].flow.rate = rate
        links[r].flow.fullRate = rate
        links[Int(links[r].source)].flow.isSource = true
    }

    /// Divides each worker's link, in each direction, and the NFS server's link evenly among their transfers.
    func shareBandwidth(at time: Int64) {
        guard hasDatasets else { return }
        // Each transfer is identified by the replica that receives it.
        let transfers = (0..<count).filter { links[$0].state == .transfer && hasSource($0) }
        let active = transfers.filter { isRunningUnblocked($0, at: time) && isReceivingRDB($0, at: time) }
        let betweenHosts = active.filter { !network.areOnOneHost($0, Int(links[$0].source)) }
        let diskWriterCount = active.count { !loadsFromSocket($0) }
        for r in transfers {
            var rate = active.contains(r) ? links[r].flow.fullRate : 0
            let incoming = betweenHosts.count { network.areOnOneHost($0, r) }
            let outgoing = betweenHosts.count { network.areOnOneHost(Int(links[$0].source), Int(links[r].source)) }
            let transfersOnLink = betweenHosts.contains(r) ? max(incoming, outgoing) : 1
            if transfersOnLink > 1 { rate = min(rate, load(of: r).workerBandwidth / Double(transfersOnLink)) }
            if diskWriterCount > 1, !loadsFromSocket(r) {
                rate = min(rate, load(of: r).storageBandwidth / Double(diskWriterCount))
            }
            if rate != links[r].flow.rate { setRate(rate, of: r, at: max(time, links[r].flow.time)) }
        }
    }

    private func isRunningUnblocked(_ p: Int, at time: Int64) -> Bool {
        processes[p].state == .running && processes[p].stalledUntil <= time
    }

    /// Changes the rate of a transfer, and reschedules its end, at most a day ahead.
    private func setRate(_ rate: Double, of r: Int, at time: Int64) {
        let flow = links[r].flow
        let remaining = max(0, flow.remaining - flow.rate * Double(time - flow.time) / 1e9)
        links[r].flow.remaining = remaining
        links[r].flow.time = time
        links[r].flow.rate = rate
        // Cancel the end that was scheduled for the old rate.
        links[r].step &+= 1
        guard rate > 0 else { return }
        let q = Int(links[r].source)
        let end = time + Int64(min(remaining / rate, 86_400) * 1e9)
        scheduleStep(r, at: end)
        if nodes[q].conf.disklessSync { links[q].copies.childEnds = max(links[q].copies.childEnds, end) }
    }

    /// Once a second, a source checks the replicas that it serves.
    func checkResyncs(from q: Int, at time: Int64) {
        var hasResyncingReplica = false
        var isSendingRDB = false
        for r in 0..<count where Int(links[r].source) == q && hasSource(r) {
            guard links[r].state == .transfer || links[r].state == .loading else { continue }
            let isStalled = links[r].state == .transfer && links[r].flow.rate == 0
            if isStalled, time - links[r].flow.time > Int64.seconds(nodes[r].conf.replicationTimeoutSeconds) {
                note(q, at: time, "disconnects a replica that has read nothing for repl-timeout")
                endStream(to: r, at: time)
            } else if survivesLimits(r, from: q, at: time) {
                hasResyncingReplica = true
                if links[r].state == .transfer { isSendingRDB = true }
            }
        }
        links[q].flow.isSource = hasResyncingReplica
        // A child without replicas is killed.
        if !isSendingRDB, nodes[q].conf.disklessSync {
            links[q].copies.childEnds = min(links[q].copies.childEnds, time)
        }
        shareBandwidth(at: time)
    }

    /// The bytes that the source has produced since the fork.
    private func pendingStream(of r: Int, from q: Int, at time: Int64) -> Double {
        Double(max(0, offset(of: q, at: time) - links[r].copies.datasetOffset))
    }

    /// Checks the writes buffered for a replica against the source's memory and client-output-buffer-limit. If either
    /// is exceeded, it aborts the resync and returns false.
    func survivesLimits(_ r: Int, from q: Int, at time: Int64) -> Bool {
        let bufferedBytes = pendingStream(of: r, from: q, at: time)
        let limits = load(of: q).limits
        let memoryHeadroom = links[r].state == .transfer ? limits.masterWithChild : limits.master
        if min(bufferedBytes, limits.outputBuffer) > memoryHeadroom {
            recordFailure(r, .masterMemory)
            events.schedule(.starved(Int16(q), generation: processes[q].generation), at: max(time, events.now))
        } else if bufferedBytes > limits.outputBuffer {
            recordFailure(r, .outputBuffer)
            note(q, at: time, "disconnects a replica during its full resync: client-output-buffer-limit is reached")
        } else {
            return true
        }
        endStream(to: r, at: time)
        return false
    }

    /// Checks whether the writes buffered during the resync fit in the replica's memory. If not, it OOM-kills the
    /// replica and returns false. A replica that its source disconnects first survives.
    func survivesLoading(_ r: Int) -> Bool {
        let q = Int(links[r].source)
        guard q >= 0, hasSource(r), survivesLimits(r, from: q, at: events.now),
            pendingStream(of: r, from: q, at: events.now) > load(of: q).limits.replica
        else { return true }
        recordFailure(r, .replicaMemory)
        killForMemory(r)
        return false
    }

    /// The operator is about to send CLUSTER REPLICATE. Before Valkey 8, that aborts a transfer from the same master.
    func countOperatorRepair(of r: Int) {
        guard hasDatasets, !nodes[r].rules.keepsOwnMaster, hasSource(r),
            isRunningUnblocked(Int(links[r].source), at: now)
        else { return }
        if links[r].state == .saving || (links[r].state == .transfer && links[r].flow.rate > 0) {
            recordFailure(r, .operatorRepair)
        }
    }

    private func recordFailure(_ r: Int, _ failure: ResyncFailure) {
        links[r].flow.failures += 1
        links[r].flow.failure = failure
    }

    /// The reason why some server's resyncs have failed at least this often, with none finishing since.
    func resyncFailure(repeated times: Int32) -> ResyncFailure? {
        let failures = (0..<count).compactMap { links[$0].flow.failures >= times ? links[$0].flow.failure : nil }
        return failures.contains(.masterMemory) ? .masterMemory : failures.first
    }

    /// Whether some replica waits for the data of `q`, and whether a child of `q` is producing them.
    func fullResyncs(from q: Int) -> (isAwaited: Bool, hasChild: Bool) {
        var resyncs = (isAwaited: false, hasChild: false)
        for r in 0..<count where q >= 0 && Int(links[r].source) == q && links[r].state.awaitsDataset {
            resyncs.isAwaited = true
            if links[r].state == .saving || links[r].state == .transfer { resyncs.hasChild = true }
        }
        return resyncs
    }

    /// Some server will never get back in sync.
    package var isInResyncLoop: Bool { (0..<count).contains { links[$0].flow.failures >= Self.failuresInLoop } }

    /// Some server is saving, loading or copying its data, so a cluster that has not settled may still do so.
    package var isMovingData: Bool {
        guard hasDatasets else { return false }
        return awaitsRequestedChild || (0..<count).contains { isLoadingData($0) || processes[$0].shutdownRequested }
    }

    /// Its last full resync has exceeded a buffer or a memory limit, or the operator has restarted it.
    func hasFailedResync(_ p: Int) -> Bool { links[p].flow.failures > 0 }

    /// The server loads its files, or is in a full resync.
    func isLoadingData(_ p: Int) -> Bool {
        processes[p].state == .loading || (processes[p].state == .running && links[p].state.awaitsDataset)
            || (processes[p].isAlive && isLoadingRDB(p))
    }
}
