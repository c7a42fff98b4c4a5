import Kubernetes
package import SystemModel
import Wording

/// The reason why some pods of an edited cluster would fit on no worker.
package struct PendingPods: Sendable {
    package let reason: String
    /// A setting that would make room for the pods; nil if none is known.
    package let remedy: String?

    /// Nil unless more pods are without a worker than today.
    package init?(in model: SystemModel, comparedWith today: SystemModel) {
        guard let deployment = model.kubernetes else { return nil }
        let placement = Self.placement(of: model)
        let pending = placement.indices.filter { placement[$0].node == nil }
        guard let first = pending.first, pending.count > Self.placement(of: today).count(where: { $0.node == nil })
        else {
            return nil
        }
        let workers = model.workerCount
        if AntiAffinity(of: model) == .required, (1..<placement.count).contains(workers) {
            let verb = workers == today.workerCount ? "have" : "would have"
            reason =
                "required anti-affinity needs \(Self.spelled(placement.count)) workers, and you \(verb) "
                + Self.spelled(workers)
            remedy = workers < today.workerCount ? "anti-affinity=preferred" : "workers=\(placement.count)"
            return
        }
        let causes = [deployment.studyWithoutVolumes, deployment.placementStudy].compactMap {
            $0.recreate(pod: first, given: placement).unschedulableReason
        }
        reason =
            "\(pending.count) of \(Phrase.count(placement.count, "pod")) would stay Pending"
            + (causes.first.map { " (\($0.replacing(/\.$/, with: "")))" } ?? "")
        remedy = Self.largerWorkers(for: deployment, count: max(1, today.workerCount))
    }

    /// Workers with room for their share of the pods, if a pod alone is too large for today's.
    private static func largerWorkers(for deployment: KubernetesDeployment, count: Int) -> String? {
        let request = deployment.roster.sets[0].template.spec.requests(deployment.version)
        let sizes = deployment.objects.nodes.map(\.allocatable)
        // One more pod's worth is left for other workloads.
        let pods = Double((deployment.roster.count + count - 1) / count + 1)
        if sizes.allSatisfy({ $0.memoryBytes < request.memoryBytes }) {
            return "worker-memory=\(AmountUnit.bytes.text(pods * Double(request.memoryBytes)))"
        }
        guard sizes.allSatisfy({ $0.cpuMilli < request.cpuMilli }) else { return nil }
        return "worker-cpu=\(AmountUnit.cores.text(pods * Double(request.cpuMilli) / 1000))"
    }

    /// The placement that the input states, or else the scheduler's likeliest.
    private static func placement(of model: SystemModel) -> [Placement] {
        guard let deployment = model.kubernetes else { return [] }
        return deployment.placement?.map { $0.map(Placement.node) ?? .notCreated }
            ?? deployment.likelyPlacements.outcomes.first?.assignment ?? []
    }

    private static func spelled(_ number: Int) -> String {
        let names = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]
        return names.indices.contains(number) ? names[number] : "\(number)"
    }
}
