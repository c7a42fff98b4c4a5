import Kubernetes
import SystemModel

/// The parts of the failback job for Istio and Linkerd. The job has a proxy only if the servers have one, because they
/// may then accept no other connection.
struct FailbackMesh {
    let hasProxy: Bool
    /// Manifests alone don't show whether their namespace injects a proxy.
    private var hasRunningPods = false
    /// The servers' own labels and annotations that ask for a proxy.
    private var requests: (labels: [Fragment.Entry], annotations: [Fragment.Entry]) = ([], [])

    private static let switches: [String] = ["sidecar.istio.io/inject", "istio.io/rev", "linkerd.io/inject"]

    init(_ model: SystemModel) {
        hasProxy = model.evidence.unread.contains {
            ["mesh", "sidecar/istio-proxy", "sidecar/linkerd-proxy"].contains($0.id)
        }
        guard case .kubernetes(let deployment) = model.deployment else { return }
        hasRunningPods = deployment.objects.pods.contains(where: deployment.roster.owns)
        let template = deployment.roster.sets[0].template
        for key in Self.switches {
            if let value = template.labels[key] { requests.labels.append(.init(key, .string(value))) }
            if let value = template.annotations[key] { requests.annotations.append(.init(key, .string(value))) }
        }
    }

    /// The metadata of the job's pods.
    func metadata(name: String) -> Fragment {
        let own = Fragment.Entry("app.kubernetes.io/name", .string(name))
        if !hasProxy, hasRunningPods {
            return [
                "labels": .map([own, .init("sidecar.istio.io/inject", "false")]),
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
            annotations += ["sidecar.istio.io/nativeSidecar", "config.beta.linkerd.io/proxy-enable-native-sidecar"].map
            { .init($0, "true") }
        }
        return ["labels": .map([own] + requests.labels), "annotations": .map(annotations + requests.annotations)]
    }

    /// The line with which the failback script says that it has ended.
    static let signal: String = "trap ': >/failback/ended' EXIT"

    /// A proxy that is not a native sidecar never exits by itself, and would keep the Job from finishing.
    static let stopScript: [String] = [
        "until [ -e /failback/ended ]; do sleep 1; done",
        "for address in 15020/quitquitquit 4191/shutdown; do",
        "  curl -fs --max-time 5 --noproxy '*' -X POST \"http://127.0.0.1:$address\" || true", "done",
    ]
}
