import InputFields
import Kubernetes
import SystemModel

extension ServerSet {
    /// A PodDisruptionBudget that allows no eviction even if all pods are healthy.
    var budgetForNobody: [Finding] {
        guard let budget = budgets.first, budgets.count == 1 else { return [] }
        let allowsNone =
            switch budget.rule {
            case .maxUnavailable(.count(0)), .maxUnavailable(.percent(0)), .minAvailable(.percent(100)): true
            case .minAvailable(.count(let count)):
                count >= deployment.roster.expected(under: budget, version: deployment.version)
            default: false
            }
        guard allowsNone else { return [] }
        return [
            Finding(
                .budgetForNobody, .warning, "poddisruptionbudget/\(budget.name)",
                "it never allows an eviction: kubectl drain will hang",
                advice: "set maxUnavailable: 1")
        ]
    }
}
