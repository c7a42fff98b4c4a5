import DiscreteEvent
import RedisCluster
package import SystemModel

/// Compares a workload (`amounts`) with every capacity limit that formulas can compute: those of each server, each
/// worker, each worker after another is lost, and the storage. Each limit, such as `memory.limit`, is reported once,
/// for the server or worker that is closest to it.
extension CapacityModel {
    package func limits(_ amounts: Demand) -> [LimitUse] { LimitGroup.allCases.flatMap { limits(amounts, $0) } }

    /// Limits that are found together.
    package enum LimitGroup: CaseIterable {
        case server, worker, workerLost, storage
    }

    package func limits(_ amounts: Demand, _ group: LimitGroup) -> [LimitUse] {
        let serverUses = uses(amounts)
        return switch group {
        case .server: serverLimits(amounts, serverUses)
        case .worker: workerLimits(amounts, serverUses)
        case .workerLost: workerLostLimits(amounts, serverUses)
        case .storage:
            fileLimits(serverUses) + diskLimits(serverUses) + storageLimits(serverUses) + stalledStorageLimits
        }
    }

    /// The fullest of these limits as a list of one, or an empty list.
    private func fullest(_ limits: [LimitUse]) -> [LimitUse] {
        // On a tie the first wins, so the result depends only on the order of servers.
        guard let first = limits.first else { return [] }
        return [limits.dropFirst().reduce(first) { best, next in next.ratio > best.ratio ? next : best }]
    }

    /// The fullest limit of the formulas, unless it is not exceeded and a measurement is closer to its limit.
    private func fullest(_ limits: [LimitUse], orMeasured measured: [LimitUse]) -> [LimitUse] {
        fullest(limits.contains(where: \.isViolated) ? limits : limits + measured)
    }

    // MARK: One server

    private func serverLimits(_ amounts: Demand, _ uses: [ServerUse]) -> [LimitUse] {
        var limits: [LimitUse] = []
        if let limit = site.memoryLimit {
            limits += fullest(
                uses.map { use in
                    LimitUse(
                        name: .memoryLimit,
                        subject: use.subject("memory limit", isResident: true, state: use.largest.state.rawValue),
                        consequence: "the container is OOM-killed", kind: .hard, unit: .bytes,
                        use: use.largest.resident, capacity: limit, isFatal: use.memory.routinePeak > limit)
                },
                orMeasured: uses.flatMap { residentLimits($0, named: .memoryLimit, of: "its limit", capacity: limit) }
            )
        }
        limits += maxMemoryLimits(uses)
        if let request = site.memoryRequest {
            limits += fullest(
                uses.map { use in
                    LimitUse(
                        name: .memoryRequest,
                        subject: .init("memory request", of: use.server.name, .state(use.largest.state.rawValue)),
                        consequence: "under memory pressure the kubelet evicts it before others", kind: .agreed,
                        unit: .bytes, use: use.largest.resident, capacity: request)
                })
        }
        limits += fullest(uses.flatMap(busyThreadLimits) + uses.flatMap(threadLimits))
        return limits + resyncLimit(uses) + nodeTimeoutLimit + fullest(uses.flatMap { clientLimits($0, amounts) })
    }

    /// Empty unless some command outlasts the node timeout. The other servers then take its master for dead.
    private var nodeTimeoutLimit: [LimitUse] {
        guard demand.reads.value + demand.writes.value > 0,
            let longest = demand.slowCommands.filter({ $0.share > 0 }).max(by: { $0.time < $1.time })
        else { return [] }
        let limit = LimitUse(
            name: .slowCommand, subject: .init("slowest command", .state(longest.name)),
            consequence: "the node timeout passes, and "
                + (model.shape.isReplicated ? "a replica replaces the master" : "the cluster is down"),
            kind: .hard, unit: .seconds, use: longest.time / min(1, site.coreLimit ?? 1),
            capacity: Double(model.conf.nodeTimeout) / 1000)
        return limit.ratio > 1 ? [limit] : []
    }

    /// A thread can run out of CPU time, or of time altogether if it waits for fsyncs.
    private func threadLimits(_ use: ServerUse) -> [LimitUse] {
        func limit(_ state: String?, _ amount: Double, of capacity: Double) -> LimitUse {
            LimitUse(
                name: .thread, subject: .init("main thread", of: use.server.name, state.map { .state($0) }),
                consequence: "the request queue keeps growing", kind: .hard, unit: .share, use: amount,
                capacity: capacity)
        }
        let command = use.observed.first { $0.otherCores > 0 && !$0.command.isEmpty }?.command
        let processor = limit(
            command.map { "busy with \($0)" }, use.mainThread.leastCores, of: min(1, site.coreShare))
        return use.mainThread.waiting > 0 ? [processor, limit("with its fsyncs", use.thread, of: 1)] : [processor]
    }

    var oomConsequence: String {
        let policy = directives.maxMemoryPolicy
        return "writes are refused with OOM"
            + (policy.hasPrefix("volatile") ? ", because \(policy) evicts only keys with a TTL" : "")
    }

    /// A full server evicts the keys that its policy allows, and refuses writes if the others fill it.
    private func maxMemoryLimits(_ allUses: [ServerUse]) -> [LimitUse] {
        let uses = allUses.filter { maxMemory(of: $0) > 0 }
        guard !uses.isEmpty else { return [] }
        let policy = directives.maxMemoryPolicy
        func limit(_ name: LimitUse.Name, _ state: String?, isFatal: Bool, use: (ServerUse) -> Double) -> [LimitUse] {
            fullest(
                uses.map {
                    LimitUse(
                        name: name, subject: $0.subject("maxmemory", isResident: false, state: state),
                        consequence: isFatal ? oomConsequence : "keys are evicted (\(policy)), and writes go on",
                        kind: isFatal ? .hard : .eviction, unit: .bytes, use: use($0), capacity: maxMemory(of: $0),
                        isFatal: isFatal)
                })
        }
        guard let keysOfFullCache else {
            // A server may have a maxmemory that the cluster's files lack.
            let evicts = directives.maxMemory == 0 && policy.hasPrefix("allkeys")
            let forecast = limit(.maxMemory, nil, isFatal: !evicts, use: \.memory.used)
            return fullest(forecast, orMeasured: evicts ? [] : uses.flatMap(pastUseLimits))
        }
        let bytesPerKey = directives.maxMemory / keysOfFullCache
        let eviction = limit(.maxMemory, nil, isFatal: false) { server in
            // A server that evicts is shown with the memory that it would need to keep all keys.
            let isEvicting = server.wantedKeys > server.keys
            return isEvicting ? server.wantedKeys * bytesPerKey : server.memory.used
        }
        var withoutTTL: [LimitUse] = []
        if uses.contains(where: { $0.lastingKeys > 0 }) {
            withoutTTL = limit(.keysWithoutTTL, "keys without a TTL", isFatal: true) {
                $0.lastingKeys * bytesPerKey
            }
        }
        return eviction + fullest(withoutTTL, orMeasured: uses.flatMap(refusalLimits))
            + fullest(uses.flatMap(overheadLimits))
    }

    /// Compares the stream that accumulates during a full resync with `client-output-buffer-limit replica`.
    private func resyncLimit(_ uses: [ServerUse]) -> [LimitUse] {
        guard model.shape.isReplicated else { return [] }
        return fullest(
            uses.filter(\.server.isMaster).compactMap { use in
                let capacity = use.memory.resync.bufferCapacity
                guard capacity.isFinite else { return nil }
                let replicaSuffix = use.memory.resync.bufferOnReplica > 0 ? " and its replica" : ""
                return LimitUse(
                    name: .resyncBuffer,
                    subject: .init("output buffer", of: "\(use.server.name)\(replicaSuffix) during a full resync"),
                    consequence: "the full resync aborts and restarts in an endless loop", kind: .hard, unit: .bytes,
                    use: use.memory.resyncBuffer, capacity: capacity)
            })
    }

    // MARK: Workers

    private func workerLimits(_ amounts: Demand, _ serverUses: [ServerUse]) -> [LimitUse] {
        var memory: [LimitUse] = []
        var cores: [LimitUse] = []
        var network: [LimitUse] = []
        let serverNoun = site.isBare ? "processes" : "pods"
        for (index, load) in situations(amounts, serverUses, without: []).enumerated() where load.pods > 0 {
            let worker = site.workers[index]
            let causes = serverUses.lazy.filter { !$0.observed.isEmpty && $0.server.worker == index }
                .compactMap { $0.memory.observed.mainCause(of: load.steady, isResident: true) }
            let detail: LimitUse.Subject.Detail =
                causes.first.map { .fact($0) } ?? .scope("with all its \(serverNoun) at peak")
            memory += memoryLimit(
                .workerMemory, worker, load.largest, .init("memory", of: worker.name, detail),
                isFatal: load.steady > (worker.memoryBytes ?? .infinity))
            if let limit = worker.cores {
                // One child that writes a snapshot takes a core of its own, or half of a small worker.
                cores.append(
                    LimitUse(
                        name: .workerCPU,
                        subject: .init("CPU", of: "\(worker.name) during one snapshot or AOF rewrite"),
                        consequence: "servers wait for a core", kind: .hard, unit: .share,
                        use: load.threads + min(1, limit / 2),
                        capacity: limit))
            }
            network.append(networkLimit(.network, .init("network", of: worker.name), load))
        }
        let measured = serverUses.flatMap { use in
            let capacity = use.server.worker.flatMap { site.workers[$0].memoryBytes }
            return residentLimits(use, named: .workerMemory, of: "its host's memory", capacity: capacity)
        }
        return fullest(memory, orMeasured: measured) + fullest(cores) + fullest(network)
    }

    private func workerLostLimits(_ amounts: Demand, _ serverUses: [ServerUse]) -> [LimitUse] {
        var memory: [LimitUse] = []
        var network: [LimitUse] = []
        for (lost, loads) in situationsByLoss(amounts, serverUses) {
            let name = site.workers[lost].name
            for (index, load) in loads.enumerated() where index != lost {
                let worker = site.workers[index]
                let memoryAfterLoss = LimitUse.Loss(of: name, exhausting: "memory", of: worker.name)
                let networkAfterLoss = LimitUse.Loss(of: name, exhausting: "network", of: worker.name)
                memory += memoryLimit(.workerMemoryAfterLoss, worker, load.largestWithAll, memoryAfterLoss.subject)
                    .map { $0.applying(after: memoryAfterLoss) }
                network.append(
                    networkLimit(.networkAfterLoss, networkAfterLoss.subject, load).applying(after: networkAfterLoss)
                )
            }
        }
        return fullest(memory) + fullest(network)
    }

    /// The worker's memory limit as a list of one; empty if the worker's memory is unknown.
    private func memoryLimit(
        _ name: LimitUse.Name, _ worker: ClusterSite.Worker, _ use: Double, _ subject: LimitUse.Subject,
        isFatal: Bool = false
    ) -> [LimitUse] {
        guard let room = worker.room else { return [] }
        return [
            LimitUse(
                name: name, subject: subject,
                consequence: site.isBare
                    ? "a server is OOM-killed" : "pods are evicted, or a server is OOM-killed",
                kind: .hard, unit: .bytes, use: use, capacity: room, isFatal: isFatal)
        ]
    }

    private func networkLimit(
        _ name: LimitUse.Name, _ subject: LimitUse.Subject, _ load: CapacityPlan.WorkerUse.Situation
    )
        -> LimitUse
    {
        LimitUse(
            name: name, subject: subject, consequence: "replies and replication are delayed", kind: .hard,
            unit: .bytesPerSecond, use: max(load.sent, load.received), capacity: demand.hardware.workerBandwidth)
    }

    // MARK: Files

    /// Servers share their host's disk if their files are on it.
    private func diskLimits(_ uses: [ServerUse]) -> [LimitUse] {
        guard !site.onNFS else { return [] }
        return fullest(
            site.workers.enumerated().compactMap { index, worker in
                guard let disk = worker.diskBytes else { return nil }
                let files = uses.filter { $0.server.worker == index }.reduce(0) { $0 + $1.files.peak }
                return LimitUse(
                    name: .disk, subject: .init("disk", of: worker.name, .scope("with all its servers' files at peak")),
                    consequence: fullDiskConsequence, kind: .hard, unit: .bytes, use: files,
                    capacity: max(1, disk))
            })
    }

    /// The consequence for a master that can't write its files.
    private var fullDiskConsequence: String {
        if model.conf.appendOnly, model.conf.appendFsync == .always {
            return "the master exits, because appendfsync is set to always"
        }
        if model.conf.appendOnly || (model.conf.savePoints && model.conf.stopsWritesOnSaveError) {
            return "its master refuses writes (MISCONF) and stays master: no replica takes over"
        }
        if storesResyncs { return "a replica can't store the snapshot of a full resync, and never gets back in sync" }
        return "snapshots fail silently (stop-writes-on-bgsave-error no)"
    }

    private func fileLimits(_ uses: [ServerUse]) -> [LimitUse] {
        guard let volume = volumeBytes else { return [] }
        let isFatal = model.conf.appendOnly || model.conf.stopsWritesOnSaveError || storesResyncs
        let cause = model.conf.savePoints ? "snapshot" : "full resync"
        var overflow: String? = site.onNFS ? "the export's disk fills up, because NFS does not enforce the size" : nil
        if site.usesHostDirectories { overflow = "the worker's disk fills up, because nothing enforces the size" }
        return fullest(
            uses.map { use in
                LimitUse(
                    name: .volume,
                    subject: .init(
                        "volume", of: use.server.name, .state(model.conf.appendOnly ? "AOF rewrite" : cause)),
                    consequence: overflow ?? fullDiskConsequence, kind: overflow == nil ? .hard : .agreed,
                    unit: .bytes, use: use.files.peak, capacity: volume,
                    isFatal: isFatal && use.files.peak.isFinite)
            })
    }

    private func storageLimits(_ uses: [ServerUse]) -> [LimitUse] {
        guard site.onNFS else { return [] }
        let nfs = model.environment.nfs
        let written = uses.reduce(0) { $0 + $1.files.written }
        var limits = [
            LimitUse(
                name: .storageBandwidth,
                subject: .init("network link", of: "the NFS server", .scope("all servers together")),
                consequence: "disk I/O slows down on every server", kind: .hard, unit: .bytesPerSecond, use: written,
                capacity: storageThroughput)
        ]
        // With `always`, waiting writes share a commit. That raises latency instead, which the simulation finds.
        if nfs.export == .sync, model.conf.appendOnly, model.conf.appendFsync == .everysec {
            limits.append(
                LimitUse(
                    name: .storageCommits, subject: .init("commit capacity", of: "the NFS server's disk"),
                    consequence: "fsyncs take longer than 2 s and servers freeze", kind: .hard, unit: .share,
                    use: commitsPerSecond(uses) * nfs.commit.mean / 1e9, capacity: 1))
        }
        return limits
    }

    /// Commits per second that all servers request from storage: those that `appendfsync` requires, plus one for each 4
    /// MiB that a child writes. Approximate under `always`: commits that queue behind other servers take longer than
    /// counted here, but the result never exceeds what the disks can do.
    package func commitsPerSecond(_ uses: [ServerUse]) -> Double {
        let childCommits = uses.reduce(0) { $0 + ($1.files.written - $1.files.growth) / 4_194_304 }
        guard model.conf.appendOnly else { return childCommits }
        switch model.conf.appendFsync {
        case .no: return childCommits
        case .everysec: return uses.reduce(childCommits) { $0 + AppendOnlyCommits.everySecond(atRandom: $1.writes) }
        case .always:
            let (seconds, blockingSeconds) = commitSeconds
            let requestedCommits = uses.reduce(0) { sum, use in
                let groups = min(use.writes, (use.reads + use.writes) / demand.pipelining)
                return sum + AppendOnlyCommits.always(groups: groups, seconds: seconds)
            }
            let disks = site.onNFS ? 1 : max(1, usedWorkers(uses).count)
            return childCommits + min(requestedCommits, Double(disks) / blockingSeconds)
        }
    }

    /// The duration of a commit, and the part of it that blocks other commits; seconds.
    var commitSeconds: (whole: Double, work: Double) {
        let environment = model.environment
        guard site.onNFS else { return (environment.disk.sync.mean / 1e9, environment.disk.sync.mean / 1e9) }
        let nfs = environment.nfs
        let work = nfs.export == .sync ? nfs.commit.mean : nfs.service.mean
        let whole = nfs.rtt.mean + nfs.service.mean + (nfs.export == .sync ? nfs.commit.mean : 0)
        return (whole / 1e9, work / 1e9)
    }
}
