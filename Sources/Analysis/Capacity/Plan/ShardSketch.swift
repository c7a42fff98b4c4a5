import RedisCluster
package import SystemModel

/// The bound that a server exceeds, so that the cluster needs more shards.
package enum ServerExcess: Sendable {
    case thread, memory

    /// Nil if servers of these sizes are not too large.
    ///
    /// - Parameters:
    ///   - largest: the most memory for a server, in bytes.
    ///   - allowsBusyThread: whether only the thread's own limit applies, as for a hot key.
    package init?(of sizes: ServerSizes, largest: Double = SizeBounds.serverMemory, allowsBusyThread: Bool) {
        if sizes.cores > (allowsBusyThread ? 1 : SizeBounds.thread) + 1e-9 {
            self = .thread
        } else if sizes.memoryRequest > largest {
            self = .memory
        } else {
            return nil
        }
    }
}

extension CapacityModel {
    /// A cluster with the servers of `sample`, in another shape. It has even slots and a host for each server, which is
    /// enough to size the servers, and takes no time to schedule.
    ///
    /// - Parameter sizes: the servers' sizes, if they are known already.
    package init(
        sketchOf sample: SystemModel, shape: ClusterShape, directives: SizingDirectives, demand: Demand,
        sizes: Sizes = [:]
    ) {
        var hosts = ProcessDeployment(
            hosts: (1...shape.nodes).map { "worker-\($0)" }, placement: Array(0..<shape.nodes),
            storage: sample.isOnNFS ? .nfs : .local)
        if let bytes = sizes[.memoryLimit] {
            for host in hosts.hosts { hosts.resources[host] = HostResources(memoryBytes: bytes) }
        }
        var model = SystemModel(
            name: sample.name, engine: sample.engine, conf: sample.conf, shape: shape, deployment: .processes(hosts),
            environment: sample.environment)
        var directives = directives
        directives.maxMemory = sizes[.maxMemory] ?? directives.maxMemory
        directives.maxClients = sizes[.maxClients] ?? directives.maxClients
        if !sizes.isEmpty { directives.overridden.formUnion(["maxmemory", "maxclients"]) }
        if let backlog = sizes[.backlog] { model.conf.replicationBacklogBytes = Int64(min(backlog, 0x1p60)) }
        if let buffer = sizes[.replicaBuffer] {
            if directives.replicaBufferHard > 0 {
                directives.replicaBufferHard = max(directives.replicaBufferHard, buffer)
            }
            directives.replicaBufferSoft = buffer
        }
        self.init(
            model, directives: directives, volumeBytes: sizes[.volume].map { Int(min($0, 0x1p60)) }, demand: demand,
            isSketch: true)
    }
}

extension SystemModel {
    /// Whether some master has more than 2 % more slots than the average.
    package var hasUnevenSlots: Bool {
        let largest = initialState.layout(shape).parts.map(\.count).max() ?? 0
        return Double(largest) > 1.02 * (Double(SlotLayout.slotCount) / Double(shape.masters)).rounded(.up)
    }
}

extension Demand {
    /// The measured shard that gets most of the requests although its slots don't explain that, and its fraction of
    /// them. They may all go to one key. Nil if there is no such shard, or if the user has stated `hotKey`.
    package func dominantShard(in model: SystemModel) -> (index: Int, fraction: Double)? {
        let parts = model.initialState.layout(model.shape).parts
        let loads: [Double] = shards.map { $0.reads * reads.value + $0.writes * writes.value }
        guard server.measuredAt >= Self.idleRate, source(of: "hotKey") == nil, loads.count == parts.count,
            let index = loads.indices.max(by: { loads[$0] < loads[$1] })
        else { return nil }
        let fraction: Double = loads[index] / loads.reduce(0, +)
        let slots: Double = Double(parts[index].count) / Double(SlotLayout.slotCount)
        return fraction > max(0.5, 1.5 * slots) ? (index, fraction) : nil
    }

    /// The workload after the slots of `old` are spread evenly over `count` shards. Each slot takes along an equal part
    /// of the amounts that were measured on its shard. The additional requests of a dominant shard stay together.
    package func rebalanced(from old: SystemModel, to count: Int) -> Demand {
        let slots = old.initialState.layout(old.shape).parts.map { Double($0.count) / Double(SlotLayout.slotCount) }
        guard shards.count == slots.count, count > 0 else { return self }
        let even = 1 / Double(count)
        // The fraction of its own slots that each shard keeps, and the fraction of all slots that each new one lacks.
        let kept = slots.indices.map { $0 < count ? min(1, even / slots[$0]) : 0 }
        let lacking = (0..<count).map { max(0, even - ($0 < slots.count ? slots[$0] : 0)) }
        let moved = lacking.reduce(0, +)
        func spread(_ amounts: [Double]) -> [Double] {
            let pool = zip(amounts, kept).reduce(0) { $0 + $1.0 * (1 - $1.1) }
            return (0..<count).map { index in
                let own = index < shards.count ? amounts[index] * kept[index] : 0
                return own + (moved > 0 ? pool * lacking[index] / moved : 0)
            }
        }
        func spread(requests: [Double]) -> [Double] {
            guard let hot = dominantShard(in: old)?.index else { return spread(requests) }
            let ofOthers: Double = requests.reduce(0, +) - requests[hot]
            var divisible: [Double] = requests
            divisible[hot] = min(requests[hot], ofOthers * slots[hot] / (1 - slots[hot]))
            var result: [Double] = spread(divisible)
            result[min(hot, count - 1)] += requests[hot] - divisible[hot]
            return result
        }
        let (memory, snapshot) = (spread(shards.map(\.memory)), spread(shards.map(\.snapshot)))
        let (writes, reads) = (spread(requests: shards.map(\.writes)), spread(requests: shards.map(\.reads)))
        var rebalanced = self
        rebalanced.shards = (0..<count).map {
            Shard(memory: memory[$0], snapshot: snapshot[$0], writes: writes[$0], reads: reads[$0])
        }
        return rebalanced
    }
}
