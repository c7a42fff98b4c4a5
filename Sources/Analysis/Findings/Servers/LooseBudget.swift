import InputFields
import Kubernetes
import Runbook
import SystemModel

extension ServerSet {
    /// PDBs that together allow the eviction of a whole shard, or of so many masters that no quorum is left.
    /// It is only a note if drains can't finish with less.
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
        let names = covering.map { "poddisruptionbudget/\($0.budget.name)" }.joined(separator: ", ")
        let needed = WorkerBudget(for: model)?.maxUnavailable ?? 1
        if allowed <= needed {
            return [
                Finding(
                    .looseBudget, .note, names,
                    "\(allowed) pods may be evicted at once, as the drain of a worker with local volumes requires: "
                        + WorkerBudget.risk, advice: WorkerBudget.precaution)
            ]
        }
        let lost =
            switch replicas {
            case 0: "several masters"
            case ..<allowed: "a master and all its replicas"
            default: "so many masters that no quorum is left"
            }
        let isOne = covering.count == 1
        return [
            Finding(
                .looseBudget, .warning, names,
                "\(isOne ? "it allows" : "together they allow") \(allowed) of \(model.shape.nodes) pods to be evicted "
                    + "at once: a drain may evict \(lost)",
                advice: isOne
                    ? "set maxUnavailable: \(needed), and remove minAvailable"
                    : "replace them with one PodDisruptionBudget for all pods, with maxUnavailable: \(needed)")
        ]
    }
}
