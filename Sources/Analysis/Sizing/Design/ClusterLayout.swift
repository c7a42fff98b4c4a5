import Capacity
package import SystemModel
import Wording

/// The numbers of shards, replicas, workers and zones, and the place and role of each server.
///
/// A seat is a server's position when all are sorted by zone and then by worker, the fullest first. The servers of a
/// shard are `shards` seats apart, and each block of `replicas + 1` seats has one master. Real pods can be sorted in
/// the same way, so they get the planned roles wherever the scheduler has put them.
///
/// For example, 3 shards with 1 replica each have the seats 0 and 3, 2 and 5, and 4 and 1, the master first.
package struct ClusterLayout: Sendable, Hashable {
    package let shards: Int
    /// For each shard.
    package let replicas: Int
    package let workers: Int
    package let zones: Int

    /// There must be no more zones than workers.
    package init(shards: Int, replicas: Int, workers: Int, zones: Int) {
        self.shards = shards
        self.replicas = replicas
        self.workers = workers
        self.zones = zones
    }

    package var servers: Int { shards * (replicas + 1) }
    /// On the fullest worker.
    package var podsPerWorker: Int { (servers + workers - 1) / workers }

    /// The most pods on a worker once those of a drained worker have moved within their zone. Nil if they have nowhere
    /// to go, or would end up on too few workers for a quorum: Kubernetes does not move them back.
    package var podsAfterDrain: Int? {
        guard workers.isMultiple(of: zones), workers > zones else { return nil }
        let remaining: Int = workers - zones
        let pods: Int = (servers + remaining - 1) / remaining
        return WorkerNeeds.keepsQuorum(masters: shards, spreadOver: (servers + pods - 1) / pods) ? pods : nil
    }

    package func zone(ofWorker worker: Int) -> Int { worker % zones }
    package static func name(ofWorker worker: Int) -> String { "worker-\(worker + 1)" }

    /// The worker of each seat.
    package var seats: [Int] {
        (0..<servers).map { $0 % workers }.sorted { (zone(ofWorker: $0), $0) < (zone(ofWorker: $1), $1) }
    }

    /// The planned roles, with servers numbered by seat.
    package var situation: Situation {
        let copies = replicas + 1
        // A block's master is its first seat. But if `shards` and `copies` have a common divisor, that would give
        // some shard two masters, so later blocks shift theirs by one seat whenever the shards would repeat.
        let greatestDivisor = (1...copies).last { shards.isMultiple(of: $0) && copies.isMultiple(of: $0) } ?? 1
        let members = (0..<shards).map { block -> [Int] in
            let master = block * copies + block * greatestDivisor / shards
            return [master] + stride(from: master % shards, to: servers, by: shards).filter { $0 != master }
        }
        return Situation(workers: seats.map(Self.name(ofWorker:)), shards: members)
    }

    /// "3 shards with 1 replica each, on 3 workers in 3 zones"
    package var summary: String {
        let copies = replicas == 0 ? "without replicas" : "with \(Phrase.count(replicas, "replica")) each"
        return "\(shards) shards \(copies), on \(workers) workers in \(Phrase.count(zones, "zone"))"
    }
}
