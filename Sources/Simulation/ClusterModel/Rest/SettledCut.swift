import DiscreteEvent
import Randomness
import RedisCluster

/// The bus also sleeps through the middle of a long cut, once each side has settled as in a `Stalemate`.
///
/// The servers then only repeat their connects to the other side. These are left out, and resume some minutes before
/// the cut ends, so that they are in their usual rhythm by then.
extension ClusterSimulation {
    /// The least time that is simulated at each end of a cut, ns. It is longer than TCP's longest pause.
    private static let settlingTime: Int64 = .seconds(300)

    /// After a shorter cut, the phase of the retries is not yet random, which shifts the recovery by about 0.2 s.
    private static let shortestCut: Int64 = .seconds(3600)

    /// Until when the bus may sleep; nil if it may not.
    var endOfSettledCut: Int64? {
        let faults: [Reachability.Fault] = network.reachability.faults
        let margin: Int64 = max(Self.settlingTime, 4 * longestNodeTimeout * 1_000_000)
        guard let cutEnds = faults.map(\.until).min(), cutEnds > now + 2 * margin,
            faults.allSatisfy({ $0.dropsEverything && now > $0.from + margin && $0.until - $0.from > Self.shortestCut }
            ),
            now > sleep.lastChangeOfView + 2 * longestNodeTimeout * 1_000_000,
            isGossipSettled(haveTimersExpired: true), isReplicationSteady
        else { return nil }
        guard cutEnds < Self.never else { return Self.never }
        // Over hours, the servers' retries drift against the end of the cut.
        var random: RandomStream = stream(.warmUp, 2)
        return cutEnds - margin - Int64(random.uniform() * Double(margin / 2))
    }

    /// Whether a server waits for its volume until the cut ends. It takes no part in the gossip, or in the sleep.
    func hangsThroughCut(_ p: Int) -> Bool {
        guard !network.isFaultFree, let cutEnds = network.reachability.faults.map(\.until).min() else { return false }
        return max(processes[p].busyUntil, processes[p].stalledUntil) >= cutEnds
    }

    /// Whether the server at an address can't answer `p` until the cut ends.
    func isOutOfReach(_ p: Int, of address: Address) -> Bool {
        guard !network.isFaultFree, hasLiveServer(at: address) else { return false }
        let q: Int = network.addresses.resident(at: address)
        return network.cutUntil(p, q, at: now) != nil || hangsThroughCut(q)
    }
}
