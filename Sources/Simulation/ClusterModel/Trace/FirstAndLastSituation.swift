import Kubernetes
package import SystemModel

/// The placement and roles before and after a run, to show how far they have drifted. A `Situation` has each server's
/// worker, or nil if the server is unusable, and each shard's servers, the master first.
extension ClusterSimulation {
    /// Before the first fault.
    package var firstSituation: Situation {
        let down = model.servers.down
        // A replica may have replaced a master that is down already.
        if !down.isEmpty {
            let situations = Situations(model)
            if situations.isKnown { return situations.likeliest }
        }
        let workers = (0..<count).map { p in
            down.contains(p) ? nil : workerName(pods?.pods[p].firstWorker ?? worker(of: p))
        }
        return Situation(workers: workers, shape: shape).counting(model)
    }

    /// The situation once the missing servers are back on their last workers as replicas. Nil if some shard has no
    /// master.
    package var lastSituation: Situation? {
        let initialShards = Situation(workers: [], shape: shape).shards
        let masters = initialShards.map { shard in shard.first { role(of: $0) == .master } }
        var shards: [[Int]] = []
        for (number, master) in masters.enumerated() where model.initialState.part(ofMaster: number) != nil {
            guard let master else { return nil }
            // A replica belongs to the master that it follows now. One without a link stays in its initial shard.
            let unlinked = initialShards[number].filter { $0 != master && source(of: $0) == nil }
            shards.append([master] + (0..<count).filter { follows($0, master) } + unlinked)
        }
        let workers = (0..<count).map { p -> String? in
            guard let pod = pods?.pods[p] else { return workerName(worker(of: p)) }
            return workerName(pod.worker >= 0 ? pod.worker : pod.volumesAt)
        }
        // Servers that were down or impaired before the run stay so, unless they have become masters.
        let unusable = Set(model.impairedReplicas.keys).union(model.servers.down).subtracting(shards.map { $0[0] })
        return Situation(
            workers: workers.enumerated().map { unusable.contains($0.offset) ? nil : $0.element }, shards: shards)
    }

    func workerName(_ index: Int) -> String? {
        guard index >= 0 else { return nil }
        switch model.deployment {
        case .processes(let processes): return processes.hosts[index]
        case .kubernetes(let kubernetes): return kubernetes.objects.nodes[index].name
        }
    }
}
