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

    /// Until when a server only waits for peers that it can't reach; nil if that is too soon, or if gossip could teach
    /// it something.
    func endOfWait(of p: Int, among runningCount: Int) -> Int64? {
        let wallTime = wall(now)
        var end = Self.never
        var knownRunning = 1
        for index in 1..<nodes[p].table.peers.count where nodes[p].table.peers[index].inUse {
            let peer = nodes[p].table.peers[index]
            let q = recorder.process(of: peer.id, count: count)
            let exists = q >= 0 && processes[q].nodeID == peer.id
            if exists, processes[q].state == .running {
                knownRunning += 1
                let address = network.addresses[q]
                if nodes[p].isCurrent(about: nodes[q], at: address, now: wallTime, despiteReports: true) { continue }
            } else if !peer.ownsSlots {
                if peer.flags.has(.fail) || exists && peer.flags.has(.pfail) && hasFailedForNow(q, besides: p) {
                    continue
                }
            }
            guard exists, isAwaited(peer, q) else { return nil }
            // Old reports would hasten a failover, unless gossip withdraws them first.
            if peer.ownsSlots, nodes[p].reportCount(PeerIndex(index), wallTime) > 0 { return nil }
            let suspectedAt = (peer.pingSent + nodes[p].conf.nodeTimeout) * 1_000_000 - clock.offset
            end = min(end, suspectedAt - BusSleep.leadTime)
        }
        return knownRunning == runningCount && end > now + BusSleep.shortQuietTime ? end : nil
    }

    /// Whether the node timeout of a peer, which is process `q`, has begun, and nothing will answer at its address.
    /// The peer may run elsewhere: gossip only corrects the address of a suspect.
    private func isAwaited(_ peer: Peer, _ q: Int) -> Bool {
        guard peer.pingSent != 0, !peer.flags.has([.failing, .handshake, .meet, .noAddress]) else { return false }
        if processes[q].state == .loading, peer.address == network.addresses[q] { return true }
        // A silent link is closed and opened again before the node timeout.
        return peer.link != .connected && !hasLiveServer(at: peer.address)
    }

    /// Whether a pod is on its way back, and a server besides `p` has declared it FAIL.
    ///
    /// A server that has started since then missed that broadcast, and can take minutes to collect the reports itself.
    /// If the pod owns no slots, nothing depends on that, so the bus need not stay awake for it.
    private func hasFailedForNow(_ q: Int, besides p: Int) -> Bool {
        guard pods != nil, processes[q].state == .absent, !staysDown(q) else { return false }
        return (0..<count).contains { other in
            guard other != p, processes[other].state == .running else { return false }
            let index = nodes[other].table.index(of: processes[q].nodeID)
            return index != noPeer && nodes[other].table.peers[Int(index)].flags.has(.fail)
        }
    }

    /// Whether a short rest may delay this change of a server's view; see `hasFailedForNow`.
    func mayComeLate(_ observation: Observation, by p: Int) -> Bool {
        let q = recorder.process(of: observation.subject, count: count)
        return takesShortRests && observation.kind == .failed && q >= 0 && hasFailedForNow(q, besides: p)
    }
}
