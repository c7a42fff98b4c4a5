import InputFields
import Kubernetes
import SystemModel

extension ServerSet {
    /// PDBs that together allow the eviction of a whole shard, or of so many masters that no quorum is left.
    var looseBudget: [Finding] {
        let all = objects.podDisruptionBudgets.map { budget in
            (budget: budget, covered: deployment.roster.expected(under: budget, version: deployment.version))
        }
        let covering = all.filter { $0.covered > 0 }
        let pods = deployment.roster.sets.map { $0.pod(ordinal: 0, version: deployment.version) }
        // The finding is about the whole cluster, so one set reports it. Overlapping PDBs allow no eviction.
        guard index == 0, !pods.contains(where: { pod in covering.count { $0.budget.covers(pod) } > 1 }) else {
            return []
        }
        let allowed = covering.reduce(0) {
            $0 + $1.budget.allowedDisruptions(healthy: $1.covered, expected: $1.covered)
        }
        let replicas = model.shape.replicasPerMaster
        let masters = Quorum(of: model.shape.masters).tolerated
        let safe = max(1, min(replicas, masters))
        guard allowed > safe else { return [] }
        let lost =
            switch replicas {
            case 0: "several masters"
            case ..<allowed: "a master and all its replicas"
            default: "so many masters that no quorum is left"
            }
        let isOne = covering.count == 1
        return [
            Finding(
                .looseBudget, .warning,
                covering.map { "poddisruptionbudget/\($0.budget.name)" }.joined(separator: ", "),
                "\(isOne ? "it allows" : "together they allow") \(allowed) of \(model.shape.nodes) pods to be evicted "
                    + "at once: a drain may evict \(lost)",
                advice: isOne
                    ? "set maxUnavailable: 1, and remove minAvailable"
                    : "replace them with one PodDisruptionBudget for all pods, with maxUnavailable: 1")
        ]
    }
}
