import Kubernetes
import SystemModel

/// Adapts the pods of the failback CronJob, which spreads the masters again after failovers, to Istio and Linkerd. The
/// job gets a sidecar proxy only if the servers have one, because they may then refuse connections from outside the
/// mesh.
struct FailbackMesh {
    let hasProxy: Bool
    /// The input shows running pods. Only then does `hasProxy == false` rule out that the namespace injects a proxy.
    private var hasRunningPods = false
    /// The servers' own labels and annotations that ask for a proxy.
    private var injection: (labels: [Fragment.Entry], annotations: [Fragment.Entry]) = ([], [])

    private static let injectionKeys: [String] = ["sidecar.istio.io/inject", "istio.io/rev", "linkerd.io/inject"]

    init(_ model: SystemModel) {
        // A mesh is not simulated, so the readers list it among the items that they don't understand.
        hasProxy = model.evidence.unread.contains {
            ["mesh", "sidecar/istio-proxy", "sidecar/linkerd-proxy"].contains($0.id)
        }
        guard case .kubernetes(let deployment) = model.deployment else { return }
        hasRunningPods = deployment.objects.pods.contains(where: deployment.roster.owns)
        let template = deployment.roster.sets[0].template
        for key in Self.injectionKeys {
            if let value = template.labels[key] { injection.labels.append(.init(key, .string(value))) }
            if let value = template.annotations[key] { injection.annotations.append(.init(key, .string(value))) }
        }
    }

    /// The metadata of the job's pods.
    func metadata(name: String) -> Fragment {
        let nameLabel = Fragment.Entry("app.kubernetes.io/name", .string(name))
        if !hasProxy, hasRunningPods {
            return [
                "labels": .map([nameLabel, .init("sidecar.istio.io/inject", "false")]),
                "annotations": ["linkerd.io/inject": "disabled"],
            ]
        }
        // The init container asks the API server before the proxy runs.
        var annotations: [Fragment.Entry] = [
            .init("traffic.sidecar.istio.io/excludeOutboundPorts", "443,6443"),
            .init("proxy.istio.io/config", "holdApplicationUntilProxyStarts: true"),
            .init("config.linkerd.io/skip-outbound-ports", "443,6443"),
            .init("config.linkerd.io/proxy-admin-shutdown", "enabled"),
        ]
        if !hasProxy {
            // Nothing would stop an unexpected proxy, so it has to be a native sidecar.
            annotations.append(.init("sidecar.istio.io/nativeSidecar", "true"))
            annotations.append(.init("config.beta.linkerd.io/proxy-enable-native-sidecar", "true"))
        }
        return [
            "labels": .map([nameLabel] + injection.labels), "annotations": .map(annotations + injection.annotations),
        ]
    }

    /// A line for the failback script. It creates the file that `stopScript` waits for.
    static let exitTrap: String = "trap ': >/failback/ended' EXIT"

    /// A proxy that is not a native sidecar never exits by itself, and would keep the Job from finishing.
    ///
    /// This script calls the shutdown endpoints of both Istio (port 15020) and Linkerd (port 4191).
    static let stopScript: [String] = [
        "until [ -e /failback/ended ]; do sleep 1; done",
        "for address in 15020/quitquitquit 4191/shutdown; do",
        "  curl -fs --max-time 5 --noproxy '*' -X POST \"http://127.0.0.1:$address\" || true", "done",
    ]
}
