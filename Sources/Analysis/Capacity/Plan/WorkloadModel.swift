import DiscreteEvent
import Indirection
package import SystemModel

/// Derives the simulator's parameters, such as load times and resync limits, from a workload, using the formulas of
/// `CapacityModel`. `model(at:)` is the main entry point. A parameter `amounts` is the workload to evaluate.
package struct WorkloadModel: Sendable {
    package let workload: Workload
    @Indirect private var capacity: CapacityModel

    /// Nil if the model has no workload.
    package init?(_ model: SystemModel) {
        guard let workload = model.workload, let capacity = CapacityModel(model, placesPods: false) else { return nil }
        self.workload = workload
        self.capacity = capacity.withMeasuredSpread()
    }

    private var directives: SizingDirectives { workload.directives }
    private var masters: Double { Double(max(1, capacity.model.shape.masters)) }

    package var evicts: Bool { capacity.keysOfFullCache != nil }

    /// Infinite without a limit.
    package var maxmemory: Double { directives.maxMemory > 0 ? directives.maxMemory : .infinity }

    /// The most `used_memory` that `maxmemory` and the memory limit allow.
    package var room: Double {
        min(maxmemory, (capacity.site.memoryLimit ?? .infinity) / workload.demand.server.fragmentation)
    }

    /// The dataset's size is unknown and `maxmemory` is not set, so the data is assumed to fill the memory limit.
    /// Checking that dataset against the same limit would prove nothing.
    package var isSizedByMemoryLimit: Bool { !workload.isSizeKnown && directives.maxMemory == 0 }

    /// The longest resync or start that is simulated, in hours. A rolling restart repeats it for every server.
    package static let maxHours = 2

    package func isTooLargeToSimulate(_ amounts: Demand) -> Bool {
        isTooSlow(capacity.busiestMaster(simulated(amounts)))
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
        var model = capacity.model
        var amounts = simulated(amounts)
        if derived.contains(.load) { model.environment.load = amounts.writes.value / masters }

        amounts.writes.value = model.environment.load * masters
        let busiest = capacity.busiestMaster(amounts)
        let longest = times(of: busiest, amounts)
        if derived.contains(.loading) { model.environment.process.loading = longest.loading }
        if derived.contains(.emptying) { model.environment.process.emptying = longest.emptying }
        if derived.contains(.fullCopy) { model.environment.process.fullCopy = .constant(fullCopyTime(of: busiest)) }
        if derived.contains(.forkPause) {
            model.environment.disturbances.forkPause = .constant(min(busiest.forkPause * 1e9, DatasetTimes.longest))
        }
        if derived.contains(.forkPausesPerMonth) {
            let usual = amounts.peak.factor > 1 ? capacity.busiestMaster(amounts.atNormalLoad) : busiest
            model.environment.disturbances.forkPausesPerMonth = usual.forksPerSecond * 30 * 86_400
        }

        func load(of shard: LoadProfile.Shard) -> ShardLoad {
            var load = ShardLoad()
            // A shard without writes counts as one with very few, because the simulation draws the time between two.
            load.relativeWrites = max(1e-3, shard.fractionOfWrites(in: amounts) * masters)
            guard shard != capacity.profile.busiest else { return sized(load, like: busiest, in: model) }
            let master = capacity.master(of: shard, amounts)
            let own = times(of: master, amounts)
            // A time that the user has stated applies to every shard.
            func ratio(_ setting: Workload.Setting, _ time: Double, _ longest: Double) -> Double {
                derived.contains(setting) && longest > 0 ? min(1, time / longest) : 1
            }
            load.relativeLoading = ratio(.loading, own.loading.mean, longest.loading.mean)
            load.relativeEmptying = ratio(.emptying, own.emptying.mean, longest.emptying.mean)
            load.relativeFullCopy = ratio(.fullCopy, fullCopyTime(of: master), fullCopyTime(of: busiest))
            return sized(load, like: master, in: model)
        }
        let shards = capacity.profile.shardsAtWorst
        let loads = Dictionary(uniqueKeysWithValues: Set(shards).map { ($0, load(of: $0)) })
        model.shardLoads = shards.compactMap { loads[$0] }
        return model
    }

    /// The times of a cluster that has only this master's keys.
    private func times(of master: ServerUse, _ amounts: Demand) -> DatasetTimes {
        var shard = capacity.speeds.holding(keys: master.keys)
        shard.writes.value = amounts.writes.value / masters
        if master.keys > 0 { shard.server.snapshotPerKey = master.files.snapshot / master.keys }
        return DatasetTimes(
            shard, masters: 1, conf: capacity.model.conf, directives: directives,
            freeing: capacity.nanosecondsToFreeKey / min(1, max(capacity.site.coreShare, 0.001)))
    }

    /// The time to transfer and load a master's data, ns.
    private func fullCopyTime(of master: ServerUse) -> Double {
        min((master.memory.resync.seconds - master.memory.resync.freeingSeconds) * 1e9, DatasetTimes.longest)
    }

    /// Adds the sizes and limits of a master to its shard's relative writes and times.
    private func sized(_ relative: ShardLoad, like master: ServerUse, in model: SystemModel) -> ShardLoad {
        let memory = master.memory
        let resync = master.memory.resync
        let hardware = workload.demand.hardware
        var load = relative
        let writes = model.environment.load * load.relativeWrites
        if writes > 0 { load.bytesPerWrite = max(1, memory.streamPerSecond / writes) }
        load.snapshotBytes = master.files.snapshot
        load.workerBandwidth = hardware.workerBandwidth
        if model.isOnNFS { load.storageBandwidth = hardware.storageBandwidth }
        load.saveSeconds = min(capacity.secondsToSave(load.snapshotBytes), DatasetTimes.longest / 1e9)
        load.forksPerSecond = master.forksPerSecond
        let memoryLimit: Double? = isSizedByMemoryLimit ? nil : capacity.site.memoryLimit
        load.limits = memory.streamLimits(memoryLimit: memoryLimit)
        load.children = capacity.children(of: master, isRoutine: workload.isSizeKnown, memoryLimit: memoryLimit)
        load.unreadLimit = resync.bufferOnMaster
        guard resync.seconds > resync.freeingSeconds else { return load }
        let loadingFraction = resync.loadingSeconds / (resync.seconds - resync.freeingSeconds)
        load.loadingFraction = loadingFraction
        let copySeconds = load.relativeFullCopy * model.environment.process.fullCopy.mean / 1e9
        let streamBytes = memory.streamPerSecond * copySeconds
        load.resyncFailure = load.limits.firstFailure(
            transferred: streamBytes * (1 - loadingFraction),
            loaded: streamBytes + memory.streamPerSecond * resync.freeingSeconds)
        return load
    }

    /// The limits of a server and its volume that an assumed dataset is tested against. Only a cache is sure to fill
    /// its `maxmemory`, so only its volume counts.
    package func limitsOfAssumedDataset(at amounts: Demand) -> [LimitUse] {
        guard !isSizedByMemoryLimit else { return [] }
        let names: [LimitUse.Name] = evicts ? [.memoryLimit, .volume] : [.memoryLimit]
        return (capacity.limits(amounts, .server) + capacity.limits(amounts, .storage)).filter {
            names.contains($0.name)
        }
    }

    /// A volume that is smaller than the AOF at its first rewrite.
    var volumeThatNoDataFits: LimitUse? {
        capacity.limits(workload.demand, .storage).first { $0.name == .volume && $0.isViolated && $0.isFatal }
    }

    /// The `used_memory` of the busiest master.
    package func usedMemory(at amounts: Demand) -> Double { capacity.busiestMaster(simulated(amounts)).memory.used }

    /// As many keys as `maxmemory` allows, or else the memory limit, with light writes unless the user states others.
    /// Nil if the size is known, or if nothing bounds it.
    package var fullest: Demand? {
        guard !workload.isSizeKnown, directives.maxMemory > 0 || capacity.site.memoryLimit != nil else { return nil }
        return filled(to: isSizedByMemoryLimit ? capacity.site.memoryLimit : nil)
    }

    /// The bytes of a server that are tried if not even its worker's memory is known.
    private static let assumedShare: Double = 8 * 0x1p30

    /// Like `fullest`, but servers without a bound share the memory of their workers. A gate must hold for this size.
    package var largest: Demand? {
        guard !workload.isSizeKnown else { return nil }
        return fullest ?? filled(to: ClusterSite(capacity.model).memoryPerServer ?? Self.assumedShare)
    }

    private func filled(to limit: Double?) -> Demand? {
        var amounts = workload.demand
        let load = capacity.model.environment.load
        amounts.writes.value = (load > 0 ? load : SystemModel.defaultLoad) * masters
        return capacity.filled(amounts) { master in
            isOverMaxmemory(master) || master.steady > (limit ?? .infinity) || isTooSlow(master)
        }
    }

    private func isOverMaxmemory(_ master: ServerUse) -> Bool {
        master.memory.used > maxmemory || master.wantedKeys > master.keys
    }

    /// The part of a workload that the servers hold. At `maxmemory` they evict keys or refuse writes.
    package func stored(_ amounts: Demand) -> Demand {
        guard isOverMaxmemory(capacity.busiestMaster(amounts)) else { return amounts }
        return capacity.filled(amounts, until: isOverMaxmemory) ?? amounts
    }

    /// The workload to simulate, which never exceeds `maxmemory`. `CapacityModel` already caps the keys of servers
    /// that evict, so only those of other servers need to be capped here.
    private func simulated(_ amounts: Demand) -> Demand {
        capacity.evictsEnough([capacity.busiestMaster(amounts)]) ? amounts : stored(amounts)
    }
}

extension ShardLoad.StreamLimits {
    /// - Parameters:
    ///   - transferred: the stream that has accumulated when the master's child ends.
    ///   - loaded: the stream that has accumulated when the replica has loaded the data.
    fileprivate func firstFailure(transferred: Double, loaded: Double) -> ResyncFailure? {
        // The master never buffers more than `outputBuffer`, because it drops the replica at that point.
        if min(transferred, outputBuffer) > masterWithChild || min(loaded, outputBuffer) > master {
            return .masterMemory
        }
        if loaded > outputBuffer { return .outputBuffer }
        return loaded > replica ? .replicaMemory : nil
    }
}
