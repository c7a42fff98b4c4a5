import Kubernetes
package import SystemModel

/// A change that raises the first limit to be reached, and how much more demand fits afterwards.
package struct CapacityRemedy: Sendable {
    /// "maxmemory 9216mb instead of 6144mb".
    package let title: String
    /// Lines of redis.conf or YAML.
    package let apply: [String]
    /// The same change, applied to the model's files.
    package let files: FileChange
    /// Multiples of today's keys, reads and writes up to which no hard limit is exceeded.
    package let before: Double
    package let after: Double

    /// Nil if no setting controls the first limit, or if raising it does not help.
    package init?(_ plan: CapacityPlan) {
        let hard = plan.limits.filter { $0.limit.kind == .hard }
        guard let first = hard.first, first.factor.isFinite else { return nil }
        let model = plan.model
        // A worker must have enough memory for the limits of all its pods.
        let most = model.site.memoryForEachServer.map(CapacityRemedy.mebibytes) ?? .max
        var directives = model.directives
        var system = model.model
        switch first.limit.name {
        case "memory.maxmemory":
            // A server's overhead grows with its data, so a quarter of the limit is reserved for it.
            let room = model.site.memoryLimit.map { $0 * 0.75 } ?? .infinity
            let needed = CapacityRemedy.growth(first) * directives.maxMemory
            let isWithin = room >= needed || room > 1.1 * directives.maxMemory && first.factor >= 1
            let wanted = isWithin ? min(needed, room) : needed
            let (now, then) = (CapacityRemedy.mebibytes(directives.maxMemory), CapacityRemedy.mebibytes(wanted))
            directives.maxMemory = Double(then) * 0x1p20
            let more = "maxmemory \(then)mb instead of \(now)mb"
            guard then <= most else { return nil }
            if isWithin {
                title = more
                apply = ["maxmemory \(then)mb"]
                files = FileChange([.directive(name: "maxmemory", value: "\(then)mb")])
            } else {
                let limit = CapacityRemedy.mebibytes(wanted / 0.75)
                guard limit <= most else { return nil }
                system.limitMemory(toMebibytes: limit)
                title = "\(more), and a memory limit of \(limit)Mi for each server"
                apply = ["maxmemory \(then)mb", "resources: {limits: {memory: \(limit)Mi}}"]
                files = FileChange([
                    .directive(name: "maxmemory", value: "\(then)mb"), CapacityRemedy.container(limit: limit),
                ])
            }
        case "memory.limit":
            guard let limit = model.site.memoryLimit else { return nil }
            let now = CapacityRemedy.mebibytes(limit)
            let then = min(CapacityRemedy.mebibytes(CapacityRemedy.growth(first) * limit), most)
            guard then > now else { return nil }
            system.limitMemory(toMebibytes: then)
            title = "A memory limit of \(then)Mi for each server instead of \(now)Mi"
            apply = ["resources: {limits: {memory: \(then)Mi}}"]
            files = FileChange([CapacityRemedy.container(limit: then)])
        default: return nil
        }
        let changed = CapacityModel(
            system, directives: directives, volumeBytes: model.volumeBytes.map { Int($0) }, demand: model.demand)
        // What was found by simulation does not depend on memory.
        let known = Set(LimitForecast.all(of: model).map(\.limit.name))
        let others = hard.filter { !known.contains($0.limit.name) }
        let limits = LimitForecast.all(of: changed).filter { $0.limit.kind == .hard } + others
        before = first.factor
        after = limits.map(\.factor).min() ?? .infinity
        guard after > 1.05 * before, after.isFinite else { return nil }
    }

    private static func container(limit: Int) -> FileChange.Edit {
        .container([.init("resources", ["limits": ["memory": .string("\(limit)Mi")]])])
    }

    /// Twice as much, or what today's demand needs and a fifth more.
    private static func growth(_ limit: LimitForecast) -> Double { max(2, 1.2 / max(limit.factor, 1e-6)) }

    private static func mebibytes(_ bytes: Double) -> Int { Int((bytes / 0x1p20).rounded(.down)) }
}

extension ClusterSite {
    /// Bytes per server on the worker where that is smallest; nil if unknown.
    fileprivate var memoryForEachServer: Double? {
        workers.indices.compactMap { index -> Double? in
            let count = servers.count { $0.worker == index }
            guard count > 0, let memory = workers[index].memoryBytes else { return nil }
            return max(0, memory - workers[index].requestedByOthers) / Double(count)
        }.min()
    }
}

extension SystemModel {
    fileprivate mutating func limitMemory(toMebibytes limit: Int) {
        guard case .kubernetes(var deployment) = deployment else { return }
        for index in deployment.containers.indices { deployment.containers[index].limits.memoryBytes = limit << 20 }
        self.deployment = .kubernetes(deployment)
    }
}
