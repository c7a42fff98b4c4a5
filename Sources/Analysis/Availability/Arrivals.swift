import Glibc
import Randomness
import SystemModel

/// The failures and maintenance of one year. Each cause is a Poisson process.
///
/// The numbers and lengths of events are not drawn independently for each year. They come from evenly spread sequences
/// (Weyl's), which steadies the mean. That is not enough for rare failures, so they also have a `TrialSchedule`.
struct Arrivals {
    struct Arrival {
        /// Seconds after the start of the year.
        let time: Double
        let cause: EventRate.Cause
        /// Uniform numbers that choose the worker, zone or server, and the time to repair it.
        let target: Double
        let length: Double
    }

    static let secondsPerYear = 365.25 * 86_400

    /// Events per year in the whole cluster.
    private let rates: [(cause: EventRate.Cause, perYear: Double)]
    private let seed: UInt64
    private let offset: Double

    /// Square roots of primes, so that the sequences are independent of each other.
    private static let steps: [Double] = primes.map { Double($0).squareRoot() }
    /// Three for each cause.
    private static let primes: [Int] = Array(
        (2...).lazy.filter { number in (2..<number).allSatisfy { number % $0 != 0 } }
            .prefix(3 * EventRate.Cause.allCases.count))

    init(rates: [(cause: EventRate.Cause, perYear: Double)], seed: UInt64) {
        self.rates = rates
        self.seed = seed
        var stream = RandomStream(seed: seed, runNumber: 0, purpose: .fault, entity: .max)
        offset = stream.uniform()
    }

    /// In the order of time.
    func of(year: Int) -> [Arrival] {
        var arrivals: [Arrival] = []
        for (index, (cause, rate)) in rates.enumerated() where rate > 0 {
            var stream = RandomStream(seed: seed, runNumber: UInt64(year), purpose: .fault, entity: UInt64(index))
            func sequenceValue(_ dimension: Int) -> Double { sequence(dimension, of: cause, at: year) }
            for number in 0..<Self.poisson(mean: rate, at: sequenceValue(0)) {
                let time = stream.uniform() * Self.secondsPerYear
                // Only the first event follows the sequence, so that those of one year are independent.
                let target = number == 0 ? sequenceValue(1) : stream.uniform()
                let length = number == 0 ? sequenceValue(2) : stream.uniform()
                arrivals.append(Arrival(time: time, cause: cause, target: target, length: length))
            }
        }
        return arrivals.sorted { $0.time < $1.time }
    }

    func rate(of cause: EventRate.Cause) -> Double { rates.first { $0.cause == cause }?.perYear ?? 0 }

    /// A value of one of a cause's three sequences, strictly between 0 and 1.
    ///
    /// - Parameter dimension: 0 for the count or the time, 1 for the target, and 2 for the length.
    func sequence(_ dimension: Int, of cause: EventRate.Cause, at position: Int) -> Double {
        let index: Int = rates.firstIndex { $0.cause == cause } ?? 0
        let value: Double = offset + Double(position) * Self.steps[3 * index + dimension]
        return min(max(value - value.rounded(.down), 1e-12), 1 - 1e-12)
    }

    /// The quantile function of a Poisson distribution.
    static func poisson(mean: Double, at probability: Double) -> Int {
        // Terms are kept as logarithms, because exp(-mean) is zero for a large mean.
        var count = 0
        var term = -mean
        var sum = exp(-mean)
        while sum < probability, Double(count) < mean + 10 * mean.squareRoot() + 10 {
            count += 1
            term += log(mean / Double(count))
            sum += exp(term)
        }
        return count
    }
}
