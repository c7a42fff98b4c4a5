import DiscreteEvent
import Parallelism
import Randomness
import RedisCluster
import Synchronization
import SystemModel

/// The pong ages of long-running idle clusters, from which runs begin.
///
/// A healthy cluster needs about a minute of gossip to reach its steady state, and only the ages of its pongs show
/// that. They don't depend on the fault, the roles or the platform. So one idle cluster is simulated for eight runs,
/// which take its state a few seconds apart, and it serves every model with as many servers and the same ping settings.
///
/// Each state is a pure function of the seed and the run's number. Sharing an instance only saves time.
package final class SharedWarmUps: Sendable {
    /// Everything that the states of one idle cluster depend on.
    struct Key: Hashable {
        let servers: Int
        let engine: Engine
        let nodeTimeout: Int64
        let pingInterval: Int64
        let gossipPercentage: Int
        let hz: Int64
        let seed: UInt64
        /// Distinguishes the idle clusters with the same settings.
        let number: Int
    }

    /// An idle cluster at a whole second of its wall clock.
    struct State: Sendable {
        /// In ms, at observer * servers + subject.
        let pongAges: [Int32]
        let traffic: BusTraffic.AtRest
    }

    private struct Cache {
        var states: [Key: Once<[State]>] = [:]
        /// The keys of `states`, oldest first.
        var keys: [Key] = []
        /// Each idle cluster counts once, even if it has left the cache and was simulated again.
        var eventCounts: [Key: Int] = [:]
    }

    private let cache = Mutex(Cache())

    /// The states of a larger cluster would take too much memory.
    static let maxServers = 400
    private static let statesPerCluster = 8
    /// Consecutive runs use different idle clusters, so that small samples are independent and threads don't wait.
    private static let interleavedClusters = 16
    private static let maxCachedBytes = 128 << 20

    package init() {}

    /// The events of the idle clusters so far.
    package var eventCount: Int { cache.withLock { $0.eventCounts.values.reduce(0, +) } }

    private struct Stopped: Error {}

    /// Nil if `shouldStop` became true.
    func state(ofRun run: Int, _ model: SystemModel, seed: UInt64, shouldStop: @escaping @Sendable () -> Bool) -> State?
    {
        // Runs 0 to 15 take the first state of idle clusters 0 to 15, runs 16 to 31 their second state, and so on. Run
        // 128 begins with cluster 16.
        let turn = run / Self.interleavedClusters
        let conf = model.conf
        let key = Key(
            servers: model.shape.nodes, engine: model.engine, nodeTimeout: conf.nodeTimeout,
            pingInterval: conf.pingInterval, gossipPercentage: conf.gossipPercentage, hz: conf.hz, seed: seed,
            number: turn / Self.statesPerCluster * Self.interleavedClusters + run % Self.interleavedClusters)
        return try? entry(for: key).value { try simulate(key, shouldStop) }[turn % Self.statesPerCluster]
    }

    private func entry(for key: Key) -> Once<[State]> {
        let bytes = Self.statesPerCluster * key.servers * key.servers * MemoryLayout<Int32>.size
        let capacity = min(1024, Self.maxCachedBytes / bytes)
        return cache.withLock { cache in
            if let known = cache.states[key] { return known }
            while cache.keys.count >= capacity { cache.states[cache.keys.removeFirst()] = nil }
            let entry = Once<[State]>()
            cache.states[key] = entry
            cache.keys.append(key)
            return entry
        }
    }

    /// Warms up one idle cluster, and takes its states 2 to 4 s apart.
    private func simulate(_ key: Key, _ shouldStop: @escaping @Sendable () -> Bool) throws -> [State] {
        var random = RandomStream(seed: key.seed, runNumber: UInt64(key.number), purpose: .warmUp, entity: 0)
        let idle = ClusterSimulation(model: key.idleModel, scenario: nil, seed: random.next())
        idle.skipsIdleGossip = false
        idle.shouldStop = shouldStop
        idle.prepare(0)
        var second = idle.clock.second(at: idle.faultTime) + 1
        let states = (0..<Self.statesPerCluster).map { _ in
            idle.runUnlessStopped(until: idle.clock.start(ofSecond: second))
            second += 2 + Int64(random.below(3))
            return State(pongAges: idle.pongAges, traffic: idle.network.traffic.rest)
        }
        if idle.isAbandoned { throw Stopped() }
        cache.withLock { [events = idle.eventsDispatched] in $0.eventCounts[key] = events }
        return states
    }
}

extension SharedWarmUps.Key {
    /// Masters on hosts of their own, with the default latencies, which are negligible beside the ages of pongs.
    fileprivate var idleModel: SystemModel {
        var conf = RedisConf()
        conf.nodeTimeout = nodeTimeout
        conf.pingInterval = pingInterval
        conf.gossipPercentage = gossipPercentage
        conf.hz = hz
        let hosts = ProcessDeployment(
            hosts: (0..<servers).map(String.init), placement: Array(0..<servers), storage: .local)
        return SystemModel(
            name: "", engine: engine, conf: conf, shape: ClusterShape(masters: servers, replicasPerMaster: 0),
            deployment: .processes(hosts), environment: Environment())
    }
}

extension ClusterSimulation {
    /// A ping that is on its way counts as answered.
    fileprivate var pongAges: [Int32] {
        let time = wall(now)
        return (0..<count * count).map { position in
            let (p, q) = position.quotientAndRemainder(dividingBy: count)
            let index = nodes[p].table.index(of: processes[q].nodeID)
            guard p != q, nodes[p].table.peers[Int(index)].pingSent == 0 else { return 0 }
            return Int32(clamping: time - nodes[p].table.pongReceived(index))
        }
    }

    /// Lets the bus of a healthy cluster sleep through the warm-up, with the pong ages of a shared one. Replication,
    /// probes and operators run as usual.
    ///
    /// The servers take the places of the idle cluster's in random order, and keep their own tick phases. Those decide
    /// whether elections collide, so runs that share a warm-up are not slow together.
    func adoptSharedWarmUp() {
        guard canSleep, beginning == nil, count <= SharedWarmUps.maxServers,
            (0..<count).allSatisfy({ processes[$0].state == .running && traits[$0].conf.pings(like: model.conf) }),
            traits.allSatisfy({ $0.engine == model.engine }), isBusAtRest
        else { return }
        guard skipsIdleGossip else { return pretendToSleep() }
        guard let state = warmUps.state(ofRun: outcome.runNumber, model, seed: seed, shouldStop: shouldStop) else {
            isAbandoned = true
            return
        }
        var random = stream(.warmUp, 1)
        let positions = random.shuffled(Array(0..<count))
        let start = clock.start(ofSecond: clock.second(at: 0))
        for p in 0..<count {
            for q in 0..<count where q != p {
                let age = Milliseconds(state.pongAges[positions[p] * count + positions[q]])
                nodes[p].table.record(pongOf: nodes[p].table.index(of: processes[q].nodeID), at: wall(start) - age)
            }
        }
        network.traffic.adopt(state.traffic)
        fallAsleep(asOf: start)
        // Waking at a whole second keeps the ages exact. The fault follows 1 to 2 s later.
        events.schedule(.warmUpEnds, at: clock.start(ofSecond: clock.second(at: faultTime) - 1))
    }
}

extension RedisConf {
    fileprivate func pings(like other: RedisConf) -> Bool {
        nodeTimeout == other.nodeTimeout && pingInterval == other.pingInterval
            && gossipPercentage == other.gossipPercentage
    }
}
