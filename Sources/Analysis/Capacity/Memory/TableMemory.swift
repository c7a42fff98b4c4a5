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
    private var maxElementsPerBucket: Double { kind == .buckets ? 7 : 1 }
    private var minBuckets: Double { kind == .buckets ? 1 : 4 }
    private var bucketBytes: Double { kind == .buckets ? 64 : 8 }

    /// Bytes of a table with `count` elements.
    package func bytes(of count: Double) -> Double {
        guard count > 0 else { return 0 }
        return bytes(of: count, buckets: bucketCount(for: count))
    }

    /// The smallest power of two of buckets that holds `count` elements.
    private func bucketCount(for count: Double) -> Double {
        max(minBuckets, exp2(log2(count / maxElementsPerBucket).rounded(.up)))
    }

    /// Extra bytes while such a table doubles and the old and the new one coexist.
    package func nextDoubling(of count: Double) -> Double {
        let buckets = bucketCount(for: max(count, 1))
        return allocator.usable(bucketBytes * 2 * buckets)
    }

    private func bytes(of count: Double, buckets: Double) -> Double {
        let bucketArrayBytes = allocator.usable(bucketBytes * buckets)
        switch kind {
        case .entries: return bucketArrayBytes + count * entry
        case .keys:
            // Only the elements beyond the first of each bucket need an entry, which has two pointers.
            let usedBuckets = buckets * (1 - pow(1 - 1 / buckets, count))
            return bucketArrayBytes + allocator.usable(16) * (count - usedBuckets)
        case .buckets: return bucketArrayBytes + bucketBytes * buckets * Self.overflowBuckets(count, buckets)
        }
    }

    /// The mean number of overflow buckets per bucket. The eighth element adds one, and so does every sixth after it.
    private static func overflowBuckets(_ count: Double, _ buckets: Double) -> Double {
        guard buckets > 1 else { return 0 }
        // The binomial probability that a bucket has exactly `elements` elements. Beyond 60 it is negligible.
        var probability = pow(1 - 1 / buckets, count)
        var sum = 0.0
        var elements = 0.0
        while elements < min(count, 60) {
            probability *= (count - elements) / (elements + 1) / (buckets - 1)
            elements += 1
            if elements > 7 { sum += probability * ((elements - 7) / 6).rounded(.up) }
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
        // The keys per slot are Poisson-distributed. Each table size is weighted by the fraction of slots that fit it
        // but not the next smaller one. Empty slots, a fraction of exp(-mean), have no table.
        var sum = 0.0
        var buckets = minBuckets
        var previousCapacity = 0.0
        var fractionFittingSmaller = exp(-mean)
        while true {
            let capacity = buckets * maxElementsPerBucket
            let fractionFitting = Self.slotFraction(upTo: capacity, mean: mean)
            let fractionWithThisSize = fractionFitting - fractionFittingSmaller
            if fractionWithThisSize > 1e-9 {
                // The keys in slots with this table size, averaged over all slots. Both bounds are shifted by one,
                // because k * P(k) = mean * P(k - 1) for a Poisson distribution.
                let upper = Self.slotFraction(upTo: capacity - 1, mean: mean)
                let lower = Self.slotFraction(upTo: previousCapacity - 1, mean: mean)
                let count = mean * (upper - lower)
                sum += fractionWithThisSize * bytes(of: count / fractionWithThisSize, buckets: buckets)
            }
            if fractionFitting > 1 - 1e-9 { return sum * slots }
            buckets = buckets * 2
            previousCapacity = capacity
            fractionFittingSmaller = fractionFitting
        }
    }

    /// The fraction of slots with at most `count` keys, given `mean` keys per slot (the Poisson CDF).
    private static func slotFraction(upTo count: Double, mean: Double) -> Double {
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
