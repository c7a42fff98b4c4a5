import DiscreteEvent
package import Kubernetes
package import SystemModel

/// Modified copies of a model, on which proposals are simulated.
extension SystemModel {
    /// The same cluster in another situation. Servers are numbered by role, masters first: a server that takes
    /// another's role gets that number, but keeps its name, its ordinal and its files.
    package func placed(_ situation: Situation) -> SystemModel {
        var model = self
        var left = (0..<shape.nodes).filter { !situation.cast(in: shape).contains($0) }[...]
        let order = situation.cast(in: shape).enumerated().map { $0.element ?? left.popFirst() ?? $0.offset }
        func ordered<Value>(_ values: [Value]) -> [Value] {
            order.allSatisfy(values.indices.contains) ? order.map { values[$0] } : values
        }
        // A replica that is never promoted, or a failed process, has no machine in a situation but stays where it is.
        let staying = Set(hinderedReplicas.keys).union(servers.down)
        let machines = ordered(
            situation.machines.enumerated().map { staying.contains($0.offset) ? machine(of: $0.offset) : $0.element })
        model.servers = servers.reordered(order)
        model.standing.nodeIDs = standing.nodeIDs.map(ordered)
        model.standing.addresses = standing.addresses.map(ordered)
        model.standing.endpoints = standing.endpoints.map(ordered)
        switch deployment {
        case .processes(var processes):
            processes.placement = machines.map { name in name.flatMap { processes.hosts.firstIndex(of: $0) } ?? 0 }
            processes.names = (0..<shape.nodes).map { processes.name(of: order[$0]) }
            model.deployment = .processes(processes)
        case .kubernetes(var kubernetes):
            let seats = kubernetes.roster.seats
            kubernetes.changeRoster { $0 = PodRoster($0.sets, order: order.map { seats[$0] }) }
            kubernetes.placement = machines
            model.deployment = .kubernetes(kubernetes)
        }
        return model
    }

    private func machine(of server: Int) -> String? {
        switch deployment {
        case .processes(let processes): processes.hosts[processes.placement[server]]
        case .kubernetes(let kubernetes): kubernetes.placement?[server]
        }
    }

    /// With different scheduler rules; all pods are scheduled again.
    package func scheduled(_ change: (inout KubernetesDeployment) -> Void) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        var model = self
        kubernetes.placement = nil
        change(&kubernetes)
        model.deployment = .kubernetes(kubernetes)
        return model
    }

    /// With other disruption budgets; the pods stay where they are.
    package func budgeted(_ budgets: [PodDisruptionBudget]) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        var model = self
        kubernetes.objects.podDisruptionBudgets = budgets
        model.deployment = .kubernetes(kubernetes)
        return model
    }

    /// With a worker more, like one that pods of the set can run on, in the zone that has the fewest.
    ///
    /// - Parameter label: the topology in which it is in a place of its own; nil leaves it beside the others.
    package func withAnotherWorker(named name: String, alone label: String? = nil) -> SystemModel {
        scheduled { kubernetes in
            let usable = kubernetes.usableWorkers
            let workers = kubernetes.objects.nodes.filter { usable.contains($0.name) }
            let ordinary = workers.filter { !$0.isControlPlane }
            let fewest = (ordinary.isEmpty ? workers : ordinary).min { one, other in
                workers.count { $0.zone == one.zone } < workers.count { $0.zone == other.zone }
            }
            guard var node = fewest else { return }
            node.name = name
            node.labels["kubernetes.io/hostname"] = name
            if let label { node.labels[label] = "another" }
            node.podCIDR = "10.244.\(min(200 + kubernetes.objects.nodes.count, 254)).0/24"
            kubernetes.objects.nodes.append(node)
        }
    }

    /// With one replica more for each master: more pods, and more volumes like those there are.
    package func withAnotherReplica() -> SystemModel {
        var model = self
        model.shape = shape.withAnotherReplica
        // Its masters keep their slots; ids and addresses are by server, and there are more.
        model.standing = StandingCluster()
        model.standing.slots = standing.slots
        model.standing.unownedSlots = standing.unownedSlots
        model.standing.renumberedSlots = standing.renumberedSlots
        switch deployment {
        case .processes(var processes):
            let hosts = max(processes.hosts.count, 1)
            let step = model.shape.replicasPerMaster
            processes.placement += (0..<shape.masters).map { (processes.placement[$0] + step) % hosts }
            model.deployment = .processes(processes)
        case .kubernetes(var kubernetes):
            // Each in the StatefulSet that has its master's replicas.
            kubernetes.changeRoster { roster in
                for master in 0..<shape.masters { roster.grow(like: shape.replicas(of: master).first ?? master) }
            }
            kubernetes.placement = nil
            kubernetes.addVolumes(shape.masters)
            model.deployment = .kubernetes(kubernetes)
        }
        return model
    }
}

extension Situation {
    /// Which server takes the place of each server of a cluster of that shape, so that its shards are those of the
    /// situation.
    func cast(in shape: ClusterShape) -> [Int?] {
        var cast = [Int?](repeating: nil, count: shape.nodes)
        for (index, shard) in shards.enumerated() where index < shape.masters {
            for (place, server) in zip([index] + shape.replicas(of: index), shard) { cast[place] = server }
        }
        return cast
    }
}

extension KubernetesDeployment {
    /// Every claim of a set gets a volume that is made for it.
    var makesVolumes: Bool {
        roster.sets.flatMap(\.volumeClaimTemplates).allSatisfy {
            VolumeBinder.storageClass(of: $0, in: objects)?.provisions == true
        }
    }

    /// Ties the volumes of some pods to the nodes that these are on, as those of the others are tied.
    mutating func tieVolumes(of pods: Range<Int>, to places: [String?]) {
        guard let tied = objects.persistentVolumes.first(where: { $0.claim != nil && $0.nodeAffinity != nil }),
            let terms = tied.nodeAffinity
        else { return }
        for pod in pods {
            guard let node = objects.nodes.first(where: { $0.name == places[pod] }) else { continue }
            for claim in roster.set(of: pod).claims(ordinal: roster.seats[pod].ordinal) {
                guard
                    let free = objects.persistentVolumes.firstIndex(where: { $0.claim == nil && $0.nodeAffinity == nil }
                    )
                else { return }
                objects.persistentVolumes[free].claim = ClaimReference(namespace: claim.namespace, name: claim.name)
                objects.persistentVolumes[free].nodeAffinity = terms.map { term in
                    var term = term
                    for index in term.matchExpressions.indices {
                        guard let value = node.labels[term.matchExpressions[index].key] else { continue }
                        term.matchExpressions[index].values = [value]
                    }
                    return term
                }
            }
        }
    }

    /// Adds `count` copies of the last unreserved volume, if volumes are not provisioned dynamically. They are created
    /// where the pods will run.
    fileprivate mutating func addVolumes(_ count: Int) {
        guard !makesVolumes, var volume = objects.persistentVolumes.last else { return }
        volume.claim = nil
        volume.phase = .available
        volume.nodeAffinity = nil
        let name = volume.name
        for number in 1...max(1, count) {
            volume.name = "\(name)-more-\(number)"
            objects.persistentVolumes.append(volume)
        }
    }
}
