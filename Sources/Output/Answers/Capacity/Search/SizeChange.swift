import Alternatives
import Capacity
import Results
import Runbook
import Statistics
import SystemModel

/// A change of a cluster's sizes, settings or slots.
struct SizeChange {
    /// The sizes that differ from today's.
    var sizes: Sizes
    /// Today's shards get equal numbers of slots. Another number of shards always does.
    var evensSlots = false
    /// The hosts follow the servers by themselves, as with the word `zones` outside Kubernetes.
    var impliesWorkers = false
    /// The memory that a server needs in bytes, for a cluster that states no size.
    var neededMemory: Double

    /// The words for `--set`.
    func words(for today: CapacityModel) -> [String] {
        let resources: [SizedResource] =
            (impliesWorkers ? [.shards] : [.shards, .workers]) + SizedResource.ofWorker + [
                .memoryLimit, .memoryRequest, .cpuLimit, .cpuRequest, .volume,
            ]
        return (evensSlots ? ["slots=even"] : []) + resources.compactMap { sizes[$0].flatMap($0.word) }
            + Self.directives(of: sizes, for: today).map { "\($0.name)=\($0.value)" }
    }

    /// The lines of redis.conf among some sizes.
    static func directives(of sizes: Sizes, for today: CapacityModel) -> [(name: String, value: String)] {
        // In redis.conf, gb and mb are powers of 1024 too.
        func amount(_ bytes: Double) -> String {
            let mebibytes = Int((min(bytes, 0x1p60) / 0x1p20).rounded(.up))
            return mebibytes.isMultiple(of: 1024) ? "\(mebibytes / 1024)gb" : "\(mebibytes)mb"
        }
        var directives = [SizedResource.maxMemory, .backlog].compactMap { resource in
            sizes[resource].map { (name: resource.rawValue, value: amount($0)) }
        }
        if let buffer = sizes[.replicaBuffer] {
            // The directive takes a hard limit (0 for none), a soft limit, and the seconds allowed above the soft one.
            let currentHardLimit = today.directives.replicaBufferHard
            let hardLimit = currentHardLimit > 0 ? amount(max(currentHardLimit, buffer)) : "0"
            // Redis 4 knows only the older name of the class.
            let replica = RedisCLI(today.model).isRedis4 ? "slave" : "replica"
            directives.append(("client-output-buffer-limit", "\(replica) \(hardLimit) \(amount(buffer)) 60"))
        }
        if let clients = sizes[.maxClients] { directives.append(("maxclients", AmountUnit.count.text(clients))) }
        return directives
    }

    /// The kinds of work that it takes, the main one first. Small settings count only if there is nothing else.
    var kinds: [CapacityCure.Name] {
        func changes(_ resources: SizedResource...) -> Bool { resources.contains { sizes[$0] != nil } }
        let kinds: [(CapacityCure.Name, Bool)] = [
            (.moreShards, changes(.shards)), (.evenSlots, evensSlots),
            (.moreMemory, changes(.memoryLimit, .maxMemory)),
            (.largerWorkers, changes(.workerMemory, .workerCores, .workerDisk)),
            (.moreWorkers, changes(.workers) && !changes(.shards)), (.largerVolumes, changes(.volume)),
            (.moreCPU, changes(.cpuLimit)),
        ]
        return kinds.filter(\.1).map(\.0)
    }

    var id: CapacityCure.Name { kinds.first ?? (sizes[.memoryRequest] == nil ? .settings : .moreMemory) }

    /// Whether it is worth showing beside a better change: it is of another kind, and spares some of that one's work.
    func isAlternative(to better: SizeChange) -> Bool {
        id != better.id && !Set(better.kinds).isSubset(of: kinds)
    }
}

/// Compares changed clusters with today's.
struct SizeComparison {
    let model: CapacityModel
    let sizes: Sizes

    init(_ model: CapacityModel) {
        self.model = model
        sizes = model.sizes
    }

    func shards(after change: SizeChange) -> Int { change.sizes[.shards].map { Int($0) } ?? model.shardShares.count }

    func servers(after change: SizeChange) -> Int {
        let shape = model.model.shape
        return change.sizes[.shards].map { Int($0) * (1 + shape.replicasPerMaster) } ?? shape.nodes
    }

    func serverMemory(after change: SizeChange) -> Double {
        sizes.changed(by: change.sizes).serverMemory ?? change.neededMemory
    }

    var cost: Double? { model.monthlyCost(of: sizes, servers: model.model.shape.nodes, comparedWith: sizes) }

    func cost(after change: SizeChange) -> Double? {
        model.monthlyCost(of: sizes.changed(by: change.sizes), servers: servers(after: change), comparedWith: sizes)
    }

    /// The better change is the cheaper one, or else the one with less hardware.
    func isBetter(_ one: SizeChange, than other: SizeChange) -> Bool {
        rank(one).lexicographicallyPrecedes(rank(other))
    }

    private func rank(_ change: SizeChange) -> [Double] {
        // Moving slots is work: twice as many shards must save a sixth.
        let growth = (Double(shards(after: change)) / Double(model.shardShares.count)).squareRoot().squareRoot()
        let memory = Double(servers(after: change)) * serverMemory(after: change) * growth
        // Replacing all workers is more work than adding some, so it must save a fifth.
        let isReplacement = SizedResource.ofWorker.contains { change.sizes[$0, default: 0] > sizes[$0, default: 0] }
        let workers = sizes.changed(by: change.sizes).workers(measuredIn: sizes) * (isReplacement ? 1.25 * growth : 1)
        return [cost(after: change)?.rounded(decimals: 2) ?? 0, workers, memory, Double(change.kinds.count)]
    }
}
