import RedisCluster
import SystemModel

/// Something that can be bought or configured. Amounts are in bytes, cores or counts.
package enum SizedResource: String, Sendable, CaseIterable {
    case memoryRequest = "memory.request"
    case memoryLimit = "memory.limit"
    case maxMemory = "maxmemory"
    case backlog = "repl-backlog-size"
    case replicaBuffer = "replica-buffer"
    case maxClients = "maxclients"
    case cpuRequest = "cpu.request"
    case cpuLimit = "cpu.limit"
    case volume, shards, workers
    case workerMemory = "worker.memory"
    case workerCores = "worker.cpu"
    case workerDisk = "worker.disk"

    /// The names of the limits that its size sets.
    package var limitNames: [LimitUse.Name] {
        switch self {
        case .memoryRequest: [.memoryRequest]
        case .memoryLimit: [.memoryLimit]
        case .maxMemory: [.maxMemory, .keysWithoutTTL, .memoryOverhead]
        case .replicaBuffer: [.resyncBuffer]
        case .maxClients: [.clients]
        case .volume: [.volume]
        case .shards: [.thread, .latency]
        case .workers: [.network, .networkAfterLoss]
        case .workerMemory: [.workerMemory, .workerMemoryAfterLoss]
        case .workerCores: [.workerCPU]
        case .workerDisk: [.disk]
        case .backlog, .cpuRequest, .cpuLimit: []
        }
    }

    /// The resource whose size sets a limit; nil if none does.
    package init?(setting limit: LimitUse) {
        guard let resource = Self.allCases.first(where: { $0.limitNames.contains(limit.name) }) else { return nil }
        self = resource
    }

    /// The resources that each server has for itself.
    package static let ofServer: [SizedResource] = Array(allCases.prefix { $0 != .shards })
    package static let ofWorker: [SizedResource] = [.workerMemory, .workerCores, .workerDisk]
}

/// The sizes of a cluster, or those that a change sets. A size that is not set, or not known, has no entry.
package typealias Sizes = [SizedResource: Double]

extension Sizes {
    /// These sizes after a change.
    package func changed(by change: Sizes) -> Sizes { merging(change) { _, new in new } }

    /// The memory by which a server is known: its limit, or else its `maxmemory` or its request.
    package var serverMemory: Double? { self[.memoryLimit] ?? self[.maxMemory] ?? self[.memoryRequest] }
}

extension CapacityModel {
    /// The sizes that the input states. Those of workers are the smallest among the ones that run a server.
    package var sizes: Sizes {
        var sizes = site.sizes(in: model)
        // Single servers may have been measured with other values than those of the files.
        sizes[.maxMemory] = uses(demand).map(maxMemory(of:)).filter { $0 > 0 }.min()
        sizes[.maxClients] = limits(demand, .server).first { $0.name == .clients }?.capacity
        sizes[.volume] = volumeBytes
        guard model.shape.isReplicated else { return sizes }
        sizes[.backlog] = Double(model.conf.replicationBacklogBytes)
        sizes[.replicaBuffer] = [directives.replicaBufferHard, directives.replicaBufferSoft].first { $0 > 0 }
        return sizes
    }
}

extension ClusterSite {
    /// The workers that run a server, or all of them if none does.
    var occupiedWorkers: [Worker] {
        let occupied = Set(servers.compactMap(\.worker)).sorted().map { workers[$0] }
        return occupied.isEmpty ? workers : occupied
    }

    func sizes(in model: SystemModel) -> Sizes {
        let occupied = occupiedWorkers
        func smallest(_ amount: (Worker) -> Double?) -> Double? { occupied.compactMap(amount).min() }
        let usable = model.kubernetes?.usableWorkers.count ?? 0
        // Kubernetes takes the limit for a request that is not set.
        let sizes: [SizedResource: Double?] = [
            .memoryRequest: memoryRequest ?? memoryLimit, .memoryLimit: memoryLimit,
            .cpuRequest: coreRequest ?? coreLimit, .cpuLimit: coreLimit,
            .shards: Double(shardShares.count), .workers: Double(usable > 0 ? usable : max(1, workers.count)),
            .workerMemory: smallest(\.memoryBytes), .workerCores: smallest(\.cores), .workerDisk: smallest(\.diskBytes),
        ]
        return sizes.compactMapValues(\.self)
    }
}
