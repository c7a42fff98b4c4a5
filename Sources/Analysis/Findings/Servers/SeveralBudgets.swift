import InputFields
import Kubernetes

extension ServerSet {
    var severalBudgets: [Finding] {
        guard budgets.count > 1 else { return [] }
        return [
            Finding(
                .severalBudgets, .problem, "poddisruptionbudget/\(budgets[0].name)",
                "\(budgets.count) PodDisruptionBudgets cover the same pods: the eviction API refuses every eviction",
                advice: "keep only one")
        ]
    }
}
