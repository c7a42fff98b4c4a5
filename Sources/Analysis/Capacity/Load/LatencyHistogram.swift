import Glibc

/// Latencies in cells of 1.1 % of their value: quantiles of millions of requests in a few kilobytes.
package struct LatencyHistogram: Sendable, Equatable {
    private static let cellsPerDoubling = 64.0
    private var counts = [Int](repeating: 0, count: 4096)
    package private(set) var count = 0

    package init() {}

    /// In nanoseconds; negative values count as zero.
    package mutating func add(_ nanoseconds: Int64) {
        let cell = nanoseconds < 1 ? 0 : Int(log2(Double(nanoseconds)) * Self.cellsPerDoubling) + 1
        counts[min(cell, counts.count - 1)] += 1
        count += 1
    }

    /// The quantile in nanoseconds, taken from the middle of its cell; 0 without observations.
    package func quantile(_ probability: Double) -> Double {
        let rank = Int((probability * Double(count)).rounded(.up))
        var seen = 0
        for (cell, number) in counts.enumerated() {
            seen += number
            if seen >= max(rank, 1) { return cell == 0 ? 0 : exp2((Double(cell) - 0.5) / Self.cellsPerDoubling) }
        }
        return 0
    }
}
