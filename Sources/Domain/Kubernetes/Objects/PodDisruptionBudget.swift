package struct PodDisruptionBudget: Sendable, Equatable {
    /// A number of pods, or a percentage of the expected pods.
    package enum Amount: Sendable, Equatable {
        case count(Int)
        case percent(Int)
    }

    package enum Rule: Sendable, Equatable {
        case minAvailable(Amount)
        case maxUnavailable(Amount)
    }

    package var namespace: String
    package var name: String
    /// Nil selects no pod.
    package var selector: LabelSelector?
    package var rule: Rule
    /// `unhealthyPodEvictionPolicy: AlwaysAllow`: pods that are not Ready may be evicted regardless of the PDB.
    package var alwaysAllowsUnhealthyEviction = false

    package init(namespace: String = "default", name: String, selector: LabelSelector?, rule: Rule) {
        self.namespace = namespace
        self.name = name
        self.selector = selector
        self.rule = rule
    }
}
