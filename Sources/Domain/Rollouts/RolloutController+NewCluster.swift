/// The steps that create a cluster from a design. Each returns the next decision, or nil once the step is complete.
extension RolloutController {
    /// Checks that exactly `count` workers have the label, spread evenly over `zones` zones. If not, it asks the user
    /// to label them, and stops if they are still wrong after that.
    func requireWorkers(labelled label: (key: String, value: String), count: Int, zones: Int, summary: String)
        -> RolloutDecision?
    {
        let pool = cluster.workers.filter { $0.labels[label.key] == label.value }
        let byZone = Dictionary(grouping: pool, by: \.zone).mapValues(\.count)
        let spread = (byZone.values.max() ?? 0) - (byZone.values.min() ?? 0)
        let isEven = byZone[nil] == nil && byZone.count == zones && spread <= 1
        if pool.count == count, zones == 1 || isEven { return nil }
        let text = "\(label.key)=\(label.value)"
        return once(.ask("label \(summary)", details: ["kubectl label node NAME... \(text)"]))
            ?? .stop("the label \(text) must be on \(summary), and on no other")
    }

    func awaitWorkers(_ order: WorkerOrder) -> RolloutDecision? {
        guard let shortfall = order.shortfall(among: cluster.workers) else { return nil }
        return .stop("\(shortfall): \(order.text)")
    }

    func createCluster(replicas: Int) -> RolloutDecision? {
        if let decision = awaitAnswers() { return decision }
        if members.contains(where: { $0.status?.ownsSlots == true }) { return nil }
        return .perform(.createCluster(replicas: replicas))
    }

    /// Gives each pod the role of a seat, which is a server's zone, worker and master in the design. The scheduler
    /// chooses the workers, so pods are matched to seats only now.
    ///
    /// - Parameter seats: the fullest zones first, and in each the fullest workers first.
    mutating func assignRoles(_ seats: [RolloutStep.Seat]) -> RolloutDecision? {
        guard progress.roles.isEmpty else { return reachRoles() }
        if let decision = awaitHealth() { return decision }
        if let used = members.first(where: { $0.status?.hasKeys == true }) {
            return .stop("\(used.name) has keys, so this is not a new cluster: run rehearse on it")
        }
        guard let pods = pods(on: seats) else {
            return .stop("the pods are not spread as planned: see kubectl get pods -o wide")
        }
        let actual = cluster.roles
        var freeShards = Set(actual.values.map(\.shard))
        let masters = seats.indices.filter { seats[$0].master == $0 }
        guard masters.count == freeShards.count else {
            return .stop("the cluster does not have \(masters.count) shards")
        }
        // Each planned master keeps its present shard if that is still free. The others get the remaining shards.
        var shards: [Int: Int] = [:]
        for seat in masters { shards[seat] = actual[pods[seat]].flatMap { freeShards.remove($0.shard) } }
        for seat in masters where shards[seat] == nil {
            shards[seat] = freeShards.min().flatMap { freeShards.remove($0) }
        }
        for (index, seat) in seats.enumerated() {
            progress.roles[pods[index]] = shards[seat.master].map {
                ShardRole(shard: $0, isMaster: seat.master == index)
            }
        }
        return reachRoles()
    }

    /// The pod for each seat; nil if two pods share a worker or a zone that the seats keep separate.
    private func pods(on seats: [RolloutStep.Seat]) -> [String]? {
        typealias Location = (pod: String, worker: String, zone: String)
        let locations = members.map { server -> Location in
            let worker = cluster.workers.first { $0.name == server.pod?.worker }
            return (server.name, worker?.name ?? "", worker?.zone ?? "")
        }
        // The same order as that of the seats.
        func rank(_ location: Location) -> (zoneOrder: Int, zone: String, workerOrder: Int, worker: String, pod: String)
        {
            let inZone = locations.count { $0.zone == location.zone }
            let onWorker = locations.count { $0.worker == location.worker }
            return (-inZone, location.zone, -onWorker, location.worker, location.pod)
        }
        guard locations.count == seats.count else { return nil }
        let sorted = locations.sorted { rank($0) < rank($1) }
        for (previous, next) in zip(seats.indices, seats.indices.dropFirst()) {
            if sorted[previous].zone == sorted[next].zone, seats[previous].zone != seats[next].zone { return nil }
            if sorted[previous].worker == sorted[next].worker, seats[previous].worker != seats[next].worker {
                return nil
            }
        }
        return sorted.map(\.pod)
    }
}
