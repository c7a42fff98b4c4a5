import SavedText
import RedisCluster
import Capacity
import ModelFile
import SystemModel

extension LoadedModel {
    /// Empty if no workload is given.
    var capacityLimits: [LimitForecast] { capacityModel.map(LimitForecast.all) ?? [] }

    private var capacityModel: CapacityModel? {
        guard let demand, model.workload?.isSizeKnown == true, let directives = try? sizingDirectives() else {
            return nil
        }
        return CapacityModel(model, directives: directives, volumeBytes: dataVolumeBytes, demand: demand)
    }

    /// The hard limits that are exceeded here, and by clearly more than in another model. A dataset of unknown size
    /// counts as full, but only for its files.
    func limitsExceeded(moreThanIn other: LoadedModel) -> [String] {
        let fullest = WorkloadModel(other.model)?.fullest
        guard let amounts = fullest ?? demand else { return [] }
        func limits(of loaded: LoadedModel) -> [LimitUse] {
            CapacityModel(
                loaded.model, directives: loaded.acceptedSizingDirectives, volumeBytes: loaded.dataVolumeBytes,
                demand: amounts
            )
            .limits(amounts)
        }
        guard fullest == nil || model.conf.appendOnly != other.model.conf.appendOnly else { return [] }
        let exceeded = limits(of: self).filter {
            $0.kind == .hard && $0.ratio > 1 && (fullest == nil || $0.name == "storage.volume")
        }
        let before = exceeded.isEmpty ? [] : limits(of: other)
        return exceeded.filter { limit in
            !before.contains { $0.name == limit.name && $0.ratio > 1 && 1.1 * $0.ratio > limit.ratio }
        }.map { "the \($0.subject) is too small (see rehearse capacity)" }
    }

    /// A workload that does not fit into a server contradicts the assumption that the servers accept writes. Their own
    /// reports count for today's workload, but not for one from `--set`.
    var modelWithWorkload: SystemModel {
        guard model.serverOverflow != nil else { return model }
        let isHypothetical = demand?.provenance.contains { $0.source == "--set" } == true
        var model = model
        for server in 0..<model.shape.nodes where model.servers[server].writeRefusal.value == nil {
            if isHypothetical || model.servers[server].writeRefusal.origin == .assumed {
                model.servers[server].writeRefusal.origin = .unknown
            }
        }
        return model
    }

    var isTooLargeToSimulate: Bool { demand.flatMap { WorkloadModel(model)?.isTooLargeToSimulate($0) } == true }

    func refuseIfTooLarge() throws(ModelError) {
        guard isTooLargeToSimulate else { return }
        throw ModelError([
            Diagnostic(
                at: demandPlace, "a shard that takes more than \(WorkloadModel.maxHours) hours to copy and load",
                "that is the limit of the simulation",
                instead:
                    "check the keys and the speeds of the workload, or find the number of shards with rehearse capacity"
            )
        ])
    }
}

extension SystemModel {
    /// Why a server can't hold the stated workload even if nothing fails.
    var serverOverflow: WorkloadModel.Overflow? {
        guard let workload, workload.isSizeKnown else { return nil }
        return WorkloadModel(self)?.overflow(at: workload.demand).flatMap { $0 == .workerMemory ? nil : $0 }
    }
}

extension [LimitForecast] {
    /// The few limits that growth reaches first.
    var nearest: [LimitForecast] { Array(filter(\.factor.isFinite).sorted { $0.factor < $1.factor }.prefix(5)) }

    /// An enforced limit that is already exceeded, or else the nearest one.
    var mostUrgent: LimitForecast? {
        let ordered = sorted { $0.factor < $1.factor }
        return ordered.first { $0.isExceeded && $0.limit.kind == .hard } ?? ordered.first
    }
}
