package import Capacity
package import ModelFile
import RedisCluster
package import SystemModel

extension LoadedModel {
    /// Derives the dataset times that environment.yaml omits from the model's workload and the servers' CPU share.
    package var withDataset: LoadedModel {
        let busy = model.environment.process.busyNeighbours
        guard case .kubernetes(let deployment) = model.deployment else { return withTimes(cores: nil) }
        let share = deployment.coreShare(besideBusy: busy)
        let cores = [deployment.coreLimit, share < 1 ? share : nil].compactMap(\.self).min()
        return withTimes(cores: cores).withBusyNeighbours(share: share, areListed: deployment.listsOthers)
    }

    private func withTimes(cores: Double?) -> LoadedModel {
        guard let times = times(cores: cores) else { return self }
        return withDataset(loading: times.loading, fullCopy: times.fullCopy, emptying: times.emptying)
    }

    private func times(cores: Double?) -> DatasetTimes? {
        demand.map {
            DatasetTimes(
                $0, masters: model.shape.masters, conf: model.conf, directives: acceptedSizingDirectives,
                freeing: model.engine.rules.nanosecondsToFreeKey, cores: cores)
        }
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
        changed.environment.process.work(
            atShare: rise.deployment.coreShare(besideBusy: busy) / deployment.coreShare(besideBusy: busy))
        guard let times = times(cores: rise.cores) else { return (changed, rise) }
        if isFromWorkload("process.loading") { changed.environment.process.loading = times.loading }
        if isFromWorkload("process.emptying") { changed.environment.process.emptying = times.emptying }
        if isFromWorkload("process.fullCopy") { changed.environment.process.fullCopy = times.fullCopy }
        return (changed, rise)
    }
}
