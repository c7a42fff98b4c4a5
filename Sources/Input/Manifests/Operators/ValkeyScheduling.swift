import SavedText
import SystemModel

/// Turns `spec.scheduling` of a ValkeyCluster into the scheduling rules of its pods. Comments name the Go functions
/// that each part mirrors, in valkey-operator's internal/controller/scheduling.go.
struct ValkeyScheduling {
    private enum Mode: String, CaseIterable {
        case disabled = "Disabled"
        case preferred = "Preferred"
        case required = "Required"
    }

    /// The pods that a rule spreads.
    private enum Group: String, CaseIterable { case shard, primaries, pods }

    private struct Spread {
        var topologyKey: String
        var group: Group
        var isRequired: Bool
        var field: YAMLNode

        /// Only a shard's spread over workers is an anti-affinity; all others are topology spread constraints.
        var isAntiAffinity: Bool { group == .shard && topologyKey == ValkeyScheduling.hostname }

        var whenUnsatisfiable: String { isRequired ? "DoNotSchedule" : "ScheduleAnyway" }
    }

    private static let hostname: String = "kubernetes.io/hostname"
    private static let zone: String = "topology.kubernetes.io/zone"

    private let cluster: String
    /// The fields that go into each pod unchanged.
    private let copiedFields: [(key: String, value: YAMLDraft)]
    private var spreads: [Spread] = []
    private var pinnedZones: [YAMLNode] = []

    init(_ spec: ManifestFields, of resource: OperatorResource) {
        cluster = resource.name
        let hasSchedulingSection = resource.release.has(.schedulingSection)
        let fields = hasSchedulingSection ? spec.child("scheduling") : spec
        let key = "topologySpreadConstraints"
        var constraints = YAMLDraft.copied(hasSchedulingSection ? fields?.value(key) : nil)
        if resource.release.has(.spreadsByShard) {
            constraints = .list(YAMLDraft.copies(spec.elements(key).map { Self.withinShard($0, of: resource.name) }))
        }
        copiedFields =
            ["affinity", "nodeSelector", "tolerations"].map { (key: $0, value: .copied(fields?.value($0))) }
            + [(key: key, value: constraints)]
        guard let fields, hasSchedulingSection else { return }
        let node = fields.child("node")
        let zone = fields.child("zone")
        spreads = Self.spreads(node?.child("spread"), Self.hostname) + Self.spreads(zone?.child("spread"), Self.zone)
        if let pinning = zone?.child("pinning") {
            pinning.require("zones", example: "[ZONE, ZONE]")
            pinnedZones = pinning.elements("zones")
            pinning.finishResource()
        }
        fields.warnOfPriorityClass()
        for part in [node, zone, fields] { part?.finishResource() }
        refuseConflicts(fields)
    }

    /// buildShardTopologySpreadConstraints: a constraint counts only the pods of one shard.
    private static func withinShard(_ constraint: YAMLNode, of cluster: String) -> YAMLNode {
        let path = ["labelSelector", "matchLabels"]
        let scoped = constraint.setting(
            path + [ManagedResource.clusterLabel], to: YAMLDraft.text(cluster).node(at: constraint.location))
        let shard = ManagedResource.shardLabel
        let namesShard = constraint.mentions(shard) || constraint.value(at: path + [shard]) != nil
        return namesShard ? scoped : scoped.appending([.text(shard)], to: ["matchLabelKeys"])
    }

    /// effectiveNodeSpread, effectiveZoneSpread.
    private static func spreads(_ fields: ManifestFields?, _ topologyKey: String) -> [Spread] {
        defer { fields?.finishResource() }
        return Group.allCases.compactMap { group in
            guard let rule = fields?.child(group.rawValue) else { return nil }
            defer { rule.finishResource() }
            guard let mode = rule.value("mode", Mode.self), mode != .disabled else { return nil }
            return Spread(topologyKey: topologyKey, group: group, isRequired: mode == .required, field: rule.node)
        }
    }

    /// The validation rules of ValkeyClusterSpec (api/v1alpha1/valkeycluster_types.go).
    private func refuseConflicts(_ fields: ManifestFields) {
        var usedPairs = (fields.node["topologySpreadConstraints"]?.elements ?? []).map {
            [$0["topologyKey"]?.text, $0["whenUnsatisfiable"]?.text]
        }
        for spread in spreads where !spread.isAntiAffinity {
            if usedPairs.contains([spread.topologyKey, spread.whenUnsatisfiable]) {
                fields.notes.log.error(
                    at: spread.field.location,
                    "a second spread over \(spread.topologyKey) (\(spread.whenUnsatisfiable))",
                    "the API server rejects two constraints with the same topologyKey and whenUnsatisfiable",
                    instead: "set one of the two to another mode, or delete it")
            }
            usedPairs.append([spread.topologyKey, spread.whenUnsatisfiable])
        }
        let hasZoneRule =
            spreads.contains { $0.topologyKey == Self.zone } || fields.node["nodeSelector"]?[Self.zone] != nil
        guard let pinned = pinnedZones.first, hasZoneRule else { return }
        fields.notes.log.error(
            at: pinned.location, "zone.pinning with zone.spread or a nodeSelector for zones",
            "the API server rejects it, because pinning already gives each pod its zone",
            instead: "delete one of the two")
    }

    /// A pod's spec with its scheduling rules (valkeycluster_controller.go, buildClusterValkeyNode).
    func podSpec(_ otherFields: [(key: String, value: YAMLDraft)], shard: Int, node: Int, at location: InputLocation)
        -> YAMLNode
    {
        var spec = YAMLDraft.mapping(otherFields + copiedFields).node(at: location)
        // The operator treats node index 0 of each shard as its primary.
        for spread in spreads where spread.group != .primaries || node == 0 {
            let (rule, path) = rule(spread, shard: shard)
            spec = spec.appending([rule.placed(at: spread.field)], to: path)
        }
        guard !pinnedZones.isEmpty else { return spec }
        // zoneForPod, withZonePin.
        return spec.setting(["nodeSelector", Self.zone], to: pinnedZones[(shard + node) % pinnedZones.count])
    }

    /// A scheduling rule, and the path of its list in the pod spec.
    /// Mirrors withNodeShardAntiAffinity, nodeSpreadTSCs, zoneSpreadTSCs.
    private func rule(_ spread: Spread, shard: Int) -> (rule: YAMLDraft, path: [String]) {
        var labels: [(key: String, value: YAMLDraft)] = [(ManagedResource.clusterLabel, .text(cluster))]
        if spread.group == .shard { labels.append((ManagedResource.shardLabel, .number(shard))) }
        if spread.group == .primaries { labels.append((ManagedResource.nodeLabel, "0")) }
        let term: [(key: String, value: YAMLDraft)] = [
            ("topologyKey", .text(spread.topologyKey)), ("labelSelector", ["matchLabels": .mapping(labels)]),
        ]
        guard spread.isAntiAffinity else {
            let strength: [(key: String, value: YAMLDraft)] = [
                ("maxSkew", "1"), ("whenUnsatisfiable", .text(spread.whenUnsatisfiable)),
            ]
            return (.mapping(term + strength), ["topologySpreadConstraints"])
        }
        let path = ["affinity", "podAntiAffinity"]
        if spread.isRequired { return (.mapping(term), path + ["requiredDuringSchedulingIgnoredDuringExecution"]) }
        let weighted: YAMLDraft = ["weight": "100", "podAffinityTerm": .mapping(term)]
        return (weighted, path + ["preferredDuringSchedulingIgnoredDuringExecution"])
    }
}
