import Dataset
import RedisClient
import RedisCluster
import RedisText
package import SystemModel

/// Replaces a workload's numbers with those of a live cluster.
package struct LiveDemand: Sendable {
    package let reading: ClusterReading
    private let source: String

    package init(_ reading: ClusterReading) {
        self.reading = reading
        let seconds = Int((reading.servers.first?.seconds ?? 0).rounded())
        source = "live: \(reading.servers.count) servers, watched for \(seconds) s"
    }

    /// The servers' version, and their directives, as `--set` options of the model.
    package var directives: [String] {
        let engine = reading.version.map { ["engine=\(Engine.nearest(to: $0).rawValue)"] } ?? []
        let threads: [String] = reading.servers.compactMap(\.ioThreads).prefix(1).map { "io-threads=\($0)" }
        return engine + threads + ServerQueries.directives.compactMap { name in setting(name).map { "\(name)=\($0)" } }
    }

    /// Describes the directives in which the servers differ, and the value used for all.
    package var disagreements: [String] {
        ServerQueries.directives.compactMap { name in
            let values = Set(reading.servers.compactMap { $0.configuration[name] })
            guard values.count > 1, let taken = setting(name) else { return nil }
            return "the servers' \(name) differs: \(values.sorted().joined(separator: ", ")); using \(taken) for all"
        }
    }

    /// The first server's value. For memory it is the smallest value, because that server fills first.
    private func setting(_ name: String) -> String? {
        let values = reading.servers.compactMap { $0.configuration[name] }
        guard name == "maxmemory" else { return values.first }
        // A maxmemory of 0 means no limit.
        let limits = values.filter { $0 != "0" }
        let smallestLimit = limits.min { (Double($0) ?? 0) < (Double($1) ?? 0) }
        return smallestLimit ?? values.first
    }

    /// The workload with every value that the servers reported, unless the user has set it. Growth, expectations and
    /// hardware are unchanged.
    package func replacing(_ base: Demand) -> Demand {
        var directives = SizingDirectives()
        let limits = reading.servers.compactMap { $0.after["maxmemory"] }
        directives.maxMemory = limits.commonest.flatMap { Double($0) } ?? 0
        directives.maxMemoryPolicy = setting("maxmemory-policy") ?? directives.maxMemoryPolicy
        var measurement = WorkloadMeasurement(
            reading.servers.map(\.sample), version: reading.version ?? ServerVersion(.redis, 7, 0), source: source,
            directives: directives)
        measurement.missesShards = reading.missesMasters
        measurement.fullServers = reading.fullServers.map(\.description)
        return measurement.replacing(base)
    }
}
