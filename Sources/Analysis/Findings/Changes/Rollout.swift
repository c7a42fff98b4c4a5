package import InputFields
package import Kubernetes
package import ModelFile
import Randomness
import Survival
import SystemModel

/// Predicts the state of a running cluster after some of its workloads have recreated their pods.
///
/// Each pod is scheduled again, on a worker that can mount its volumes. The scheduler breaks ties at random, so several
/// trials are run and the worst placement is kept. Each server stays in its shard, but may have another role
/// afterwards.
package struct Rollout {
    /// The cluster with the worst placement.
    package let after: LoadedModel
    /// The number of pods that are recreated.
    package let restarted: Int
    /// The number of pods that end on another worker.
    package private(set) var moved = 0
    /// The fraction of the rollouts that end as badly as `after`.
    package private(set) var probability: Double = 1
    /// A problem if a pod fits on no worker.
    package private(set) var findings: [Finding] = []

    /// Nil if no pod is recreated.
    package init?(of loaded: LoadedModel, restarting isChanged: (StatefulSet) -> Bool) {
        guard case .kubernetes(let deployment) = loaded.model.deployment else { return nil }
        let order = Self.order(deployment.roster, isChanged)
        guard !order.isEmpty else { return nil }
        restarted = order.count
        var model = loaded.model
        for pod in order { model.outdatedPods[deployment.roster.name(of: pod)] = nil }
        let roles = model.evidence.roles
        model.evidence.roles = RoleKnowledge(
            .assumed, knowsShards: roles.knowsShards, knowsReplicas: roles.knowsReplicas)
        if let currentPlacement = deployment.placement {
            let trialPlacements = Self.placements(after: order, of: deployment, from: currentPlacement)
            var risks: [[String?]: Int] = [:]
            for placement in Set(trialPlacements) {
                risks[placement] = Self.risk(of: Self.placing(model, at: placement))
            }
            let highestRisk = risks.values.max()
            let worstPlacements = trialPlacements.filter { risks[$0] == highestRisk }
            let chosen = worstPlacements.contains(currentPlacement) ? currentPlacement : worstPlacements[0]
            probability = Double(worstPlacements.count) / Double(trialPlacements.count)
            moved = zip(currentPlacement, chosen).count { oldWorker, newWorker in
                oldWorker != newWorker && newWorker != nil
            }
            findings = order.filter { currentPlacement[$0] != nil && chosen[$0] == nil }.map { pod in
                Self.stuckRollout(at: pod, of: deployment, chosen)
            }
            model = Self.placing(model, at: chosen)
        }
        after = loaded.replacingModel(by: model)
    }

    /// The pods in the order in which they are replaced.
    private static func order(_ roster: PodRoster, _ isChanged: (StatefulSet) -> Bool) -> [Int] {
        roster.sets.enumerated().filter { isChanged($0.element) }.flatMap { index, set -> [Int] in
            set.replacedOrdinals.reversed().map { roster.number(set: index, ordinal: $0) }
        }
    }

    /// The worker of each pod at the end of each trial. A rollout stops at the first pod that stays Pending.
    private static func placements(
        after order: [Int], of deployment: KubernetesDeployment, from currentPlacement: [String?]
    ) -> [[String?]] {
        let names = deployment.objects.nodes.map(\.name)
        var scheduler = Rescheduler(objects: deployment.objects, roster: deployment.roster, version: deployment.version)
        let volumes = scheduler.volumes(placedAt: currentPlacement)
        let isClosed = deployment.objects.nodes.map { !$0.ready }
        // Scheduling many pods is slow, so large clusters get fewer trials.
        let trials = currentPlacement.count > 24 ? 8 : 64
        return (0..<trials).map { trial in
            var random = RandomStream(seed: 1, runNumber: UInt64(trial), purpose: .scheduler, entity: 0)
            // The index of each pod's node, or -1 for a Pending pod.
            var nodes = currentPlacement.map { $0.flatMap(names.firstIndex(of:)) ?? -1 }
            for pod in order where nodes[pod] >= 0 {
                let node = scheduler.node(
                    for: pod, nodeOfPod: nodes, isClosed: isClosed, volumes: volumes, random: &random)
                nodes[pod] = node ?? -1
                if node == nil { break }
            }
            return nodes.map { $0 < 0 ? nil : names[$0] }
        }
    }

    private static func placing(_ model: SystemModel, at placement: [String?]) -> SystemModel {
        guard case .kubernetes(var deployment) = model.deployment else { return model }
        var model = model
        for pod in placement.indices where placement[pod] == nil { model.servers[pod].report(.down, from: .manifest) }
        deployment.placement = placement
        model.deployment = .kubernetes(deployment)
        return model
    }

    /// A score in which higher is worse. Pods that are down count most, then the verdict on losing a worker, and then
    /// the verdict on losing a zone.
    private static func risk(of model: SystemModel) -> Int {
        let state = ClusterState(model)
        return 100 * model.servers.down.count + 10 * state.verdict(of: .loseWorker).severity
            + state.verdict(of: .loseZone).severity
    }

    private static func stuckRollout(at pod: Int, of deployment: KubernetesDeployment, _ nodes: [String?]) -> Finding {
        let others = nodes.map { $0.map(Placement.node) ?? .notCreated }
        let reason = deployment.placementStudy.recreate(pod: pod, given: others).unschedulableReason
        return Finding(
            .stuckRollout, .problem, "pod/\(deployment.roster.name(of: pod))",
            "the rollout stops here: the pod is deleted, and its replacement stays Pending"
                + (reason.map { " (\($0))" } ?? ""),
            advice: "lower its requests, relax its placement rules, or add a worker that its volume can reach",
            isFundamental: true)
    }
}
