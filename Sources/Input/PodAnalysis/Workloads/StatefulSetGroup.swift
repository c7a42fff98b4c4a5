import Kubernetes
import Manifests
import SavedText
import YAML

/// Finds the StatefulSets that run one Redis Cluster together, as operators create them: one for the masters and one
/// for the replicas, or one for each shard.
struct StatefulSetGroup {
    let manifests: ManifestSet

    /// The pod count of the smallest cluster that has a replica for each master.
    private static let wholeCluster = 6

    /// All StatefulSets of this one's cluster, masters first, with the evidence; nil if there are no others.
    func members(of set: StatefulSet, among others: [StatefulSet]) -> (sets: [StatefulSet], tie: String)? {
        guard suggestsClusterMode(set) else { return nil }
        let numbers = numbering([set] + others.filter { $0.name != set.name })
        var ties = others.compactMap { other in tie(set, other, except: numbers).map { (set: other, tie: $0) } }
        if ties.isEmpty { ties = others.compactMap { other in application(set, other).map { (set: other, tie: $0) } } }
        guard let first = ties.first else { return nil }
        let sets = ([set] + ties.map(\.set)).sorted { one, other in
            let isLater = [one, other].map { SetRole.roleHint(by: $0)?.role == .replica }
            return isLater[0] == isLater[1] ? one.precedes(other) : isLater[1]
        }
        return (sets, first.tie)
    }

    /// The reason why two StatefulSets belong to one cluster; nil if they don't.
    private func tie(_ one: StatefulSet, _ other: StatefulSet, except numbers: [String]) -> String? {
        guard one.namespace == other.namespace, one.name != other.name, suggestsClusterMode(other) else { return nil }
        let isOfServers = one.isOneServer && other.isOneServer
        let owners = [one, other].map(owner)
        if let owner = owners[0] ?? owners[1] {
            if owners[0] == owners[1] { return "\(owner) owns them" }
            // valkey-operator also has an object for each server, which owns the server's StatefulSet.
            let kinds = owners.map { $0?.split(separator: "/").first }
            guard isOfServers, kinds[0] == kinds[1] else { return nil }
        }
        for label in one.template.labels.entries where isClusterLabel(label.key) && !numbers.contains(label.key) {
            guard let value = other.template.labels[label.key] else { continue }
            return value == label.value ? "they have \(label.key): \(value)" : nil
        }
        if isOfServers { return !one.plainStem.isEmpty && one.plainStem == other.plainStem ? Self.alike : nil }
        // Two clusters may be called redis-1 and redis-2.
        let mayBeAlone = [one, other].contains {
            $0.replicas >= StatefulSetGroup.wholeCluster && SetRole.roleHint(by: $0) == nil
        }
        return !mayBeAlone && !one.stem.isEmpty && one.stem == other.stem ? Self.alike : nil
    }

    private static let alike = "their names are similar"

    /// A single server is not a cluster, so as a last resort its pods' application label links it to other servers.
    private func application(_ one: StatefulSet, _ other: StatefulSet) -> String? {
        guard one.isOneServer, other.isOneServer, one.namespace == other.namespace, one.name != other.name,
            owner(one) == nil, owner(other) == nil, suggestsClusterMode(other)
        else { return nil }
        let key = ["app", "app.kubernetes.io/name", "k8s-app"].first { one.template.labels[$0] != nil }
        guard let key, let value = one.template.labels[key], other.template.labels[key] == value else { return nil }
        return "they have \(key): \(value)"
    }

    /// Labels that only number the servers: each has its own value, although the label's name mentions a cluster.
    private func numbering(_ sets: [StatefulSet]) -> [String] {
        let servers = sets.filter(\.isOneServer)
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
        let mounted = set.template.spec.volumes.flatMap { volume -> [String] in
            guard case .configMap(let name) = volume.source else { return [] }
            let map = manifests.objects.configMaps.first { $0.name == name && $0.namespace == set.namespace }
            return map?.data.entries.map(\.value) ?? []
        }
        if let said = Self.enablesCluster(mounted) { return said }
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
        let said = lines.map { $0.split(whereSeparator: \.isWhitespace) }.last { $0.first == name[...] }
        return said.map { $0.dropFirst().first == "yes" }
    }

    private func mentionsCluster(_ node: YAMLNode) -> Bool {
        if let text = node.text {
            // The names of Services end with svc.cluster.local.
            return text == "16379" || text.hasSuffix("Cluster")
                || text.contains("cluster") && !text.contains("cluster.local")
        }
        return (node.entries?.map(\.value) ?? node.elements ?? []).contains(where: mentionsCluster)
    }
}
