import SystemModel

/// Finds the shards of each day. No label names a shard, so a replica is linked to the server that had its master's
/// address on that day. If addresses don't decide that, equal epochs do, and then the shards of the following day.
struct ShardGrouping {
    /// By day: each shard's servers. It is empty if the day has no samples.
    private(set) var shards: [[[Int]]]
    /// By day: the number of shards that the cluster had, if that is known.
    private(set) var expected: [Int?]
    /// The metrics did not link the servers, so the input's shards were used.
    private(set) var usesInput: Bool = false

    private let servers: ScrapedServers
    private let metrics: ServerMetrics
    /// By day: the servers with samples, and the servers that had each address.
    private var present: [Set<Int>]
    private var owners: [[String: Set<Int>]]
    /// By day and replica: the addresses of its masters, with the number of samples.
    private var masters: [[Int: [(host: String, port: String, samples: Double)]]]

    /// - Parameters:
    ///   - samples: `servers.samples`, for the same days as `metrics`.
    ///   - inputShards: the input's shards, as numbers of servers.
    init(
        _ servers: ScrapedServers, samples: [DailyQueries.Series], _ metrics: ServerMetrics, dayCount: Int,
        inputShards: [[Int]]
    ) {
        self.servers = servers
        self.metrics = metrics
        shards = Array(repeating: [], count: dayCount)
        expected = (0..<dayCount).map { day in metrics.clusterSize[0, day].map { Int($0) } }
        present = Array(repeating: [], count: dayCount)
        owners = Array(repeating: [:], count: dayCount)
        masters = Array(repeating: [:], count: dayCount)
        index(samples)
        var later: [[Int]]?
        for day in (0..<dayCount).reversed() where !present[day].isEmpty {
            var (groups, isLinked) = linked(on: day)
            groups = withoutEmpty(groups, on: day)
            let known = later ?? inputShards
            let limit = expected[day] ?? (isLinked || known.isEmpty ? groups.count : known.count)
            if groups.count > limit {
                groups = Self.merged(groups, by: known)
                usesInput = usesInput || (later == nil && groups.count <= limit)
                if groups.count > limit { expected[day] = limit }
            }
            shards[day] = groups
            if groups.count == limit { later = groups }
        }
    }

    private mutating func index(_ samples: [DailyQueries.Series]) {
        for series in samples {
            guard let server = servers.number(of: series.labels[servers.label]) else { continue }
            let instance = ScrapedInstance(series.labels["instance"] ?? "")
            // An exporter's port says nothing about its server's.
            let address = instance.isServerAddress ? "\(instance.host) \(instance.port ?? "6379")" : instance.host
            for (day, _) in series.points {
                present[day].insert(server)
                owners[day][address, default: []].insert(server)
            }
        }
        for series in metrics.links {
            guard let server = servers.number(of: series.labels[servers.label]) else { continue }
            let (host, port) = (series.labels["master_host"] ?? "", series.labels["master_port"] ?? "")
            for (day, count) in series.points where masters.indices.contains(day) {
                masters[day][server, default: []].append((host, port, count))
            }
        }
    }

    /// The groups of connected servers, and whether every replica has found its master.
    private func linked(on day: Int) -> (groups: [[Int]], isLinked: Bool) {
        let all = present[day].sorted()
        var pairs: [[Int]] = []
        var unlinked: [Int] = masters[day].isEmpty ? all : []
        for replica in all {
            guard let addresses = masters[day][replica] else { continue }
            // A replica that has moved to another shard must not join the two.
            let master = addresses.sorted { $0.samples > $1.samples }.lazy.compactMap { host, port, _ -> Int? in
                let candidates = owners[day]["\(host) \(port)"] ?? owners[day][host]
                guard let candidates else { return servers.number(of: String(host.prefix { $0 != "." })) }
                return candidates.count == 1 && candidates.first != replica ? candidates.first : nil
            }.first
            if let master { pairs.append([replica, master]) } else { unlinked.append(replica) }
        }
        // A replica reports its master's epoch. It is 0 for a server that has never had slots.
        let byEpoch = unlinked.isEmpty ? [:] : Dictionary(grouping: all) { metrics.epochs[$0, day] ?? 0 }
        let epochs = Set(unlinked.map { metrics.epochs[$0, day] ?? 0 })
        pairs += epochs.filter { $0 > 0 }.compactMap { byEpoch[$0] }
        return (Self.merged(all.map { [$0] }, by: pairs), unlinked.isEmpty)
    }

    /// Leaves out servers that have not joined a shard: they have no keys, while others do.
    private func withoutEmpty(_ groups: [[Int]], on day: Int) -> [[Int]] {
        guard groups.count > expected[day] ?? 0, let keys = metrics.figures[.keys]?.peak else { return groups }
        let filled = groups.filter { keys.largest(of: $0, on: day) != 0 }
        return filled.count >= expected[day] ?? 1 ? filled : groups
    }

    /// Joins the groups that have servers in the same one of `sets`. The result is sorted.
    private static func merged(_ groups: [[Int]], by sets: [[Int]]) -> [[Int]] {
        var parents: [Int] = Array(groups.indices)
        var groupOf: [Int: Int] = [:]
        for (index, group) in groups.enumerated() {
            for server in group { groupOf[server] = index }
        }
        func root(_ index: Int) -> Int {
            var index = index
            while parents[index] != index { index = parents[index] }
            return index
        }
        for set in sets {
            let roots = set.compactMap { groupOf[$0] }.map(root)
            guard let first = roots.min() else { continue }
            for other in roots { parents[other] = first }
        }
        var result: [[Int]] = Array(repeating: [], count: groups.count)
        for (index, group) in groups.enumerated() { result[root(index)] += group }
        return result.filter { !$0.isEmpty }.map { $0.sorted() }
    }
}
