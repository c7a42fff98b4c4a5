import Kubernetes
import Manifests
import SavedText

/// Finds the StatefulSets that run one Redis Cluster together, as operators create them: one for the masters and one
/// for the replicas, or one for each shard.
struct StatefulSetGroup {
    let manifests: ManifestSet

    /// The pod count of the smallest cluster that has a replica for each master.
    private static let smallestReplicatedCluster = 6

    /// All StatefulSets of this one's cluster, masters first; nil if there are no others. `tie` is the reason to group
    /// them, worded for a message.
    func members(of set: StatefulSet, among others: [StatefulSet]) -> (sets: [StatefulSet], tie: String)? {
        guard suggestsClusterMode(set) else { return nil }
        let ignoredLabels = numberingLabels([set] + others.filter { $0.name != set.name })
        var related = others.compactMap { other in
            reasonToGroup(set, other, except: ignoredLabels).map { (set: other, tie: $0) }
        }
        if related.isEmpty {
            related = others.compactMap { other in sharedAppLabel(set, other).map { (set: other, tie: $0) } }
        }
        guard let first = related.first else { return nil }
        let sets = ([set] + related.map(\.set)).sorted { one, other in
            let oneHasReplicaRole = SetRole.roleHint(by: one)?.role == .replica
            let otherHasReplicaRole = SetRole.roleHint(by: other)?.role == .replica
            if oneHasReplicaRole != otherHasReplicaRole { return otherHasReplicaRole }
            return one.precedes(other)
        }
        return (sets, first.tie)
    }

    /// The reason why two StatefulSets belong to one cluster; nil if they don't. Their owners decide, else a label that
    /// names the cluster, else their names.
    private func reasonToGroup(_ one: StatefulSet, _ other: StatefulSet, except ignoredLabels: [String]) -> String? {
        guard one.namespace == other.namespace, one.name != other.name, suggestsClusterMode(other) else { return nil }
        let areSingleServers = one.isOneServer && other.isOneServer
        let owners = [one, other].map(owner)
        if let owner = owners[0] ?? owners[1] {
            if owners[0] == owners[1] { return "\(owner) owns them" }
            // valkey-operator also has an object for each server, which owns the server's StatefulSet.
            let kinds = owners.map { $0?.split(separator: "/").first }
            guard areSingleServers, kinds[0] == kinds[1] else { return nil }
        }
        for label in one.template.labels.entries where isClusterLabel(label.key) && !ignoredLabels.contains(label.key) {
            guard let value = other.template.labels[label.key] else { continue }
            return value == label.value ? "they have \(label.key): \(value)" : nil
        }
        if areSingleServers {
            let haveSameStem = !one.singleServerStem.isEmpty && one.singleServerStem == other.singleServerStem
            return haveSameStem ? Self.similarNames : nil
        }
        // Two clusters may be called redis-1 and redis-2.
        let mayBeWholeCluster = [one, other].contains {
            $0.replicas >= StatefulSetGroup.smallestReplicatedCluster && SetRole.roleHint(by: $0) == nil
        }
        return !mayBeWholeCluster && !one.stem.isEmpty && one.stem == other.stem ? Self.similarNames : nil
    }

    private static let similarNames = "their names are similar"

    /// A single server is not a cluster, so as a last resort its pods' application label links it to other servers.
    private func sharedAppLabel(_ one: StatefulSet, _ other: StatefulSet) -> String? {
        guard one.isOneServer, other.isOneServer, one.namespace == other.namespace, one.name != other.name,
            owner(one) == nil, owner(other) == nil, suggestsClusterMode(other)
        else { return nil }
        let key = ["app", "app.kubernetes.io/name", "k8s-app"].first { one.template.labels[$0] != nil }
        guard let key, let value = one.template.labels[key], other.template.labels[key] == value else { return nil }
        return "they have \(key): \(value)"
    }

    /// Labels that only number the servers or the shards: each has its own value, although the label's name mentions a
    /// cluster. Fewer than three pods are not a cluster of their own.
    private func numberingLabels(_ sets: [StatefulSet]) -> [String] {
        let servers = sets.filter { $0.isOneServer || ($0.replicas == 2 && SetRole.roleHint(by: $0) == nil) }
        guard servers.count > 1 else { return [] }
        let keys = Set(servers.flatMap { $0.template.labels.entries.map(\.key) }).filter(isClusterLabel)
        return keys.filter { key in
            let values = servers.compactMap { $0.template.labels[key] }
            return values.count > 1 && Set(values).count == values.count
        }
    }

    /// Labels that name the cluster or the release that a pod belongs to.
    private func isClusterLabel(_ key: String) -> Bool {
        key == "app.kubernetes.io/instance" || key.split(separator: "/").last?.contains("cluster") ?? false
    }

    /// The operator's object that controls the StatefulSet: `RedisCluster/NAME`.
    private func owner(_ set: StatefulSet) -> String? {
        let owners = source(set)?["metadata"]?["ownerReferences"]?.elements ?? []
        guard let owner = owners.first(where: { $0["controller"]?.text == "true" }) else { return nil }
        return [owner["kind"]?.text, owner["name"]?.text].compactMap(\.self).joined(separator: "/")
    }

    private func source(_ set: StatefulSet) -> YAMLNode? {
        manifests.source("StatefulSet", set.namespace, set.name)?.node
    }

    /// Whether the mounted configuration enables cluster mode or, if it doesn't set it, whether any name mentions a
    /// cluster. Similar names are not enough, since standalone and Sentinel servers have them too.
    func suggestsClusterMode(_ set: StatefulSet) -> Bool {
        let mountedTexts = set.template.spec.volumes.flatMap { volume -> [String] in
            guard case .configMap(let name) = volume.source else { return [] }
            let map = manifests.objects.configMaps.first { $0.name == name && $0.namespace == set.namespace }
            return map?.data.entries.map(\.value) ?? []
        }
        if let setting = Self.enablesCluster(mountedTexts) { return setting }
        let metadata = source(set)?["metadata"]
        let template = source(set)?["spec"]?["template"]
        return [
            metadata?["name"], metadata?["ownerReferences"], template?["metadata"]?["labels"],
            template?["spec"]?["containers"],
        ].contains { $0.map(mentionsCluster) ?? false }
    }

    /// The value of the last cluster-enabled line; nil if there is none.
    static func enablesCluster(_ texts: [String]) -> Bool? {
        // A chart's default configuration has thousands of lines, so only those with the word are split.
        let name = "cluster-enabled"
        let lines = texts.filter { TextBytes.has(name, in: $0) }.flatMap(TextBytes.lines)
            .filter { TextBytes.has(name, in: String($0)) }.flatMap { $0.split(whereSeparator: \.isNewline) }
        let setting = lines.map { $0.split(whereSeparator: \.isWhitespace) }.last { $0.first == name[...] }
        return setting.map { $0.dropFirst().first == "yes" }
    }

    private func mentionsCluster(_ node: YAMLNode) -> Bool {
        if let text = node.text {
            // 16379 is the default bus port. The DNS suffix cluster.local refers to Kubernetes, not to Redis.
            return text == "16379" || text.hasSuffix("Cluster")
                || (text.contains("cluster") && !text.contains("cluster.local"))
        }
        return (node.entries?.map(\.value) ?? node.elements ?? []).contains(where: mentionsCluster)
    }
}
