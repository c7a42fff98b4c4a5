import InputFields

extension ServerSet {
    var noBudget: [Finding] {
        guard budgets.isEmpty else { return [] }
        return [
            Finding(
                .noBudget, .warning, object,
                "no PodDisruptionBudget covers its pods: a drain evicts all pods of a worker at once",
                advice:
                    "add one with maxUnavailable: 1; a drain then waits for pods whose volumes tie them to the worker")
        ]
    }
}
