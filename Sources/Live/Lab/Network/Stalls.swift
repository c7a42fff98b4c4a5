/// The times in which a client's writes to some shard waited longer than its timeout, in µs.
package struct Stalls: Sendable, Equatable {
    /// After the fault, in order and without overlaps.
    package private(set) var spans: [Range<Int64>] = []
    /// The client's timeout.
    package let timeout: Int64
    /// Whether the last stall still lasted when the trial ended.
    package let isOpen: Bool

    /// Finds the gaps between each shard's successes that are longer than `timeout`, and merges them.
    ///
    /// - Parameter successes: for each shard the times of its successful writes, in order; negative before the fault.
    init(successes: [[Int64]], until end: Int64, timeout: Int64) {
        self.timeout = timeout
        var gaps: [Range<Int64>] = []
        for times in successes {
            let bounds: [Int64] = [0] + times.filter { $0 > 0 && $0 < end } + [end]
            for (from, to) in zip(bounds, bounds.dropFirst()) where to - from > timeout { gaps.append(from..<to) }
        }
        isOpen = gaps.contains { $0.upperBound == end }
        for gap in gaps.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let last = spans.last, gap.lowerBound <= last.upperBound {
                spans[spans.count - 1] = last.lowerBound..<max(last.upperBound, gap.upperBound)
            } else {
                spans.append(gap)
            }
        }
    }

    package var total: Int64 { lengths.reduce(0, +) }
    package var longest: Int64 { lengths.max() ?? 0 }

    private var lengths: [Int64] { spans.map { $0.upperBound - $0.lowerBound } }
}
