import Kubernetes
package import SystemModel

extension KubernetesDeployment {
    /// The effect of the manual step that starts a dead worker again, or replaces it.
    package mutating func restart(worker: String) {
        guard let index = objects.nodes.firstIndex(where: { $0.name == worker }) else { return }
        objects.nodes[index].ready = true
        objects.nodes[index].taints.removeAll {
            ["node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready"].contains($0.key)
        }
    }
}
