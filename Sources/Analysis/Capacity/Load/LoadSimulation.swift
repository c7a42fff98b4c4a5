import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// Simulates requests at the busiest master while all servers share the storage, with event loops, queues and the AOF.
///
/// Requests arrive in pipelined groups (Poisson). A loop iteration executes all pending ones, syncs the AOF according
/// to `appendfsync`, and replies. With `everysec` the fsync runs in the background once a second, by the shared wall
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
        // Separate random streams for arrival times, CPU work and storage, so that one does not shift the others.
        var arrivals: RandomStream
        var work: RandomStream
        var storage: RandomStream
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
    /// The simulated duration and the clients' timeout, in ns.
    private let horizon: Int64
    private let timeout: Int64
    private var servers: [Server]
    private var storage: SharedStorage
    private var outcome = LoadOutcome()
    /// Arrival times in the current loop iteration; the buffer is reused.
    private var arrivals: [Int64] = []

    /// - Parameters:
    ///   - factor: multiplies reads and writes.
    ///   - seconds: the simulated time, more than 0.
    ///   - timeout: the clients' timeout, seconds.
    init(
        _ setup: LoadSetup, factor: Double, seconds: Double, timeout: Double, seed: UInt64, runNumber: Int
    ) {
        self.setup = setup
        horizon = Int64(seconds * 1e9)
        self.timeout = Int64(min(timeout, 1e9) * 1e9)
        func stream(_ purpose: StreamPurpose, _ entity: Int) -> RandomStream {
            RandomStream(seed: seed, runNumber: UInt64(runNumber), purpose: purpose, entity: UInt64(entity))
        }
        servers = setup.servers.enumerated().map { index, server in
            Server(
                reads: server.reads * factor, writes: server.writes * factor, host: server.host,
                // Child processes are assigned to the servers in turn, as in `chunk`.
                processor: CPUQuota(cores: setup.coreLimit, hasChild: index < setup.rewriting),
                arrivals: stream(.client, index), work: stream(.workload, index), storage: stream(.storage, index))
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
        let rate = (servers[index].reads + servers[index].writes) / setup.pipelining
        guard rate > Self.minRate else {
            servers[index].nextArrival = .max
            return false
        }
        servers[index].nextArrival =
            time + Int64(Double(Self.gapAtOnePerSecond.sample(&servers[index].arrivals)) / rate)
        return true
    }

    // MARK: The event loop

    /// One iteration of a server's event loop: runs all requests that have arrived, writes the AOF, and replies.
    private mutating func loop(_ index: Int, _ events: inout EventList<Event>) {
        var begin = events.now
        runServerCron(index, until: &begin)
        let writeFraction = servers[index].writes / (servers[index].reads + servers[index].writes)
        let roundTripNanoseconds = setup.requestTime * 1e9
        var end = begin
        var writes = 0.0
        arrivals.removeAll(keepingCapacity: true)
        while servers[index].nextArrival <= begin, servers[index].nextArrival <= horizon {
            arrivals.append(servers[index].nextArrival)
            let writesInGroup = writesPerPipeline(index, writeFraction)
            writes += writesInGroup
            let commandSeconds =
                writesInGroup * setup.writeTime + (setup.pipelining - writesInGroup) * setup.readTime + slowTime(index)
            end = servers[index].processor.run(
                Int64(min(roundTripNanoseconds + commandSeconds * 1e9, Self.longestWork)), at: end)
            guard drawArrival(index, after: servers[index].nextArrival) else { break }
        }
        if writes > 0, setup.appendOnly { append(index, writes, at: &end) }
        if index == 0 { recordLatencies(at: end) }
        guard servers[index].nextArrival < .max else { return }
        events.schedule(.loop(Int32(index)), at: max(end, servers[index].nextArrival))
    }

    /// The seconds that slow commands add to a group of commands.
    private mutating func slowTime(_ index: Int) -> Double {
        var seconds = 0.0
        for command in setup.slowCommands {
            // Adding a uniform number and rounding down gives a whole count with the right mean.
            seconds += command.time * (setup.pipelining * command.share + servers[index].work.uniform()).rounded(.down)
        }
        return seconds
    }

    /// The number of writes in a group of commands: exact on average, and an integer if the group size is.
    private mutating func writesPerPipeline(_ index: Int, _ writeFraction: Double) -> Double {
        if setup.pipelining < 2 { return servers[index].work.chance(writeFraction) ? setup.pipelining : 0 }
        let mean = setup.pipelining * writeFraction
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
        for arrival in arrivals {
            let waited = end - arrival
            outcome.latency.add(waited)
            if waited > timeout { outcome.failed += 1 }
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

    /// Sends bytes to the storage, and returns the time at which they are durable.
    private mutating func flush(_ index: Int, _ bytes: Double, at time: Int64) -> Int64 {
        storage.flush(bytes, host: servers[index].host, at: time, &servers[index].storage)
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
        let flushedAt = flush(writer, Self.chunkBytes, at: events.now)
        let nextChunkReadyAt = events.now + Int64(Self.chunkBytes / setup.snapshotRate * 1e9)
        events.schedule(.chunk(child), at: max(flushedAt, nextChunkReadyAt))
    }
}
