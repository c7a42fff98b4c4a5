package import Capacity
package import ModelFile
import Settings
package import SystemModel

extension LoadedModel {
    /// Derives the times, the writes and the sizes of a shard from the model's workload and the servers' CPU share.
    package var withDataset: LoadedModel {
        // Saved INFO replies are turned into a workload first. The resulting model has no reports left.
        if workloadReplies != nil, demand != nil { return measured(on: model, movesSlots: false).withDataset }
        return withHistory.withWorkloadDerived
    }

    /// Whether the input may ask about another storage or AOF policy than that of the running servers.
    private var changesStorage: Bool {
        demand?.origin(of: "server.fsyncTime") == .option || editable.isPatched
            || ["appendonly", "appendfsync"].contains {
                givenDirectives.contains($0) && !locations.isInFile(directive: $0)
            }
            || model.environment.provenance.contains { setting in
                setting.origin == .option
                    && ["storage", "nfs.", "disk."].contains(where: setting.path.hasPrefix)
            }
    }

    private var withWorkloadDerived: LoadedModel {
        var model = model
        model.workload = workload
        model.dropRefutedLink()
        if !changesStorage { model.dropRefutedStorage() }
        let loaded = withDerivedSettings(demand == nil ? model : model.withWorkloadApplied)
        guard case .kubernetes(let deployment) = model.deployment else { return loaded }
        let share = deployment.coreShare(besideBusy: model.environment.process.busyNeighbours)
        return loaded.withBusyNeighbours(share: share, areListed: deployment.listsOthers)
    }

    /// The same files with the workload of a cluster that may have other servers or slots, and without its replies.
    /// Call it before the times are derived.
    ///
    /// - Parameter movesSlots: whether the slots of `old` are now spread evenly over this cluster's masters.
    package func measured(on old: SystemModel, movesSlots: Bool) -> LoadedModel {
        guard let demand else { return self }
        func with(_ stated: Demand) -> LoadedModel {
            let demand = withHistory(stated, recordedOn: old)
            return replacingDemand(by: movesSlots ? demand.rebalanced(from: old, to: model.shape.masters) : demand)
        }
        guard let replies = workloadReplies else { return with(demand) }
        let measured = WorkloadMeasurement(replies, of: old, directives: acceptedSizingDirectives).replacing(demand)
        guard replies.supplementsFile else { return with(measured.advanced(to: today)) }
        // A file's workload may be a plan, but it can't hide a limit that the servers exceed now.
        let (stated, current) = (with(demand), with(measured))
        guard Overload(stated.withDataset.model) == nil else { return stated }
        return Overload(current.withDataset.model)?.isAssumed == false ? current : stated
    }

    /// Servers have survived their peaks under the memory limit of `old`. A lower one needs those peaks as evidence.
    package func notingUnknownPeaks(measuredOn old: SystemModel) -> LoadedModel {
        func limit(_ model: SystemModel) -> Double { ClusterSite(model, placesPods: false).memoryLimit ?? .infinity }
        guard model.workload?.demand.lacksMemoryPeaks == true, limit(model) < limit(old) else { return self }
        var changed = model
        changed.workload?.demand.observed.gaps.append(.peaks)
        return replacingModel(by: changed)
    }

    /// The same model with CPU requests and limits that let its servers load faster, and the new values; nil if no
    /// change helps.
    package var withMoreCPU: (model: SystemModel, rise: ProcessorRise)? {
        let busy = model.environment.process.busyNeighbours
        guard case .kubernetes(let deployment) = model.deployment,
            let rise = ProcessorRise(deployment, besideBusy: busy)
        else { return nil }
        var changed = model
        changed.deployment = .kubernetes(rise.deployment)
        let speedUp = rise.deployment.coreShare(besideBusy: busy) / deployment.coreShare(besideBusy: busy)
        changed.environment.process.work(atShare: speedUp)
        return (demand == nil ? changed : changed.withWorkloadApplied, rise)
    }
}

extension SystemModel {
    fileprivate var withWorkloadApplied: SystemModel {
        WorkloadModel(self).map { $0.model(at: $0.workload.demand) } ?? self
    }
}
