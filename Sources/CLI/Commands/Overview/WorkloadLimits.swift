import Capacity
import ModelFile
import SystemModel

extension LoadedModel {
    /// Empty if no workload is given.
    var capacityLimits: [LimitForecast] { capacityModel.map(LimitForecast.all) ?? [] }

    private var capacityModel: CapacityModel? {
        guard let demand, let directives = try? sizingDirectives() else { return nil }
        return CapacityModel(model, directives: directives, volumeBytes: dataVolumeBytes, demand: demand)
    }

    /// A workload that does not fit into `maxmemory` or the memory limit contradicts the assumption that the servers
    /// accept writes.
    var modelWithWorkload: SystemModel {
        let exceeded = capacityModel.map(LimitForecast.exceeded) ?? []
        let refusesWrites = (try? sizingDirectives())?.maxMemoryPolicy == "noeviction"
        // A server that evicts keys stays at its maxmemory, and `check` compares that with the limit.
        let isFull = exceeded.contains("memory.maxmemory") ? refusesWrites : exceeded.contains("memory.limit")
        guard isFull else { return model }
        var model = model
        for server in 0..<model.shape.nodes where model.servers[server].writeRefusal.origin == .assumed {
            model.servers[server].writeRefusal.origin = .unknown
        }
        return model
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
