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
    /// The size of the cluster whose gossip is simulated, and the entries in its messages.
    private let simulatedNodes: Int
    private let simulatedEntries: Int

    /// - Parameters:
    ///   - nodeTimeout: seconds.
    ///   - pingInterval: `cluster-ping-interval`, seconds; 0 is half the node timeout.
    ///   - isRough: the pings of a large cluster are scaled up from those of a smaller one. That gives too many, but
    ///     takes milliseconds instead of seconds.
    package init(
        nodes: Int, nodeTimeout: Double, pingInterval: Double = 0, gossipPercentage: Int = 10, extensionBytes: Int = 0,
        isRough: Bool = false
    ) {
        self.nodes = nodes
        maxPongAge = pingInterval > 0 ? pingInterval : nodeTimeout / 2
        self.extensionBytes = extensionBytes
        gossipEntries = NodeTable.gossipWanted(of: nodes, percentage: gossipPercentage)
        simulatedNodes = isRough ? min(nodes, 32) : nodes
        simulatedEntries = NodeTable.gossipWanted(of: simulatedNodes, percentage: gossipPercentage)
    }

    package var messageBytes: Double {
        Double(ClusterMessage.headerBytes + GossipEntry.bytes * gossipEntries + extensionBytes)
    }

    /// Pings that a node sends per second.
    package var pingsPerSecond: Double {
        guard nodes > 1 else { return 0 }
        return simulatedPingsPerSecond * (Double(nodes - 1) / Double(simulatedNodes - 1))
    }

    private var simulatedPingsPerSecond: Double {
        let key = PingRateKey(nodes: simulatedNodes, maxPongAge: maxPongAge, gossipEntries: simulatedEntries)
        if let cached = Self.cached.withLock({ $0[key] }) { return cached }
        var pings = PingRate(nodes: simulatedNodes, maxPongAge: maxPongAge, gossipEntries: simulatedEntries)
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
