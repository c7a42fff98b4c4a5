import Alternatives
import Capacity
import Documents
import Indirection
import RedisCluster
import SystemModel
import Wording

/// A sizing as rows of a result: names, units and reasons.
struct SizeRows {
    let sizing: SizeTable
    @Indirect private(set) var model: CapacityModel

    /// True if the servers run on plain hosts, without Kubernetes.
    private var isBare: Bool { model.site.isBare }
    private var server: String { isBare ? "server" : "pod" }
    private var needsMoreShards: Bool { sizing[.shards]?.isShort == true }

    private var hasShortBacklog: Bool {
        model.uses(sizing.demand).contains { $0.backlogSeconds < ServerSizes.backlogSeconds }
    }

    var rows: [ResourceSize] {
        sizing.sizes.map { size in
            let months = size.limits.first?.months
            return ResourceSize(
                resource: size.resource.rawValue, name: size.resource.name(isBare: isBare),
                unit: Self.unit(of: size.resource),
                today: size.today, needed: size.needed, months: months?.finite(decimals: 3),
                date: months.flatMap { months in model.demand.asOf.map { "\($0.adding(months: months))" } },
                reason: reason(for: size))
        }
    }

    static func unit(of resource: SizedResource) -> ResourceSize.Unit {
        switch resource {
        case .cpuRequest, .cpuLimit, .workerCores: .cores
        case .maxClients, .shards, .workers: .count
        default: .bytes
        }
    }

    /// The text of the table's "reason" column. A size without a special cause is explained by its usual purpose.
    private func reason(for size: SizeTable.Size) -> String {
        let purpose = purpose(of: size.resource)
        let isReached = size.limits.contains { $0.isReached(within: sizing.months) }
        if size.isShort {
            switch size.resource {
            case .backlog, .cpuRequest: return "advised: \(purpose)"
            case .shards where !isReached: return "limits the size of a server"
            case .workers where needsMoreShards: return "for the new shards"
            case .replicaBuffer where size.today != model.directives.replicaBufferHard:
                return "the soft limit, for a full resync"
            default: return purpose
            }
        }
        let isLargerThanNeeded = size.resource == .memoryLimit && size.wanted < 0.75 * size.needed
        if isReached, sizing.followsOption, !isLargerThanNeeded {
            return needsMoreShards ? "enough with more shards" : "enough after the change"
        }
        switch size.resource {
        case .backlog where hasShortBacklog && !needsMoreShards: return "a longer one would need more memory"
        case .memoryLimit where size.needed < size.wanted && !sizing.followsOption:
            return "enough, but without the usual margin"
        case .memoryLimit where size.needed > size.wanted:
            let kept = size.needed == size.today ? "unchanged" : "the request"
            return "\(kept); the peak fits \(KubernetesUnits.bytes(size.wanted))"
        default: return purpose
        }
    }

    private func purpose(of resource: SizedResource) -> String {
        let serversPerWorker = Phrase.count(sizing.serversPerWorker, server)
        return switch resource {
        case .memoryRequest: "the peak (\(sizing.peak.rawValue))"
        case .memoryLimit: "the peak, with a margin"
        case .maxMemory where model.keysOfFullCache != nil: "keys are evicted once it is full"
        case .maxMemory: "keys, clients and the backlog"
        case .backlog: "\(Int(ServerSizes.backlogSeconds)) s of writes"
        case .replicaBuffer: "writes during a full resync"
        case .maxClients: "clients, replicas and the cluster bus"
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
