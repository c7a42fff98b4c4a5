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
        // Overlapping PDBs allow no eviction.
        let overlap = pods.contains { pod in covering.count { $0.budget.covers(pod) } > 1 }
        guard reportsClusterFindings, !overlap else { return [] }
        let allowed = covering.reduce(0) { sum, pdb in
            sum + pdb.budget.allowedDisruptions(healthy: pdb.covered, expected: pdb.covered)
        }
        let replicas = model.shape.replicasPerMaster
        let spareMasters = Quorum(of: model.shape.masters).tolerated
        let safe = max(1, min(replicas, spareMasters))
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
