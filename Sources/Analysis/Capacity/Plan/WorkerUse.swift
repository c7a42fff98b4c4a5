import SystemModel

extension CapacityPlan {
    /// A worker's memory, CPU and network use.
    package struct WorkerUse: Sendable {
        package let name: String
        package let memoryBytes: Double?
        package let cores: Double?
        /// First with all workers present, then with each other worker that has servers lost in turn.
        package let situations: [Situation]

        /// The load of one worker, with all others present or after a loss. Memory is resident memory, in bytes.
        ///
        /// After a loss, the worker's own replicas are promoted, and Kubernetes recreates some of the lost pods on it.
        /// Only `podsWithAll` and `largestWithAll` include those pods.
        package struct Situation: Sendable {
            /// The lost worker; nil if all are present.
            package let lost: String?
            /// The number of this worker's own pods.
            package let pods: Int
            /// The number of those that are masters.
            package let masters: Int
            /// `pods` plus the lost worker's pods that are recreated here.
            package let podsWithAll: Int
            /// The memory of its own pods at rest.
            package let steady: Double
            /// The memory of its own pods, with each in its largest state.
            package let largest: Double
            /// `largest` plus the lost worker's pods that are recreated here; equal to `largest` if none is lost.
            package let largestWithAll: Double
            /// The summed utilisation of the servers' main threads, in cores.
            package let threads: Double
            /// Bytes per second to and from clients, other servers and the storage.
            package let sent: Double
            package let received: Double
            /// Shards of the whole cluster without a server.
            package let shardsLost: Int
        }
    }
}

extension CapacityModel {
    /// The load of each worker for a workload, in the order of `site.workers`.
    ///
    /// - Parameters:
    ///   - normalUses: every server's use with all workers present.
    ///   - lost: the indices of the workers that are gone. Their own entries mean nothing.
    func situations(
        _ amounts: Demand, _ normalUses: [ServerUse], without lost: Set<Int>
    ) -> [CapacityPlan.WorkerUse.Situation] {
        situations(after: lost.isEmpty ? normalUses : uses(amounts, without: lost), normalUses, without: lost)
    }

    /// The loads of the workers after the loss of each one that has a server.
    func situationsByLoss(_ amounts: Demand, _ normalUses: [ServerUse])
        -> [(lost: Int, workers: [CapacityPlan.WorkerUse.Situation])]
    {
        var usesByKind: [ServerKind: ServerUse] = [:]
        return usedWorkers(normalUses).map { lost in
            let remaining: [ServerUse] = uses(amounts, without: [lost], reusing: &usesByKind)
            return (lost, situations(after: remaining, normalUses, without: [lost]))
        }
    }

    private func situations(after remaining: [ServerUse], _ normalUses: [ServerUse], without lost: Set<Int>)
        -> [CapacityPlan.WorkerUse.Situation]
    {
        // A use is too large to copy for each pair of workers.
        var indicesByWorker = [[Int]](repeating: [], count: site.workers.count)
        for index in remaining.indices {
            if let worker = remaining[index].server.worker { indicesByWorker[worker].append(index) }
        }
        let displaced: [ServerUse] = normalUses.filter { $0.server.worker.map(lost.contains) == true }
        let shardsLost: Int = lost.isEmpty ? 0 : site.shardsLost(without: lost)
        return site.workers.indices.map { worker in
            let own: [Int] = indicesByWorker[worker]
            let arrivals: [Int] = recreated(displaced, on: worker, besides: own.count, without: lost)
            let largest: Double = own.sum { remaining[$0].largest.resident }
            let sentToStorage: Double = site.onNFS ? own.sum { remaining[$0].files.written } : 0
            return CapacityPlan.WorkerUse.Situation(
                lost: lost.min().map { site.workers[$0].name },
                pods: own.count,
                masters: own.count { remaining[$0].server.isMaster },
                podsWithAll: own.count + arrivals.count,
                steady: own.sum { remaining[$0].steady },
                largest: largest,
                largestWithAll: largest + arrivals.sum { displaced[$0].largest.resident },
                threads: own.sum { remaining[$0].mainThread.leastCores },
                sent: own.sum { remaining[$0].network.sent } + sentToStorage,
                received: own.sum { remaining[$0].network.received },
                shardsLost: shardsLost)
        }
    }

    /// The most pods that the scheduler puts into this much memory. The cap keeps unlimited room a finite number.
    static func pods(requesting bytes: Double, in room: Double) -> Int { Int(min(max(0, room) / max(1, bytes), 1e6)) }

    /// The indices of the displaced pods that are recreated on `worker`. Unschedulable pods use no memory.
    private func recreated(
        _ displaced: [ServerUse], on worker: Int, besides ownPods: Int, without lost: Set<Int>
    ) -> [Int] {
        let candidates: [Int] = displaced.indices.filter { displaced[$0].server.fallbackWorkers.contains(worker) }
        if candidates.contains(where: { displaced[$0].server.isApart }) { return Array(candidates.prefix(1)) }
        // The pods spread evenly. The one with the fewest surviving workers to go to decides over how many.
        let choices: [Int] = candidates.map { displaced[$0].server.fallbackWorkers }
            .map { $0.count - lost.count(where: $0.contains) }
        let workerCount: Int = max(1, choices.min() ?? 1)
        let evenShare: Int = (candidates.count + workerCount - 1) / workerCount
        // The requests limit the share, but one pod always counts, even on a worker that has no room for it.
        let places: Int = Self.pods(requesting: site.memoryRequest ?? 0, in: site.workers[worker].room ?? .infinity)
        return Array(candidates.prefix(min(evenShare, max(1, places - ownPods))))
    }

    /// The indices in `site.workers` of the workers that have a server.
    func usedWorkers(_ normalUses: [ServerUse]) -> [Int] {
        Set(normalUses.compactMap(\.server.worker)).sorted()
    }

    /// The use of every worker, with all present and after the loss of each other one.
    func workers(_ normalUses: [ServerUse]) -> [CapacityPlan.WorkerUse] {
        let today: [CapacityPlan.WorkerUse.Situation] = situations(demand, normalUses, without: [])
        let loadsByLoss = situationsByLoss(demand, normalUses)
        return site.workers.indices.map { index in
            CapacityPlan.WorkerUse(
                name: site.workers[index].name, memoryBytes: site.workers[index].memoryBytes,
                cores: site.workers[index].cores,
                situations: [today[index]] + loadsByLoss.filter { $0.lost != index }.map { $0.workers[index] })
        }
    }
}

extension [Int] {
    fileprivate func sum(of amount: (Int) -> Double) -> Double { reduce(0) { $0 + amount($1) } }
}
