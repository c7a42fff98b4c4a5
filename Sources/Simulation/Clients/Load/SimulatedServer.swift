import DiscreteEvent
import Glibc
import Randomness
import SystemModel

/// The CPU time of one server in a `LoadSimulation`. Times are ns since the start of the run.
///
/// A turn of the event loop executes the requests that wait, at most one for each connection of a pool.
struct SimulatedServer {
    /// Upper bound for a turn or a tick. It keeps extreme settings within 64 bits.
    private static let longestWork = 1e12

    var requests: RequestBacklog
    private let thread: ServerThread
    private let largestBatch: Int
    private let tickPeriod: Int64
    private let packetsPerTick: Double
    private let tickCost: Distribution
    private let packetCost: Distribution
    /// The standard deviation of the logarithm of `slowness`.
    private let sigma: Double
    private let horizon: Int64

    private var nextTick: Int64 = 0
    private var processor: CPUQuota
    /// The factor on the CPU time of all work, and the end of the window in which it applies.
    private var slowness = 1.0
    private var slownessEnds: Int64 = 0
    // Separate random streams, so that one kind of draw does not shift the others.
    private var tickStream: RandomStream
    private var speedStream: RandomStream

    init(_ index: Int, of setup: LoadSetup, horizon: Int64, stream: (StreamPurpose, Int) -> RandomStream) {
        requests = RequestBacklog(
            setup.servers[index], thread: setup.thread, arrivals: stream(.client, index),
            commands: stream(.workload, index))
        thread = setup.thread
        largestBatch = Int(min(max(1, setup.thread.largestBatch.rounded(.up)), 1e9))
        tickPeriod = Int64(1e9 / setup.hz)
        packetsPerTick = setup.packetsPerSecond / setup.hz
        tickCost = setup.process.tickCost
        packetCost = setup.process.packetCost
        sigma = log(1 + setup.speedVariation * setup.speedVariation).squareRoot()
        self.horizon = horizon
        // Child processes are assigned to the servers in turn.
        processor = CPUQuota(cores: setup.coreLimit, hasChild: index < setup.rewriting)
        tickStream = stream(.ticks, index)
        speedStream = stream(.loop, index)
        if setup.includesSlowestMoment { speedStream = Self.reachingSlowestWindow(speedStream, by: horizon) }
        nextTick = Int64(tickStream.uniform() * Double(tickPeriod))
    }

    /// One turn of the event loop, up to the AOF: runs serverCron if it is due, and the requests that can be read.
    @inline(__always)
    mutating func turn(at time: Int64) -> (end: Int64, writes: Double) {
        let begin = nextTick <= time ? runServerCron(before: time) : time
        if slownessEnds <= begin { drawSlowness(at: begin) }
        let batch: RequestBacklog.Batch = requests.take(until: min(begin, horizon), most: largestBatch)
        let seconds: Double =
            thread.turnTime + min(batch.trips, thread.connections) * thread.requestTime + batch.seconds
        return (processor.run(Int64(min(seconds * (slowness * 1e9), Self.longestWork)), at: begin), batch.writes)
    }

    /// The slowness is lognormal with a mean of 1. Each window gets a draw whether or not it has requests, so that all
    /// loads see the same speeds.
    private mutating func drawSlowness(at time: Int64) {
        while slownessEnds <= min(time, horizon) {
            slowness = exp(sigma * Self.normal(&speedStream) - sigma * sigma / 2)
            slownessEnds += EventLoopCosts.speedWindow
        }
    }

    private static func normal(_ stream: inout RandomStream) -> Double {
        let radius: Double = (-2 * log(1 - stream.uniform())).squareRoot()
        return radius * cos(2 * .pi * stream.uniform())
    }

    /// Skips just enough windows for a run to include the slowest one of a whole run.
    private static func reachingSlowestWindow(_ whole: RandomStream, by horizon: Int64) -> RandomStream {
        var stream: RandomStream = whole
        let windows = Int(LoadSetup.secondsOfWholeRun * 1e9) / Int(EventLoopCosts.speedWindow)
        let draws: [Double] = (0..<windows).map { _ in normal(&stream) }
        let slowest: Int = draws.indices.max { draws[$0] < draws[$1] } ?? 0
        stream = whole
        for _ in 0..<max(0, slowest + 1 - max(1, Int(horizon / EventLoopCosts.speedWindow))) { _ = normal(&stream) }
        return stream
    }

    /// serverCron, plus the bus packets since its last run, delays the turn. Returns when the turn can begin.
    private mutating func runServerCron(before time: Int64) -> Int64 {
        var begin = time
        while nextTick <= min(begin, horizon) {
            let cost = Double(tickCost.sample(&tickStream)) + packetsPerTick * Double(packetCost.sample(&tickStream))
            begin = max(begin, processor.run(Int64(min(cost, Self.longestWork)), at: nextTick))
            nextTick += tickPeriod
        }
        return begin
    }
}
