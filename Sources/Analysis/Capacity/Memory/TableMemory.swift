import Glibc

/// The memory of hash tables, without their elements.
package struct TableMemory: Sendable {
    private let kind: StorageLayout.Table
    private let allocator: Allocator
    /// The allocation of an entry, if each element has one.
    private let entry: Double

    /// - Parameter entry: bytes of a dictionary entry, if each element has one; nil if it is counted elsewhere.
    package init(_ kind: StorageLayout.Table, _ allocator: Allocator, entry: Double? = 24) {
        self.kind = kind
        self.allocator = allocator
        self.entry = entry.map(allocator.usable) ?? 0
    }

    /// The number of elements per bucket at which a table doubles.
    private var perBucket: Double { kind == .buckets ? 7 : 1 }
    private var minBuckets: Double { kind == .buckets ? 1 : 4 }

    /// Bytes of a table with `count` elements.
    package func bytes(of count: Double) -> Double {
        guard count > 0 else { return 0 }
        return bytes(of: count, buckets: max(minBuckets, exp2(log2(count / perBucket).rounded(.up))))
    }

    /// Extra bytes while such a table doubles and the old and the new one coexist.
    package func nextDoubling(of count: Double) -> Double {
        let buckets = max(minBuckets, exp2(log2(max(count, 1) / perBucket).rounded(.up)))
        return allocator.usable((kind == .buckets ? 64 : 8) * 2 * buckets)
    }

    private func bytes(of count: Double, buckets: Double) -> Double {
        switch kind {
        case .entries: allocator.usable(8 * buckets) + count * entry
        case .keys:
            // Elements beyond the first of each bucket.
            allocator.usable(8 * buckets)
                + allocator.usable(16) * (count - buckets * (1 - pow(1 - 1 / buckets, count)))
        case .buckets: allocator.usable(64 * buckets) + 64 * buckets * Self.overflowBuckets(count, buckets)
        }
    }

    /// Overflow buckets per bucket: the eighth element adds one, and so does every sixth after it.
    private static func overflowBuckets(_ count: Double, _ buckets: Double) -> Double {
        guard buckets > 1 else { return 0 }
        var share = pow(1 - 1 / buckets, count)
        var sum = 0.0
        var elements = 0.0
        while elements < min(count, 60) {
            share *= (count - elements) / (elements + 1) / (buckets - 1)
            elements += 1
            if elements > 7 { sum += share * ((elements - 7) / 6).rounded(.up) }
        }
        return sum
    }

    // MARK: Per-slot tables

    /// Bytes of the tables of `slots` slots, with keys spread by hash. Each table doubles when its own slot is full,
    /// not all at once.
    package func bytes(of keys: Double, in slots: Double) -> Double {
        guard keys > 0, slots > 0 else { return 0 }
        let mean = keys / slots
        guard mean.isFinite else { return .infinity }
        var sum = 0.0
        var buckets = minBuckets
        var smaller = 0.0
        var below = exp(-mean)
        while true {
            let capacity = buckets * perBucket
            let upTo = Self.share(upTo: capacity, mean: mean)
            if upTo - below > 1e-9 {
                // The expected key count from slots whose tables have this size.
                let count =
                    mean * (Self.share(upTo: capacity - 1, mean: mean) - Self.share(upTo: smaller - 1, mean: mean))
                sum += (upTo - below) * bytes(of: count / (upTo - below), buckets: buckets)
            }
            if upTo > 1 - 1e-9 { return sum * slots }
            buckets = buckets * 2
            smaller = capacity
            below = upTo
        }
    }

    /// The fraction of slots with at most `count` keys, given `mean` keys per slot (the Poisson CDF).
    private static func share(upTo count: Double, mean: Double) -> Double {
        guard count >= 0 else { return 0 }
        // Above this mean the normal approximation is accurate enough.
        if mean > 60 { return 0.5 * erfc((mean - count - 0.5) / (2 * mean).squareRoot()) }
        var term = exp(-mean)
        var sum = 0.0
        var number = 0.0
        while number <= count, number <= mean + 80 {
            sum += term
            number += 1
            term *= mean / number
        }
        return min(1, sum)
    }
}
