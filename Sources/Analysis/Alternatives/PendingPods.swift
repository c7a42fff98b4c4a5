import Kubernetes
package import SystemModel
import Wording

/// The reason why some pods of an edited cluster would fit on no worker.
package struct PendingPods: Sendable {
    package let reason: String
    /// Settings that would make room for the pods; empty if none are known.
    package let remedy: [String]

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
            remedy =
                workers < today.workerCount
                ? ["anti-affinity=preferred"] + Self.largerWorkers(for: deployment, count: workers)
                : ["workers=\(placement.count)"]
            return
        }
        let causes = [deployment.studyWithoutVolumes, deployment.placementStudy].compactMap {
            $0.recreate(pod: first, given: placement).unschedulableReason
        }
        reason =
            "\(pending.count) of \(Phrase.count(placement.count, "pod")) would stay Pending"
            + (causes.first.map { " (\($0.replacing(/\.$/, with: "")))" } ?? "")
        remedy = Self.largerWorkers(for: deployment, count: workers > 0 ? workers : max(1, today.workerCount))
    }

    /// Workers with room for their share of the pods and for one more, if today's are too small for that share.
    private static func largerWorkers(for deployment: KubernetesDeployment, count: Int) -> [String] {
        let request = deployment.roster.sets[0].template.spec.requests(deployment.version)
        let sizes = deployment.objects.nodes.map(\.allocatable)
        let pods = Double((deployment.roster.count + count - 1) / count)
        let memory = Double(request.memoryBytes)
        let cores = Double(request.cpuMilli) / 1000
        var settings: [String] = []
        if sizes.allSatisfy({ Double($0.memoryBytes) < pods * memory }) {
            settings.append("worker-memory=\(AmountUnit.bytes.text((pods + 1) * memory))")
        }
        if sizes.allSatisfy({ Double($0.cpuMilli) / 1000 < pods * cores }) {
            settings.append("worker-cpu=\(AmountUnit.cores.text((pods + 1) * cores))")
        }
        return settings
    }

    /// The placement that the input states, or else the scheduler's likeliest.
    private static func placement(of model: SystemModel) -> [Placement] {
        guard let deployment = model.kubernetes else { return [] }
        if let stated = deployment.placement { return stated.map { $0.map(Placement.node) ?? .notCreated } }
        return deployment.likelyPlacements.outcomes.first?.assignment ?? []
    }

    private static func spelled(_ number: Int) -> String {
        let names = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"]
        return names.indices.contains(number) ? names[number] : "\(number)"
    }
}
