import InputFields
import Kubernetes
import Manifests
import RedisText
import SavedText
import SystemModel

/// The proxy that a service mesh puts into the servers' pods. It is not simulated, but one effect is certain: a server
/// learns its own address and those of its peers from its connections, which all come from the proxy.
struct ServiceMesh {
    private let pods: PodConfigurationReader
    /// The labels and annotations of the pods, and then those of their namespace, which they override.
    private let entries: [YAMLNode.Entry]

    /// The labels and annotations with which a webhook adds a proxy to each pod, in one list for each mesh.
    private static let injectionKeys: [[String]] = [
        ["sidecar.istio.io/inject", "istio-injection", "istio.io/rev"], ["linkerd.io/inject"],
        ["consul.hashicorp.com/connect-inject"], ["kuma.io/sidecar-injection"], [ambientKey],
    ]
    /// Istio's ambient mode keeps the addresses of connections.
    private static let ambientKey: String = "istio.io/dataplane-mode"
    private static let proxyNames: [String] = ["istio-proxy", "linkerd-proxy", "consul-dataplane", "kuma-sidecar"]
    private static let bypassKeys: [String] = [
        "traffic.sidecar.istio.io/excludeInboundPorts", "config.linkerd.io/skip-inbound-ports",
        "consul.hashicorp.com/transparent-proxy-exclude-inbound-ports", "traffic.kuma.io/exclude-inbound-ports",
    ]

    init(_ pods: PodConfigurationReader) {
        self.pods = pods
        let manifests: ManifestSet = pods.finder.manifests
        let namespace = manifests.sources.last { $0.kind == "Namespace" && $0.name == pods.set.namespace }
        let resource = pods.operatorKind == .redisCluster ? manifests.operatorResources.first?.node : nil
        entries = [pods.finder.template(of: pods.set), resource, namespace?.node].flatMap { node in
            ["labels", "annotations"].flatMap { node?["metadata"]?[$0]?.entries ?? [] }
        }
    }

    var notes: Notes {
        var notes = Notes()
        let choices = Self.injectionKeys.compactMap { keys in entries.first { keys.contains($0.key) } }
        let injection = choices.first { !["false", "disabled", "none"].contains($0.value.text) }
        let hasSidecar: Bool = injection.map { $0.key != Self.ambientKey } == true || hasProxyContainer
        let hidesAddresses: Bool = hasSidecar && !announcesAddress && interceptsBus
        if let injection {
            let effect: String = hidesAddresses ? "which need cluster-announce-ip; the proxy" : "which"
            notes.doubt(
                "mesh", "\(injection.key) puts a proxy between the servers, \(effect) is not modelled",
                of: pods.set.reference, at: injection.keyLocation)
        }
        guard hidesAddresses else { return notes }
        notes.findings.append(
            Finding(
                .proxiedAddresses, .warning, pods.set.reference,
                "its servers announce no address, and a mesh's proxy hides the real ones: they see each other at a "
                    + "loopback address such as 127.0.0.1, so the cluster may never form, or lose a restarted server",
                advice: "announce each pod's own IP: --cluster-announce-ip $(POD_IP), from fieldRef status.podIP",
                isFundamental: true))
        return notes
    }

    /// A running pod also has the containers that webhooks have added.
    private var hasProxyContainer: Bool {
        let pod = pods.finder.manifests.source("Pod", pods.set.namespace, pods.set.podName(ordinal: 0))?.node
        return [pods.finder.template(of: pods.set), pod].contains { pod in
            ["containers", "initContainers"].flatMap { pod?["spec"]?[$0]?.elements ?? [] }
                .contains { Self.proxyNames.contains($0["name"]?.text ?? "") }
        }
    }

    /// Bitnami's images always announce an address.
    private var announcesAddress: Bool {
        pods.bitnami != nil || pods.conf.settings["cluster-announce-ip"].map { !$0.value.isEmpty } == true
    }

    private var interceptsBus: Bool {
        func value(_ key: String) -> String? { entries.first { $0.key == key }?.value.text }
        if value("sidecar.istio.io/interceptionMode") == "TPROXY" { return false }
        guard let busPort = pods.access.busPort else { return true }
        return !Self.bypassKeys.compactMap(value).flatMap { $0.split(separator: ",") }.contains { range in
            let ends: [Int] = range.split(separator: "-").compactMap { Int($0.filter(\.isNumber)) }
            return (ends.first ?? .max) <= busPort && busPort <= (ends.last ?? .min)
        }
    }
}
