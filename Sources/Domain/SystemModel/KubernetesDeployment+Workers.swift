import Kubernetes

/// Adds workers to a model or removes them, to try out a change. `placement` has the worker of each pod, by pod number.
extension KubernetesDeployment {
    private var usableNodes: [KubernetesNode] {
        let usable = Set(usableWorkers)
        return objects.nodes.filter { usable.contains($0.name) }
    }

    /// Adds a copy of a worker that the pods can run on, in the zone with the fewest workers.
    ///
    /// - Parameter label: a topology key, such as the zone label, for which the worker gets a new value.
    package mutating func addWorker(named name: String, alone label: String? = nil) {
        let workers = usableNodes
        let ordinary = workers.filter { !$0.isControlPlane }
        let workersPerZone = Dictionary(grouping: workers, by: \.zone).mapValues(\.count)
        let inSmallestZone = (ordinary.isEmpty ? workers : ordinary).min {
            workersPerZone[$0.zone, default: 0] < workersPerZone[$1.zone, default: 0]
        }
        guard var node = inSmallestZone else { return }
        node.name = name
        node.labels["kubernetes.io/hostname"] = name
        if let label { node.labels[label] = "another" }
        // A high subnet of the usual pod network, which a real worker is unlikely to have.
        node.podCIDR = "10.244.\(min(200 + objects.nodes.count, 254)).0/24"
        objects.nodes.append(node)
    }

    /// The workers that are easiest to give up: those of the largest zones, and among them those with the fewest pods.
    package func spareWorkers(count: Int) -> [String] {
        var remaining: [KubernetesNode] = usableNodes.reversed()
        var spare: [String] = []
        let pods = Dictionary(grouping: placement ?? [], by: \.self).mapValues(\.count)
        for _ in 0..<count {
            let workersPerZone = Dictionary(grouping: remaining, by: \.zone).mapValues(\.count)
            let ranks = remaining.map { (-workersPerZone[$0.zone, default: 0], pods[$0.name, default: 0]) }
            guard let index = remaining.indices.min(by: { ranks[$0] < ranks[$1] }) else { break }
            spare.append(remaining.remove(at: index).name)
        }
        return spare
    }

    /// Removes workers. The scheduler places their servers again, and their other pods are dropped.
    package mutating func remove(workers: [String]) {
        let removed = Set(workers)
        let before = placement ?? []
        // A volume that the input does not list is assumed to be where its pod runs now. So the old workers must still
        // exist, cordoned, while their pods are rescheduled.
        var cordoned = self
        for index in objects.nodes.indices where removed.contains(objects.nodes[index].name) {
            cordoned.objects.nodes[index].unschedulable = true
            cordoned.objects.nodes[index].labels["kubernetes.io/hostname"] = nil
        }
        cordoned.reschedule(before.indices.filter { before[$0].map(removed.contains) ?? false })
        placement = cordoned.placement
        objects.nodes.removeAll { removed.contains($0.name) }
        objects.pods.removeAll { $0.nodeName.map(removed.contains) ?? false }
    }

    /// Deletes these pods one after another. Each comes back on the first of the scheduler's best workers, or on none.
    package mutating func reschedule(_ pods: [Int]) {
        guard let current = placement else { return }
        let study = placementStudy
        var workers = current.map { $0.map(Placement.node) ?? .notCreated }
        for pod in pods {
            let decision = study.recreate(pod: pod, given: workers)
            if let best = decision.tied.first {
                workers[pod] = .node(best)
            } else {
                workers[pod] = .pending(reason: decision.unschedulableReason ?? "")
            }
        }
        placement = workers.map(\.node)
    }
}
