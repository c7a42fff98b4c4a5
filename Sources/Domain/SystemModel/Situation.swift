import Kubernetes

/// One placement of the servers on workers, and which of them are masters. Servers are given by their numbers.
///
/// `losing` computes the effect of a loss in one situation. `Situations` lists all that a model can be in.
package struct Situation: Sendable, Equatable {
    /// The worker of each server. Nil marks a server as unplaced, so that it counts as lost: its pod is unschedulable,
    /// it is down, or it is a replica that can't be promoted.
    package let workers: [String?]
    /// For each shard its servers, the master first.
    package let shards: [[Int]]

    package init(workers: [String?], shards: [[Int]]) {
        self.workers = workers
        self.shards = shards
    }

    /// The roles as the cluster was created.
    package init(workers: [String?], shape: ClusterShape) {
        self.workers = workers
        shards = (0..<shape.masters).map { [$0] + shape.replicas(of: $0) }
    }

    package var masters: [Int] { shards.map { $0[0] } }
    package var quorum: Int { Quorum(of: shards.count).size }

    /// The roles after a failover to a replica; the old master comes back as a replica on its worker.
    package func promoting(_ replica: Int) -> Situation {
        let shards = shards.map { shard in
            shard.contains(replica) ? [replica] + shard.filter { $0 != replica } : shard
        }
        return Situation(workers: workers, shards: shards)
    }

    package var replicas: [Int] { shards.flatMap { $0.dropFirst() }.sorted() }

    /// Every replica that the next failover can promote; none if there is no quorum of running masters.
    package var successors: [Int] {
        let hasQuorum = losing { _ in false }.hasMajority
        return hasQuorum ? replicas.filter { workers[$0] != nil } : []
    }

    /// A copy with only the servers that count in a failover.
    ///
    /// Replicas that can't be promoted are treated as unplaced. Masters without slots are dropped, because they have no
    /// vote and nothing to lose. The CLUSTER NODES reader puts them last.
    package func counting(_ model: SystemModel) -> Situation { counting(model.initialState, model.impairedReplicas) }

    func counting(_ initialState: InitialClusterState, _ impaired: [Int: ReplicaProblem]) -> Situation {
        var shardsWithSlots = shards.count
        if let lastOwner = initialState.slots?.lastIndex(where: { $0 != nil }) { shardsWithSlots = lastOwner + 1 }
        guard !impaired.isEmpty || shardsWithSlots < shards.count else { return self }
        return Situation(
            workers: workers.enumerated().map { server, worker in impaired[server] == nil ? worker : nil },
            shards: Array(shards.prefix(shardsWithSlots)))
    }

    /// The possible situations after the servers in `down` have failed: all equally likely, and at least one.
    ///
    /// Those servers become unplaced. If the running masters form a quorum, any running replica of a failed master may
    /// have replaced it.
    func afterFailovers(down: [Int]) -> [Situation] {
        guard !down.isEmpty else { return [self] }
        let workers = workers.enumerated().map { server, worker in down.contains(server) ? nil : worker }
        var possibilities = [Situation(workers: workers, shards: shards)]
        guard losing(down.contains).hasMajority else { return possibilities }
        for shard in shards where down.contains(shard[0]) {
            let candidates = shard.dropFirst().filter { workers[$0] != nil }
            guard !candidates.isEmpty else { continue }
            let consideredReplicas = candidates.prefix(max(1, Self.maxCombinations / possibilities.count))
            possibilities = possibilities.flatMap { possibility in consideredReplicas.map(possibility.promoting) }
        }
        return possibilities
    }

    /// Each master that is down multiplies the possibilities by its replica count. Beyond this limit, only its first
    /// replicas are used.
    private static let maxCombinations = 64

    /// The cluster that remains after these servers are lost permanently.
    package func losing(_ lost: (Int) -> Bool) -> Loss {
        func isGone(_ server: Int) -> Bool {
            lost(server) || workers[server] == nil
        }
        let mastersLost = masters.filter(isGone)
        let uncovered = shards.indices.filter { shards[$0].allSatisfy(isGone) }
        return Loss(
            mastersLost: mastersLost, votersLeft: shards.count - mastersLost.count, quorum: quorum,
            shardsWithoutCopy: uncovered)
    }

    package func losing(worker: String) -> Loss {
        losing { workers[$0] == worker }
    }

    /// The loss of all workers in a domain.
    package func losing(_ domain: FaultDomain) -> Loss {
        let lost = Set(domain.workers)
        return losing { server in workers[server].map(lost.contains) ?? false }
    }

    /// The cluster after the loss of some servers, by the rules of cluster.c alone.
    package struct Loss: Sendable, Equatable {
        package let mastersLost: [Int]
        package let votersLeft: Int
        package let quorum: Int
        /// Shards without a running server.
        package let shardsWithoutCopy: [Int]

        package var hasMajority: Bool { votersLeft >= quorum }
        /// Every slot gets a master again: no master is lost, or a majority can elect a running replica of each.
        package var recovers: Bool { mastersLost.isEmpty || (hasMajority && shardsWithoutCopy.isEmpty) }
    }
}

/// A situation and how likely it is.
package struct WeightedSituation: Sendable {
    package let situation: Situation
    package let probability: Double
}

/// The situations that a model can be in when a fault strikes.
package struct Situations: Sendable {
    /// The likeliest placement comes first. Never empty.
    package let all: [WeightedSituation]
    /// The files say where every server is.
    package let isKnown: Bool
    /// How many placements were drawn to find the probabilities; nil if they are exact.
    package let trials: Int?

    package init(_ model: SystemModel) {
        switch model.deployment {
        case .processes(let deployment):
            let workers = deployment.placement.map { Optional(deployment.hosts[$0]) }
            self.init(model, workers: workers, down: model.servers.down)
        case .kubernetes(let deployment):
            if let placement = deployment.placement {
                self.init(model, workers: placement, down: model.servers.down)
            } else {
                self.init(model, scheduling: deployment)
            }
        }
    }

    private init(_ model: SystemModel, workers: [String?], down: [Int]) {
        let possibilities = Situation(workers: workers, shape: model.shape).counting(model)
            .afterFailovers(down: down)
        all = possibilities.map { WeightedSituation(situation: $0, probability: 1 / Double(possibilities.count)) }
        isKnown = true
        trials = nil
    }

    private init(_ model: SystemModel, scheduling deployment: KubernetesDeployment) {
        let distribution = deployment.likelyPlacements
        let impaired = model.impairedReplicas
        let down = model.servers.down
        all = distribution.outcomes.flatMap { outcome in
            let possibilities = Situation(workers: outcome.assignment.map(\.node), shape: model.shape)
                .counting(model.initialState, impaired).afterFailovers(down: down)
            return possibilities.map {
                WeightedSituation(situation: $0, probability: outcome.probability / Double(possibilities.count))
            }
        }
        isKnown = false
        trials = distribution.trials
    }

    /// The probability that something holds.
    package func probability(_ holds: (Situation) -> Bool) -> Double {
        var sum = 0.0
        for weighted in all where holds(weighted.situation) { sum += weighted.probability }
        return min(1, sum)
    }

    /// The likeliest. With a known placement it is the only one, unless several replicas could replace a master.
    package var likeliest: Situation { all[0].situation }
}

extension SystemModel {
    /// The likeliest situation of the pods; nil without Kubernetes, or if the input does not show their workers.
    package var placedPods: Situation? {
        guard case .kubernetes(let deployment) = deployment, deployment.placement != nil else { return nil }
        return Situations(self).likeliest
    }
}
