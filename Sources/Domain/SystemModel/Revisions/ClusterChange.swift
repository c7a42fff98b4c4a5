package import Kubernetes

/// A change of a cluster's workloads, at the moment before its rollout begins.
package struct ClusterChange: Sendable {
    /// The cluster before the change, and after it.
    package let today: SystemModel
    package let after: SystemModel
    /// The model in which the rollout is simulated: the pods of both versions, with the old roles and revisions and the
    /// new templates. Added pods have no worker yet.
    package private(set) var model: SystemModel
    /// The names of the pods that only one version has, in the order of their ordinals.
    package let addedPods: [String]
    package let removedPods: [String]
    /// The new number of pods of each set of `model`.
    package let sizes: [Int]

    /// Nil unless both versions run on Kubernetes, and have a workload in common.
    ///
    /// - Parameter replaced: the names of the sets whose pods all get a new revision.
    package init?(from today: SystemModel, to after: SystemModel, replacing replaced: Set<String>) {
        guard let old = today.kubernetes, let new = after.kubernetes,
            new.roster.sets.contains(where: { set in old.roster.sets.contains { $0.name == set.name } })
        else { return nil }
        var merged = new.including(old)
        let roster = merged.roster
        self.today = today
        self.after = after
        model = after
        addedPods = Array(roster.names.dropFirst(old.roster.count))
        let oldPods = old.roster.sets.flatMap { set in (0..<set.replicas).map(set.podName) }
        removedPods = oldPods.filter { new.roster.number(ofPod: $0) == nil }
        // The sets that only the old version has come last, and shrink to 0.
        sizes = roster.sets.indices.map { $0 < new.roster.sets.count ? new.roster.sets[$0].replicas : 0 }

        let oldPlacement = old.placement ?? Situations(today).likeliest.workers
        merged.placement = oldPlacement + addedPods.map { _ in nil }
        model.deployment = .kubernetes(merged)
        // A shape needs a role for every pod, so the added pods are listed as replicas of master 0.
        model.shape = ClusterShape(
            masters: today.shape.masters,
            attachments: (0..<today.shape.nodes).compactMap(today.shape.master) + addedPods.map { _ in 0 })
        model.initialState = today.initialState
        model.servers = today.servers
        model.defect = today.defect
        if !addedPods.isEmpty { model.forgetIdentities() }
        // The load per shard depends on the number of shards, and no slots have moved yet.
        if after.shape.masters != today.shape.masters {
            model.environment = today.environment
            model.shardLoads = today.shardLoads
        }
        // Each pod keeps its old revision until the rollout replaces it.
        model.outdatedPods = today.outdatedPods
        let revisions = today.revisions(forPodsOf: roster)
        for (pod, name) in roster.names.enumerated() where replaced.contains(roster.set(of: pod).name) {
            model.outdatedPods[name] = revisions[name]
            model.servers[pod].directives = new.roster.number(ofPod: name).map { after.servers[$0].directives } ?? [:]
        }
    }

    package var sets: [StatefulSet] { model.kubernetes?.roster.sets ?? [] }

    /// The pods that get a new revision.
    package var replacedPods: [String] { Set(model.outdatedPods.keys).subtracting(addedPods + removedPods).sorted() }

    package var changesSize: Bool { !(addedPods + removedPods).isEmpty }

    /// The number of masters that own slots today.
    package var shards: Int { today.initialState.masters(today.shape).count }

    /// The number of shards that the new size implies. Each keeps its number of servers if that is possible, except
    /// that a cluster without replicas gets replicas first.
    package var impliedShards: Int {
        let oldPodCount = today.shape.nodes
        let newPodCount = after.shape.nodes
        let keptShardCount = min(shards, newPodCount)
        guard oldPodCount.isMultiple(of: shards) else { return keptShardCount }
        let serversPerShard = oldPodCount / shards
        let minimumShards = 3
        guard newPodCount.isMultiple(of: serversPerShard), newPodCount / serversPerShard >= minimumShards else {
            return keptShardCount
        }
        let getsFirstReplicas = oldPodCount <= shards && newPodCount.isMultiple(of: shards)
        return getsFirstReplicas ? keptShardCount : newPodCount / serversPerShard
    }
}

extension KubernetesDeployment {
    /// Adds the pods and workers that only an older version has. The older version's pods keep their numbers.
    fileprivate func including(_ old: KubernetesDeployment) -> KubernetesDeployment {
        var combined = self
        var sets = roster.sets
        // The index in `sets` of each of the old version's sets.
        var newIndexOfOldSet: [Int] = []
        for (index, set) in old.roster.sets.enumerated() {
            if let position = sets.firstIndex(where: { $0.name == set.name }) {
                newIndexOfOldSet.append(position)
                sets[position].replicas = max(sets[position].replicas, set.replicas)
                continue
            }
            newIndexOfOldSet.append(sets.count)
            sets.append(set)
            combined.objects.statefulSets.append(set)
            combined.containers.append(old.containers[index])
            combined.stops.append(old.stops[index])
            combined.files.append(old.files[index])
            combined.announced.append(old.announced[index])
            if let ports = combined.ports { combined.ports = ports + [old.ports?[index] ?? ports[0]] }
        }
        let oldSeats = old.roster.seats.map { PodRoster.Seat(set: newIndexOfOldSet[$0.set], ordinal: $0.ordinal) }
        let addedSeats = sets.indices.flatMap { set in
            let oldSize = oldSeats.count { $0.set == set }
            return (oldSize..<sets[set].replicas).map { PodRoster.Seat(set: set, ordinal: $0) }
        }
        combined.changeRoster { $0 = PodRoster(sets, order: oldSeats + addedSeats) }
        let workers = Set(objects.nodes.map(\.name))
        // Workers that only the old version has keep their pods, but take no new ones.
        for var node in old.objects.nodes where !workers.contains(node.name) {
            node.unschedulable = true
            combined.objects.nodes.append(node)
        }
        return combined
    }
}

extension SystemModel {
    /// Drops the observed node IDs and addresses, because those lists have no entries for added pods.
    fileprivate mutating func forgetIdentities() {
        initialState.nodeIDs = nil
        initialState.addresses = nil
        initialState.endpoints = nil
    }

    /// A copy in which the same pods form the situation's shards. All are healthy, and the slots are divided evenly.
    package func resharded(as situation: Situation) -> SystemModel {
        var model = self
        let attachments = situation.shards.enumerated().flatMap { index, shard in shard.dropFirst().map { _ in index } }
        model.shape = ClusterShape(masters: situation.shards.count, attachments: attachments)
        model.initialState = InitialClusterState()
        model.outdatedPods = [:]
        model.initialState.currentEpoch = initialState.currentEpoch.map { $0 + UInt64(shape.nodes) }
        for server in 0..<shape.nodes { model.servers[server].health = Fact(.ready, .option) }
        return model.placed(situation)
    }
}
