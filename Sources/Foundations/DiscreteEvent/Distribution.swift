public import Randomness

/// A distribution of durations in nanoseconds, sampled by inversion: each variate uses one uniform from the stream.
///
/// Inversion preserves common random numbers: two systems that draw from the same stream stay in step whatever their
/// distributions are, and the same uniform gives the same quantile of each. A constant draws its uniform too, so
/// replacing it by a distribution shifts no other draws.
///
/// Quantile functions come from the GNU Scientific Library and are tabulated when a distribution is created. Samples
/// are interpolated linearly, within 0.1 % of the exact quantile for a smooth function, and the last 2^-15 of each tail
/// is exact. Tables are shared and never freed, so a distribution is a few plain words: copying one needs no reference
/// counting, and sampling allocates nothing.
@frozen
public struct Distribution: @unchecked Sendable, Equatable, CustomStringConvertible {
    /// Quantiles at 0, 1/cells, ... 1, where cells is a power of two; NaN next to cells that can't be interpolated.
    @usableFromInline let quantiles: UnsafePointer<Double>
    @usableFromInline let cells: UInt64
    @usableFromInline let table: Unmanaged<QuantileTable>

    /// The maximum sample: 2^60 ns, 36 years.
    public static var longest: Double { 0x1p60 }

    /// The distribution of a form, shifted by `offset` ns. Throws if an argument is invalid.
    public init(_ form: Form, offset: Double = 0) throws(DistributionError) {
        self.init(try QuantileTable.shared(form, offset: offset))
    }

    /// Wraps a table, which must outlive the distribution.
    init(_ table: QuantileTable) {
        self.table = .passUnretained(table)
        quantiles = UnsafePointer(table.body.values)
        cells = UInt64(table.body.cells)
    }

    /// The next duration of the stream in ns, in 0 ... `longest`.
    @inlinable @inline(__always)
    public func sample(_ stream: inout RandomStream) -> Int64 {
        // The result is interpolated linearly between two neighbouring entries of the table. Numbers are converted by
        // placing bits, which is faster than the processor's conversions and needs no checks.
        let bits = stream.next()
        // The product's high word is the cell's index, and its low word is the position within the cell.
        let (cell, position) = bits.multipliedFullWidth(by: cells)
        let cellStart = quantiles + Int(truncatingIfNeeded: cell)
        // 52 bits under the exponent of 1.0 make a number in 1 ..< 2. The subtraction moves it into (0, 1).
        let fraction = Double(bitPattern: position >> 12 | 0x3FF0_0000_0000_0000) - (1 - 0x1p-53)
        let interpolated = cellStart[0] + (cellStart[1] - cellStart[0]) * fraction
        if interpolated < 0x1p51 {
            // Adding 1.5 * 2^52 leaves the rounded integer in the low bits of the sum.
            return Int64(bitPattern: (interpolated + 0x1.8p52).bitPattern) &- Int64(bitPattern: (0x1.8p52).bitPattern)
        }
        return slowPathSample(bits)
    }

    /// A sample of more than 2^51 ns (26 days), or one in a cell that is marked with NaN.
    @usableFromInline @inline(never)
    func slowPathSample(_ bits: UInt64) -> Int64 {
        let uniform = (Double(Int64(bits >> 12)) + 0.5) * 0x1p-52
        // The caller keeps the table alive, so it need not be retained here.
        return table._withUnsafeGuaranteedRef { Int64($0.interpolated(uniform) + 0.5) }
    }

    var quantileTable: QuantileTable { table.takeUnretainedValue() }

    /// The exact quantile in ns at a probability in 0 ... 1; arguments outside are taken as the nearer end.
    public func quantile(_ probability: Double) -> Double {
        quantileTable.exact(min(max(probability.isNaN ? 0 : probability, 0), 1))
    }

    /// The expectation in ns.
    public var mean: Double { quantileTable.offset + quantileTable.form.mean }

    /// As a user would write it: `lognormal(p50 4ms, p99 90ms)`.
    public var description: String {
        quantileTable.offset == 0
            ? quantileTable.form.description : "\(duration(quantileTable.offset)) + \(quantileTable.form.description)"
    }

    public var form: Form { quantileTable.form }
    public var offset: Double { quantileTable.offset }

    public static func == (one: Distribution, other: Distribution) -> Bool { one.quantiles == other.quantiles }
}

// MARK: Distributions written in code; invalid arguments trap

extension Distribution {
    public static func constant(_ value: Double) -> Distribution { validated(.constant(value)) }

    public static func uniform(_ low: Double, _ high: Double) -> Distribution {
        validated(.uniform(low: low, high: high))
    }

    public static func exponential(mean: Double) -> Distribution { validated(.exponential(mean: mean)) }

    public static func lognormal(p50: Double, p99: Double) -> Distribution { validated(.lognormal(p50: p50, p99: p99)) }

    /// `cv` is the standard deviation over the mean.
    public static func gamma(mean: Double, cv: Double) -> Distribution { validated(.gamma(mean: mean, cv: cv)) }

    public static func weibull(shape: Double, mean: Double) -> Distribution {
        validated(.weibull(shape: shape, mean: mean))
    }

    /// Linear in the probability between measured quantiles, and constant beyond the first and the last.
    public static func quantiles(_ points: [(p: Double, value: Double)]) -> Distribution {
        validated(.quantiles(points.map { Quantile(p: $0.p, value: $0.value) }))
    }

    /// A copy with `nanoseconds` added to every duration.
    public func shifted(by nanoseconds: Double) throws(DistributionError) -> Distribution {
        try Distribution(form, offset: offset + nanoseconds)
    }

    /// A copy with every duration multiplied by `factor`.
    public func scaled(by factor: Double) throws(DistributionError) -> Distribution {
        guard factor >= 0, factor.isFinite else {
            throw DistributionError(what: "a factor of \(factor)", why: "a scale factor must be 0 or more")
        }
        return try Distribution(form.scaled(by: factor), offset: offset * factor)
    }

    private static func validated(_ form: Form) -> Distribution {
        do { return try Distribution(form) } catch { preconditionFailure("\(error.what): \(error.why)") }
    }
}

/// Why arguments do not describe a valid distribution.
public struct DistributionError: Error, Equatable {
    public let what: String
    public let why: String
}
