import DiscreteEvent
import Parallelism
import Randomness
import RedisCluster
import Synchronization
import SystemModel

/// A cache of warmed-up gossip states, which saves each run from simulating its own warm-up. A state consists of the
/// pong ages: the time since each server last got a pong from each other one.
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
    /// Consecutive runs use up to this many idle clusters in turn, so that small samples vary and threads seldom wait.
    private static let interleavedClusters = 16
    /// Each run maps its servers to those of a state at random, so a larger cluster reuses its states once they have
    /// this many servers in all.
    private static let sampledServers: Int = 512
    private static let maxCachedBytes = 128 << 20

    package init() {}

    /// The events of the idle clusters so far.
    package var eventCount: Int { cache.withLock { $0.eventCounts.values.reduce(0, +) } }

    private struct Stopped: Error {}

    /// The state from which a run starts, simulating its idle cluster if necessary; nil if `shouldStop` became true.
    func state(ofRun run: Int, _ model: SystemModel, seed: UInt64, shouldStop: @escaping @Sendable () -> Bool) -> State?
    {
        // Runs 0 to 15 take the first state of idle clusters 0 to 15, runs 16 to 31 their second state, and so on. Run
        // 128 begins with cluster 16.
        let round = run / Self.interleavedClusters
        let (clusterGroup, stateIndex) = round.quotientAndRemainder(dividingBy: Self.statesPerCluster)
        var clusterNumber: Int = clusterGroup * Self.interleavedClusters + run % Self.interleavedClusters
        if model.shape.nodes >= BusSleep.minServersForShortRests {
            clusterNumber %= max(2, Self.sampledServers / model.shape.nodes)
        }
        let conf = model.conf
        let key = Key(
            servers: model.shape.nodes, engine: model.engine, nodeTimeout: conf.nodeTimeout,
            pingInterval: conf.pingInterval, gossipPercentage: conf.gossipPercentage, hz: conf.hz, seed: seed,
            number: clusterNumber)
        let states = try? entry(for: key).value { try simulate(key, shouldStop) }
        return states?[stateIndex]
    }

    /// Finds or creates the cache entry, evicting the oldest if the cache is full.
    private func entry(for key: Key) -> Once<[State]> {
        let bytesPerEntry = Self.statesPerCluster * key.servers * key.servers * MemoryLayout<Int32>.size
        let capacity = min(1024, Self.maxCachedBytes / bytesPerEntry)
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
        let idleCluster = ClusterSimulation(model: key.idleModel, scenario: nil, seed: random.next())
        idleCluster.skipsIdleGossip = false
        idleCluster.shouldStop = shouldStop
        idleCluster.prepare(0)
        var sampleSecond = idleCluster.clock.second(at: idleCluster.faultTime) + 1
        let states = (0..<Self.statesPerCluster).map { _ in
            idleCluster.runUnlessStopped(until: idleCluster.clock.start(ofSecond: sampleSecond))
            sampleSecond += 2 + Int64(random.below(3))
            return State(pongAges: idleCluster.pongAges, traffic: idleCluster.network.traffic.rest)
        }
        if idleCluster.isAbandoned { throw Stopped() }
        cache.withLock { [events = idleCluster.eventsDispatched] in $0.eventCounts[key] = events }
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
    /// The current pong ages, laid out as in `State.pongAges`. A ping in flight counts as just answered.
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
    /// The servers are mapped to those of the idle cluster at random, and keep their own serverCron phases. The phases
    /// decide whether elections collide, so runs that share a warm-up do not have correlated failover times.
    func adoptSharedWarmUp() {
        let isReplay = beginning != nil
        guard canSleep, !isReplay, count <= SharedWarmUps.maxServers else { return }
        let matchesIdleCluster = (0..<count).allSatisfy { p in
            processes[p].state == .running && traits[p].conf.pings(like: model.conf) && traits[p].engine == model.engine
        }
        guard matchesIdleCluster, endOfRest == Self.never else { return }
        guard skipsIdleGossip else { return pretendToSleep() }
        guard let state = warmUps.state(ofRun: outcome.runNumber, model, seed: seed, shouldStop: shouldStop) else {
            isAbandoned = true
            return
        }
        var random = stream(.warmUp, 1)
        let idleIndices = random.shuffled(Array(0..<count))
        let start = clock.start(ofSecond: clock.second(at: 0))
        for p in 0..<count {
            for q in 0..<count where q != p {
                let age = Milliseconds(state.pongAges[idleIndices[p] * count + idleIndices[q]])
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
