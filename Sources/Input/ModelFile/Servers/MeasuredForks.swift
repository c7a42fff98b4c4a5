package import RedisCluster
import RedisText
package import SystemModel

extension Demand.ObservedServer {
    /// The fields of INFO on the last snapshot, the last AOF rewrite, and a fork that is still running.
    private static let forkFields: [(copied: String, seconds: String?)] = [
        ("rdb_last_cow_size", "rdb_last_bgsave_time_sec"), ("aof_last_cow_size", "aof_last_rewrite_time_sec"),
        ("current_cow_peak", nil),
    ]

    /// Keeps the fork that copied most.
    package mutating func readForks(_ info: InfoReply) {
        for fields in Self.forkFields {
            guard let copied = info.number(fields.copied), copied > copiedMemory, copied < 1e15 else { continue }
            copiedMemory = copied
            forkSeconds = fields.seconds.flatMap(info.number).flatMap { (0...1e9).contains($0) ? $0 : nil } ?? 0
        }
    }
}

extension Demand.Observed {
    /// An import that predates `copiedMemory` has its forks only in the servers' reports. Without any observed server,
    /// the user has removed the lower bounds.
    mutating func addForks(ofEarlierImport reports: [ServerReport]) {
        guard lacksPeaks else { return }
        for report in reports where report.isDocument {
            let info = InfoReply(fields: report.info)
            guard info["used_memory_peak"] == nil, let name = report.address else { continue }
            if let index = servers.firstIndex(where: { $0.name == name }) {
                servers[index].readForks(info)
            } else if let largest = servers.indices.max(by: { servers[$0].residentMemory < servers[$1].residentMemory })
            {
                // Any server can get another's load, and all pods have the same limit.
                servers[largest].readForks(info)
            }
        }
    }
}
