import Kubernetes
import DiscreteEvent
import RedisCluster
import Statistics
package import SystemModel

/// Turns a workload into the times and sizes that the simulation uses, with the same formulas as the sizing.
package struct WorkloadModel: Sendable {
    /// The reason why a workload does not fit even if nothing fails.
    package enum Overflow: String, Sendable { case maxmemory, memoryLimit, workerMemory, thread }

    package let workload: Workload
    private let capacity: CapacityModel
    /// The memory that each server could get if they were spread evenly over the largest workers.
    private let memoryPerServer: Double

    /// Nil if the model has no workload.
    package init?(_ model: SystemModel) {
        guard let workload = model.workload else { return nil }
        self.workload = workload
        capacity = CapacityModel(
            model, directives: workload.directives, volumeBytes: nil, demand: workload.demand, placesPods: false)
        let workers: [Double] =
            switch model.deployment {
            case .processes(let hosts): hosts.hosts.map { hosts.resources[$0]?.memoryBytes ?? .infinity }
            case .kubernetes(let pods):
                pods.objects.nodes.filter { !$0.isControlPlane }.map {
                    $0.isAssumed ? .infinity : Double($0.allocatable.memoryBytes)
                }
            }
        memoryPerServer =
            (workers.max() ?? .infinity) / (Double(model.shape.nodes) / Double(max(1, workers.count))).rounded(.up)
    }

    private var directives: SizingDirectives { workload.directives }
    private var masters: Double { Double(max(1, capacity.model.shape.masters)) }

    /// Infinite without a limit.
    package var maxmemory: Double { directives.maxMemory > 0 ? directives.maxMemory : .infinity }

    /// The most `used_memory` that `maxmemory` and the memory limit allow.
    package var room: Double {
        min(maxmemory, (capacity.site.memoryLimit ?? .infinity) / workload.demand.server.fragmentation)
    }

    /// The dataset is assumed to fill the memory limit, so that limit can't also be tested with it.
    package var isSizedByMemoryLimit: Bool {
        let resident = directives.maxMemory * workload.demand.server.fragmentation
        return !workload.isSizeKnown && (resident == 0 || resident > capacity.site.memoryLimit ?? 0)
    }

    /// The longest resync or start that is simulated, in hours. A rolling restart repeats it for every server.
    package static let maxHours = 2

    package func isTooLargeToSimulate(_ amounts: Demand) -> Bool {
        isTooSlow(capacity.busiestMaster(afterEviction(amounts)))
    }

    private func isTooSlow(_ master: ServerUse) -> Bool {
        let resync = master.memory.resync
        return max(resync.seconds, resync.childSeconds + resync.loadingSeconds) > Double(Self.maxHours) * 3600
    }

    /// The model with these keys and writes.
    ///
    /// - Parameter derived: the settings to replace; by default, those that the user has not stated.
    package func model(at amounts: Demand, deriving derived: Set<Workload.Setting>? = nil) -> SystemModel {
        let derived = derived ?? workload.derived
        var (model, amounts) = (capacity.model, afterEviction(amounts))
        if derived.contains(.load) { model.environment.load = amounts.writes.value / masters }
        var busiest = amounts
        amounts.writes.value = model.environment.load * masters
        let master = capacity.busiestMaster(amounts)
        busiest.keys.value = master.keys
        let times = DatasetTimes(
            busiest, masters: 1, conf: model.conf, directives: directives,
            freeing: model.engine.rules.nanosecondsToFreeKey, cores: capacity.site.coreShare)
        if derived.contains(.loading) { model.environment.process.loading = times.loading }
        if derived.contains(.emptying) { model.environment.process.emptying = times.emptying }
        if derived.contains(.fullCopy) {
            model.environment.process.fullCopy = .constant(
                min((master.memory.resync.seconds - master.memory.resync.freeingSeconds) * 1e9, DatasetTimes.longest))
        }
        model.shardLoad = shardLoad(of: master, in: model)
        return model
    }

    private func shardLoad(of master: ServerUse, in model: SystemModel) -> ShardLoad {
        let (memory, resync, hardware) = (master.memory, master.memory.resync, workload.demand.hardware)
        var load = ShardLoad()
        if model.environment.load > 0 { load.bytesPerWrite = max(1, memory.streamPerSecond / model.environment.load) }
        load.snapshotBytes = master.files.snapshot
        load.workerBandwidth = hardware.workerBandwidth
        if model.isOnNFS { load.storageBandwidth = hardware.storageBandwidth }
        let saving = max(memory.childSeconds, load.snapshotBytes / load.storageBandwidth)
        load.saveSeconds = min(saving, DatasetTimes.longest / 1e9)
        load.limits = memory.streamLimits(memoryLimit: isSizedByMemoryLimit ? nil : capacity.site.memoryLimit)
        load.unreadLimit = resync.bufferOnMaster
        guard resync.seconds > resync.freeingSeconds else { return load }
        let fraction = resync.loadingSeconds / (resync.seconds - resync.freeingSeconds)
        load.loadingFraction = fraction
        let stream = memory.streamPerSecond * model.environment.process.fullCopy.mean / 1e9
        load.resyncFailure = load.limits.firstFailure(
            transferred: stream * (1 - fraction), loaded: stream + memory.streamPerSecond * resync.freeingSeconds)
        return load
    }

    /// Nil if the busiest master holds the workload between failures.
    package func overflow(at amounts: Demand) -> Overflow? {
        let master = capacity.busiestMaster(afterEviction(amounts))
        if directives.maxMemory > 0, master.memory.used > directives.maxMemory { return .maxmemory }
        let forks = capacity.model.conf.appendOnly || !directives.savePoints.isEmpty
        let peak = master.memory.stack(forks ? .snapshot : .steady).resident
        if peak > capacity.site.memoryLimit ?? .infinity { return .memoryLimit }
        if peak > memoryPerServer { return .workerMemory }
        return master.thread > min(1, capacity.site.coreShare) ? .thread : nil
    }

    /// The `used_memory` of the busiest master.
    package func usedMemory(at amounts: Demand) -> Double { capacity.busiestMaster(afterEviction(amounts)).memory.used }

    /// As many keys as `maxmemory` and the memory limit allow, with light writes unless the user states others. Nil if
    /// the size is known, or if nothing bounds it.
    package var fullest: Demand? {
        guard !workload.isSizeKnown, directives.maxMemory > 0 || capacity.site.memoryLimit != nil else { return nil }
        var amounts = workload.demand
        let load = capacity.model.environment.load
        amounts.writes.value = (load > 0 ? load : SystemModel.defaultLoad) * masters
        return filled(amounts) {
            $0.memory.used > maxmemory || $0.steady > capacity.site.memoryLimit ?? .infinity || isTooSlow($0)
        }
    }

    /// A server that evicts keys stays at its `maxmemory`.
    package func afterEviction(_ amounts: Demand) -> Demand {
        guard directives.maxMemory > 0, directives.maxMemoryPolicy != "noeviction",
            capacity.busiestMaster(amounts).memory.used > directives.maxMemory
        else { return amounts }
        return filled(amounts) { $0.memory.used > directives.maxMemory } ?? amounts
    }

    /// The workload with the most keys that fit; nil if any number does.
    private func filled(_ amounts: Demand, until isFull: (ServerUse) -> Bool) -> Demand? {
        var filled = amounts
        let precision = 1.001
        let first = Bisection.first(in: 1...1e13, within: precision) { keys in
            filled.keys.value = keys
            return isFull(capacity.busiestMaster(filled))
        }
        guard let first else { return nil }
        filled.keys.value = first / precision
        return filled
    }
}

extension ShardLoad.StreamLimits {
    /// - Parameters:
    ///   - transferred: the stream that has accumulated when the master's child ends.
    ///   - loaded: the stream that has accumulated when the replica has loaded the data.
    fileprivate func firstFailure(transferred: Double, loaded: Double) -> ResyncFailure? {
        if min(transferred, outputBuffer) > masterWithChild || min(loaded, outputBuffer) > master {
            return .masterMemory
        }
        if loaded > outputBuffer { return .outputBuffer }
        return loaded > replica ? .replicaMemory : nil
    }
}
