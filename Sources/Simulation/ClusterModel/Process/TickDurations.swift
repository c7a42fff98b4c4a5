import DiscreteEvent
import Randomness

/// The duration of each process's next runs of serverCron, and the delay of the wake-up after each. They are drawn
/// ahead from their own stream, so that the time of the next tick with work is known.
struct TickDurations: ~Copyable {
    /// One run of serverCron. Times are ns.
    struct Tick: BitwiseCopyable {
        var cost: Int64 = 0
        /// From the timeout after it to the handler of the next.
        var wakeUp: Int64 = 0
        /// The time from the first stored tick to this one, if only ticks happen.
        var since: Int64 = 0
    }

    /// The lookahead in ticks. Every tenth tick has work, because it pings a random peer, so ten and one more suffice.
    static let ahead = 11
    private static let storedPerProcess = 64

    private let ticks: UnsafeMutablePointer<Tick>
    /// By process: which of its stored ticks comes next.
    private let positions: UnsafeMutablePointer<Int>
    private let streams: UnsafeMutablePointer<RandomStream>
    private let cost: Distribution
    private let wakeUp: Distribution
    private let period: Int64

    /// - Parameter period: the time from the end of a tick to the timeout for the next, ns.
    init(processes: Int, cost: Distribution, wakeUp: Distribution, period: Int64) {
        self.cost = cost
        self.wakeUp = wakeUp
        self.period = period
        ticks = .allocate(capacity: processes * Self.storedPerProcess)
        ticks.initialize(repeating: Tick(), count: processes * Self.storedPerProcess)
        positions = .allocate(capacity: processes)
        positions.initialize(repeating: 0, count: processes)
        streams = .allocate(capacity: processes)
        streams.initialize(repeating: RandomStream(key: 0), count: processes)
    }

    deinit {
        ticks.deallocate()
        positions.deallocate()
        streams.deallocate()
    }

    /// Discards a process's stored ticks and draws new ones.
    func begin(_ p: Int, _ stream: RandomStream) {
        streams[p] = stream
        positions[p] = 0
        draw(p, from: 0)
    }

    /// The next tick of a process and those after it, `ahead` in all.
    @inline(__always)
    func next(_ p: Int) -> UnsafeMutablePointer<Tick> { ticks + (p &* Self.storedPerProcess &+ positions[p]) }

    /// Advances by `passed` ticks, at most `ahead`.
    @inline(__always)
    func pass(_ p: Int, _ passed: Int) {
        positions[p] &+= passed
        if positions[p] > Self.storedPerProcess - Self.ahead { refill(p) }
    }

    /// Moves the unused ticks to the front of the process's buffer, and draws new ones behind them.
    @inline(never)
    private func refill(_ p: Int) {
        let stored = ticks + p * Self.storedPerProcess
        let remaining = Self.storedPerProcess - positions[p]
        let passed = stored[positions[p]].since
        for index in 0..<remaining {
            stored[index] = stored[positions[p] + index]
            stored[index].since -= passed
        }
        positions[p] = 0
        draw(p, from: remaining)
    }

    private func draw(_ p: Int, from start: Int) {
        let stored = ticks + p * Self.storedPerProcess
        var stream = streams[p]
        var since: Int64 = 0
        if start > 0 {
            let last = stored[start - 1]
            since = last.since + last.cost + period + last.wakeUp
        }
        for index in start..<Self.storedPerProcess {
            let tick = Tick(cost: cost.sample(&stream), wakeUp: wakeUp.sample(&stream), since: since)
            stored[index] = tick
            since += tick.cost + period + tick.wakeUp
        }
        streams[p] = stream
    }
}
