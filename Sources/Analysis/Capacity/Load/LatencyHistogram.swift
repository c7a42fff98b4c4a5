import Glibc

/// Latencies in cells of 1.1 % of their value: quantiles of millions of requests in a few kilobytes.
package struct LatencyHistogram: Sendable, Equatable {
    private static let cellsPerDoubling = 64.0
    private var weights = [Double](repeating: 0, count: 4096)
    private var total = 0.0

    package init() {}

    private func cell(of nanoseconds: Double) -> Int {
        nanoseconds < 1 ? 0 : Int(min(log2(nanoseconds) * Self.cellsPerDoubling + 1, Double(weights.count - 1)))
    }

    /// In nanoseconds; negative values count as zero.
    package mutating func add(_ nanoseconds: Double) {
        weights[cell(of: nanoseconds)] += 1
        total += 1
    }

    /// Gives a fraction of all requests the latencies of another histogram.
    mutating func mix(in other: LatencyHistogram, fraction: Double) {
        guard other.total > 0 else { return }
        let scale = total / other.total
        for cell in weights.indices { weights[cell] += fraction * (other.weights[cell] * scale - weights[cell]) }
    }

    /// The quantile in nanoseconds, taken from the middle of its cell; 0 without observations.
    package func quantile(_ probability: Double) -> Double {
        var seen = 0.0
        for (cell, weight) in weights.enumerated() where weight > 0 {
            seen += weight
            if seen >= probability * total { return cell == 0 ? 0 : exp2((Double(cell) - 0.5) / Self.cellsPerDoubling) }
        }
        return 0
    }

    func fraction(above nanoseconds: Double) -> Double {
        total > 0 ? weights.dropFirst(cell(of: nanoseconds) + 1).reduce(0, +) / total : 0
    }
}
