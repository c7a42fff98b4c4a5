import Foundation
import SystemModel

@testable import CommandTests

/// The metrics of a cluster with a known load, as OpenMetrics. Pods N and N + 3 form shard N.
struct GeneratedMetrics {
    /// 2026-03-01, 00:00 UTC.
    static let start = 1_772_323_200
    static let day = 86_400
    static let days = 8

    var namespace: String
    var step = 120
    /// The fractions of the load, for each shard, at a time since the start.
    var fractions: (Int) -> [Double] = { _ in [0.5, 0.3, 0.2] }
    /// The times at which a shard's master is replaced by an empty pod with a new address.
    var failovers: [Int: Int] = [:]
    /// Whether a shard is scraped at a time.
    var isScraped: (_ shard: Int, _ time: Int) -> Bool = { _, _ in true }
    /// Without addresses, only the epochs show the shards.
    var hasAddresses = true
    var hasClusterInfo = true
    var hasLoad = false

    /// The true peaks, by day and shard.
    private(set) var peaks: [[[LoadHistory.Metric: Double]]] = []
    private var samples: [String: String] = [:]

    init(namespace: String, _ configure: (inout GeneratedMetrics) -> Void) {
        self.namespace = namespace
        configure(&self)
        peaks = Array(repeating: [[:], [:], [:]], count: Self.days)
        for shard in 0..<3 { generate(shard) }
    }

    static func text(of clusters: [GeneratedMetrics]) -> String {
        clusters.flatMap(\.samples).sorted { $0.key < $1.key }.map(\.value).joined() + "# EOF\n"
    }

    private struct Server {
        var pod: Int
        var host: Int
        var reads = 0.0
        var writes = 0.0
    }

    private mutating func generate(_ shard: Int) {
        var master = Server(pod: shard, host: shard + 10)
        var replica = Server(pod: shard + 3, host: shard + 13)
        var (offset, epoch) = (1e11, shard + 1)
        for time in stride(from: step / 2, to: Self.days * Self.day, by: step) {
            let isFresh = failovers[time - step / 2] == shard
            if isFresh {
                (master, replica, epoch) = (replica, Server(pod: master.pod, host: master.host + 10), epoch + 10)
            }
            let fraction = fractions(time)[shard] * (1 + 0.01 * Double(time) / Double(Self.day))
            // The traffic is highest at 14:00, and a batch of twenty minutes writes at 03:00.
            let cycle = cos((Double(time % Self.day) / 3600 - 14) / 12 * .pi)
            let reads = 20_000 * fraction * (1 + 0.6 * cycle)
            let writes = reads / 5 + ((10_800..<12_000).contains(time % Self.day) ? 9000 * fraction : 0)
            let keys = (4e6 * fraction * (1 + 0.02 * cycle)).rounded()
            master.reads += 0.8 * reads * Double(step)
            replica.reads += 0.2 * reads * Double(step)
            master.writes += writes * Double(step)
            replica.writes += writes * Double(step)
            offset += 250 * writes * Double(step)
            let truth: [LoadHistory.Metric: Double] = [
                .memory: 300 * keys, .keys: keys, .reads: reads, .writes: writes, .streamBytes: 250 * writes,
            ]
            peaks[time / Self.day][shard].merge(truth, uniquingKeysWith: max)
            guard fraction > 0, isScraped(shard, time) else { continue }
            for server in [master, replica] {
                let isMaster = server.pod == master.pod
                let filled: Double = isFresh && !isMaster ? 0 : 1
                var values = [("memory_used_bytes", "", max(1e6, 300 * keys * filled))]
                if !isMaster { values.append(("slave_info", ",master_host=\"10.0.0.\(master.host)\"", 1)) }
                if hasClusterInfo {
                    let size = fractions(time).count { $0 > 0 }
                    values += [("cluster_size", "", Double(size)), ("cluster_my_epoch", "", Double(epoch))]
                }
                if hasLoad {
                    values += [
                        ("db_keys", ",db=\"db0\"", keys * filled), ("master_repl_offset", "", offset * filled),
                        ("connected_slaves", "", isMaster ? 1 : 0), ("commands_total", ",cmd=\"get\"", server.reads),
                        ("commands_total", ",cmd=\"set\"", server.writes),
                        ("commands_processed_total", "", server.reads + server.writes),
                    ]
                }
                add(values, of: server, at: time)
            }
        }
    }

    private mutating func add(_ values: [(String, String, Double)], of server: Server, at time: Int) {
        let instance = hasAddresses ? "10.0.0.\(server.host):9121" : "redis-\(server.pod)"
        let labels = "namespace=\"\(namespace)\",pod=\"redis-\(server.pod)\",instance=\"\(instance)\""
        // The first pod is scraped twice.
        for job in server.pod == 0 ? ["pods", "services"] : ["services"] {
            for (name, more, value) in values {
                let series = "redis_\(name){job=\"\(job)\",\(labels)\(more)}"
                samples[series, default: ""] += "\(series) \(Int(value)) \(Self.start + time)\n"
            }
        }
        guard hasLoad, time > (Self.days - 1) * Self.day else { return }
        let container = "{namespace=\"\(namespace)\",pod=\"redis-\(server.pod)\",container=\"redis\"}"
        let claim = "{namespace=\"\(namespace)\",persistentvolumeclaim=\"data-redis-\(server.pod)\"}"
        let kubelet = [
            ("container_cpu_cfs_periods_total" + container, 10 * time),
            ("container_cpu_cfs_throttled_periods_total" + container, server.pod == 4 ? 2 * time : 0),
            ("kubelet_volume_stats_used_bytes" + claim, 1_000_000 * (server.pod + 1)),
        ]
        for (series, value) in kubelet {
            samples[series, default: ""] += "\(series) \(value) \(Self.start + time)\n"
        }
    }
}
