import Capacity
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
        // Workers that are too small for one pod are not usable, but they exist.
        let workers = model.workerCount > 0 ? model.workerCount : ClusterSite(model).workers.count
        let hasFewerWorkers = workers < today.workerCount
        let isRequired = AntiAffinity(of: model) == .required
        var needs = WorkerNeeds(model)
        if isRequired { needs.isApart = !hasFewerWorkers }
        // The user who removes workers does not want them back.
        let words = Self.words(for: hasFewerWorkers ? needs.change(toExactly: workers) : needs.smallestChange)
        if isRequired, (1..<placement.count).contains(workers) {
            let verb = workers == today.workerCount ? "have" : "would have"
            reason =
                "required anti-affinity needs \(Self.spelled(placement.count)) workers, and you \(verb) "
                + Self.spelled(workers)
            remedy = (hasFewerWorkers ? ["anti-affinity=preferred"] : []) + words
            return
        }
        let causes = [deployment.studyWithoutVolumes, deployment.placementStudy].compactMap {
            $0.recreate(pod: first, given: placement).unschedulableReason
        }
        reason =
            "\(pending.count) of \(Phrase.count(placement.count, "pod")) would stay Pending"
            + (causes.first.map { " (\($0.replacing(/\.$/, with: "")))" } ?? "")
        remedy = words
    }

    private static func words(for change: Sizes) -> [String] {
        SizedResource.allCases.compactMap { resource in change[resource].flatMap(resource.word) }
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
