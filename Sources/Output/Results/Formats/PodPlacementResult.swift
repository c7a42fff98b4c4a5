/// The scheduler's decision for one pod, with each worker's filters and scores.
package struct PodPlacementResult: CommandResult {
    package static let format = "rehearse.place-one/v1"

    package struct Node: Codable, Sendable {
        package var node: String
        package var feasible: Bool
        package var reasons: [String]
        package var scores: OrderedMap<Int>
        package var total: Int
        package var filters: OrderedMap<String>

        package init(
            node: String, feasible: Bool, reasons: [String], scores: OrderedMap<Int>, total: Int,
            filters: OrderedMap<String>
        ) {
            self.node = node
            self.feasible = feasible
            self.reasons = reasons
            self.scores = scores
            self.total = total
            self.filters = filters
        }
    }

    package var format: String
    package var pod: String
    /// The version of the scheduler's rules.
    package var kubernetes: String
    package var kubernetesReason: String
    /// The weight of each score in the total.
    package var weights: OrderedMap<Int>
    package var nodes: [Node]
    /// Nil if the pod stays Pending.
    package var chosen: String?
    package var tied: [String]
    package var unschedulable: String?

    package init(
        format: String, pod: String, kubernetes: String, kubernetesReason: String, weights: OrderedMap<Int>,
        nodes: [Node], chosen: String?, tied: [String], unschedulable: String?
    ) {
        self.format = format
        self.pod = pod
        self.kubernetes = kubernetes
        self.kubernetesReason = kubernetesReason
        self.weights = weights
        self.nodes = nodes
        self.chosen = chosen
        self.tied = tied
        self.unschedulable = unschedulable
    }
}
