import InputFields
import Runbook

extension ServerSet {
    var noBudget: [Finding] {
        guard budgets.isEmpty else { return [] }
        var advice = "add one with maxUnavailable: 1; a drain then waits for pods whose volumes tie them to the worker"
        if let budget = WorkerBudget(for: model) {
            advice =
                "add one with maxUnavailable: \(budget.maxUnavailable), because these pods can't leave their worker"
        }
        return [
            Finding(
                .noBudget, .warning, object,
                "no PodDisruptionBudget covers its pods: a drain evicts all pods of a worker at once",
                advice: advice)
        ]
    }
}
