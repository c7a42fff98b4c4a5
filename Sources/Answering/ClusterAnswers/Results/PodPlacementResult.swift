package import Documents

/// The scheduler's decision for the one pod without `spec.nodeName` in the file of `place -f`.
package struct PodPlacementResult: CommandResult {
    package static let format = "rehearse.place-one/v1"

    package struct Node: Codable, Sendable {
        /// The worker's name.
        package let node: String
        /// True if the worker passes all filters.
        package let feasible: Bool
        /// The reasons why the pod does not fit.
        package let reasons: [String]
        /// The score of each plugin, such as `ImageLocality`. The plugins depend on the version of Kubernetes.
        package let scores: OrderedMap<Int>
        /// The weighted sum of the scores.
        package let total: Int
        /// The result of each filter plugin, such as `NodeResourcesFit`.
        package let filters: OrderedMap<String>
    }

    /// The name and version of the format.
    package let format: String
    /// The pod's name.
    package let pod: String
    /// The version of the scheduler's rules.
    package let kubernetes: String
    /// The reason why that version applies.
    package let kubernetesReason: String
    /// The weight of each score in the total, by the name of the scheduler's plugin.
    package let weights: OrderedMap<Int>
    /// The filters and scores of each worker.
    package let nodes: [Node]
    /// The chosen worker; nil if the pod stays Pending.
    package let chosen: String?
    /// The workers that have the best score.
    package let tied: [String]
    /// The reason why no worker fits, if none does.
    package let unschedulable: String?
}
