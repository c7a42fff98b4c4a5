import SavedText
import SystemModel

/// The keys through which a chart or an operator lets a user change its objects.
struct KeyTable: Sendable {
    /// A kind of change.
    enum Setting: CaseIterable {
        case hook, startHook, readiness, affinity, spread, resources, replicas, claims, directives, budget, objects
    }

    /// The value of a key.
    enum Source: Sendable {
        case literal(Fragment)
        /// The whole field as it is after the change. Helm replaces a chart's presets with it.
        case whole
        /// Only the changed part of the field, for a merge patch.
        case difference
        /// The resource's existing list, plus the new items.
        case extendedList
        /// The command of the lifecycle hook with this name.
        case hookCommand(String)
        case podCount
        case replicasPerMaster
        /// The lines of redis.conf that the user has in this key, which the rendering shows between two markers.
        case configurationLines(after: String, until: String?, isMarkerOptional: Bool)
        /// The value, if this is the only directive that changes and nothing else sets it.
        case directive(String)
        /// A mapping of directives, except those that the operator fixes.
        case directiveMap(except: [String])
    }

    struct Key: Sendable {
        let path: [String]
        let source: Source
        /// The suffix of the name of the workload that the key belongs to; nil for the first workload.
        let suffix: String?

        init(_ path: String, _ source: Source = .whole, of suffix: String? = nil) {
            (self.path, self.source, self.suffix) = (path.split(separator: ".").map(String.init), source, suffix)
        }
    }

    /// For each setting, the ways to apply it, best first. Each way sets one or more keys.
    let ways: [Setting: [[Key]]]

    private static let on = Source.literal(.plain("true"))

    // MARK: Charts

    /// Charts are recognized by their objects, because anyone may name a chart redis or redis-cluster.
    static func of(chartRendering workload: YAMLNode) -> KeyTable? {
        let pod = workload.value(at: ObjectEditor.podPath)
        let variables = (pod?["containers"]?.elements ?? []).flatMap { $0["env"]?.elements ?? [] }.map {
            $0["name"]?.text
        }
        if variables.contains("REDIS_NODES") { return bitnami("redis") }
        if variables.contains("VALKEY_NODES") { return bitnami("valkey") }
        let preparesRedis = (pod?["initContainers"]?.elements ?? []).contains { $0["name"]?.text == "redis-init" }
        let chart = workload["metadata"]?["labels"]?["helm.sh/chart"]?.text ?? ""
        return preparesRedis && chart.hasPrefix("redis-0.") ? cloudPirates : nil
    }

    /// Tested with redis-cluster 13.0.5 and valkey-cluster 3.0.25.
    private static func bitnami(_ product: String) -> KeyTable {
        let lines = Source.configurationLines(
            after: "# ignore-warnings ARM64-COW-BUG", until: nil, isMarkerOptional: false)
        return KeyTable(ways: [
            .hook: [[Key("\(product).lifecycleHooks")]], .startHook: [[Key("\(product).lifecycleHooks")]],
            .affinity: [[Key("\(product).affinity")]],
            .readiness: [[Key("\(product).customReadinessProbe")]],
            .spread: [[Key("\(product).topologySpreadConstraints")]], .resources: [[Key("\(product).resources")]],
            .replicas: [[Key("cluster.nodes", .podCount), Key("cluster.replicas", .replicasPerMaster)]],
            .claims: [[Key("persistence.enabled", on)]], .directives: [[Key("\(product).configmap", lines)]],
            .budget: [
                [Key("pdb.create", on), Key("pdb.maxUnavailable", .literal(1)), Key("pdb.minAvailable", .literal(""))]
            ],
            .objects: [[Key("extraDeploy")]],
        ])
    }

    /// Tested with redis 0.34.18. The chart has no key for the readiness probe's command.
    private static let cloudPirates = KeyTable(ways: [
        .hook: [customScript("preStop")], .startHook: [customScript("postStart")],
        .affinity: [[Key("affinity")]], .spread: [[Key("topologySpreadConstraints")]], .resources: [[Key("resources")]],
        .replicas: [[Key("replicaCount", .podCount), Key("clusterReplicaCount", .replicasPerMaster)]],
        .claims: [[Key("persistence.enabled", on)]],
        .directives: [
            [Key("cluster.config.nodeTimeout", .directive("cluster-node-timeout"))],
            [
                Key(
                    "extraConfig",
                    .configurationLines(after: "cat >> /tmp/redis.conf << 'EOF'", until: "EOF", isMarkerOptional: true))
            ],
        ],
        // The chart's default minAvailable: 1 would be rendered too, which Kubernetes rejects.
        .budget: [
            [Key("pdb.enabled", on), Key("pdb.maxUnavailable", .literal(1)), Key("pdb.minAvailable", .literal(0))]
        ],
        .objects: [[Key("extraObjects")]],
    ])

    private static func customScript(_ hook: String) -> [Key] {
        [Key("customScripts.\(hook).enabled", on), Key("customScripts.\(hook).command", .hookCommand(hook))]
    }

    /// Keys that many charts have. They are used only if Helm shows that they take effect.
    static let conventional = KeyTable(ways: [
        .hook: [[Key("lifecycleHooks")], [Key("lifecycle")]],
        .startHook: [[Key("lifecycleHooks")], [Key("lifecycle")]], .affinity: [[Key("affinity")]],
        .spread: [[Key("topologySpreadConstraints")]], .resources: [[Key("resources")]],
        .readiness: [[Key("customReadinessProbe")], [Key("readinessProbe")]],
        .replicas: [[Key("replicaCount", .podCount)], [Key("replicas", .podCount)]],
        .claims: [[Key("persistence.enabled", on)]],
        .budget: ["pdb.create", "pdb.enabled", "podDisruptionBudget.enabled"].map { key in
            [Key(key, on), Key("\(key.prefix { $0 != "." }).maxUnavailable", .literal(1))]
        },
        .objects: [[Key("extraDeploy")], [Key("extraObjects")]],
    ])

    // MARK: Operators

    /// Paths below `spec`, from the versions that `OperatorResource.Kind` names. Neither has a field for a hook.
    static func of(_ kind: OperatorResource.Kind) -> KeyTable {
        switch kind {
        case .redisCluster:
            func both(_ field: String, _ source: Source) -> [[Key]] {
                [
                    [
                        Key("redisLeader.\(field)", source, of: "-leader"),
                        Key("redisFollower.\(field)", source, of: "-follower"),
                    ]
                ]
            }
            return KeyTable(ways: [
                .affinity: both("affinity", .difference), .spread: both("topologySpreadConstraints", .extendedList),
                .resources: [[Key("kubernetesConfig.resources", .difference)], both("resources", .whole)[0]],
                .readiness: both("readinessProbe", .whole),
                .replicas: [[Key("redisFollower.replicas", of: "-follower")]],
                .directives: [[Key("redisConfig.dynamicConfig", .extendedList)]],
            ])
        case .valkeyCluster:
            return KeyTable(ways: [
                .affinity: [[Key("scheduling.affinity", .difference)]],
                .spread: [[Key("scheduling.topologySpreadConstraints", .extendedList)]],
                .resources: [[Key("resources", .difference)]],
                .directives: [[Key("config", .directiveMap(except: ["cluster-node-timeout"]))]],
            ])
        }
    }
}

extension KeyTable.Setting {
    /// Nil for a new file.
    init?(_ edit: FileChange.Edit) {
        switch edit {
        case .file: return nil
        case .only(_, let edit): self.init(edit)
        case .preStop: self = .hook
        case .postStart: self = .startHook
        case .readiness: self = .readiness
        case .directive: self = .directives
        case .object(let object):
            let kind = object["kind"]?.text
            self = kind == "PodDisruptionBudget" ? .budget : kind == "PersistentVolumeClaim" ? .claims : .objects
        case .workload(let entries), .pod(let entries), .container(let entries):
            self = Self.allCases.first { $0.field?.last == entries.first?.key } ?? .claims
        case .podItem(let key, _): self = key == Self.spread.field?.last ? .spread : .claims
        case .workloadItem, .containerItem, .withoutVolume: self = .claims
        }
    }

    /// The path in a workload, or in the server's container if it has one key.
    var field: [String]? {
        switch self {
        case .hook, .startHook: ["lifecycle"]
        case .resources: ["resources"]
        case .affinity: ObjectEditor.podPath + ["affinity"]
        case .spread: ObjectEditor.podPath + ["topologySpreadConstraints"]
        case .readiness: ["readinessProbe"]
        case .replicas: ["spec", "replicas"]
        case .claims, .directives, .budget, .objects: nil
        }
    }
}
