/// The scheduler's decision for the one pod without `spec.nodeName` in the file of `place -f`.
package struct PodPlacementResult: CommandResult {
    package static let format = "rehearse.place-one/v1"

    package struct Node: Codable, Sendable {
        /// The worker's name.
        package var node: String
        /// True if the worker passes all filters.
        package var feasible: Bool
        /// The reasons why the pod does not fit.
        package var reasons: [String]
        /// The score of each plugin, such as `ImageLocality`. The plugins depend on the version of Kubernetes.
        package var scores: OrderedMap<Int>
        /// The weighted sum of the scores.
        package var total: Int
        /// The result of each filter plugin, such as `NodeResourcesFit`.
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

    /// The name and version of the format.
    package var format: String
    /// The pod's name.
    package var pod: String
    /// The version of the scheduler's rules.
    package var kubernetes: String
    /// The reason why that version applies.
    package var kubernetesReason: String
    /// The weight of each score in the total, by the name of the scheduler's plugin.
    package var weights: OrderedMap<Int>
    /// The filters and scores of each worker.
    package var nodes: [Node]
    /// The chosen worker; nil if the pod stays Pending.
    package var chosen: String?
    /// The workers that have the best score.
    package var tied: [String]
    /// The reason why no worker fits, if none does.
    package var unschedulable: String?

    package init(
        format: String, pod: String, kubernetes: String, kubernetesReason: String, weights: OrderedMap<Int>,
        nodes: [Node], chosen: String? = nil, tied: [String], unschedulable: String? = nil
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
