/// The paths of fields in the manifest of a workload.
package enum WorkloadPath {
    /// The path of the pod's spec in a workload.
    package static let podSpec: [String] = ["spec", "template", "spec"]

    /// The path in a workload of the annotation that `kubectl rollout restart` sets.
    package static let restartAnnotation: [String] = [
        "spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt",
    ]
}
