import DiscreteEvent
import RedisCluster

/// In a larger cluster, the bus also sleeps through short pauses.
///
/// Maintenance replaces one pod after another, so something changes every few seconds, and some pod is away most of
/// the time. Gossip costs about the square of the server count, so it would take nearly all the time of such a run.
/// Therefore the bus falls asleep sooner, and it also sleeps while the servers only wait for the node timeout of peers
/// that are away. The timeout runs on, and the bus wakes in time to spread the suspicion.
extension BusSleep {
    /// With fewer servers, gossip is a small part of a command's time.
    static let minServersForShortRests: Int = 13
    /// How long nothing must have changed, ns. Every server has had two ticks by then.
    static let shortQuietTime: Int64 = 250_000_000
    /// How long before a node timeout the bus wakes, ns. By then, the pings are back in their usual rhythm.
    fileprivate static let leadTime: Int64 = 1_500_000_000
}

extension ClusterSimulation {
    /// Whether the bus wakes before an event is handled.
    func wakesBus(_ event: Event) -> Bool {
        // The end of a grace period calls `noteChange` if it kills a server, and a sandbox stops after its server.
        if takesShortRests, case .kubernetes(_, let step, _) = event, step == .graceOver || step == .sandboxStopped {
            return false
        }
        return event.isChange
    }

    /// Until when a server only waits for peers that don't run; nil if that is too soon, or if it does more than wait.
    func endOfWait(of p: Int) -> Int64? {
        var end = Self.never
        for index in 1..<nodes[p].table.peers.count where nodes[p].table.peers[index].inUse {
            let peer = nodes[p].table.peers[index]
            if peer.flags.has(.fail), !peer.ownsSlots { continue }
            let q = recorder.process(of: peer.id, count: count)
            guard q >= 0, processes[q].nodeID == peer.id else { return nil }
            if processes[q].state == .running { continue }
            // Old reports would hasten a failover, unless gossip withdraws them first.
            guard isAwaited(peer, q), !peer.ownsSlots || nodes[p].reportCount(PeerIndex(index), wall(now)) == 0 else {
                return nil
            }
            let suspectedAt = (peer.pingSent + nodes[p].conf.nodeTimeout) * 1_000_000 - clock.offset
            end = min(end, suspectedAt - BusSleep.leadTime)
        }
        return end > now + BusSleep.shortQuietTime ? end : nil
    }

    /// Whether the node timeout of a peer, which is process `q`, has begun, and nothing will answer at its address.
    private func isAwaited(_ peer: Peer, _ q: Int) -> Bool {
        guard peer.pingSent != 0, !peer.flags.has([.failing, .handshake, .meet, .noAddress]) else { return false }
        if processes[q].state == .loading, peer.address == network.addresses[q] { return true }
        // A silent link is closed and opened again before the node timeout.
        return peer.link != .connected && !hasLiveServer(at: peer.address)
    }
}
