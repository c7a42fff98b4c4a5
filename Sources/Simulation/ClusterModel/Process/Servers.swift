import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The servers: each one's view of the cluster, process state and random streams.
///
/// Each pointer is an array by process index. Raw memory avoids bounds and uniqueness checks in the hot loop.
struct Servers: ~Copyable {
    let nodes: UnsafeMutablePointer<ClusterNode>
    let processes: UnsafeMutablePointer<RedisProcess>
    let rng: UnsafeMutablePointer<ProcessRNGs>
    /// The durations of each process's next ticks (runs of serverCron), drawn in advance.
    let ticks: TickDurations
    private let count: Int
    /// One block of memory that holds all servers' node tables.
    private let tables: UnsafeMutableRawPointer
    /// Table bytes per server, and how many of them a ping reads.
    private let bytesPerTable: Int
    private let bytesReadByPing: Int

    /// Up to this size everything fits in the CPU cache, and prefetching would cost more than it saves.
    private static let cpuCacheBytes = 6 << 20

    init(model: SystemModel, ticks: consuming TickDurations) {
        count = model.shape.nodes
        nodes = .allocate(capacity: count)
        for p in 0..<count {
            (nodes + p).initialize(to: ClusterNode(conf: model.conf, rules: model.engine.rules))
        }
        // Leave room for new nodes; a table that outgrows it is reallocated.
        let tableCapacity = count + 16
        bytesPerTable = NodeTable.byteCount(tableCapacity)
        bytesReadByPing = NodeTable.pingByteCount(tableCapacity)
        let totalBytes = count * bytesPerTable
        tables = LargePages.allocateIfWorthwhile(totalBytes)
        exceedsCache = totalBytes >= Self.cpuCacheBytes
        var slab = Slab(tables, byteCount: totalBytes)
        for p in 0..<count { nodes[p].table.reserve(tableCapacity, in: &slab) }
        processes = .allocate(capacity: count)
        processes.initialize(repeating: RedisProcess(), count: count)
        rng = .allocate(capacity: count)
        rng.initialize(repeating: ProcessRNGs(), count: count)
        self.ticks = ticks
    }

    /// Whether the tables are too large for the CPU cache.
    let exceedsCache: Bool

    /// Prefetches what the next ping or pong to `p` will read and write.
    func prefetchTable(of p: Int) {
        prefetch(nodes + p, byteCount: MemoryLayout<ClusterNode>.stride)
        prefetch(processes + p, byteCount: MemoryLayout<RedisProcess>.stride)
        prefetch(tables + p * bytesPerTable, byteCount: bytesReadByPing)
    }

    deinit {
        nodes.deinitialize(count: count)
        nodes.deallocate()
        tables.deallocate()
        processes.deallocate()
        rng.deallocate()
    }
}

/// The random streams of one server, one for each purpose.
struct ProcessRNGs {
    var node = NodeRNGs(gossip: RandomStream(key: 0), election: RandomStream(key: 0), table: RandomStream(key: 0))
    var loop = RandomStream(key: 0)
    var replication = RandomStream(key: 0)
    /// Draws the time to load the dataset.
    var dataset = RandomStream(key: 0)
}

/// Pending work: in each process's sockets, and in the event loop that is currently running.
struct ProcessQueues: ~Copyable {
    /// The effects that a node asks its process to carry out.
    var effects = Effects(minimumCapacity: 64)
    /// The messages that the current iteration of the loop will send.
    var outgoing = FlatArray<Outgoing>()
    /// The data in the processes' socket buffers.
    var inboxes = Queues<InboxItem>()
    /// Refused connects that have not been processed yet.
    var refusals = Queues<Refusal>()
    /// The messages that processes will send once storage answers.
    var deferred: [DeferredSend] = []

    mutating func removeAll() {
        effects.removeAll()
        outgoing.removeAll()
        inboxes.removeAll()
        refusals.removeAll()
        deferred.removeAll(keepingCapacity: true)
    }
}

/// A message that a process sends as soon as storage answers it.
struct DeferredSend: BitwiseCopyable {
    var process: Int16
    var at: Int64
    var message: Outgoing
}

/// The environment's durations that every event needs, stored together.
struct Costs {
    /// The CPU time to handle a packet, to start a connect, and to run serverCron.
    let packet: Distribution
    let connect: Distribution
    let tick: Distribution
    /// The delay with which the process wakes up after its timer expires.
    let wakeUp: Distribution
    /// Another host refuses a connect before the next tick, except once in a million times.
    let refusesBeforeNextTick: Bool
    /// The mean time from one tick to the next, ns.
    let meanTickInterval: Int64
    /// A ping is answered long before it could count as lost, except once in a million times.
    let isPrompt: Bool

    /// - Parameter nodeTimeout: ms.
    init(_ environment: Environment, tickPeriod: Int64, nodeTimeout: Int64) {
        packet = environment.process.packetCost
        connect = environment.process.connectCost
        tick = environment.process.tickCost
        wakeUp = environment.process.wakeUp
        refusesBeforeNextTick = environment.network.betweenHosts.quantile(1 - 1e-6) * 2 < Double(tickPeriod)
        let oneWayDelays = [environment.network.withinHost, environment.network.betweenHosts]
        // An upper bound for a ping's round trip, whichever path it takes.
        let roundTripParts = [packet, tick, wakeUp] + oneWayDelays + oneWayDelays
        let slowestPong = roundTripParts.reduce(0) { $0 + $1.quantile(1 - 1e-6) }
        let pongLimitMilliseconds = min(ClusterNode.longestPong, nodeTimeout / 4)
        isPrompt = slowestPong < Double(pongLimitMilliseconds) * 1e6
        meanTickInterval = tickPeriod + (isPrompt ? Int64(tick.mean + wakeUp.mean) : 0)
    }
}

extension ClusterSimulation {
    /// Resets every process for the next run; events of the previous one are ignored.
    func resetProcesses() {
        alarms.unsetAll()
        queues.removeAll()
        for p in 0..<count {
            let generation = processes[p].generation &+ 1
            processes[p] = RedisProcess()
            processes[p].generation = generation
            children[p] = ChildSchedule()
            rng[p] = ProcessRNGs(
                node: NodeRNGs(
                    gossip: stream(.gossip, p), election: stream(.election, p), table: stream(.nodeTable, p)),
                loop: stream(.loop, p), replication: stream(.replication, p), dataset: stream(.workload, count + p))
            servers.ticks.begin(p, stream(.ticks, p))
            var nameRNG = stream(.identity, p)
            let randomName = NodeName(
                high: nameRNG.next(), middle: nameRNG.next(), low: UInt32(truncatingIfNeeded: nameRNG.next()))
            processes[p].nodeID = bus.register(model.initialState.nodeIDs?[p] ?? randomName)
        }
    }

    /// A server that has never run: no node has met it, and it has no address.
    func setUpNeverStarted(_ p: Int) {
        processes[p].isNonMember = true
        network.addresses.vacate(p)
    }

    /// A server that has been running for long, at a random moment of its life.
    func setUpLongRunning(_ p: Int) {
        processes[p].state = .running
        processes[p].timerDue = firstTick(p)
        processes[p].tickAt = processes[p].timerDue
        // replicationCron and the random ping both count from the process's first tick, so their phases are linked. The
        // random ping happens in every tenth clusterCron.
        let ticksUntilPing =
            Int(cronPeriods.cluster) * nodes[p].ticksUntilRandomPing + Int(processes[p].untilClusterCron)
        processes[p].untilReplicationCron = Int32(ticksUntilPing % Int(cronPeriods.replication))
        // A random uptime gives its replication pings a random phase.
        processes[p].secondsRun = Int64(rng[p].loop.below(1000))
    }

    /// The time of the server's first serverCron: random, or in a replay continued from the last recorded clusterCron.
    private func firstTick(_ p: Int) -> Int64 {
        guard let timeSinceClusterCron = beginning?.tickAges[p] else {
            if cronPeriods.cluster > 1 {
                processes[p].untilClusterCron = Int32(rng[p].loop.below(Int(cronPeriods.cluster)))
            }
            return Int64(rng[p].loop.uniform() * Double(cronPeriods.period))
        }
        var tickTime = -timeSinceClusterCron
        var ticksPassed = Int32(0)
        while tickTime < 0 {
            tickTime += costs.tick.sample(&rng[p].loop) + cronPeriods.period + costs.wakeUp.sample(&rng[p].loop)
            ticksPassed += 1
        }
        processes[p].untilClusterCron = (cronPeriods.cluster - ticksPassed % cronPeriods.cluster) % cronPeriods.cluster
        return tickTime
    }
}
