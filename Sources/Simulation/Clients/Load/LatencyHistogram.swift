/// Latencies in cells of about 1 % of their value: quantiles of millions of requests in a few kilobytes.
package struct LatencyHistogram: Sendable, Equatable {
    /// A cell is identified by the exponent of a `Double` and the first six bits of its mantissa.
    private static let ignoredBits: UInt64 = 46
    private static let cells: Int = 4096
    private var weights = [Double](repeating: 0, count: Self.cells)
    private var total = 0.0

    package init() {}

    private static func cell(of nanoseconds: Double) -> Int {
        guard nanoseconds >= 1 else { return 0 }
        let cell = (nanoseconds.bitPattern &- (1.0).bitPattern) >> Self.ignoredBits
        return min(Int(truncatingIfNeeded: cell) &+ 1, cells &- 1)
    }

    private func middle(of cell: Int) -> Double {
        cell == 0 ? 0 : Double(bitPattern: (1.0).bitPattern + UInt64(2 * cell - 1) << (Self.ignoredBits - 1))
    }

    /// In nanoseconds; negative values count as zero.
    package mutating func add(_ nanoseconds: Double) {
        add(count: 1) { _ in nanoseconds }
    }

    /// Adds the latency of each index below `count`, in order.
    @inline(__always)
    mutating func add(count: Int, nanoseconds: (Int) -> Double) {
        weights.withUnsafeMutableBufferPointer { weights in
            for index in 0..<count { weights[Self.cell(of: nanoseconds(index))] += 1 }
        }
        total += Double(count)
    }

    /// Gives a fraction of all requests the latencies of another histogram.
    package mutating func mix(in other: LatencyHistogram, fraction: Double) {
        guard other.total > 0 else { return }
        let scale = total / other.total
        for cell in weights.indices { weights[cell] += fraction * (other.weights[cell] * scale - weights[cell]) }
    }

    /// The quantile in nanoseconds, taken from the middle of its cell; 0 without observations.
    package func quantile(_ probability: Double) -> Double { quantiles([probability])[0] }

    /// - Parameter probabilities: in ascending order.
    package func quantiles(_ probabilities: [Double]) -> [Double] {
        var found: [Double] = []
        var seen: Double = 0
        for (cell, weight) in weights.enumerated() where weight > 0 {
            seen += weight
            while found.count < probabilities.count, seen >= probabilities[found.count] * total {
                found.append(middle(of: cell))
            }
        }
        return found + repeatElement(0, count: probabilities.count - found.count)
    }

    package func fraction(above nanoseconds: Double) -> Double {
        total > 0 ? weights.dropFirst(Self.cell(of: nanoseconds) + 1).reduce(0, +) / total : 0
    }
}
