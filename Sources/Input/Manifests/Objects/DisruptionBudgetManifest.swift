import InputFields
import Kubernetes
import SavedText

/// Reads a PodDisruptionBudget, which limits how many pods may be evicted at a time.
enum DisruptionBudgetManifest {
    static func read(_ object: ManifestFields) -> PodDisruptionBudget {
        let metadata = Metadata(of: object)
        let spec = object.child("spec")
        let selector = spec?.selector("selector")
        let minimum = spec.flatMap { amount("minAvailable", $0) }
        let maximum = spec.flatMap { amount("maxUnavailable", $0) }
        let alwaysAllowsUnhealthyEviction = spec?.text("unhealthyPodEvictionPolicy") == "AlwaysAllow"
        if minimum != nil, maximum != nil { object.notes.add(budgetWithBothFields(metadata.name)) }
        spec?.finish()
        object.skip("status")
        let rule: PodDisruptionBudget.Rule = maximum.map { .maxUnavailable($0) } ?? .minAvailable(minimum ?? .count(1))
        var budget = PodDisruptionBudget(
            namespace: metadata.namespace, name: metadata.name, selector: selector, rule: rule)
        budget.alwaysAllowsUnhealthyEviction = alwaysAllowsUnhealthyEviction
        return budget
    }

    private static func budgetWithBothFields(_ name: String) -> Finding {
        Finding(
            .budgetWithBothFields, .problem, "poddisruptionbudget/\(name)",
            "it sets both minAvailable and maxUnavailable: Kubernetes rejects it, so it can't be applied",
            advice: "remove minAvailable; the simulation uses maxUnavailable alone")
    }

    private static func amount(_ key: String, _ fields: ManifestFields) -> PodDisruptionBudget.Amount? {
        guard let node = fields.value(key) else { return nil }
        if let text = node.kubectlText {
            if let count = Int(text), count >= 0 { return .count(count) }
            if text.hasSuffix("%"), let percent = Int(text.dropLast()), (0...100).contains(percent) {
                return .percent(percent)
            }
        }
        fields.refuse(node, key, "a number of pods or a percentage is needed", "write 1 or \"50%\"")
        return nil
    }
}
