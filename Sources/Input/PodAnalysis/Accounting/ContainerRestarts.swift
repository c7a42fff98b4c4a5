package import InputFields
import Kubernetes
import Manifests
import SavedText
import SystemModel

extension PodConfigurationReader {
    /// The simulation restarts a server's container whenever it ends. Since Kubernetes 1.35, a container can state a
    /// policy and rules of its own (ContainerRestartRules).
    package var restartNotes: Notes {
        var notes = Notes()
        let node: YAMLNode? = finder.node(of: container, in: set)
        if let policy = node?["restartPolicy"], let name = policy.text, name != "Always" {
            notes.doubt(
                "restart-policy",
                "with restartPolicy: \(YAMLNode.shortened(name)), a server that ends may stay down; remove that line",
                of: set.reference, at: policy.location, affecting: .restarts)
        } else if let rules = node?["restartPolicyRules"], rules.mentions("RestartAllContainers") {
            notes.doubt(
                "restart-policy", "its restartPolicyRules restart the whole pod, which is not modelled",
                of: set.reference, at: rules.location, affecting: .restarts)
        }
        return notes
    }
}
