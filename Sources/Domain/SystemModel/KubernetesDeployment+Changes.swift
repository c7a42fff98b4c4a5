import Kubernetes

/// Changes of workers and volumes that fixes make.
extension KubernetesDeployment {
    package mutating func uncordon(_ worker: String) {
        guard let index = objects.nodes.firstIndex(where: { $0.name == worker }) else { return }
        objects.nodes[index].unschedulable = false
        // Kubernetes adds this taint while a node is cordoned.
        objects.nodes[index].taints.removeAll { $0.key == "node.kubernetes.io/unschedulable" }
    }

    /// Whether every claim of a set gets a dynamically provisioned volume.
    package var makesVolumes: Bool {
        roster.sets.flatMap(\.volumeClaimTemplates).allSatisfy {
            VolumeBinder.storageClass(of: $0, in: objects)?.provisions == true
        }
    }

    /// Ties the volumes of some pods to their current nodes, in the same way as the other pods' volumes.
    package mutating func pinVolumes(of pods: Range<Int>, to placement: [String?]) {
        guard let pinnedVolume = objects.persistentVolumes.first(where: { $0.claim != nil && $0.nodeAffinity != nil }),
            let terms = pinnedVolume.nodeAffinity
        else { return }
        for pod in pods {
            guard let node = objects.nodes.first(where: { $0.name == placement[pod] }) else { continue }
            for claim in roster.set(of: pod).claims(ordinal: roster.seats[pod].ordinal) {
                let free = objects.persistentVolumes.firstIndex { $0.claim == nil && $0.nodeAffinity == nil }
                guard let free else { return }
                objects.persistentVolumes[free].claim = ClaimReference(namespace: claim.namespace, name: claim.name)
                objects.persistentVolumes[free].nodeAffinity = terms.map { Self.retarget($0, to: node) }
            }
        }
    }

    /// A copy of the term that requires this node's values for the same label keys.
    private static func retarget(_ term: NodeSelectorTerm, to node: KubernetesNode) -> NodeSelectorTerm {
        var term = term
        for index in term.matchExpressions.indices {
            guard let value = node.labels[term.matchExpressions[index].key] else { continue }
            term.matchExpressions[index].values = [value]
        }
        return term
    }

    /// Adds `count` unclaimed copies of the last volume, if volumes are not provisioned dynamically. They have no node
    /// affinity, because the user would create them where the pods run.
    package mutating func addVolumes(_ count: Int) {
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

extension KubernetesDeployment {
    /// The name of the failback job and of its objects. A CronJob's name has at most 52 characters.
    package var failbackName: String {
        let suffix = "-failback"
        var stem = roster.sets[0].name.prefix(52 - suffix.count)
        while stem.last == "-" || stem.last == "." { stem.removeLast() }
        return String(stem) + suffix
    }
}
