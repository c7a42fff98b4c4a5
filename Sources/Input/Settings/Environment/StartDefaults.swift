import DiscreteEvent
package import Kubernetes
import SavedText
package import SystemModel

/// Default start and stop times of containers, by container runtime.
package struct StartDefaults {
    package let runtime: ContainerRuntime
    /// The runtime's name as the workers report it.
    package let name: String?
    /// The kubelet contacts the registry before each start, even if the image is present.
    package let asksRegistry: Bool

    package init(runtime: ContainerRuntime, name: String?, asksRegistry: Bool) {
        self.runtime = runtime
        self.name = name
        self.asksRegistry = asksRegistry
    }

    /// Sets the durations that the file omits to this runtime's defaults.
    ///
    /// - Parameter defaultSource: the recorded source that marks a setting as omitted.
    package func fillIn(_ environment: inout Environment, insteadOf defaultSource: String) {
        let path = "kubernetesTimings."
        environment.fillIn(path + "podStart", \.kubernetes.podStart, podStart, source, insteadOf: defaultSource)
        // The other built-in durations are already those of containerd.
        guard runtime != .cri else { return }
        environment.fillIn(
            path + "containerRestart", \.kubernetes.containerRestart, .uniform(0.5e9, 2e9), source,
            insteadOf: defaultSource)
        environment.fillIn(
            path + "sandboxStop", \.kubernetes.sandboxStop, .uniform(0.1e9, 1e9), source, insteadOf: defaultSource)
        guard runtime == .docker1 else { return }
        fillRetryDefault(&environment, path + "startRetryProbability", insteadOf: defaultSource)
    }

    /// On CentOS 7 with Docker 1.13.1, containers were occasionally created 10 s after their volumes were mounted
    /// (kubernetes/kubernetes#68672).
    private func fillRetryDefault(_ environment: inout Environment, _ path: String, insteadOf defaultSource: String) {
        guard environment.provenance.contains(where: { $0.path == path && $0.source == defaultSource }) else { return }
        environment.kubernetes.startRetryProbability = 0.1
        environment.recordDefault(path, "0.1", source, insteadOf: defaultSource)
    }

    /// containerd 1.6 took 0.6 s on Kubernetes 1.20, with the image requested locally; public registries add about 0.4
    /// s. Docker 18.06 took 1 to 2 s (kubernetes/kubernetes#68672).
    private var podStart: Distribution {
        switch runtime {
        case .cri: asksRegistry ? .lognormal(p50: 1e9, p99: 2.5e9) : .lognormal(p50: 0.6e9, p99: 1.6e9)
        case .docker: asksRegistry ? .lognormal(p50: 1.9e9, p99: 4.5e9) : .lognormal(p50: 1.5e9, p99: 4e9)
        case .docker1: .lognormal(p50: 3.5e9, p99: 7.6e9)
        }
    }

    package var source: String {
        let usual =
            switch runtime {
            case .cri: "containerd"
            case .docker, .docker1: "Docker"
            }
        let pull = asksRegistry ? ", which asks the registry for the image each time" : ""
        return "guess: usual for \(name.map { PrintableText.line(of: $0) } ?? usual)\(pull)"
    }
}
