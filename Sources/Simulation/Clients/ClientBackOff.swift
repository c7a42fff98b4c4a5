import Randomness

/// The pauses between a client's attempts, in ns.
enum BackOff: Sendable, Equatable {
    case none
    case constant(Int64)
    /// Doubles from `first` up to `longest`, plus a random delay of up to `jitter`; a timer with a coarse `tick`
    /// lengthens the pause.
    case doubling(first: Int64, longest: Int64, jitter: Int64 = 0, tick: Int64 = 1)
    /// Random between half and all of a bound that doubles from `first` up to `longest`.
    case equalJitter(first: Int64, longest: Int64)
    /// Random up to a bound that doubles from `first`, capped at `longest`.
    case fullJitter(first: Int64, longest: Int64)
    /// The minimum plus a random delay up to a bound that doubles from twice the minimum, capped at `longest`.
    case atLeast(Int64, longest: Int64)
    /// Random between `first` and a bound that grows from it by 10 % each time.
    case growingJitter(first: Int64, longest: Int64)
    /// No pause after the first failure. Later pauses are random, up to the command's remaining time divided by the
    /// square of the remaining attempts.
    case remainingTimeJitter

    /// The pause after failed attempt number `failure` (from 1), with `left` attempts and `rest` ns remaining.
    func pause(after failure: Int, left: Int, rest: Int64, _ rng: inout RandomStream) -> Int64 {
        let steps = Int64(min(max(failure - 1, 0), 30))
        func drawn(_ bound: Int64) -> Int64 { Int64(rng.uniform() * Double(bound)) }
        switch self {
        case .none: return 0
        case .constant(let length): return length
        case .doubling(let first, let longest, let jitter, let tick):
            let length = min(longest, first << steps) + (jitter > 0 ? drawn(jitter) : 0)
            return (length + tick - 1) / tick * tick
        case .equalJitter(let first, let longest):
            let whole = min(longest, first << steps)
            return whole / 2 + drawn(whole / 2)
        case .fullJitter(let first, let longest): return min(longest, drawn(first << steps))
        case .atLeast(let least, let longest): return min(longest, least + drawn(least << (steps + 1)))
        case .growingJitter(let first, let longest):
            var bound = Double(first)
            for _ in 0..<failure where bound < Double(longest) { bound *= 1.1 }
            return first + drawn(min(longest, Int64(bound)) - first)
        case .remainingTimeJitter:
            guard failure > 1, left > 0, rest > 0 else { return 0 }
            return drawn(rest / Int64(left * left))
        }
    }
}
