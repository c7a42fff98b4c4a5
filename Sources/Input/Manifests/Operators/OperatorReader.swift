package import InputFields
import Kubernetes
import RedisCluster
import SavedText
package import SystemModel

/// Finds the operator that owns the servers' workloads, and decides which of its actions are simulated.
package struct OperatorReader {
    package private(set) var resource: ManagedResource?
    /// Nil if there is no operator, or if it does not run.
    package private(set) var clusterOperator: ClusterOperator?
    /// The operator resets and flushes the servers if all but one look failed.
    package private(set) var flushesServers = false
    package private(set) var notes = Notes()

    private let manifests: ManifestSet
    private let deployment: KubernetesDeployment

    package init(_ deployment: KubernetesDeployment, _ manifests: ManifestSet, _ engine: Engine) {
        self.deployment = deployment
        self.manifests = manifests
        let owners = deployment.roster.sets.lazy.flatMap { set in
            manifests.source("StatefulSet", set.namespace, set.name)?.node["metadata"]?["ownerReferences"]?.elements
                ?? []
        }
        guard let owner = owners.first(where: { OperatorResource.Kind(groupOf: $0) != nil }),
            let kind = OperatorResource.Kind(groupOf: owner)
        else { return }
        let sets = deployment.roster.sets
        let resourceManifest = manifests.operatorResources.first { sets.compactMap(workload).contains(where: $0.owns) }
        let installation = OperatorInstallation(
            kind, of: resourceManifest?.node ?? owner, among: manifests.sources.map(\.node))
        resource = ManagedResource(
            name: sets[0].template.labels[ManagedResource.clusterLabel] ?? owner["name"]?.text ?? "",
            release: installation.release, hasDerivedPods: resourceManifest?.hasDerivedPods ?? false)
        if let tag = installation.release.tag, !installation.release.isKnown {
            report(
                "the version \"\(tag)\" of \(kind.operatorName) is not known",
                "it is simulated like \(installation.release.simulatedTag), and some verdicts are undecided",
                at: installation.location ?? owner.location, instead: "see rehearse man models for the known versions")
        }
        if let reason = Self.reasonNotToSimulate(resourceManifest, installation) {
            report(
                "\(kind.operatorName) is not simulated", reason, at: installation.location ?? owner.location,
                instead: "expect results for the servers alone, without the operator")
            return
        }
        if installation.release.has(.flushesServers), deployment.announced.contains(.podAddress) { reportFlushing() }
        let settings = settings(kind, installation, engine)
        clusterOperator = settings
        let subject = kind.operatorName
        let unsimulatedActions = Self.unsimulatedActions(settings)
        report(
            "\(subject) is only partly simulated", "the forecast leaves out \(unsimulatedActions)", at: owner.location,
            instead: "see rehearse man models for the actions that are simulated")
        let hasOwnVolume: Bool = sets.allSatisfy { $0.volumeClaimTemplates.contains { $0.name == "node-conf" } }
        let isOldImage: Bool = engine.version.major < 7
        if kind == .redisCluster,
            deployment.files.contains(where: { $0.identity < .volume }) || (isOldImage && !hasOwnVolume)
        {
            notes.doubt(
                "operator/nodes.conf",
                "without storage.nodeConfVolume, the image decides whether nodes.conf is lost, and the operator's "
                    + "repair of that is not modelled", of: sets[0].reference, at: owner.location, affecting: .restarts)
        }
        guard settings.worker == nil else { return }
        notes.assume("operator", "the manifests don't show its worker, so each run puts it on a random one")
    }

    private mutating func reportFlushing() {
        flushesServers = true
        notes.findings.append(
            Finding(
                .flushingOperator, .problem, deployment.roster.sets[0].reference,
                "a restart of all pods can lose every key: before 0.22, redis-operator sends CLUSTER RESET and "
                    + "FLUSHALL if all servers but one look failed", advice: "upgrade the operator"))
    }

    private mutating func report(_ what: String, _ why: String, at location: InputLocation, instead: String) {
        notes.warn(at: location, what, why, instead: instead)
        notes.findings.append(
            Finding(.operatorRemark, .note, deployment.roster.sets[0].reference, "\(what): \(why)", advice: instead))
    }

    private func workload(_ set: StatefulSet) -> YAMLNode? {
        manifests.source("StatefulSet", set.namespace, set.name)?.node
    }

    private func settings(
        _ kind: OperatorResource.Kind, _ installation: OperatorInstallation, _ engine: Engine
    ) -> ClusterOperator {
        let release = installation.release
        var settings = ClusterOperator(release, repairsAddresses: false, takesOver: false, worker: installation.worker)
        let sets = deployment.roster.sets
        switch kind {
        case .redisCluster:
            // The operator finds a server's pod by the host name in CLUSTER NODES (redis.go, getHostFromClusterNode),
            // and only Redis 7 and later announce one.
            settings.repairsAddresses =
                release.has(.meetsMasters) && engine.version.major >= 7
                && deployment.announced.allSatisfy { $0 == .podAddress }
                && sets.contains { $0.template.labels["role"] == "leader" }
                && sets.compactMap(workload).allSatisfy(RedisClusterStart.announcesHostname)
        case .valkeyCluster:
            settings.repairsAddresses = release.has(.healsAddresses)
            // The operator sends no TAKEOVER if the servers have persistent volumes (promoteOrphanedReplicas).
            settings.takesOver =
                release.has(.takeover)
                && sets.allSatisfy {
                    $0.volumeClaimTemplates.isEmpty && $0.template.spec.claimNames.isEmpty
                }
        }
        return settings
    }

    /// The operator's actions that are not simulated.
    private static func unsimulatedActions(_ settings: ClusterOperator) -> String {
        switch settings.kind {
        case .valkeyOperator: "scaling, and moving slots to an empty server after a shard has lost all its pods"
        case .redisOperator where settings.repairsAddresses:
            "scaling, rebalancing, and its handling of servers that have lost nodes.conf"
        case .redisOperator:
            "scaling, rebalancing, and its repairs, which need its version 0.22 and Redis 7 servers that announce "
                + "their host name and their pod's address"
        }
    }

    private static func reasonNotToSimulate(
        _ resource: OperatorResource?, _ installation: OperatorInstallation
    ) -> String? {
        // internal/controller/common/skip_reconcile.go.
        if let value = resource?.annotation("rediscluster.opstreelabs.in/skip-reconcile"),
            value == "true" || installation.release.has(.pausedByAnyValue)
        {
            return "the annotation skip-reconcile has paused it"
        }
        return installation.isRunning ? nil : "none of its pods is Ready"
    }
}
