import Kubernetes
import SavedText
import SystemModel

/// Reads a container's probes, and reports the parts that the manifests don't show.
struct ProbeReader {
    private(set) var container: Container

    init(_ pods: PodConfigurationReader, _ notes: inout Notes) {
        container = pods.container
        container.livenessProbe = read("livenessProbe", container.livenessProbe, pods, &notes)
        container.startupProbe = read("startupProbe", container.startupProbe, pods, &notes)
        if var probe = container.readinessProbe, let command = Self.command(of: "readinessProbe", pods) {
            command.describe(&probe)
            container.readinessProbe = probe
        }
    }

    /// Nil if the probe's handler is not exec.
    private static func command(of name: String, _ pods: PodConfigurationReader) -> ProbeCommand? {
        let (set, choice) = (pods.set, pods.choice)
        let words = choice.node(of: pods.container, in: set)?[name]?["exec"]?["command"]?.elements
        guard let command = words?.compactMap(\.text) else { return nil }
        return ProbeCommand(
            command, image: pods.container.image, variables: choice.variables(of: pods.container, set.namespace)
        ) { choice.script(at: $0, in: pods.container, of: set) }
    }

    private func read(
        _ name: String, _ probe: LivenessProbe?, _ pods: PodConfigurationReader, _ notes: inout Notes
    ) -> LivenessProbe? {
        let (set, choice) = (pods.set, pods.choice)
        let object = "\(set.controller.rawValue.lowercased())/\(set.name)"
        guard var probe, let node = choice.node(of: pods.container, in: set)?[name] else { return probe }
        guard let asked = Self.command(of: name, pods) else {
            if probe.demand == .nothing {
                notes.assume(
                    object,
                    "its \(name) uses \(node["grpc"] == nil ? "HTTP" : "gRPC"), which Redis does not speak: it is "
                        + "assumed to always succeed")
            }
            return probe
        }
        probe.demand = asked.demand
        probe.waitsForAnswer = asked.waitsForAnswer
        if let unseen = asked.unseen {
            notes.assume(
                object,
                "its \(name) runs \(PrintableText.line(of: unseen)), which the manifests don't show: it is assumed to "
                    + "accept any reply from the server")
        }
        return probe
    }
}

extension LivenessProbe {
    /// The probe as `check` describes it: what it checks, and how long it tolerates failures.
    var displayName: String {
        let asked =
            switch demand {
            case .nothing: "does not check the server"
            case .connection: "needs a TCP connection"
            case .answer: "accepts any reply"
            case .dataset: "fails while LOADING"
            case .link: "needs master_link_status up on replicas"
            case .state: "needs cluster_state ok"
            }
        let delay = initialDelaySeconds > 0 ? "initialDelay \(initialDelaySeconds) s, " : ""
        let failures = failureThreshold == 1 ? "one failure stops" : "\(failureThreshold) failures in a row stop"
        return "\(delay)period \(periodSeconds) s, timeout \(timeoutSeconds) s; \(asked); \(failures) the container"
    }
}
