import Kubernetes
import RedisCluster
import SavedText
import SystemModel

/// Finds the operator that owns the servers' workloads, and decides which of its actions are simulated.
struct OperatorReader {
    /// Nil if there is no operator, or none that acts as the simulated versions do.
    private(set) var clusterOperator: ClusterOperator?
    /// It resets and flushes the servers if all but one look failed.
    private(set) var flushesServers = false
    private(set) var notes = Notes()

    private let manifests: ManifestSet
    private let deployment: KubernetesDeployment

    /// The operator's own pod or Deployment.
    private struct Installation {
        var image: YAMLNode
        /// Major and minor version; nil if the tag is not a version.
        var version: [Int]?
        var isRunning: Bool
        var worker: String?

        func isOlder(than other: [Int]) -> Bool { version?.lexicographicallyPrecedes(other) ?? false }
    }

    init(_ deployment: KubernetesDeployment, _ manifests: ManifestSet, _ engine: Engine) {
        (self.deployment, self.manifests) = (deployment, manifests)
        let owners = deployment.roster.sets.lazy.flatMap { set in
            manifests.source("StatefulSet", set.namespace, set.name)?.node["metadata"]?["ownerReferences"]?.elements
                ?? []
        }
        guard let owner = owners.first(where: { OperatorResource.Kind(groupOf: $0) != nil }),
            let kind = OperatorResource.Kind(groupOf: owner)
        else { return }
        let installation = installation(of: kind)
        if let installation, installation.isOlder(than: Self.oldest(kind)) { read(old: installation, of: kind) }
        if let reason = reasonToLeaveOut(kind, installation) {
            report(
                "\(kind.operatorName) is not simulated", reason, at: installation?.image.place ?? owner.place,
                instead: "expect results for the servers alone, without the operator")
            return
        }
        let settings = settings(kind, installation, engine)
        clusterOperator = settings
        let (subject, gaps) = (kind.operatorName, Self.gaps(settings))
        report(
            "\(subject) is only partly simulated", "the forecast leaves out \(gaps)", at: owner.place,
            instead: "see docs/operators.md for the actions that are simulated")
        guard settings.worker == nil else { return }
        notes.assume("operator", "the manifests don't show its worker, so each run puts it on a random one")
    }

    /// The first versions with RepairDisconnectedNodes, and with promoteOrphanedReplicas.
    private static func oldest(_ kind: OperatorResource.Kind) -> [Int] { kind == .redisCluster ? [0, 26] : [0, 3] }

    private mutating func read(old installation: Installation, of kind: OperatorResource.Kind) {
        let object = deployment.roster.sets[0].reference
        // Pods are derived from a resource as the current version would create them.
        notes.doubt(
            "operator", "this version of \(kind.operatorName) stops and repairs pods in a way that is not modelled",
            of: object, at: installation.image.place, affecting: .stops)
        flushesServers =
            kind == .redisCluster && installation.isOlder(than: [0, 22]) && installation.isRunning
            && deployment.announced.contains(.podAddress)
        guard flushesServers else { return }
        notes.findings.append(
            Finding(
                .problem, object,
                "a restart of all pods can lose every key: before 0.22, \(kind.operatorName) sends CLUSTER RESET and "
                    + "FLUSHALL if all servers but one look failed", advice: "upgrade the operator", "flushingOperator")
        )
    }

    private mutating func report(_ what: String, _ why: String, at place: Place, instead: String) {
        notes.warn(at: place, what, why, instead: instead)
        notes.findings.append(
            Finding(.note, deployment.roster.sets[0].reference, "\(what): \(why)", advice: instead, "findings"))
    }

    private func workload(_ set: StatefulSet) -> YAMLNode? {
        manifests.source("StatefulSet", set.namespace, set.name)?.node
    }

    private func settings(
        _ kind: OperatorResource.Kind, _ installation: Installation?, _ engine: Engine
    ) -> ClusterOperator {
        var settings = ClusterOperator(
            kind: kind == .redisCluster ? .redisOperator : .valkeyOperator, repairsAddresses: false, takesOver: false,
            isShown: installation?.version != nil, worker: installation?.worker)
        let sets = deployment.roster.sets
        switch kind {
        case .redisCluster:
            // redis.go, getHostFromClusterNode: it finds a server's pod by the host name in CLUSTER NODES.
            settings.repairsAddresses =
                engine.version.major >= 7 && deployment.announced.allSatisfy { $0 == .podAddress }
                && sets.contains { $0.template.labels["role"] == "leader" }
                && sets.compactMap(workload).allSatisfy(RedisClusterStart.announcesHostname)
        case .valkeyCluster:
            // healStaleAddressPeers came with 0.5. promoteOrphanedReplicas does nothing with persistence.
            settings.repairsAddresses = installation?.isOlder(than: [0, 5]) != true
            settings.takesOver = sets.allSatisfy {
                $0.volumeClaimTemplates.isEmpty && $0.template.spec.claimNames.isEmpty
            }
        }
        return settings
    }

    /// The operator's actions that are not simulated.
    private static func gaps(_ settings: ClusterOperator) -> String {
        switch settings.kind {
        case .valkeyOperator: "scaling, and moving slots to an empty server after a shard has lost all its pods"
        case .redisOperator where settings.repairsAddresses:
            "scaling, rebalancing, and its handling of servers that have lost nodes.conf"
        case .redisOperator:
            "scaling, rebalancing, and its repairs, which need Redis 7 servers that announce their host name and "
                + "their pod's address"
        }
    }

    private func reasonToLeaveOut(_ kind: OperatorResource.Kind, _ installation: Installation?) -> String? {
        let sets = deployment.roster.sets.compactMap(workload)
        let resource = manifests.operatorResources.first { resource in sets.contains(where: resource.owns) }
        // internal/controller/common/skip_reconcile.go.
        if resource?.annotation("rediscluster.opstreelabs.in/skip-reconcile") == "true" {
            return "the annotation skip-reconcile has paused it"
        }
        guard let installation else { return nil }
        guard installation.isRunning else { return "none of its pods is Ready" }
        let oldest = Self.oldest(kind)
        guard installation.isOlder(than: oldest) else { return nil }
        return "versions before \(oldest[0]).\(oldest[1]) act differently"
    }

    /// Pods give more information than their Deployment.
    private func installation(of kind: OperatorResource.Kind) -> Installation? {
        func image(_ pod: YAMLNode?) -> YAMLNode? {
            let images = (pod?["spec"]?["containers"]?.elements ?? []).compactMap { $0["image"] }
            return images.first { Self.nameAndTag($0).first == kind.imageName[...] }
        }
        let pods = manifests.sources.filter { $0.kind == "Pod" && image($0.node) != nil }
        let ready = pods.filter { source in
            manifests.objects.pods.contains { ($0.namespace, $0.name) == (source.namespace, source.name) && $0.ready }
        }
        if let pod = ready.first ?? pods.first, let image = image(pod.node) {
            // Of several replicas, any may hold the lease.
            let worker = ready.count == 1 ? pod.node["spec"]?["nodeName"]?.text : nil
            return Installation(image: image, version: Self.version(image), isRunning: !ready.isEmpty, worker: worker)
        }
        for source in manifests.sources where source.kind == "Deployment" {
            guard let image = image(source.node["spec"]?["template"]) else { continue }
            let isRunning = source.node["spec"]?["replicas"]?.text != "0"
            return Installation(image: image, version: Self.version(image), isRunning: isRunning)
        }
        return nil
    }

    private static func nameAndTag(_ image: YAMLNode) -> [Substring] {
        let path = (image.text ?? "").prefix { $0 != "@" }
        return path.split(separator: "/").last?.split(separator: ":") ?? []
    }

    private static func version(_ image: YAMLNode) -> [Int]? {
        let tag = nameAndTag(image).dropFirst().first ?? ""
        let numbers = tag.drop { $0 == "v" }.split(separator: ".").prefix(2).compactMap { Int($0) }
        return numbers.count == 2 ? numbers : nil
    }
}
