import Capacity
import RedisCluster
import Results
import SystemModel
import Wording

/// A sizing as rows of a result: names, units and reasons.
struct SizeRows {
    let sizing: Sizing
    let model: CapacityModel

    /// True if the servers run on plain hosts, without Kubernetes.
    private var isBare: Bool { model.site.isBare }
    private var worker: String { isBare ? "host" : "worker" }
    private var server: String { isBare ? "server" : "pod" }
    private var needsMoreShards: Bool { sizing[.shards]?.isShort == true }

    private var hasShortBacklog: Bool {
        model.uses(sizing.demand).contains { $0.backlogSeconds < ServerSizes.backlogSeconds }
    }

    var rows: [ResourceSize] {
        sizing.sizes.map { size in
            let months = size.limits.first?.months
            return ResourceSize(
                resource: size.resource.rawValue, name: name(of: size.resource), unit: Self.unit(of: size.resource),
                today: size.today, needed: size.needed, months: months?.finite(decimals: 3),
                date: months.flatMap { months in model.demand.asOf.map { "\($0.adding(months: months))" } },
                reason: reason(for: size))
        }
    }

    func name(of resource: Sizing.Resource) -> String {
        switch resource {
        case .memoryRequest: "memory request"
        case .memoryLimit: isBare ? "memory per server" : "memory limit"
        case .maxMemory, .backlog, .shards: resource.rawValue
        case .replicaBuffer: "replica buffer"
        case .cpuRequest: isBare ? "CPU per server" : "CPU request"
        case .cpuLimit: "CPU limit"
        case .volume: isBare ? "disk per server" : "volume"
        case .workers: "\(worker)s"
        case .workerMemory: "memory per \(worker)"
        case .workerCores: "CPU per \(worker)"
        case .workerDisk: "disk per \(worker)"
        }
    }

    private static func unit(of resource: Sizing.Resource) -> ResourceSize.Unit {
        switch resource {
        case .cpuRequest, .cpuLimit, .workerCores: .cores
        case .shards, .workers: .count
        default: .bytes
        }
    }

    /// The text of the table's "reason" column. A size without a special cause is explained by its usual purpose.
    private func reason(for size: Sizing.Size) -> String {
        switch (size.cause, size.resource) {
        case (.moreShards, _): needsMoreShards ? "enough with more shards" : "enough with more \(worker)s"
        case (.otherSizes, .workers): needsMoreShards ? "for the new shards" : "limits their size"
        case (.otherSizes, .workerMemory), (.otherSizes, .workerCores): "for the larger \(server)s"
        case (.otherSizes, _): "for the larger backlog and buffer"
        case (.advice, .shards): "limits the size of a server"
        case (.advice, _): "advised: \(purpose(of: size.resource))"
        case (nil, .memoryLimit) where size.lacksMargin, (nil, .workerMemory) where size.lacksMargin:
            "enough, but without the usual margin"
        case (nil, .memoryLimit) where size.needed > sizing.limitForPeak:
            "today's request; the peak fits \(KubernetesUnits.bytes(sizing.limitForPeak))"
        case (nil, .replicaBuffer) where size.today != model.directives.replicaBufferHard:
            "the soft limit, for a full resync"
        case (nil, .backlog) where hasShortBacklog && !needsMoreShards:
            "a longer one would need more memory"
        case (nil, _): purpose(of: size.resource)
        }
    }

    private func purpose(of resource: Sizing.Resource) -> String {
        let serversPerWorker = Phrase.count(sizing.serversPerWorker, server)
        return switch resource {
        case .memoryRequest: "the peak (\(sizing.peak.rawValue))"
        case .memoryLimit: "the peak, with a margin"
        case .maxMemory where model.keysOfFullCache != nil: "keys are evicted once it is full"
        case .maxMemory: "keys, clients and the backlog"
        case .backlog: "\(Int(ServerSizes.backlogSeconds)) s of writes"
        case .replicaBuffer: "writes during a full resync"
        case .cpuRequest, .cpuLimit: "the busiest thread"
        case .volume: model.model.conf.appendOnly ? "the peak of an AOF rewrite" : "two snapshots"
        case .shards: "one thread each"
        case .workers: "for \(Phrase.count(sizing.servers, server))"
        case .workerMemory where isBare: serversPerWorker
        case .workerMemory where model.site.servers.contains(where: \.fallbackWorkers.isEmpty):
            "\(serversPerWorker); lost pods may stay Pending"
        case .workerMemory: "\(serversPerWorker), even with one worker lost"
        case .workerCores: "\(serversPerWorker) and a snapshot"
        case .workerDisk: serversPerWorker
        }
    }
}
