/// The result of one filter for one node.
package struct FilterVerdict: Sendable, Equatable {
    /// Upstream's plugin name in that version.
    package var name: String
    /// Why the node is rejected, in upstream's words; empty if it passes.
    package var reasons: [String]

    package var passes: Bool { reasons.isEmpty }
}

/// One score of one node, after its own normalisation and before its weight.
package struct PluginScore: Sendable, Equatable {
    /// Upstream's plugin name in that version.
    package var name: String
    /// 0...100.
    package var score: Int
    package var weight: Int
}

/// The scheduler's verdict on one node.
package struct NodeVerdict: Sendable, Equatable {
    package var node: String
    package var feasible: Bool
    /// Every filter in upstream's order. Upstream stops at the first that fails; the rest is for explanation.
    package var filters: [FilterVerdict]
    /// The reasons that upstream reports: those of the first failing filter. Empty if feasible.
    package var reasons: [String]
    /// In upstream's order; empty if not feasible, unless the evaluation was asked to explain all nodes.
    package var scores: [PluginScore]
    /// Weighted sum of the scores; 0 if not feasible.
    package var total: Int

    package func score(_ name: String) -> Int? { scores.first { $0.name == name }?.score }

    /// Rejects the node for a reason that applies to all nodes. The other filters' results are kept for explanation.
    mutating func refuse(_ refusal: FilterVerdict) {
        feasible = false
        reasons = refusal.reasons
        for index in filters.indices where filters[index].name == refusal.name { filters[index] = refusal }
    }
}

/// One scheduling cycle: a verdict on each node, and the nodes tied for the best score.
package struct Decision: Sendable, Equatable {
    /// In the order of the cluster's nodes.
    package var nodes: [NodeVerdict]
    /// The feasible nodes with the highest total, in order. A tie is broken at random; if empty, the pod stays Pending.
    package var tied: [String]
    /// The event's text for a pod that stays pending, as `kubectl describe pod` shows it; nil if a node was found.
    package var unschedulableReason: String?
}
