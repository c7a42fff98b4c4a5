import ContainerScripts
import Kubernetes
package import Manifests
import SavedText

/// Finds workloads other than StatefulSets whose pods are Redis Cluster servers. Most Redis-related workloads are
/// something else: exporters, browsers, operators, Sentinels, standalone caches.
struct ServerWorkloads {
    let manifests: ManifestSet

    private static let kinds = OtherWorkload.Kind.allCases.map(\.rawValue)

    /// The named workloads. Without names, those that run cluster servers, unless a StatefulSet does.
    ///
    /// - Parameter names: the names from environment.yaml. A StatefulSet with such a name takes precedence.
    func sources(named names: [String]) -> [ManifestSet.Source] {
        let workloads = manifests.sources.filter { Self.kinds.contains($0.kind) && !isOwnedByDeployment($0.node) }
        if !names.isEmpty {
            let unmatchedNames = namesWithoutStatefulSet(names)
            return workloads.filter { workload in
                unmatchedNames.contains { Self.refers($0, to: workload.name, in: workload.namespace) }
            }
        }
        return hasClusterStatefulSet
            ? [] : workloads.filter { isServerOfCluster($0.node["spec"]?["template"], $0.namespace) }
    }

    /// Whether a StatefulSet runs Redis and shows signs of cluster mode.
    private var hasClusterStatefulSet: Bool {
        let family = StatefulSetGroup(manifests: manifests)
        return manifests.objects.statefulSets.contains {
            RedisSetFinder.runsRedis($0) && family.suggestsClusterMode($0)
        }
    }

    /// Workloads that own server pods but are missing from the manifests.
    func implied(named names: [String]) -> [ImpliedSets.Implied] {
        let sets = manifests.objects.statefulSets
        if names.isEmpty, hasClusterStatefulSet || sets.contains(where: RedisSetFinder.runsRedis) { return [] }
        let unmatchedNames = namesWithoutStatefulSet(names)
        guard names.isEmpty || !unmatchedNames.isEmpty else { return [] }
        let inferred = ImpliedSets(manifests) { isServerOfCluster($0.node, $0.namespace) }.sets
        return inferred.filter { workload in
            names.isEmpty
                || unmatchedNames.contains {
                    Self.refers($0, to: workload.set.name, in: workload.set.namespace)
                }
        }
    }

    private func namesWithoutStatefulSet(_ names: [String]) -> [String] {
        names.filter { name in
            !manifests.objects.statefulSets.contains { Self.refers(name, to: $0.name, in: $0.namespace) }
        }
    }

    /// Whether a reference, written as NAME or NAMESPACE/NAME, names this object.
    private static func refers(_ reference: String, to name: String, in namespace: String) -> Bool {
        reference == name || reference == "\(namespace)/\(name)"
    }

    private func isOwnedByDeployment(_ node: YAMLNode) -> Bool {
        (node["metadata"]?["ownerReferences"]?.elements ?? []).contains { $0["kind"]?.text == "Deployment" }
    }

    /// Deployments that run Redis or Valkey, in any mode.
    var deploymentsOfServers: [ManifestSet.Source] {
        manifests.sources.filter { source in
            let containers = source.node["spec"]?["template"]?["spec"]?["containers"]?.elements ?? []
            return source.kind == "Deployment" && containers.contains(where: Self.runsServer)
        }
    }

    /// Pods that run cluster servers and that no controller recreates.
    var barePods: [ManifestSet.Source] {
        manifests.sources.filter { source in
            source.kind == "Pod" && source.node["metadata"]?["ownerReferences"] == nil
                && isServerOfCluster(source.node, source.namespace)
        }
    }

    /// Whether the pods that an object of any kind creates run cluster servers.
    func makesServers(_ object: YAMLNode) -> Bool {
        isServerOfCluster(object["spec"]?["template"], object["metadata"]?["namespace"]?.text ?? "default")
    }

    /// - Parameter pod: a Pod or a pod template.
    private func isServerOfCluster(_ pod: YAMLNode?, _ namespace: String) -> Bool {
        let containers = (pod?["spec"]?["containers"]?.elements ?? []).filter(Self.runsServer)
        guard !containers.isEmpty else { return false }
        let configured =
            Self.enablesCluster(containers.flatMap { Self.words(in: $0) })
            ?? configMapsEnableCluster(of: pod, namespace)
        if let configured { return configured }
        // Without a setting, look for hints in the image's name, the ports and the variables.
        return containers.contains { container in
            let image = Self.imageName(of: container)
            let ports = container["ports"]?.elements ?? []
            // A bus port is the client port plus 10000, but 26379 is Sentinel's.
            let hasBusPort = ports.compactMap { Int($0["containerPort"]?.text ?? "") }.contains {
                $0 > 10_000 && $0 != 26_379
            }
            return image.contains("cluster") || hasBusPort
                || (container["env"]?.elements ?? []).contains { $0["name"]?.text?.contains("_CLUSTER_") ?? false }
        }
    }

    private static func runsServer(_ container: YAMLNode) -> Bool {
        let words = words(in: container)
        if words.contains(where: { $0.contains("sentinel") }) { return false }
        if words.contains(where: ServerStart.isServer) { return true }
        let image = imageName(of: container)
        let toolNames = ["exporter", "commander", "insight", "sentinel", "operator", "proxy", "ui", "admin", "shake"]
        return ["redis", "valkey"].contains(where: image.hasPrefix) && !words.contains { $0.hasSuffix("-cli") }
            && !image.split(whereSeparator: { "-_".contains($0) }).contains { toolNames.contains(String($0)) }
    }

    /// The image's base name: `redis-cluster` for `docker.io/bitnami/redis-cluster:7.0`.
    private static func imageName(of container: YAMLNode) -> String {
        let path = container["image"]?.text?.split(separator: "@").first?.split(separator: "/").last
        return path?.split(separator: ":").first.map(String.init) ?? ""
    }

    /// The words of its command line, with scripts split at white space.
    private static func words(in container: YAMLNode) -> [String] {
        let parts: [YAMLNode] = (container["command"]?.elements ?? []) + (container["args"]?.elements ?? [])
        return parts.compactMap(\.text).flatMap { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
    }

    /// The value of `--cluster-enabled`; nil if the option is absent.
    private static func enablesCluster(_ words: [String]) -> Bool? {
        guard let option = words.lastIndex(of: "--cluster-enabled"), option + 1 < words.count else { return nil }
        return words[option + 1].contains("yes")
    }

    /// Whether the pod's ConfigMaps enable cluster mode; nil if none of them sets it.
    private func configMapsEnableCluster(of pod: YAMLNode?, _ namespace: String) -> Bool? {
        let volumes = pod?["spec"]?["volumes"]?.elements ?? []
        let projected = volumes.flatMap { $0["projected"]?["sources"]?.elements ?? [] }
        let names =
            volumes.compactMap { $0["configMap"]?["name"]?.text }
            + projected.compactMap { $0["configMap"]?["name"]?.text }
        let texts = manifests.objects.configMaps.filter { $0.namespace == namespace && names.contains($0.name) }
            .flatMap { $0.data.entries.map(\.value) }
        return StatefulSetGroup.enablesCluster(texts)
    }
}

extension ManifestSet {
    /// Adds Deployments and similar workloads to the StatefulSets if their pods are the servers: those that
    /// environment.yaml names, else those that clearly run servers. A missing workload is inferred from its pods;
    /// returns the inferred ones.
    package mutating func adoptServerWorkloads(named names: [String]) -> [String] {
        let workloads = ServerWorkloads(manifests: self)
        for source in workloads.sources(named: names) {
            let workload = objects.otherWorkloads.first {
                ($0.kind.rawValue, $0.namespace, $0.name) == (source.kind, source.namespace, source.name)
            }
            guard let workload else { continue }
            adopt(DeploymentManifest.servers(workload, source.node, notes), source.node)
        }
        let implied = ServerWorkloads(manifests: self).implied(named: names)
        for workload in implied { adopt(workload.set, workload.node) }
        return implied.map(\.owner)
    }
}
