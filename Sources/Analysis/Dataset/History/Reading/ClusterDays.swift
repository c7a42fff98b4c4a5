import Settings
import SystemModel

/// The shards' figures on each day, from which the cluster's totals and each shard's series follow.
struct ClusterDays {
    struct Shard {
        var servers: [Int]
        var figures: [LoadHistory.Metric: LoadHistory.Figure]

        /// The measure of its data that shows a move of slots best.
        var size: Double { (figures[.keys] ?? figures[.memory])?.peak ?? 0 }
    }

    struct Day {
        /// Since 1970.
        var number: Int
        var shards: [Shard]
        /// The least fraction of the day for which a shard's master, and any of its servers, has samples.
        var coverage: (master: Double, any: Double)
        /// The cluster's own number of shards, if it is known.
        var expected: Int?

        var size: Double { shards.reduce(0) { $0 + $1.size } }

        /// The index of each server's shard.
        var shardOfServer: [Int: Int] {
            Dictionary(shards.enumerated().flatMap { index, shard in shard.servers.map { ($0, index) } }) { one, _ in
                one
            }
        }
    }

    /// The days on which every shard has samples, and no slots moved.
    private(set) var days: [Day]
    /// Moved keys count in the peaks of two shards, so these days are left out.
    private(set) var reshardings: [Int] = []
    /// The days whose shards are not those of the cluster.
    private(set) var mismatches: [Day]

    /// If less than this fraction of the data moves between shards, it looks like the normal daily variation.
    private static let leastMove: Double = 0.05

    init(_ all: [Day]) {
        let counted = Self.withInferredSizes(all)
        mismatches = counted.filter { $0.shards.count != $0.expected ?? $0.shards.count }
        let complete = counted.filter { $0.shards.count == $0.expected ?? $0.shards.count }
        days = []
        for (index, day) in complete.enumerated() {
            let before = complete[max(0, index - 1)]
            let after = complete[min(complete.count - 1, index + 1)]
            let isResized = day.shards.count > min(before.shards.count, after.shards.count)
            if isResized || Self.isRebalanced(day, before: before, after: after) {
                reshardings.append(day.number)
            } else {
                days.append(day)
            }
        }
    }

    /// Without `cluster_size`, fewer shards are either a smaller cluster or shards that were not scraped. The first
    /// keeps its data when the number changes, and the second seems to lose a part.
    private static func withInferredSizes(_ days: [Day]) -> [Day] {
        var days = days
        var runs: [Range<Int>] = []
        for index in days.indices {
            let continues = index > 0 && days[index].shards.count == days[index - 1].shards.count
            runs.append((continues ? runs.removeLast().lowerBound : index)..<index + 1)
        }
        func lacksShards(_ fewer: Day, beside more: Day) -> Bool {
            let fraction = Double(fewer.shards.count) / Double(more.shards.count)
            let counterparts = more.shardOfServer
            let common = Set(fewer.shards.flatMap(\.servers).compactMap { counterparts[$0] })
            let sizeOfCommon = common.reduce(0) { $0 + more.shards[$1].size }
            return fraction < 1 && fewer.size < (sizeOfCommon + more.size) / 2
        }
        for (index, run) in runs.enumerated() {
            // The day next to the change may have the peaks of both sizes, so the one beyond it is compared.
            var pairs: [(own: Int, other: Int)] = []
            if index > 0 { pairs.append((run.lowerBound, runs[index - 1].suffix(2).lowerBound)) }
            if index + 1 < runs.count { pairs.append((run.upperBound - 1, runs[index + 1].prefix(2).upperBound - 1)) }
            guard let larger = pairs.first(where: { lacksShards(days[$0.own], beside: days[$0.other]) }) else {
                continue
            }
            let count = days[larger.other].shards.count
            for day in run where days[day].expected == nil { days[day].expected = count }
        }
        return days
    }

    /// Whether some shards have lost the data that others have gained, and this day counts it twice.
    private static func isRebalanced(_ day: Day, before: Day, after: Day) -> Bool {
        let counterparts = before.shardOfServer
        let changes = after.shards.compactMap { shard in
            shard.servers.lazy.compactMap { counterparts[$0] }.first.map { shard.size - before.shards[$0].size }
        }
        let moved = min(changes.filter { $0 > 0 }.reduce(0, +), -changes.filter { $0 < 0 }.reduce(0, +))
        return moved > leastMove * before.size && day.size - max(before.size, after.size) > moved / 2
    }

    /// The days that lack samples for a large part of their time.
    var partialDays: [Int] { days.filter { $0.coverage.master < LoadHistory.leastCoverage }.map(\.number) }

    private func withoutLowFigures(_ series: [LoadHistory.Day], partial: [Int: (master: Double, any: Double)])
        -> [LoadHistory.Day]
    {
        series.withoutLowFigures { day, metric in
            guard let coverage = partial[day] else { return false }
            // A replica has the same data as its master, but not the same load.
            let isOfData = metric == .memory || metric == .keys || metric == .maxMemory || metric == .volume
            return (isOfData ? coverage.any : coverage.master) < LoadHistory.leastCoverage
        }
    }

    private var partial: [Int: (master: Double, any: Double)] {
        Dictionary(
            uniqueKeysWithValues: days.filter { $0.coverage.master < LoadHistory.leastCoverage }.map {
                ($0.number, $0.coverage)
            })
    }

    var total: [LoadHistory.Day] {
        let series = days.map { day in
            var total = LoadHistory.Day(date: CivilDate(days: day.number))
            for metric in LoadHistory.Metric.allCases {
                let figures = day.shards.compactMap { $0.figures[metric] }
                guard figures.count >= (metric.isAdditive ? day.shards.count : 1) else { continue }
                func combine(_ one: Double, _ other: Double) -> Double {
                    metric.isAdditive ? one + other : max(one, other)
                }
                let usual = figures.compactMap(\.usual)
                total.figures[metric] = LoadHistory.Figure(
                    peak: figures.map(\.peak).reduce(0, combine),
                    usual: usual.count == figures.count ? usual.reduce(0, combine) : nil)
            }
            return total
        }
        return withoutLowFigures(series, partial: partial)
    }

    /// The shards of the last day, followed back by their servers as far as the last resharding.
    func shards(named name: (Int) -> String) -> [LoadHistory.Shard] {
        let recent = days.filter { $0.number > reshardings.last ?? .min }
        guard let last = recent.last else { return [] }
        var shardOfServer = last.shardOfServer
        var series: [[LoadHistory.Day]] = Array(repeating: [], count: last.shards.count)
        for day in recent.reversed() {
            let date = CivilDate(days: day.number)
            for shard in day.shards {
                let votes = shard.servers.compactMap { shardOfServer[$0] }.filter { series[$0].last?.date != date }
                let winner = votes.max { one, other in votes.count { $0 == one } < votes.count { $0 == other } }
                guard let winner else { continue }
                series[winner].append(LoadHistory.Day(date: date, figures: shard.figures))
                for server in shard.servers { shardOfServer[server] = winner }
            }
        }
        let partial = partial
        return zip(last.shards, series).map { shard, days in
            LoadHistory.Shard(
                servers: shard.servers.map(name), days: withoutLowFigures(days.reversed(), partial: partial))
        }
    }
}
