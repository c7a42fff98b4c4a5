import DiscreteEvent
import Quantities
import Randomness
import RedisCluster
import SystemModel

/// replication.c as far as failover needs it: link state, offsets, partial and full resynchronisation.
///
/// A replica's source is the server that it replicates. In pairs, `r` is the replica and `q` its source.
///
/// `links[p]` is a server's actual replication state, and `nodes[p].replication` is the part that its cluster logic
/// sees. Incrementing `links[p].step` cancels the link's scheduled step. Times are simulated ns.
extension ClusterSimulation {
    /// A replication PING is `*1\r\n$4\r\nPING\r\n`: 14 bytes.
    static let replicationPing: Int64 = 14
    /// The offset of a long-established stream at the start of a run: pings, and no writes.
    static let initialOffset = replicationPing * 200
    /// How often a resync checks whether a frozen or stalled server has resumed.
    static let stalledPeerPoll: Int64 = .milliseconds(10)

    /// Clears all replication links for the next simulation run.
    func resetReplication() {
        for p in 0..<count { links[p] = ReplicaLink() }
        lossyStreams.removeAll(keepingCapacity: true)
        laggingStreams.removeAll(keepingCapacity: true)
        lastHistory = UInt32(count)
        var rng: RandomStream = stream(.workload, 0)
        writePhase = rng.uniform()
    }

    /// A server that has never been in a cluster has a history of its own.
    func beginAlone(_ p: Int) { links[p].history.begin(newReplicationID()) }

    /// Sets up a server as if it had long been in sync with its shard. `master` is nil for a master.
    func beginReplication(_ p: Int, following master: Int?) {
        links[p].offset = ClusterSimulation.initialOffset
        links[p].acknowledgedOffset = links[p].offset
        nodes[p].replication.offset = links[p].offset
        links[p].history.begin(UInt32((master ?? p) + 1))
        links[p].dataset = Int16(master ?? p)
        links[p].shard = Int16(min(master ?? p, shardLoads.count - 1))
        links[p].hadDataset = true
        keepFirstDataset(p, isReplica: master != nil)
        guard let master else { return }
        guard !isRefused(p) else { return beginRefused(p, by: master) }
        links[p].state = .connected
        links[p].source = Int16(master)
        links[p].sourceGeneration = processes[master].generation
        nodes[p].replication.following = network.addresses[master]
        nodes[p].replication.linkUp = true
        nodes[p].replication.lastInteraction = clock.second(at: 0)
        links[p].acknowledgedTo = Int16(master)
        refreshGoodReplicas(master, at: 0)
    }

    // MARK: Once a second

    /// replicationCron: acknowledgements, PINGs, timeouts, reconnects.
    func replicationCron(_ p: Int, at time: Int64) {
        if wantsGoodReplicas(p), nodes[p].isMaster {
            refreshGoodReplicas(p, at: time)
            servingChanged(at: time)
        }
        switch links[p].state {
        case .connected: acknowledge(p, at: time)
        case .connect: if !sleep.isAsleep || network.isFaultFree { connectToSource(p, at: time) }
        case .handshake, .failing, .waiting, .saving, .transfer:
            if isReceivingRDB(p, at: time) { links[p].since = time }
            if time - links[p].since > Int64.seconds(nodes[p].conf.replicationTimeoutSeconds) {
                loseSource(p, at: time)
            }
        case .ended: checkSourceTimeout(p, at: time)
        case .off, .loading: break
        }
        let pingPeriod = nodes[p].conf.replicationPingPeriodSeconds
        if pingPeriod > 0, processes[p].secondsRun % pingPeriod == 0 { pingReplicas(p, times: 1, at: time) }
        if links[p].flow.isSource { checkResyncs(from: p, at: time) }
        serveWaitingReplicas(of: p, at: time)
    }

    /// Sends a master's replication PING to its replicas `times` times, the last one at `time`.
    func pingReplicas(_ p: Int, times: Int64, at time: Int64) {
        guard nodes[p].isMaster, processes[p].writesPausedUntil <= time, hasReplicas(p) else { return }
        advanceOffset(p, by: times * ClusterSimulation.replicationPing, at: time)
        for r in 0..<count where follows(r, p) { receiveStream(r, from: p, at: time) }
    }

    /// Whether bytes of a full resync are arriving; each resets repl-timeout (repl_transfer_lastio).
    func isReceivingRDB(_ p: Int, at time: Int64) -> Bool {
        let source = Int(links[p].source)
        return links[p].state == .transfer && processes[source].state == .running
            && processes[source].generation == links[p].sourceGeneration && processes[source].stalledUntil <= time
            && network.cutUntil(p, source, at: time) == nil
    }

    private func hasReplicas(_ p: Int) -> Bool {
        for r in 0..<count where follows(r, p) { return true }
        return false
    }

    /// A connected replica sends REPLCONF ACK, and checks its source for repl-timeout.
    /// `network.passes` sends data: in a partition, it blocks that direction until TCP retransmits.
    private func acknowledge(_ p: Int, at time: Int64) {
        let source = Int(links[p].source)
        if !hasSource(p) {
            // If the source's host has rebooted, its kernel does not know the connection, and answers with a reset.
            let isReset =
                network.addresses.resident(at: nodes[p].replication.following) == source && processes[source].isAlive
                && network.passes(&links[p].acknowledgementsHeldUntil, from: p, to: source, at: time)
            if isReset { return loseSource(p, at: time) }
        } else if !network.isFaultFree, lossyOffset(of: p) != nil {
            acknowledgeWithLoss(p, at: time)
        } else if processes[source].state == .running, processes[source].stalledUntil <= time {
            // Under load, the master's writes keep the link from timing out.
            if underLoad, !links[p].hasUnread,
                network.passes(&links[p].streamHeldUntil, from: source, to: p, at: time)
            {
                nodes[p].replication.lastInteraction = clock.second(at: time)
            }
            if network.passes(&links[p].acknowledgementsHeldUntil, from: p, to: source, at: time) {
                updateOffset(p, at: time)
                links[p].acknowledgedOffset = links[p].offset
                links[p].acknowledgedAt = time
            } else {
                noteLag(time - links[p].acknowledgedAt)
            }
        }
        checkSourceTimeout(p, at: time)
    }

    private func checkSourceTimeout(_ p: Int, at time: Int64) {
        let silentSeconds = clock.second(at: time) - nodes[p].replication.lastInteraction
        if silentSeconds > nodes[p].conf.replicationTimeoutSeconds { loseSource(p, at: time) }
    }

    /// Data of the master arrives at a replica.
    private func receiveStream(_ r: Int, from p: Int, at time: Int64, depth: Int = 1) {
        if !network.isFaultFree, lossyOffset(of: r) != nil { return }
        guard network.passes(&links[r].streamHeldUntil, from: p, to: r, at: time) else { return }
        let arrived: Int64 = min(links[p].offset, lagLimit(of: r, at: time))
        guard processes[r].state == .running else { return leaveUnread(r, upTo: arrived) }
        links[r].offset = max(links[r].offset, arrived)
        links[r].offsetTime = time
        nodes[r].replication.offset = links[r].offset
        nodes[r].replication.lastInteraction = clock.second(at: time)
        // A replica forwards its source's stream unchanged. The depth limit stops cycles.
        guard depth < 3 else { return }
        for subReplica in 0..<count where subReplica != p && follows(subReplica, r) {
            receiveStream(subReplica, from: r, at: time, depth: depth + 1)
        }
    }

    // MARK: Links

    /// replicationSetMaster: drops the old source, and connects at once or at the next replicationCron.
    func follow(_ p: Int, at time: Int64) {
        updateOffset(p, at: time)
        forgetReplica(p, at: time)
        // Redis records when the link was lost as it frees the master's client. Without that time, the replica's data
        // would seem too old for an election. The node has already cleared `linkUp`, so the link's state decides.
        if links[p].state == .connected || links[p].state == .ended {
            nodes[p].replication.downSince = clock.second(at: time)
        }
        nodes[p].replication.linkUp = false
        // A replica that has begun to load has no old state to continue from (replicationAttachToNewMaster).
        if links[p].state == .loading { links[p].history.begin(newReplicationID()) }
        links[p].state = .connect
        links[p].source = ReplicaLink.noSource
        if !nodes[p].rules.keepsReplicasWhenMoving { dropReplicas(of: p, at: time) }
        if nodes[p].rules.reconnectsAtOnce { connectToSource(p, at: time) }
        servingChanged(at: time)
    }

    /// Makes a replica whose data is of no use to its master report offset 0 on the bus until it is in sync.
    func forgetOffset(_ p: Int, at time: Int64) {
        links[p].offset = 0
        links[p].offsetTime = time
        nodes[p].replication.offset = 0
    }

    /// replicationUnsetMaster: a new history; the old one stays valid up to here, so that siblings resynchronise
    /// partially.
    func stopFollowing(_ p: Int, at time: Int64) {
        updateOffset(p, at: time)
        links[p].state = .off
        links[p].source = ReplicaLink.noSource
        links[p].step &+= 1
        forgetReplica(p, at: time)
        links[p].history.succeed(as: newReplicationID(), at: links[p].offset)
        dropReplicas(of: p, at: time)
    }

    /// Replicas of `p` lose their link and reconnect.
    private func dropReplicas(of p: Int, at time: Int64) {
        for r in 0..<count where Int(links[r].source) == p && links[r].state != .off { endStream(to: r, at: time) }
    }

    /// A process died. Its own links are gone, and its replicas' links break if its kernel could close them.
    func replicationLost(_ p: Int, closesSockets: Bool, at time: Int64) {
        links[p].state = .off
        links[p].source = ReplicaLink.noSource
        links[p].step &+= 1
        if closesSockets {
            forgetReplica(p, at: time)
            dropReplicas(of: p, at: time)
        }
    }

    /// The link broke: cache the master, try again at once, then once a second.
    func loseSource(_ r: Int, at time: Int64) {
        guard processes[r].isAlive else { return }
        updateOffset(r, at: time)
        forgetReplica(r, at: time)
        if nodes[r].replication.linkUp {
            nodes[r].replication.downSince = clock.second(at: time)
            note(r, at: time, "loses its link to the master")
        }
        nodes[r].replication.linkUp = false
        links[r].state = .connect
        links[r].source = ReplicaLink.noSource
        linkChanged(at: time)
        if nodes[r].rules.reconnectsAtOnce { connectToSource(r, at: time) }
    }

    /// connectWithMaster and the handshake up to PSYNC.
    private func connectToSource(_ r: Int, at time: Int64) {
        let address = nodes[r].replication.following
        links[r].step &+= 1
        links[r].streamHeldUntil = 0
        links[r].acknowledgementsHeldUntil = 0
        links[r].hasUnread = false
        guard address != noAddress else { return }
        let q = network.addresses.resident(at: address)
        guard q >= 0, processes[q].isAlive, pods?.isAddressCurrent(of: q, at: time) != false else { return }
        links[r].state = .handshake
        links[r].since = time
        links[r].source = Int16(q)
        links[r].sourceGeneration = processes[q].generation
        // PING, AUTH or not, REPLCONF twice, PSYNC: five round trips through two event loops.
        var handshakeDuration: Int64 = 0
        for _ in 0..<10 { handshakeDuration += network.delay(r, q, &rng[r].replication) }
        switch network.synOutcome(from: r, to: q, isOnBus: false, at: time) {
        case .arrives(let synSentAt): scheduleStep(r, at: synSentAt + handshakeDuration)
        case .unreachable(let end):
            links[r].state = .failing
            scheduleStep(r, at: end)
        case .lost: break
        }
    }

    /// Schedules `replicationStep` for the replica, unless the time is `never`.
    func scheduleStep(_ r: Int, at time: Int64) {
        guard time < ClusterSimulation.never else { return }
        events.schedule(
            .replication(Int16(r), generation: processes[r].generation, step: links[r].step), at: max(time, events.now))
    }

    /// Handles the reply to PSYNC, the exit of the source's child, or the end of a transfer or of loading.
    func replicationStep(_ r: Int, _ step: UInt32) {
        guard links[r].step == step else { return }
        if links[r].state == .loading { return endLoading(r) }
        if links[r].state == .ended {
            // The source has closed the connection. A frozen replica notices that only when it resumes.
            if processes[r].state == .running { endStream(to: r, at: events.now) }
            return
        }
        let q = Int(links[r].source)
        guard links[r].state != .failing, q >= 0, processes[q].isAlive,
            processes[q].generation == links[r].sourceGeneration
        else {
            links[r].state = .connect
            return
        }
        let deliverableAt = network.sendTime(from: q, to: r, at: events.now)
        guard deliverableAt == events.now else {
            scheduleStep(r, at: deliverableAt)
            return
        }
        if processes[q].state == .loading || isRefused(r) {
            // -LOADING and -NOAUTH are errors of the handshake: the next replicationCron tries again.
            links[r].state = .connect
            return
        }
        guard processes[q].state == .running, processes[r].state == .running,
            processes[q].stalledUntil <= events.now, processes[r].stalledUntil <= events.now
        else {
            // The peer's kernel took the connection, but the server does not answer: poll until repl-timeout.
            scheduleStep(r, at: events.now + Self.stalledPeerPoll)
            return
        }
        switch links[r].state {
        case .saving: return noticeChild(r, of: q)
        case .transfer:
            // If a limit is exceeded, `survivesLimits` aborts the resync itself.
            if survivesLimits(r, from: q, at: events.now) { beginLoading(r, from: q) }
            return shareBandwidth(at: events.now)
        default: answerPSYNC(of: r, by: q)
        }
    }

    /// Ends the handshake with a refusal, a partial resync or the start of a full one.
    private func answerPSYNC(of r: Int, by q: Int) {
        // NOMASTERLINK: a replica that is not in sync itself refuses PSYNC.
        if nodes[q].isReplica, !nodes[q].replication.linkUp {
            links[r].state = .connect
            return
        }
        if canContinue(r, from: q) {
            // Its own replicas reconnect and resynchronise partially too.
            if links[r].history.id != links[q].history.id { dropReplicas(of: r, at: events.now) }
            links[r].history.continue(from: links[q].history, at: links[r].offset)
            connected(r, partial: true)
            return
        }
        beginFullSync(r, from: q)
    }

    /// Whether a partial resync is possible: the source knows the replica's history, and its backlog has the offset.
    private func canContinue(_ r: Int, from q: Int) -> Bool {
        let replicaOffset = links[r].offset
        let sourceOffset = offset(of: q, at: events.now)
        return replicaOffset <= sourceOffset + 1
            && sourceOffset - replicaOffset <= nodes[q].conf.replicationBacklogBytes
            && links[r].history.canContinue(from: links[q].history, at: replicaOffset)
    }

    /// Takes the source's replication ID in a full resync. If that changes the ID, the replicas of `r` must reconnect.
    func adoptHistory(_ r: Int, of q: Int) {
        if links[r].history.id != links[q].history.id { dropReplicas(of: r, at: events.now) }
        links[r].history.adopt(links[q].history)
    }

    /// Completes a resync. The source is -1 if it disappeared while the replica was loading.
    func connected(_ r: Int, partial: Bool) {
        let source = links[r].source
        links[r].state = .connected
        updateOffset(r, at: events.now)
        if partial { links[r].partialSyncs += 1 } else { links[r].fullSyncs += 1 }
        links[r].connectedAt = events.now
        if source >= 0 {
            if !processes[r].shutdownRequested { comebacks[r].succeed() }
            if partial { shareData(of: Int(source), with: r) }
            links[r].flow.failures = 0
            links[Int(source)].flow.failures = 0
        }
        // Only the end of a diskless transfer is acknowledged at once (readSyncBulkPayload); otherwise replicationCron
        // sends the ACK.
        links[r].acknowledgedOffset = !partial && model.conf.disklessSync ? links[r].offset : -1
        links[r].acknowledgedAt = events.now
        links[r].acknowledgedTo = source
        nodes[r].replication.linkUp = true
        nodes[r].replication.downSince = 0
        nodes[r].replication.lastInteraction = clock.second(at: events.now)
        if !network.isFaultFree { beginLossyStream(to: r) }
        note(r, partial ? "in sync (partial)" : "in sync (full)")
        if source >= 0, wantsGoodReplicas(Int(source)) {
            refreshGoodReplicas(Int(source), at: events.now)
            servingChanged(at: events.now)
        }
        linkChanged(at: events.now)
        let isAfterFault = faultTime > 0 && events.now >= faultTime
        if isAfterFault, links[r].flow.failures == 0, faults.isReturning(r) {
            outcome[.resynchronised] = events.now - faultTime
        }
    }
}
