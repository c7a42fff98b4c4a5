import Randomness

/// How often servers at rest ping each other, found by simulation.
///
/// A server pings a peer whose last pong is half the node timeout old. Once a second it also pings the one of five
/// random peers with the oldest pong (clusterCron). Pings and pongs gossip other nodes' pong times in whole seconds,
/// and a server that learns of a later pong postpones its own ping (clusterProcessGossipSection). So a large cluster
/// needs far fewer pings than one per pair of servers. They come in waves, because all servers that learned of the same
/// pong wait until the same moment. There is no formula for the resulting rate.
struct PingRate: ~Copyable {
    private let nodes: Int
    /// The age of a pong at which the peer is pinged again; in seconds, like all times here.
    private let pongTimeout: Float
    /// The number of gossip entries in a message.
    private let gossipEntries: Int
    /// The time of each peer's latest pong that each server knows of, at index `server * nodes + peer`.
    private let latestPongs: UnsafeMutablePointer<Float>
    /// By server: before this moment no peer is due.
    private var quietUntil: [Float]
    /// The peers that the current server pings in this tick.
    private var duePeers: [Int] = []
    private var random = RandomStream(key: 1)

    /// The time between two ticks, including the half millisecond that a tick takes.
    private static let tick: Float = 0.1005
    /// The warm-up time in seconds; pings are then counted for equally long. Each second costs the square of the server
    /// count, and large clusters need fewer seconds for the same mean.
    private var warmUp: Float { max(nodes > 400 ? 10 : 30, 4 * pongTimeout) }
    /// The cap on `pongTimeout`, in seconds: beyond it most pings are the once-per-second random pings anyway.
    private static let maxPongTimeout: Float = 60

    init(nodes: Int, maxPongAge: Double, gossipEntries: Int) {
        self.nodes = nodes
        self.gossipEntries = gossipEntries
        pongTimeout = min(Float(maxPongAge), Self.maxPongTimeout)
        latestPongs = .allocate(capacity: nodes * nodes)
        quietUntil = [Float](repeating: 0, count: nodes)
        // Start with pongs of random ages, none of which is due yet.
        for pair in 0..<nodes * nodes { latestPongs[pair] = -Float(random.uniform()) * min(pongTimeout, 2.5) }
    }

    deinit { latestPongs.deallocate() }

    /// Pings that a server sends in a second.
    mutating func perSecond() -> Double {
        let warmUpTicks = Int(warmUp / Self.tick)
        var pings = 0
        for tick in 0..<2 * warmUpTicks {
            for server in 0..<nodes {
                // The servers' ticks are spread evenly over a period, and every tenth has the random ping.
                let now = (Float(tick) + (Float(server) + 0.5) / Float(nodes)) * Self.tick
                findDuePeers(server, now, pingsAnyway: (tick + server) % 10 == 0)
                if duePeers.isEmpty { continue }
                ping(server, now)
                if tick >= warmUpTicks { pings += duePeers.count }
            }
        }
        return Double(pings) / Double(nodes) / Double(Float(warmUpTicks) * Self.tick)
    }

    private mutating func findDuePeers(_ server: Int, _ now: Float, pingsAnyway: Bool) {
        duePeers.removeAll(keepingCapacity: true)
        let pongTimes = latestPongs + server * nodes
        if pingsAnyway {
            // Some of the five may be the same, or the server itself.
            for _ in 0..<5 {
                let peer = random.below(nodes)
                if peer == server { continue }
                if duePeers.isEmpty {
                    duePeers.append(peer)
                } else if pongTimes[peer] < pongTimes[duePeers[0]] {
                    duePeers[0] = peer
                }
            }
        }
        guard now > quietUntil[server] else { return }
        let randomPick = duePeers.first
        var oldestPong = now
        for peer in 0..<nodes where peer != server {
            if now - pongTimes[peer] <= pongTimeout {
                oldestPong = min(oldestPong, pongTimes[peer])
            } else if peer != randomPick {
                duePeers.append(peer)
            }
        }
        quietUntil[server] = oldestPong + pongTimeout
    }

    /// All pings of a tick are written before the first pong is read.
    private mutating func ping(_ server: Int, _ now: Float) {
        for peer in duePeers { gossip(from: server, to: peer) }
        for peer in duePeers { gossip(from: peer, to: server) }
        for peer in duePeers { latestPongs[server * nodes + peer] = now }
    }

    private mutating func gossip(from sender: Int, to receiver: Int) {
        let senderPongs = latestPongs + sender * nodes
        let receiverPongs = latestPongs + receiver * nodes
        for _ in 0..<gossipEntries {
            let subject = random.below(nodes)
            let gossipedPong = senderPongs[subject].rounded(.down)
            if gossipedPong > receiverPongs[subject], subject != sender, subject != receiver {
                receiverPongs[subject] = gossipedPong
            }
        }
    }
}
