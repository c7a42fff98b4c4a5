import Kubernetes
package import SystemModel

extension SystemModel {
    /// The names of the containers that run the servers; empty without Kubernetes.
    package var serverContainers: [String] { kubernetes?.containers.map(\.name) ?? [] }
}
