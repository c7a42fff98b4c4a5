import RedisCluster
import Synchronization

/// The cluster bus between servers at rest.
package struct ClusterBus: Sendable, Equatable {
    package let nodes: Int
    /// How old the last pong of a peer may be before it is pinged, seconds.
    private let maxPongAge: Double
    /// Bytes of the extensions that follow the gossip section of a ping or pong.
    package let extensionBytes: Int
    /// The number of gossip entries in a ping or pong.
    private let gossipEntries: Int

    /// - Parameters:
    ///   - nodeTimeout: seconds.
    ///   - pingInterval: `cluster-ping-interval`, seconds; 0 is half the node timeout.
    package init(
        nodes: Int, nodeTimeout: Double, pingInterval: Double = 0, gossipPercentage: Int = 10, extensionBytes: Int = 0
    ) {
        self.nodes = nodes
        maxPongAge = pingInterval > 0 ? pingInterval : nodeTimeout / 2
        self.extensionBytes = extensionBytes
        gossipEntries = NodeTable.gossipWanted(of: nodes, percentage: gossipPercentage)
    }

    package var messageBytes: Double {
        Double(ClusterMessage.headerBytes + GossipEntry.bytes * gossipEntries + extensionBytes)
    }

    /// Pings that a node sends per second.
    package var pingsPerSecond: Double {
        guard nodes > 1 else { return 0 }
        let key = PingRateKey(nodes: nodes, maxPongAge: maxPongAge, gossipEntries: gossipEntries)
        if let cached = Self.cached.withLock({ $0[key] }) { return cached }
        var pings = PingRate(nodes: nodes, maxPongAge: maxPongAge, gossipEntries: gossipEntries)
        let rate = pings.perSecond()
        Self.cached.withLock { $0[key] = rate }
        return rate
    }

    private struct PingRateKey: Hashable {
        let nodes: Int
        let maxPongAge: Double
        let gossipEntries: Int
    }

    /// A cache: sizing asks for the same cluster's rate many times.
    private static let cached = Mutex<[PingRateKey: Double]>([:])

    /// Bytes per second that a node sends, and receives: its pings and its answers to those of others.
    package var bytesPerSecond: Double { 2 * pingsPerSecond * messageBytes }

    /// Messages that a node sends per second; it reads as many.
    package var packetsPerSecond: Double { 2 * pingsPerSecond }
}
