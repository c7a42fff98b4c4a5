package import Kubernetes

/// Copies of a model with other roles, placement or PodDisruptionBudgets.
extension SystemModel {
    /// The same cluster with the placement and roles of a situation. Servers are numbered by role, masters first: a
    /// server that takes another's role gets that number, but keeps its name, its ordinal and its files.
    package func placed(_ situation: Situation) -> SystemModel {
        var model = self
        let order = oldServerNumbers(in: situation)
        func ordered<Value>(_ values: [Value]) -> [Value] {
            order.allSatisfy(values.indices.contains) ? order.map { values[$0] } : values
        }
        // A replica that is never promoted, or a failed server, has no worker in a situation but stays where it is.
        let staying = Set(impairedReplicas.keys).union(servers.down)
        let workersByOldNumber = situation.workers.enumerated().map { server, newWorker in
            staying.contains(server) ? worker(of: server) : newWorker
        }
        let workers = ordered(workersByOldNumber)
        model.servers = servers.reordered(order)
        model.initialState.nodeIDs = initialState.nodeIDs.map(ordered)
        model.initialState.addresses = initialState.addresses.map(ordered)
        model.initialState.endpoints = initialState.endpoints.map(ordered)
        switch deployment {
        case .processes(var processes):
            processes.placement = workers.map { name in name.flatMap { processes.hosts.firstIndex(of: $0) } ?? 0 }
            processes.names = (0..<shape.nodes).map { processes.name(of: order[$0]) }
            model.deployment = .processes(processes)
        case .kubernetes(var kubernetes):
            let seats = kubernetes.roster.seats
            kubernetes.changeRoster { $0 = PodRoster($0.sets, order: order.map { seats[$0] }) }
            kubernetes.placement = workers
            model.deployment = .kubernetes(kubernetes)
        }
        return model
    }

    /// For each server number in the new situation, the number that this server has now. Servers that are in none of
    /// the situation's shards fill the vacant positions.
    private func oldServerNumbers(in situation: Situation) -> [Int] {
        let assigned = situation.serversByPosition(in: shape)
        var unassigned = ArraySlice((0..<shape.nodes).filter { !assigned.contains($0) })
        return assigned.enumerated().map { position, server in
            if let server { return server }
            return unassigned.popFirst() ?? position
        }
    }

    private func worker(of server: Int) -> String? {
        switch deployment {
        case .processes(let processes): processes.hosts[processes.placement[server]]
        case .kubernetes(let kubernetes): kubernetes.placement?[server]
        }
    }

    /// A copy with other PDBs; the pods stay where they are.
    package func withPDBs(_ budgets: [PodDisruptionBudget]) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        var model = self
        kubernetes.objects.podDisruptionBudgets = budgets
        model.deployment = .kubernetes(kubernetes)
        return model
    }
}

extension Situation {
    /// Maps each position in a cluster of that shape to a server, so that the shards match the situation's.
    package func serversByPosition(in shape: ClusterShape) -> [Int?] {
        var serversByPosition = [Int?](repeating: nil, count: shape.nodes)
        for (index, shard) in shards.enumerated() where index < shape.masters {
            for (position, server) in zip([index] + shape.replicas(of: index), shard) {
                serversByPosition[position] = server
            }
        }
        return serversByPosition
    }
}

extension KubernetesDeployment {
    /// Whether a PDB covers any of the cluster's pods.
    package var hasPDB: Bool {
        objects.podDisruptionBudgets.contains { roster.expected(under: $0, version: version) > 0 }
    }
}
