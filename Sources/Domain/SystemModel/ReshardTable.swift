/// How a resharding takes slots from several masters (clusterManagerComputeReshardTable of redis-cli 7.0).
package enum ReshardTable {
    /// In proportion to each master's slot count, largest first, with the first share rounded up: redis-cli may move
    /// slightly fewer slots than requested.
    ///
    /// - Parameters:
    ///   - wanted: the number of slots. Nil, or more than the masters have, means all.
    ///   - sizes: each master's slot count.
    package static func amounts(_ wanted: Int?, of sizes: [Int]) -> [(source: Int, amount: Int)] {
        let available = sizes.reduce(0, +)
        let total = min(wanted ?? available, available)
        var remaining = total
        let largestFirst = sizes.indices.sorted { (-sizes[$0], $0) < (-sizes[$1], $1) }
        return largestFirst.enumerated().map { index, source in
            let share = Double(total) * Double(sizes[source]) / Double(max(available, 1))
            let amount = min(remaining, Int(share.rounded(index == 0 ? .up : .down)))
            remaining -= amount
            return (source, amount)
        }
    }
}
