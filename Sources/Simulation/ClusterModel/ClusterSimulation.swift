import DiscreteEvent
import Randomness
import RedisCluster
package import SystemModel

/// Stands in for a process index if there is none, as in a trace line about the whole cluster.
let noProcess: Int = -1

/// Simulates a cluster, one run at a time.
///
/// It owns the clock, dispatches events and passes them between components, which are the folders beside this file.
/// Each component's state is a value here that only that component writes; the others read or query it.
///
/// Each thread has one instance and uses it for many runs. Its storage is reused, so a run in steady state allocates
/// nothing. A run depends only on the model, the scenario and the seed.
///
/// Throughout this module, times are simulated ns, and `p`, `q` and `r` are indices of processes (servers). A tick is
/// one run of a server's serverCron. A process's generation changes when it stops or starts, which cancels the events
/// that were scheduled for it.
///
/// Servers are brought up to date lazily. Code that changes one from outside its event loop must first call
/// `noteChange(at:)`, which wakes a sleeping bus, and `passQuietTicks`; `act` does both. After a change that can affect
/// reads or writes, it must call `servingChanged`, or the downtime is wrong.
package final class ClusterSimulation {
    package let model: SystemModel
    package let scenario: Scenario?
    /// The scenario's first step creates the cluster.
    let beginsWithCreation: Bool
    package let seed: UInt64
    let shape: ClusterShape
    /// The number of processes.
    let count: Int
    /// Each process's version and settings, at the start of a run and now.
    let initialTraits: [ServerTraits]
    var traits: [ServerTraits]
    /// The longest node timeout of any server, ms.
    let longestNodeTimeout: Int64
    /// The number of initial slot ranges (parts), each with its own owner; resharding may split them further.
    let partCount: Int
    /// The initial master of each part.
    let firstMasters: [Int]
    /// Whether clients write, so that offsets grow and AOFs are written.
    let underLoad: Bool
    /// The writes per second of an average shard. Reading them from the model would copy its environment.
    let averageWrites: Double
    /// By shard: its sizes, and the bytes per ns by which its clients extend its stream.
    let shardLoads: [ShardLoad]
    let streamRates: [Double]
    /// The fraction of the interval between two writes that has passed when the run begins.
    var writePhase: Double = 0
    /// Whether the shards have data to save, load and copy.
    let hasDatasets: Bool
    /// The recorded state from which a replay starts. If nil, a run starts at a random moment of a healthy cluster.
    package var beginning: ReplayStart?
    /// A worker upgrade continues as soon as the cluster has settled. The downtime is the same, but the run is shorter.
    package var skipsIdleUpgradeTime = false

    // Time
    var events: EventList<Event>
    var clock = WallClock()
    /// Simulated instants of the fault's first step, and of this run's end.
    var faultTime: Int64 = 0
    package internal(set) var horizon: Int64 = 0
    var eventCount = 0

    // Process: the servers and their event loops
    let servers: Servers
    /// The messages between servers, and the names they refer to.
    var bus: ClusterBus
    var queues = ProcessQueues()
    /// When each process's serverCron may have something to do.
    var alarms: Alarms
    let cronPeriods: CronPeriods
    let costs: Costs
    /// Whether ticks with no work are passed in batches. Simulating each one is slower and has the same outcome.
    /// Batching requires that every tick runs clusterCron.
    package var batchesQuietTicks: Bool

    // Rest: shortcuts for the time in which gossip changes nothing
    var sleep = BusSleep()
    /// Scratch storage for `unparkServers` and `noteOffsets`, kept here to avoid allocations.
    var lastRounds: [(time: Int64, process: Int)] = []
    var offsetsAtWaking: [Int64] = []
    let warmUps: SharedWarmUps
    /// If false, the bus never sleeps and each run has its own warm-up. That is slower, and a test shows that the
    /// outcomes have the same distribution.
    package var skipsIdleGossip = true
    /// Whether the bus also sleeps through short pauses; see `ShortRests.swift`.
    var takesShortRests: Bool

    // Network, Storage, Faults, Pods
    var network: Network
    var storage: Storage
    var faults: Faults
    let pods: PodWorld?
    /// By process.
    var children: [ChildSchedule]

    // Replication
    /// Each process's replication link to its master.
    let links: UnsafeMutablePointer<ReplicaLink>
    /// The last replication history ID (the model's replid) assigned. The initial histories are numbered from 1.
    var lastHistory: UInt32 = 0
    /// By replica: its connection, while a network fault drops some of its packets.
    var lossyStreams: [Int: LossyStream] = [:]
    var laggingStreams: [LaggingStream] = []

    // Trace
    var availability = Availability()
    var delays = DelayLedger()
    /// By process.
    var comebacks: [Comeback]
    package var recorder = Recorder()
    package internal(set) var watch = Watch()
    var outcome = Outcome(runNumber: 0)

    /// Asked now and then during a run, because one run of a large cluster takes minutes.
    package var shouldStop: @Sendable () -> Bool = { false }
    /// `shouldStop` has ended a run early. Its outcome, and that of any later run, is meaningless.
    package internal(set) var isAbandoned: Bool = false
    /// The value of `eventCount` at which `shouldStop` is asked again.
    var nextStopCheck: Int = 0

    /// - Parameter warmUps: pass the same to simulations of similar clusters, to save time.
    package init(model: SystemModel, scenario: Scenario?, seed: UInt64, warmUps: SharedWarmUps = SharedWarmUps()) {
        self.warmUps = warmUps
        self.model = model
        self.scenario = scenario
        beginsWithCreation = scenario?.timeline.first?.action == .create
        self.seed = seed
        shape = model.shape
        count = model.shape.nodes
        initialTraits = (0..<count).map { ServerTraits(of: $0, in: model) }
        traits = initialTraits
        takesShortRests = count >= BusSleep.minServersForShortRests
        longestNodeTimeout = model.longestNodeTimeout
        averageWrites = model.environment.load
        underLoad = model.environment.load > 0
        shardLoads = (0..<max(1, shape.masters)).map(model.load(ofShard:))
        streamRates = shardLoads.map { $0.streamRate(averageWrites: model.environment.load) }
        hasDatasets = shardLoads.contains { $0.snapshotBytes > 0 }
        events = EventList(minimumCapacity: 1024)
        cronPeriods = CronPeriods(hz: model.conf.hz)
        costs = Costs(model.environment, tickPeriod: cronPeriods.period, nodeTimeout: model.conf.nodeTimeout)
        batchesQuietTicks = cronPeriods.cluster == 1
        servers = Servers(
            model: model,
            ticks: TickDurations(
                processes: count, cost: costs.tick, wakeUp: costs.wakeUp, period: cronPeriods.period))
        let layout = model.initialState.layout(model.shape)
        partCount = layout.parts.count
        firstMasters = model.initialState.masters(model.shape)
        bus = ClusterBus(layout: layout, nodes: count) { LargePages.allocateIfWorthwhile($0) }
        alarms = Alarms(count: count)
        network = Network(model: model)
        storage = Storage(model: model, scenario: scenario)
        faults = Faults(processes: count)
        comebacks = Array(repeating: Comeback(), count: count)
        children = Array(repeating: ChildSchedule(), count: count)
        pods = PodWorld(model: model)
        links = .allocate(capacity: count)
        links.initialize(repeating: ReplicaLink(), count: count)
    }

    deinit { links.deallocate() }

    /// Each server's view of the cluster, process state and random streams.
    var nodes: UnsafeMutablePointer<ClusterNode> { @inline(__always) get { servers.nodes } }
    var processes: UnsafeMutablePointer<RedisProcess> { @inline(__always) get { servers.processes } }
    var rng: UnsafeMutablePointer<ProcessRNGs> { @inline(__always) get { servers.rng } }

    /// A server's entry for itself in its node table: the `myself` line of CLUSTER NODES.
    @inline(__always)
    func ownEntry(of p: Int) -> Peer { nodes[p].table.peers[0] }

    /// Whether a server is a master with slots in its own view. It need not be running.
    @inline(__always)
    func isMasterWithSlots(_ p: Int) -> Bool { nodes[p].isMaster && ownEntry(of: p).ownsSlots }

    // MARK: Time

    package var now: Int64 { events.now }

    /// The wall-clock time that Redis sees, in ms.
    @inline(__always)
    func wall(_ time: Int64) -> Milliseconds { clock.milliseconds(at: time) }

    /// This run's independent random stream for one purpose and one entity, such as a process.
    func stream(_ purpose: StreamPurpose, _ entity: Int) -> RandomStream {
        RandomStream(seed: seed, runNumber: UInt64(outcome.runNumber), purpose: purpose, entity: UInt64(entity))
    }

    // MARK: A run

    /// Simulates one run to the scenario's horizon.
    package func replicate(_ index: Int) -> Outcome {
        prepare(index)
        runToHorizon()
        if !isAbandoned { finish(at: horizon) }
        return outcome
    }

    /// Runs to the horizon. A rolling restart may move the horizon earlier, so it is simulated one poll at a time.
    func runToHorizon() {
        let hasRollingRestart = scenario?.timeline.contains {
            if case .restartServers = $0.action { true } else { false }
        }
        var time = max(events.now, faultTime)
        while hasRollingRestart == true, time + ServerRestarts.pollInterval < horizon {
            time += ServerRestarts.pollInterval
            runUnlessStopped(until: time)
        }
        runUnlessStopped(until: horizon)
    }

    /// Runs all events and ticks up to and including `horizon`. At equal times, events come before ticks.
    package func run(until horizon: Int64) { _ = run(until: horizon, steps: .max) }

    /// Like `run(until:)`, but abandons the run if `shouldStop` becomes true.
    func runUnlessStopped(until horizon: Int64) {
        var hasReachedHorizon = false
        while !hasReachedHorizon, !isAbandoned {
            hasReachedHorizon = run(until: horizon, steps: stepsBetweenStopChecks)
            guard eventCount >= nextStopCheck else { continue }
            nextStopCheck = eventCount + stepsBetweenStopChecks
            isAbandoned = shouldStop()
        }
    }

    /// The number of events and ticks between calls of `shouldStop`: about 0.1 s of real time at most. A typical run of
    /// a small cluster is shorter, so it finishes instead of being abandoned.
    var stepsBetweenStopChecks: Int { max(500, 1_000_000 / count) }

    /// Returns false if the horizon is not reached within this many events and ticks.
    private func run(until horizon: Int64, steps: Int) -> Bool {
        for _ in 0..<steps {
            let nextTickTime = alarms.earliest
            if let event = events.next(notAfter: min(nextTickTime, horizon)) {
                eventCount &+= 1
                if servers.exceedsCache { prepareForNext() }
                dispatch(event)
            } else if nextTickTime <= horizon {
                tickDue(alarms.owner)
            } else {
                for p in 0..<count { passQuietTicks(p, until: horizon) }
                return true
            }
        }
        return false
    }

    /// Handles the two most frequent events inline, and keeps all others out of the hot loop.
    @inline(__always)
    private func dispatch(_ event: Event) {
        switch event {
        case .arrive(let connection, let generation, let message, let toAcceptor):
            arrive(InboxItem(connection: connection, generation: generation, message: message, toAcceptor: toAcceptor))
        case .wake(let p, let generation):
            if processes[Int(p)].generation == generation { wake(Int(p)) }
        default:
            dispatchRare(event)
        }
    }

    @inline(never)
    private func dispatchRare(_ event: Event) {
        if wakesBus(event) { noteChange() }
        switch event {
        case .arrive, .wake, .warmUpEnds: break
        case .remoteCall: catchUpRetries()
        case .restCheck: checkForRest()
        case .timeoutNears: if sleep.endsAt == now { noteChange() }
        case .connectDone(let connection, let generation, let succeeded):
            connectDone(connection, generation, succeeded: succeeded)
        case .closed(let connection, let generation, let atAcceptor):
            arrive(
                InboxItem(
                    connection: connection, generation: generation, message: InboxItem.endOfStream,
                    toAcceptor: atAcceptor))
        case .acknowledged(let connection, let generation):
            if network.isCurrentConnection(connection, generation) {
                network.releaseHeld(connection, at: now, &events, &bus)
            }
        case .retransmit(let connection, let generation): network.retransmit(connection, generation, &events, &bus)
        case .lossyStream(let r, let step): continueLossyStream(to: Int(r), step)
        case .clientsStall(let p, let fault, let isStalled):
            network.setStallsClients(isStalled, of: Int(p), by: Int(fault))
            servingChanged(at: now)
        case .flap(let step): flap(Int(step))
        case .replication(let p, let generation, let step):
            if processes[Int(p)].generation == generation { replicationStep(Int(p), step) }
        case .child(let p, let step): childStep(Int(p), step)
        case .creation: continueCreation()
        case .asked(let p): ask(Int(p))
        case .handOver(let p, let generation):
            if processes[Int(p)].generation == generation { takeOver(Int(p)) }
        case .fault, .order, .cutEnds, .start, .loaded, .resume, .exit, .starved, .portClosed, .thaw, .kubernetes:
            catchUpRetries()
            dispatchReachabilityChange(event)
            updateDelay(at: now)
        }
    }

    /// Handles events that may change whether a process or host is reachable.
    private func dispatchReachabilityChange(_ event: Event) {
        switch event {
        case .fault(let step): inject(Int(step))
        case .order(let number): execute(Int(number))
        case .cutEnds: servingChanged(at: now)
        case .start(let p, let generation):
            if processes[Int(p)].generation == generation { startProcess(Int(p)) }
        case .loaded(let p, let generation):
            if processes[Int(p)].generation == generation { beginLoop(Int(p)) }
        case .resume(let p, let generation):
            if processes[Int(p)].generation == generation { resume(Int(p)) }
        case .exit(let p, let generation):
            if processes[Int(p)].generation == generation { exit(Int(p)) }
        case .starved(let p, let generation):
            if processes[Int(p)].generation == generation { killForMemory(Int(p)) }
        case .portClosed(let p, let generation):
            if processes[Int(p)].generation == generation { closePort(Int(p)) }
        case .thaw(let p, let generation):
            if processes[Int(p)].generation == generation { thaw(Int(p)) }
        case .kubernetes(let entity, let step, let count): pods?.step(self, Int(entity), step, count)
        default: break
        }
    }

    /// Events dispatched and ticks passed since this instance was made.
    package var eventsDispatched: Int { eventCount }
}
