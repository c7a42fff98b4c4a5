import Kubernetes

/// More or fewer workers.
extension KubernetesDeployment {
    private var usableNodes: [KubernetesNode] {
        let usable = Set(usableWorkers)
        return objects.nodes.filter { usable.contains($0.name) }
    }

    /// Adds a copy of a worker that the pods can run on, in the zone with the fewest workers.
    ///
    /// - Parameter label: the topology key for which the worker gets a new domain; nil keeps it with the others.
    package mutating func addWorker(named name: String, alone label: String? = nil) {
        let workers = usableNodes
        let ordinary = workers.filter { !$0.isControlPlane }
        let zones = Dictionary(grouping: workers, by: \.zone).mapValues(\.count)
        let fewest = (ordinary.isEmpty ? workers : ordinary).min {
            zones[$0.zone, default: 0] < zones[$1.zone, default: 0]
        }
        guard var node = fewest else { return }
        node.name = name
        node.labels["kubernetes.io/hostname"] = name
        if let label { node.labels[label] = "another" }
        node.podCIDR = "10.244.\(min(200 + objects.nodes.count, 254)).0/24"
        objects.nodes.append(node)
    }

    /// The workers that are easiest to give up: those of the largest zones, and among them those with the fewest pods.
    package func spareWorkers(count: Int) -> [String] {
        var left: [KubernetesNode] = usableNodes.reversed()
        var spare: [String] = []
        let pods = Dictionary(grouping: placement ?? [], by: \.self).mapValues(\.count)
        for _ in 0..<count {
            let zones = Dictionary(grouping: left, by: \.zone).mapValues(\.count)
            let ranks = left.map { (-zones[$0.zone, default: 0], pods[$0.name, default: 0]) }
            guard let index = left.indices.min(by: { ranks[$0] < ranks[$1] }) else { break }
            spare.append(left.remove(at: index).name)
        }
        return spare
    }

    /// The scheduler places the servers of these workers again. Other pods on them are left out.
    package mutating func remove(workers: [String]) {
        let gone = Set(workers)
        let before = placement ?? []
        // Volumes that the input does not list are where their pods are, so the workers are first only cordoned.
        var cordoned = self
        for index in objects.nodes.indices where gone.contains(objects.nodes[index].name) {
            cordoned.objects.nodes[index].unschedulable = true
            cordoned.objects.nodes[index].labels["kubernetes.io/hostname"] = nil
        }
        cordoned.reschedule(before.indices.filter { before[$0].map(gone.contains) ?? false })
        placement = cordoned.placement
        objects.nodes.removeAll { gone.contains($0.name) }
        objects.pods.removeAll { $0.nodeName.map(gone.contains) ?? false }
    }

    /// Deletes these pods one after another. Each comes back on the first of the scheduler's best workers, or on none.
    package mutating func reschedule(_ pods: [Int]) {
        guard let current = placement else { return }
        let study = placementStudy
        var workers = current.map { $0.map(Placement.node) ?? .notCreated }
        for pod in pods {
            let decision = study.recreate(pod: pod, given: workers)
            workers[pod] =
                decision.tied.first.map(Placement.node) ?? .pending(reason: decision.unschedulableReason ?? "")
        }
        placement = workers.map(\.node)
    }
}
