import Capacity
import ModelFile
import SystemModel

extension LoadedModel {
    /// Empty if no workload is given.
    var capacityLimits: [LimitForecast] {
        guard let demand, let directives = try? sizingDirectives() else { return [] }
        return LimitForecast.all(
            of: CapacityModel(model, directives: directives, volumeBytes: dataVolumeBytes, demand: demand))
    }

    /// A workload that does not fit into `maxmemory` contradicts the assumption that the servers accept writes.
    var modelWithWorkload: SystemModel {
        guard (try? sizingDirectives())?.maxMemoryPolicy == "noeviction",
            capacityLimits.contains(where: { $0.limit.name == "memory.maxmemory" && $0.factor < 1 })
        else { return model }
        var model = model
        for server in 0..<model.shape.nodes where model.servers[server].writeRefusal.origin == .assumed {
            model.servers[server].writeRefusal.origin = .unknown
        }
        return model
    }
}
