import Glibc
import Randomness
import SystemModel

/// The requests of one `SimulatedServer`, from their arrival to their reply. Times are ns since the start of the run.
///
/// Requests arrive in pipelined groups (Poisson). Their draws do not depend on the load: two loads see the same
/// requests, only closer together. They are drawn and counted in blocks, so that the processor can predict the
/// branches of a turn with few requests.
struct RequestBacklog {
    /// The requests of one turn.
    struct Batch {
        let trips: Double
        let writes: Double
        /// The CPU seconds of their commands.
        let seconds: Double
    }

    private struct Request {
        var arrival: Int64
        /// The sums over all earlier requests.
        var earlierWrites: Double
        var earlierSeconds: Double
        /// Set only for the first request of a batch.
        var reply: Int64 = 0
    }

    /// Requests per second below which a server counts as idle. It keeps the arrival times within 64 bits.
    private static let minRate: Double = 1e-5
    /// The exponential distribution with a mean of 1, as the means of 1,024 cells of equal probability. Its quantile
    /// function would take most of a run's time, and a queue does not depend on the length of the rare, long gaps.
    private static let unitGaps: [Double] = (0..<1024).map { cell in
        func integral(_ q: Double) -> Double { q > 0 ? q - q * log(q) : 0 }
        return 1024 * (integral(Double(cell + 1) / 1024) - integral(Double(cell) / 1024))
    }
    private static let blockSize: Int = 512
    /// The number of arrivals that are compared at once.
    private static let lookahead: Int = 4

    /// The slow commands that are simulated, with their mean calls in a group. `LoadStudy` adds the longer ones.
    private let slowCommands: [(calls: Double, seconds: Double)]
    /// `unitGaps` at this load; empty on an idle server.
    private let gaps: [Int64]
    /// A group has one of two numbers of writes, so that their mean is exact: the smaller, and what the larger adds.
    private let fewerWrites: Batch
    private let furtherWrites: Batch
    /// The chance of the larger number, in units of 2^-32.
    private let chanceOfFurther: Int64
    private var arrivalStream: RandomStream
    private var commandStream: RandomStream

    /// The requests that were answered since the last block was drawn, and then at least `lookahead` others.
    private var requests: [Request] = []
    /// The indices of the last batch's first request, and of the first request after that batch.
    private var batchStart: Int = 0
    private var next: Int = 0
    /// The entries from here on are unused.
    private var end: Int = 0
    /// The request after the last one in `requests`.
    private var upcoming = Request(arrival: 0, earlierWrites: 0, earlierSeconds: 0)
    private var latency = LatencyHistogram()
    private var answered: Int = 0

    init(_ load: LoadSetup.Server, thread: ServerThread, arrivals: RandomStream, commands: RandomStream) {
        let rate: Double = (load.reads + load.writes) / thread.pipelining
        slowCommands = thread.slowCommands.filter { $0.time < LoadSetup.shortestPause }
            .map { (thread.pipelining * $0.share, $0.time) }
        gaps = rate > Self.minRate ? Self.unitGaps.map { max(1, Int64($0 * 1e9 / rate + 0.5)) } : []
        // A group of less than two commands is all reads or all writes.
        let unit: Double = thread.pipelining < 2 ? thread.pipelining : 1
        let units: Double = load.writes > 0 ? load.writes / (load.reads + load.writes) * thread.pipelining / unit : 0
        let writes: Double = unit * units.rounded(.down)
        let seconds: Double = (thread.pipelining - writes) * thread.readTime + writes * thread.writeTime
        fewerWrites = Batch(trips: 1, writes: writes, seconds: seconds)
        furtherWrites = Batch(trips: 0, writes: unit, seconds: unit * (thread.writeTime - thread.readTime))
        chanceOfFurther = Int64((units - units.rounded(.down)) * 0x1p32)
        arrivalStream = arrivals
        commandStream = commands
        drawBlock()
    }

    /// When the first request that has not been taken arrives; `.max` on an idle server.
    @inline(__always)
    var nextArrival: Int64 { requests[next].arrival }

    /// Takes at most `most` of the requests that have arrived by `time`. There must be one, and `reply` must follow.
    @inline(__always)
    mutating func take(until time: Int64, most: Int) -> Batch {
        var count: Int = 0
        while true {
            if next &+ count &+ Self.lookahead >= end { drawBlock() }
            var arrived: Int = 0
            for offset in 0..<Self.lookahead { arrived &+= requests[next &+ count &+ offset].arrival <= time ? 1 : 0 }
            count &+= arrived
            if arrived < Self.lookahead || count >= most { break }
        }
        count = min(count, most)
        batchStart = next
        next &+= count
        return Batch(
            trips: Double(count), writes: requests[next].earlierWrites - requests[batchStart].earlierWrites,
            seconds: requests[next].earlierSeconds - requests[batchStart].earlierSeconds)
    }

    /// Answers the last batch. `time` must not decrease from one call to the next.
    @inline(__always)
    mutating func reply(at time: Int64) { requests[batchStart].reply = time }

    /// The latencies and the number of all requests. Those that still wait at the horizon have waited until then.
    mutating func finish(at horizon: Int64) -> (latency: LatencyHistogram, requests: Int) {
        countAnswered()
        while nextArrival < horizon {
            _ = take(until: horizon - 1, most: Self.blockSize)
            reply(at: horizon)
        }
        countAnswered()
        return (latency, answered)
    }

    private mutating func countAnswered() {
        // A batch of many blocks must not be moved once for each.
        guard next > 0 else { return }
        var reply: Int64 = 0
        latency.add(count: next) { [requests] index in
            reply = max(reply, requests[index].reply)
            return Double(reply &- requests[index].arrival)
        }
        answered += next
        for index in next..<end { requests[index - next] = requests[index] }
        end -= next
        next = 0
    }

    @inline(never)
    private mutating func drawBlock() {
        countAnswered()
        let block: Range<Int> = end..<end + Self.blockSize
        end = block.upperBound
        while requests.count < end { requests.append(Request(arrival: .max, earlierWrites: 0, earlierSeconds: 0)) }
        guard !gaps.isEmpty else { return }
        let (gaps, fewer, further, chance) = (gaps, fewerWrites, furtherWrites, chanceOfFurther)
        var (request, stream) = (upcoming, arrivalStream)
        requests.withUnsafeMutableBufferPointer { requests in
            for index in block {
                let bits: UInt64 = stream.next()
                request.arrival &+= gaps[Int(truncatingIfNeeded: bits >> 54)]
                requests[index] = request
                // The sign bit tells whether 32 random bits are below the chance.
                let hasFurther = Double(((Int64(truncatingIfNeeded: bits) & 0xFFFF_FFFF) &- chance) >> 63 & 1)
                request.earlierWrites += fewer.writes + hasFurther * further.writes
                request.earlierSeconds += fewer.seconds + hasFurther * further.seconds
            }
        }
        (upcoming, arrivalStream) = (request, stream)
        if !slowCommands.isEmpty { addSlowCommands(to: block) }
    }

    private mutating func addSlowCommands(to block: Range<Int>) {
        var seconds: Double = 0
        for index in block {
            requests[index].earlierSeconds += seconds
            // Adding a uniform number and rounding down gives a whole count with the right mean.
            for slow in slowCommands { seconds += slow.seconds * (slow.calls + commandStream.uniform()).rounded(.down) }
        }
        upcoming.earlierSeconds += seconds
    }
}
