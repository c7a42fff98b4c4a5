import Kubernetes
import Runbook
import SystemModel

/// Changes the workers and zones of a deployment for `LayoutChange`, which then calls `place` to reschedule the pods.
/// Volumes follow their pods, because the result is the state after any migration.
///
/// A placement lists each pod's worker by pod number, with nil for a pod that has no worker.
struct PodMover {
    private(set) var deployment: KubernetesDeployment
    /// Whether `place` has taken any running pod off its worker.
    private(set) var hasMovedPods: Bool = false
    private var addedWorkers: [String] = []

    init(_ deployment: KubernetesDeployment) {
        self.deployment = deployment
        // A volume that is tied to a worker can follow its pod only once it is bound.
        guard let placement = deployment.placement,
            deployment.volumesOfServers.contains(where: { $0.nodeAffinity != nil })
        else { return }
        let bound = deployment.placementStudy.settled(Self.assignment(placement))
        self.deployment.objects.persistentVolumes = bound.persistentVolumes
        self.deployment.objects.persistentVolumeClaims = bound.persistentVolumeClaims
    }

    private static func assignment(_ placement: [String?]) -> [Placement] {
        placement.map { $0.map(Placement.node) ?? .notCreated }
    }

    // MARK: Workers and zones

    /// The word `workers=`: `place` then fills the new workers, and moves the pods of removed ones with their volumes.
    mutating func setWorkers(_ count: Int) {
        let missing: Int = count - deployment.usableWorkers.count
        let added: [String] = LayoutChange.freeNames(
            "node", count: missing, besides: deployment.objects.nodes.map(\.name))
        for name in added { deployment.addWorker(named: name) }
        addedWorkers = added
        let removed = Set(deployment.spareWorkers(count: max(0, -missing)))
        deployment.objects.nodes.removeAll { removed.contains($0.name) }
        deployment.objects.pods.removeAll { $0.nodeName.map(removed.contains) ?? false }
    }

    /// A worker stays in its zone if that zone remains and has room for it.
    mutating func setZones(_ count: Int) {
        let usable = Set(deployment.usableWorkers)
        let nodes = deployment.objects.nodes
        let workers = nodes.indices.filter { usable.contains(nodes[$0].name) }
        let oldZones = Set(workers.compactMap { nodes[$0].zone }).sorted()
        let zoneNames =
            oldZones.prefix(count) + LayoutChange.freeNames("zone-", count: count - oldZones.count, besides: oldZones)
        // One zone name for each worker, evenly divided.
        var vacancies = workers.indices.map { Array(zoneNames)[$0 % count] }
        var movingWorkers: [Int] = []
        for worker in workers {
            if let vacancy = nodes[worker].zone.flatMap(vacancies.firstIndex) {
                vacancies.remove(at: vacancy)
            } else {
                movingWorkers.append(worker)
            }
        }
        for (worker, zone) in zip(movingWorkers, vacancies) {
            // Storage drivers repeat the zone under labels of their own.
            let keys = nodes[worker].labels.entries.filter { $0.value == nodes[worker].zone }.map(\.key)
            for key in keys + [KubernetesNode.zoneKeys[0]] { deployment.objects.nodes[worker].labels[key] = zone }
        }
    }

    // MARK: Pods

    /// Schedules the pods that are new or can't stay, and fills the added workers. A pod that fits nowhere is left
    /// without a worker.
    ///
    /// - Parameter checksRules: whether running pods are checked against the scheduling rules again.
    /// - Parameter masters: the number of masters, which have the lowest pod numbers.
    mutating func place(checksRules: Bool, newPods: [Int], masters: Int) {
        defer { moveVolumes(newPods: newPods) }
        guard let oldPlacement = deployment.placement else { return }
        let study = deployment.studyWithoutVolumes
        let workers = Set(deployment.objects.nodes.map(\.name))
        let unschedulableWorkers = Set(deployment.objects.nodes.filter { $0.unschedulable || !$0.ready }.map(\.name))
        var placement = oldPlacement.map { worker in worker.flatMap { workers.contains($0) ? $0 : nil } }
        func decision(_ pod: Int) -> Decision { study.recreate(pod: pod, given: Self.assignment(placement)) }
        func fits(_ pod: Int, on worker: String) -> Bool {
            decision(pod).nodes.contains { $0.node == worker && $0.feasible }
        }
        // Of two pods that may no longer share a worker, the one checked first leaves. Replicas have the highest
        // numbers, so they leave before masters.
        for pod in placement.indices.reversed() where checksRules {
            if let worker = placement[pod], !unschedulableWorkers.contains(worker), !fits(pod, on: worker) {
                placement[pod] = nil
            }
        }
        for pod in placement.indices where placement[pod] == nil { placement[pod] = decision(pod).tied.first }
        // The added workers take one pod each in turn. A pod only leaves a worker that has at least two pods more than
        // the receiving one, so the loop ends.
        var workersToFill = addedWorkers
        while !workersToFill.isEmpty {
            let worker = workersToFill.removeFirst()
            let podCounts = Dictionary(grouping: placement, by: \.self).mapValues(\.count)
            func podsOnSameWorker(_ pod: Int) -> Int { placement[pod].flatMap { podCounts[$0] } ?? 0 }
            let masterCounts = Dictionary(grouping: placement.prefix(masters), by: \.self).mapValues(\.count)
            // A master moves first if that spreads the masters, and otherwise last.
            func priority(_ pod: Int) -> Int {
                guard pod < masters else { return 1 }
                let spreadsMasters = masterCounts[placement[pod], default: 0] >= masterCounts[worker, default: 0] + 2
                return spreadsMasters ? 2 : 0
            }
            let candidates = placement.indices.filter { podsOnSameWorker($0) >= podCounts[worker, default: 0] + 2 }
                .sorted { (podsOnSameWorker($0), priority($0), $0) > (podsOnSameWorker($1), priority($1), $1) }
            guard let pod = candidates.first(where: { fits($0, on: worker) }) else { continue }
            placement[pod] = worker
            workersToFill.append(worker)
        }
        hasMovedPods = zip(oldPlacement, placement).contains { old, new in old != nil && old != new }
        deployment.placement = placement
    }

    // MARK: Volumes

    /// Creates volumes for new pods if no StorageClass does, and ties each volume to its pod's new worker.
    private mutating func moveVolumes(newPods: [Int]) {
        let namespace = deployment.roster.namespace
        let original: KubernetesDeployment = deployment
        for pod in newPods where !original.makesVolumes {
            let set: StatefulSet = original.roster.set(of: pod)
            for (template, claim) in zip(set.volumeClaimTemplates, original.claimNames(of: pod)) {
                guard var volume = original.volumes(for: template, of: set).last else { continue }
                volume.name = "volume-of-\(claim)"
                volume.claim = ClaimReference(namespace: namespace, name: claim)
                volume.phase = .available
                volume.nfs?.path += "-\(claim)"
                if deployment.placement == nil { volume.nodeAffinity = nil }
                deployment.objects.persistentVolumes.append(volume)
            }
        }
        var workerOfClaim: [String: KubernetesNode] = [:]
        for (pod, worker) in (deployment.placement ?? []).enumerated() {
            let node = deployment.objects.nodes.first { $0.name == worker }
            for claim in deployment.claimNames(of: pod) { workerOfClaim[claim] = node }
        }
        for (index, volume) in deployment.objects.persistentVolumes.enumerated() {
            guard let claim = volume.claim, claim.namespace == namespace, let node = workerOfClaim[claim.name],
                let terms = volume.nodeAffinity, !terms.contains(where: { $0.matches(node) })
            else { continue }
            deployment.objects.persistentVolumes[index].nodeAffinity = terms.map { $0.moved(to: node) }
            for key in KubernetesNode.zoneKeys where volume.labels[key] != nil {
                deployment.objects.persistentVolumes[index].labels[key] = node.zone
            }
        }
    }
}

extension KubernetesDeployment {
    /// The scheduler's view if volumes could be anywhere.
    var studyWithoutVolumes: PlacementStudy {
        var bare = self
        bare.changeRoster { roster in roster.changeSets { $0.volumeClaimTemplates = [] } }
        return bare.placementStudy
    }
}

extension NodeSelectorTerm {
    /// The same keys, with the values that another node has.
    fileprivate func moved(to node: KubernetesNode) -> NodeSelectorTerm {
        var term = self
        for index in term.matchFields.indices { term.matchFields[index].values = [node.name] }
        for (index, requirement) in matchExpressions.enumerated() {
            if let value = node.labels[requirement.key] { term.matchExpressions[index].values = [value] }
        }
        return term
    }
}
