import Kubernetes
import SystemModel

/// The shards of a cluster with another number of pods.
struct NewShards {
    private let model: SystemModel
    private let placement: [String?]
    /// The number of each pod's worker and zone, which are quicker to compare than names.
    private let workers: [Int?]
    private let zones: [Int?]

    init(of model: SystemModel, placement: [String?]) {
        self.model = model
        self.placement = placement
        let domains = model.zones
        workers = placement.map(placement.firstIndex)
        zones = placement.map { worker in domains.firstIndex { $0.workers.contains(worker ?? "") } }
    }

    /// The pods that exist today keep their shards and roles as far as the new size allows. Each of the others goes
    /// where it shares a worker or a zone with the fewest of its peers.
    func situation(keeping old: SystemModel) -> Situation {
        guard let roster = model.kubernetes?.roster, !model.hasFixedShards else {
            return Situation(workers: placement, shape: model.shape)
        }
        let size = 1 + model.shape.replicasPerMaster
        let remaining = Situation(workers: [], shape: old.shape).shards.map { shard in
            Array(shard.compactMap { roster.number(ofPod: old.name(ofProcess: $0)) }.prefix(size))
        }
        var shards = Array(remaining.filter { !$0.isEmpty }.prefix(model.shape.masters))
        let kept = Set(shards.joined())
        var free = placement.indices.filter { !kept.contains($0) }
        // Each new master adds to the overlaps, which would be slow to count again for every one.
        var overlaps: [Int] = placement.indices.map { [masters = shards.map { $0[0] }] in overlap(of: $0, with: masters)
        }
        while shards.count < model.shape.masters, let master = Self.take(from: &free, least: { overlaps[$0] }) {
            shards.append([master])
            for pod in free { overlaps[pod] += overlap(of: pod, with: [master]) }
        }
        for index in shards.indices {
            while shards[index].count < size,
                let replica = Self.take(from: &free, least: { overlap(of: $0, with: shards[index]) })
            {
                shards[index].append(replica)
            }
        }
        assert(free.isEmpty, "every pod is in a shard")
        return Situation(workers: placement, shards: swapping(shards, except: kept))
    }

    /// The number of workers and zones that a pod shares with others.
    private func overlap(of pod: Int, with others: [Int]) -> Int {
        others.count { workers[$0] == workers[pod] } + others.count { zones[pod] != nil && zones[$0] == zones[pod] }
    }

    /// Removes and returns the first free pod with the least overlap.
    private static func take(from free: inout [Int], least overlap: (Int) -> Int) -> Int? {
        let overlaps: [Int] = free.map(overlap)
        return overlaps.min().flatMap(overlaps.firstIndex).map { free.remove(at: $0) }
    }

    /// The last shards got the pods that were left, so new replicas swap shards if that separates more servers.
    private func swapping(_ original: [[Int]], except kept: Set<Int>) -> [[Int]] {
        var shards = original
        func cost(_ shard: [Int]) -> Int { shard.reduce(0) { $0 + overlap(of: $1, with: shard) } }
        let newReplicas = shards.indices.flatMap { shard in
            shards[shard].indices.dropFirst().filter { !kept.contains(shards[shard][$0]) }.map {
                (shard: shard, index: $0)
            }
        }
        for one in newReplicas {
            for other in newReplicas where other.shard > one.shard {
                var first = shards[one.shard]
                var second = shards[other.shard]
                swap(&first[one.index], &second[other.index])
                guard cost(first) + cost(second) < cost(shards[one.shard]) + cost(shards[other.shard]) else { continue }
                shards[one.shard] = first
                shards[other.shard] = second
            }
        }
        return shards
    }
}
