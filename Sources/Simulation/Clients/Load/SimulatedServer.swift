import DiscreteEvent
import Glibc
import Randomness
import SystemModel

/// The requests and the CPU time of one server in a `LoadSimulation`. Times are ns since the start of the run.
///
/// Requests arrive in pipelined groups (Poisson). A turn of the event loop executes those that wait, at most one for
/// each connection of a pool. The random draws for an arrival do not depend on the load: two loads see the same
/// arrivals, only closer together.
struct SimulatedServer {
    /// Upper bound for a turn or a tick. It keeps extreme settings within 64 bits.
    private static let longestWork = 1e12
    /// Requests per second below which a server counts as idle. It keeps the gaps between them within 64 bits.
    private static let minRate: Double = 1e-6
    private static let gapAtOnePerSecond = Distribution.exponential(mean: 1e9)

    private let thread: ServerThread
    /// The slow commands that are simulated. `LoadStudy` adds the longer ones afterwards.
    private let slowCommands: [Demand.SlowCommand]
    private let gap: Distribution = Self.gapAtOnePerSecond
    /// The mean seconds between two arrivals.
    private let meanGap: Double
    private let writeFraction: Double
    private let tickPeriod: Int64
    private let packetsPerTick: Double
    private let tickCost: Distribution
    private let packetCost: Distribution
    /// The standard deviation of the logarithm of `slowness`.
    private let sigma: Double
    private let horizon: Int64

    /// When the first request that has not been served arrives; `.max` on an idle server.
    private(set) var nextArrival: Int64 = .max
    /// The time from `nextArrival` to the one after it. Drawn in advance, it is ready when a branch needs it.
    private var nextGap: Int64 = 0
    /// The number of requests in the last turn.
    private(set) var batchSize: Int = 0
    /// It begins with their arrival times; the buffer is reused.
    private(set) var arrivals: [Int64] = []
    private var nextTick: Int64 = 0
    private var processor: CPUQuota
    /// The factor on the CPU time of all work, and the end of the window in which it applies.
    private var slowness = 1.0
    private var slownessEnds: Int64 = 0
    // Separate random streams, so that one kind of draw does not shift the others.
    private var arrivalStream: RandomStream
    private var workStream: RandomStream
    private var speedStream: RandomStream

    /// - Parameter factor: multiplies reads and writes.
    init(
        _ index: Int, of setup: LoadSetup, factor: Double, horizon: Int64,
        stream: (StreamPurpose, Int) -> RandomStream
    ) {
        let load = setup.servers[index]
        let arrivalsPerSecond = factor * (load.reads + load.writes) / setup.thread.pipelining
        thread = setup.thread
        slowCommands = setup.thread.slowCommands.filter { $0.time < LoadSetup.shortestPause }
        meanGap = 1 / arrivalsPerSecond
        writeFraction = load.writes > 0 ? load.writes / (load.reads + load.writes) : 0
        tickPeriod = Int64(1e9 / setup.hz)
        packetsPerTick = setup.packetsPerSecond / setup.hz
        tickCost = setup.process.tickCost
        packetCost = setup.process.packetCost
        sigma = log(1 + setup.speedVariation * setup.speedVariation).squareRoot()
        self.horizon = horizon
        // Child processes are assigned to the servers in turn.
        processor = CPUQuota(cores: setup.coreLimit, hasChild: index < setup.rewriting)
        arrivalStream = stream(.client, index)
        workStream = stream(.workload, index)
        speedStream = stream(.workload, setup.servers.count + index)
        nextTick = Int64(workStream.uniform() * Double(tickPeriod))
        guard arrivalsPerSecond > Self.minRate else { return }
        nextArrival = drawGap()
        nextGap = drawGap()
    }

    /// Moves on to the next request.
    @inline(__always)
    mutating func drawArrival() {
        nextArrival += nextGap
        nextGap = drawGap()
    }

    @inline(__always)
    private mutating func drawGap() -> Int64 { max(1, Int64(Double(gap.sample(&arrivalStream)) * meanGap)) }

    /// One turn of the event loop, up to the AOF: runs serverCron if it is due, and the requests that can be read.
    @inline(__always)
    mutating func turn(at time: Int64) -> (end: Int64, writes: Double) {
        let begin = nextTick <= time ? runServerCron(before: time) : time
        if slownessEnds <= begin { drawSlowness(at: begin) }
        let lastArrival = min(begin, horizon)
        let largestBatch = thread.largestBatch
        var seconds = thread.turnTime
        var trips = 0.0
        var writes = 0.0
        batchSize = 0
        while nextArrival <= lastArrival, trips < largestBatch {
            if batchSize < arrivals.count { arrivals[batchSize] = nextArrival } else { arrivals.append(nextArrival) }
            batchSize += 1
            trips += 1
            writes += drawWrites()
            if !slowCommands.isEmpty { seconds += drawSlowTime() }
            drawArrival()
        }
        let reads = trips * thread.pipelining - writes
        let sockets = min(trips, thread.connections)
        seconds += sockets * thread.requestTime + reads * thread.readTime + writes * thread.writeTime
        return (processor.run(Int64(min(seconds * slowness * 1e9, Self.longestWork)), at: begin), writes)
    }

    /// The slowness is lognormal with a mean of 1. Each window gets a draw whether or not it has requests, so that all
    /// loads see the same speeds.
    private mutating func drawSlowness(at time: Int64) {
        while slownessEnds <= min(time, horizon) {
            let radius = (-2 * log(1 - speedStream.uniform())).squareRoot()
            let normal = radius * cos(2 * .pi * speedStream.uniform())
            slowness = exp(sigma * normal - sigma * sigma / 2)
            slownessEnds += EventLoopCosts.speedWindow
        }
    }

    /// The seconds that slow commands add to a group of commands.
    private mutating func drawSlowTime() -> Double {
        var seconds = 0.0
        for command in slowCommands {
            // Adding a uniform number and rounding down gives a whole count with the right mean.
            let calls = thread.pipelining * command.share + workStream.uniform()
            seconds += command.time * calls.rounded(.down)
        }
        return seconds
    }

    /// The number of writes in a group of commands: exact on average, and an integer if the group size is.
    @inline(__always)
    private mutating func drawWrites() -> Double {
        if thread.pipelining < 2 { return thread.pipelining * Double(workStream.chance(writeFraction) ? 1 : 0) }
        return Double(Int(thread.pipelining * writeFraction + workStream.uniform()))
    }

    /// serverCron, plus the bus packets since its last run, delays the turn. Returns when the turn can begin.
    private mutating func runServerCron(before time: Int64) -> Int64 {
        var begin = time
        while nextTick <= min(begin, horizon) {
            let cost = Double(tickCost.sample(&workStream)) + packetsPerTick * Double(packetCost.sample(&workStream))
            begin = max(begin, processor.run(Int64(min(cost, Self.longestWork)), at: nextTick))
            nextTick += tickPeriod
        }
        return begin
    }
}
