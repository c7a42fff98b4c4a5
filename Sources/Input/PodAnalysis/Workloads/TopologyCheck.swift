import ContainerScripts
import InputFields
import Kubernetes
import Manifests
import ModelSources
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// Distinguishes workloads that run a Redis Cluster from those that run standalone, replicated or Sentinel servers.
extension RedisSetFinder {
    private static let remedy = "write cluster-enabled yes, or pass the servers' redis.conf on the command line"

    /// The error for workloads that are not in cluster mode. It names the topology that they seem to have.
    ///
    /// - Parameter workloads: the manifests of at least one StatefulSet or Deployment.
    func refusal(of workloads: [ManifestSet.Source], at location: InputLocation? = nil) -> Diagnostic {
        var topology = OtherTopology(suggestedBy: workloads.flatMap(texts(of:)))
        // Sentinels may be a workload of their own.
        let neighbours = manifests.sources.filter {
            ["StatefulSet", "Deployment"].contains($0.kind) && $0.namespace == workloads[0].namespace
        }
        if topology == .replication { topology = OtherTopology(suggestedBy: neighbours.flatMap(texts(of:))) }
        let serverCount = workloads.reduce(0) { $0 + ($1.node["spec"]?["replicas"]?.kubectlInteger ?? 1) }
        let subject = workloads.prefix(4).map { "\($0.node["kind"]?.text ?? $0.kind) \($0.name)" }
        return topology.refusal(
            of: subject.joined(separator: ", "), servers: serverCount, at: location ?? workloads[0].node.location,
            remedy: Self.remedy)
    }

    func source(of set: StatefulSet) -> ManifestSet.Source? { manifests.source("StatefulSet", set.namespace, set.name) }

    /// The commands, images and variables of a workload's containers, and the files of the ConfigMaps that it mounts.
    func texts(of workload: ManifestSet.Source) -> [String] {
        let spec = workload.node["spec"]?["template"]?["spec"]
        let containers = (spec?["containers"]?.elements ?? []) + (spec?["initContainers"]?.elements ?? [])
        var texts: [String] = []
        for container in containers {
            let words = (container["command"]?.elements ?? []) + (container["args"]?.elements ?? [])
            texts += [words.compactMap(\.text).joined(separator: " "), container["image"]?.text ?? ""]
            if container["name"]?.text == "sentinel" { texts.append("--sentinel") }
            for variable in container["env"]?.elements ?? [] {
                texts.append("\(variable["name"]?.text ?? "") \(variable["value"]?.text ?? "")")
            }
        }
        for map in (spec?["volumes"]?.elements ?? []).flatMap(MountedMap.all) {
            texts += configMap(map.name, workload.namespace)?.data.entries.map(\.value) ?? []
        }
        return texts
    }

    /// Whether the manifests show that a StatefulSet's servers don't run in cluster mode.
    ///
    /// - Parameter count: the number of pods that could form a cluster with its pods.
    func isOutsideCluster(_ set: StatefulSet, among count: Int) -> Bool {
        trialReading(of: set, among: count)?.conf.conf.clusterEnabled == false
    }

    /// Reads the configuration of a StatefulSet that is not the subject, and discards its errors.
    func trialReading(of set: StatefulSet, among count: Int) -> PodConfigurationReader? {
        guard let container = Self.container(of: set) else { return nil }
        let silentFinder = RedisSetFinder(manifests: manifests, directory: directory, log: DiagnosticLog())
        let engine = ContainerServer(of: container, in: manifests).engine.engine
        var reader = PodConfigurationReader(silentFinder, set, container, engine, ofAll: count)
        reader.read([])
        return reader
    }
}

extension PodConfigurationReader {
    /// Logs an error for servers that are not in cluster mode. If the input leaves that open, it enables cluster mode
    /// in `conf` and marks the configuration as unread. Call it after all sources have been applied.
    mutating func resolveClusterMode(isConfigKnown: Bool) {
        guard !conf.conf.clusterEnabled else { return rejectReplicaOf() }
        guard let source = finder.source(of: set) else { return }
        let clusterEnabledSetting = conf.given.first { $0.name == "cluster-enabled" }
        let texts = finder.texts(of: source)
        let isSuggested = StatefulSetGroup(manifests: finder.manifests).suggestsClusterMode(set)
        if isConfigKnown || clusterEnabledSetting != nil || isOutsideCluster(texts, isSuggested: isSuggested) {
            return finder.log.add(finder.refusal(of: [source], at: clusterEnabledSetting?.location))
        }
        assume("cluster-enabled is yes, set by the image")
        conf.enableCluster()
        conf.markUnread("the manifests don't show cluster-enabled yes")
        guard !isSuggested else { return }
        notes.warn(
            at: location, "the files don't show that these servers are a Redis Cluster",
            "they are assumed to be one; standalone servers have no failover",
            instead: "add the redis.conf that sets cluster-enabled yes")
    }

    /// Decides from indirect evidence, for a configuration that does not show cluster-enabled.
    ///
    /// - Parameter isSuggested: a name, a label or a port mentions a cluster.
    private func isOutsideCluster(_ texts: [String], isSuggested: Bool) -> Bool {
        if finder.directory.listing != nil || OtherTopology.enableCluster(texts) { return false }
        if bitnami?.mayEnableCluster == true { return false }
        if conf.origin.isKnown || OtherTopology(suggestedBy: texts) != .standalone { return true }
        let hasCreationCommand = ClusterCreation.find(in: finder.directory.manifests) != nil
        guard !isSuggested, !hasCreationCommand, finder.directory.environment?["spec"]?["cluster"] == nil else {
            return false
        }
        // redis-cli needs at least three servers to create a cluster. Six or more pods without any configuration are
        // more likely a shortened manifest of a cluster, whose configuration is then unknown.
        return count < 3 || (count < 6 && runsPlainImage)
    }

    /// The container runs the default command of a public image, which starts a standalone server.
    private var runsPlainImage: Bool {
        let path = container.image.prefix { $0 != "@" }.split(separator: "/").filter { $0 != "docker.io" }
        let name = path.joined(separator: "/").prefix { $0 != ":" }
        let isOfficial = ["redis", "library/redis", "valkey/valkey"].contains(name)
        let isBitnami = name.hasPrefix("bitnami") && (name.hasSuffix("/redis") || name.hasSuffix("/valkey"))
        let mayHaveSettings = !finder.variables(of: container, set.namespace).isComplete || container.mounts.count > 1
        return container.words.isEmpty && (isOfficial || (isBitnami && !mayHaveSettings))
    }

    /// `replicaof` is not allowed in a cluster, which assigns masters itself.
    private func rejectReplicaOf() {
        guard let directive = conf.others.last(where: { ["replicaof", "slaveof"].contains($0.name) }),
            directive.arguments.joined(separator: " ").lowercased() != "no one"
        else { return }
        finder.log.error(
            at: directive.location, directive.name, "with cluster-enabled yes redis-server would not start",
            instead: "delete the line: CLUSTER REPLICATE sets a server's master")
    }
}
