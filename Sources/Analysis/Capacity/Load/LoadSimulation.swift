import DiscreteEvent
import Glibc
import Randomness
import RedisCluster
import SystemModel

/// Simulates requests at the busiest master while all servers share the storage, with event loops, queues and the AOF.
///
/// Requests arrive in pipelined groups (Poisson). A turn of the loop executes those that wait, at most one for each
/// connection of a pool, syncs the AOF according to `appendfsync`, and replies.
///
/// With `everysec` the fsync runs in the background once a second, by the shared wall
/// clock or the server's own count (Redis 7.4, Valkey 8.0). A write blocks if an fsync has been running for two seconds
/// (aof.c, flushAppendOnlyFile). With `always`, every iteration with a write waits for its own fsync.
///
/// The random draws for an arrival do not depend on the load: two loads see the same arrivals, only closer together.
struct LoadSimulation {
    private enum Event: BitwiseCopyable {
        /// A request has arrived, so the server with this index begins an iteration of its event loop.
        case loop(Int32)
        /// A server whose event loop is not simulated starts its `everysec` fsync.
        case sync(Int32)
        /// A child process has written one flush chunk.
        case chunk(Int32)
    }

    /// The state of one server. Rates are per second, and times are ns since the start of the run.
    private struct Server {
        var reads: Double
        var writes: Double
        var host: Int
        var nextArrival: Int64 = 0
        var nextTick: Int64 = 0
        var fsyncEnds: Int64 = 0
        var fsyncBegan: Int64 = 0
        // The second, by this server's count, in which its last fsync began.
        var fsyncSecond: Int64 = 0
        /// The offset of this server's seconds at time 0; zero if all servers use wall-clock seconds.
        var phase: Int64 = 0
        /// The second in which a write was first postponed; -1 if there is none.
        var postponedSince: Int64 = -1
        var processor: CPUQuota
        /// The factor on the CPU time of all work, and the end of the window in which it applies.
        var slowness = 1.0
        var slownessEnds: Int64 = 0
        // Separate random streams for arrival times, CPU work and storage, so that one does not shift the others.
        var arrivals: RandomStream
        var work: RandomStream
        var storage: RandomStream
        var speeds: RandomStream
    }

    /// A child flushes what it wrote every 4 MiB (rdb.c and rio.c, `rdb-save-incremental-fsync`).
    private static let chunkBytes = 4_194_304.0
    /// Upper bound for a request group or a tick, ns. It keeps extreme settings within 64 bits.
    private static let longestWork = 1e12
    private static let second: Int64 = 1_000_000_000
    /// Requests per second below which a server counts as idle. It keeps the gaps between them within 64 bits.
    private static let minRate: Double = 1e-6
    /// The time between Poisson arrivals, ns. A sample is divided by the actual rate.
    private static let gapAtOnePerSecond = Distribution.exponential(mean: 1e9)

    private let setup: LoadSetup
    /// The slow commands that are simulated. `LoadStudy` adds the longer ones afterwards.
    private let slowCommands: [Demand.SlowCommand]
    /// The simulated duration, in ns.
    private let horizon: Int64
    private var servers: [Server]
    private var storage: SharedStorage
    private var outcome = LoadOutcome()
    /// Arrival times in the current loop iteration; the buffer is reused.
    private var arrivals: [Int64] = []

    /// - Parameters:
    ///   - factor: multiplies reads and writes.
    ///   - seconds: the simulated time, more than 0.
    init(_ setup: LoadSetup, factor: Double, seconds: Double, seed: UInt64, runNumber: Int) {
        self.setup = setup
        horizon = Int64(seconds * 1e9)
        slowCommands = setup.thread.slowCommands.filter { $0.time < LoadSetup.shortestPause }
        func stream(_ purpose: StreamPurpose, _ entity: Int) -> RandomStream {
            RandomStream(seed: seed, runNumber: UInt64(runNumber), purpose: purpose, entity: UInt64(entity))
        }
        servers = setup.servers.enumerated().map { index, server in
            Server(
                reads: server.reads * factor, writes: server.writes * factor, host: server.host,
                // Child processes are assigned to the servers in turn, as in `chunk`.
                processor: CPUQuota(cores: setup.coreLimit, hasChild: index < setup.rewriting),
                arrivals: stream(.client, index), work: stream(.workload, index), storage: stream(.storage, index),
                speeds: stream(.workload, setup.servers.count + index))
        }
        storage = SharedStorage(setup)
        guard setup.timesFromLastFsync else { return }
        for index in servers.indices { servers[index].phase = Int64(servers[index].storage.uniform() * 1e9) }
    }

    /// The number of the second that contains `time`, as the server at `index` counts seconds.
    private func second(_ index: Int, at time: Int64) -> Int64 { (time + servers[index].phase) / Self.second }

    mutating func run() -> LoadOutcome {
        var events = EventList<Event>(minimumCapacity: 64)
        for index in servers.indices { start(index, &events) }
        // The children start 7 ms apart, so that their flushes don't coincide.
        for child in 0..<setup.rewriting { events.schedule(.chunk(Int32(child)), at: Int64(child) * 7_000_000) }
        while let event = events.next(notAfter: horizon) {
            switch event {
            case .loop(let index): loop(Int(index), &events)
            case .sync(let index): sync(Int(index), &events)
            case .chunk(let child): chunk(child, &events)
            }
        }
        recordUnanswered()
        outcome.seconds = Double(horizon) / 1e9
        outcome.commits = storage.commits
        outcome.storageBusy = min(1, Double(storage.busyTime) / Double(horizon) / Double(storage.diskCount))
        return outcome
    }

    /// The other servers' loops are simulated only under `always`. Under `everysec` their flushes are computed
    /// directly.
    private mutating func start(_ index: Int, _ events: inout EventList<Event>) {
        if index == 0 || syncsEveryWrite {
            servers[index].nextTick = Int64(servers[index].work.uniform() * 1e9 / setup.hz)
            scheduleNextArrival(index, after: 0, &events)
        } else if setup.appendOnly, setup.appendFsync == .everysec, servers[index].writes > 0 {
            events.schedule(.sync(Int32(index)), at: nextWrite(of: index, after: 0))
        }
    }

    private var syncsEveryWrite: Bool { setup.appendOnly && setup.appendFsync == .always }

    // MARK: Arrivals

    private mutating func scheduleNextArrival(_ index: Int, after time: Int64, _ events: inout EventList<Event>) {
        guard drawArrival(index, after: time) else { return }
        events.schedule(.loop(Int32(index)), at: max(servers[index].nextArrival, events.now))
    }

    /// Returns false if there are no more arrivals.
    private mutating func drawArrival(_ index: Int, after time: Int64) -> Bool {
        let rate = (servers[index].reads + servers[index].writes) / setup.thread.pipelining
        guard rate > Self.minRate else {
            servers[index].nextArrival = .max
            return false
        }
        servers[index].nextArrival =
            time + max(1, Int64(Double(Self.gapAtOnePerSecond.sample(&servers[index].arrivals)) / rate))
        return true
    }

    // MARK: The event loop

    /// One turn of a server's event loop: runs the requests that it can read, writes the AOF, and replies.
    private mutating func loop(_ index: Int, _ events: inout EventList<Event>) {
        var begin = events.now
        runServerCron(index, until: &begin)
        let writeFraction = servers[index].writes / (servers[index].reads + servers[index].writes)
        let largestBatch = setup.thread.largestBatch
        var seconds = setup.thread.turnTime
        var writes = 0.0
        arrivals.removeAll(keepingCapacity: true)
        while servers[index].nextArrival <= min(begin, horizon), Double(arrivals.count) < largestBatch {
            arrivals.append(servers[index].nextArrival)
            writes += writesPerPipeline(index, writeFraction)
            seconds += slowTime(index)
            guard drawArrival(index, after: servers[index].nextArrival) else { break }
        }
        let reads = Double(arrivals.count) * setup.thread.pipelining - writes
        let sockets = min(Double(arrivals.count), setup.thread.connections)
        seconds += sockets * setup.thread.requestTime + reads * setup.thread.readTime + writes * setup.thread.writeTime
        let work = Int64(min(seconds * slowness(index, at: begin) * 1e9, Self.longestWork))
        var end = servers[index].processor.run(work, at: begin)
        if writes > 0, setup.appendOnly { append(index, writes, at: &end) }
        if index == 0 { recordLatencies(at: end) }
        guard servers[index].nextArrival < .max else { return }
        events.schedule(.loop(Int32(index)), at: max(end, servers[index].nextArrival))
    }

    /// The factor on a server's CPU times, which is lognormal with a mean of 1. Each window gets a draw whether or not
    /// it has requests, so that all loads see the same speeds.
    private mutating func slowness(_ index: Int, at time: Int64) -> Double {
        while setup.speedVariation > 0, servers[index].slownessEnds <= min(time, horizon) {
            let sigma = log(1 + setup.speedVariation * setup.speedVariation).squareRoot()
            let radius = (-2 * log(1 - servers[index].speeds.uniform())).squareRoot()
            let normal = radius * cos(2 * .pi * servers[index].speeds.uniform())
            servers[index].slowness = exp(sigma * normal - sigma * sigma / 2)
            servers[index].slownessEnds += EventLoopCosts.speedWindow
        }
        return servers[index].slowness
    }

    /// The seconds that slow commands add to a group of commands.
    private mutating func slowTime(_ index: Int) -> Double {
        var seconds = 0.0
        for command in slowCommands {
            // Adding a uniform number and rounding down gives a whole count with the right mean.
            let calls = setup.thread.pipelining * command.share + servers[index].work.uniform()
            seconds += command.time * calls.rounded(.down)
        }
        return seconds
    }

    /// The number of writes in a group of commands: exact on average, and an integer if the group size is.
    private mutating func writesPerPipeline(_ index: Int, _ writeFraction: Double) -> Double {
        let pipelining = setup.thread.pipelining
        if pipelining < 2 { return servers[index].work.chance(writeFraction) ? pipelining : 0 }
        let mean = pipelining * writeFraction
        let whole = mean.rounded(.down)
        return whole + (servers[index].work.chance(mean - whole) ? 1 : 0)
    }

    /// serverCron, plus the bus packets since its last run, delays the loop iteration that begins now.
    private mutating func runServerCron(_ index: Int, until begin: inout Int64) {
        let period = Int64(1e9 / setup.hz)
        let packets = setup.packetsPerSecond / setup.hz
        while servers[index].nextTick <= min(begin, horizon) {
            let cronCost = Double(setup.environment.process.tickCost.sample(&servers[index].work))
            let busCost = packets * Double(setup.environment.process.packetCost.sample(&servers[index].work))
            let work = Int64(min(cronCost + busCost, Self.longestWork))
            begin = max(begin, servers[index].processor.run(work, at: servers[index].nextTick))
            servers[index].nextTick += period
        }
    }

    private mutating func recordLatencies(at end: Int64) {
        for arrival in arrivals { outcome.latency.add(Double(end - arrival)) }
        outcome.requests += arrivals.count
    }

    /// The requests that still queue at the end of the run have waited at least until then.
    private mutating func recordUnanswered() {
        while servers[0].nextArrival < horizon {
            outcome.latency.add(Double(horizon - servers[0].nextArrival))
            outcome.requests += 1
            guard drawArrival(0, after: servers[0].nextArrival) else { return }
        }
    }

    // MARK: The AOF

    /// Appends an iteration's writes to the AOF, and delays `end` by the time for which that blocks the loop.
    private mutating func append(_ index: Int, _ writes: Double, at end: inout Int64) {
        switch setup.appendFsync {
        case .no: return
        case .always:
            let bytes = writes * setup.bytesPerWrite
            let durableAt = flush(index, bytes, at: end)
            if index == 0 { outcome.longestFreeze = max(outcome.longestFreeze, durableAt - end) }
            end = durableAt
        case .everysec: syncEverySecond(index, at: &end)
        }
    }

    /// Applies `everysec`. While an fsync is running, the write is postponed for up to 2 s, and then blocks the loop.
    private mutating func syncEverySecond(_ index: Int, at end: inout Int64) {
        let currentSecond = second(index, at: end)
        if servers[index].fsyncEnds > end {
            if servers[index].postponedSince < 0 { servers[index].postponedSince = currentSecond }
            guard currentSecond - servers[index].postponedSince >= 2 else { return }
            outcome.longestFreeze = max(outcome.longestFreeze, servers[index].fsyncEnds - end)
            end = servers[index].fsyncEnds
        }
        servers[index].postponedSince = -1
        guard second(index, at: end) > servers[index].fsyncSecond else { return }
        beginSync(index, at: end)
    }

    private mutating func beginSync(_ index: Int, at time: Int64) {
        let bytes = Double(time - servers[index].fsyncBegan) / 1e9 * servers[index].writes * setup.bytesPerWrite
        // The next one is due a second after this one.
        if setup.timesFromLastFsync { servers[index].phase = (Self.second - time % Self.second) % Self.second }
        servers[index].fsyncSecond = second(index, at: time)
        servers[index].fsyncBegan = time
        servers[index].fsyncEnds = flush(index, bytes, at: time)
    }

    /// Sends bytes of the AOF to the storage, and returns the time at which they are durable.
    private mutating func flush(_ index: Int, _ bytes: Double, at time: Int64) -> Int64 {
        let host = servers[index].host
        if setup.fsyncTime > 0 {
            return storage.flush(takingOnAverage: setup.fsyncTime, host: host, at: time, &servers[index].storage)
        }
        return storage.flush(bytes, host: host, at: time, &servers[index].storage)
    }

    // MARK: The other servers and the children

    private mutating func sync(_ index: Int, _ events: inout EventList<Event>) {
        beginSync(index, at: events.now)
        events.schedule(.sync(Int32(index)), at: nextWrite(of: index, after: servers[index].fsyncEnds))
    }

    /// Draws the time of the write that triggers the next fsync: the first after `time` that is in a later second than
    /// the last fsync.
    private mutating func nextWrite(of index: Int, after time: Int64) -> Int64 {
        let earliest = max((servers[index].fsyncSecond + 1) * Self.second - servers[index].phase, time)
        let gap = Double(Self.gapAtOnePerSecond.sample(&servers[index].storage))
        return earliest + Int64(gap / max(servers[index].writes, Self.minRate))
    }

    private mutating func chunk(_ child: Int32, _ events: inout EventList<Event>) {
        let writer = Int(child) % servers.count
        let flushedAt = storage.flush(
            Self.chunkBytes, host: servers[writer].host, at: events.now, &servers[writer].storage)
        let nextChunkReadyAt = events.now + Int64(Self.chunkBytes / setup.snapshotRate * 1e9)
        events.schedule(.chunk(child), at: max(flushedAt, nextChunkReadyAt))
    }
}
