import Manifests
import ModelFile
import SystemModel

/// The keys through which a chart or an operator lets a user change its objects.
struct KeyTable: Sendable {
    /// A kind of change. `hook` is the preStop hook, `startHook` the postStart hook, `budget` the PodDisruptionBudget,
    /// and `address` the announced address.
    enum Setting: CaseIterable {
        case hook, startHook, readiness, affinity, spread, resources, replicas, claims, directives, budget, objects
        case address, liveness, startup
    }

    /// How the value of a key is computed.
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
        /// The probe, without the operator's default command. That command differs between releases, and the new one
        /// also checks that the server answers.
        case ownProbe
        /// The resource's list of container patches, with the change in that of the server.
        case containerPatches
        /// The affinity of a Job that would otherwise inherit the servers' anti-affinity.
        case jobAffinity
        /// The number of all servers.
        case podCount
        /// The number of servers that are not masters.
        case replicaCount
        case replicasPerMaster
        /// The limit of the PodDisruptionBudget.
        case maxUnavailable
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
            self.path = path.split(separator: ".").map(String.init)
            self.source = source
            self.suffix = suffix
        }
    }

    /// For each setting, the alternative sets of keys that can apply it, best first.
    var alternatives: [Setting: [[Key]]]

    private static let enabled = Source.literal(.plain("true"))

    // MARK: Charts

    static func of(_ chart: KnownChart) -> KeyTable {
        switch chart {
        case .bitnami(let product): bitnami(product)
        case .cloudPirates: cloudPirates
        }
    }

    /// Tested with redis-cluster 13.0.5 and valkey-cluster 3.0.25.
    private static func bitnami(_ product: String) -> KeyTable {
        let lines = Source.configurationLines(
            after: "# ignore-warnings ARM64-COW-BUG", until: nil, isMarkerOptional: false)
        return KeyTable(alternatives: [
            .hook: [[Key("\(product).lifecycleHooks")]], .startHook: [[Key("\(product).lifecycleHooks")]],
            .affinity: [[Key("\(product).affinity")]],
            .readiness: [[Key("\(product).customReadinessProbe")]],
            .liveness: [[Key("\(product).customLivenessProbe")]], .startup: [[Key("\(product).customStartupProbe")]],
            .spread: [[Key("\(product).topologySpreadConstraints")]], .resources: [[Key("\(product).resources")]],
            .replicas: [[Key("cluster.nodes", .podCount), Key("cluster.replicas", .replicasPerMaster)]],
            .claims: [[Key("persistence.enabled", enabled)]], .directives: [[Key("\(product).configmap", lines)]],
            .budget: [
                [
                    Key("pdb.create", enabled), Key("pdb.maxUnavailable", .maxUnavailable),
                    Key("pdb.minAvailable", .literal("")),
                ]
            ],
            .objects: [[Key("extraDeploy")]],
        ])
    }

    /// Tested with redis 0.34.18. The chart has no key for a probe's command.
    private static let cloudPirates = KeyTable(
        alternatives: [
            .hook: [customScript("preStop")], .startHook: [customScript("postStart")],
            .affinity: [[Key("affinity"), Key("clusterInitJob.affinity", .jobAffinity)], [Key("affinity")]],
            .spread: [[Key("topologySpreadConstraints")]], .resources: [[Key("resources")]],
            .replicas: [[Key("replicaCount", .podCount), Key("clusterReplicaCount", .replicasPerMaster)]],
            .claims: [[Key("persistence.enabled", enabled)]],
            .directives: [
                [Key("cluster.config.nodeTimeout", .directive("cluster-node-timeout"))],
                [
                    Key(
                        "extraConfig",
                        .configurationLines(
                            after: "cat >> /tmp/redis.conf << 'EOF'", until: "EOF", isMarkerOptional: true))
                ],
            ],
            // The chart's default minAvailable: 1 would be rendered too, which Kubernetes rejects.
            .budget: [
                [
                    Key("pdb.enabled", enabled), Key("pdb.maxUnavailable", .maxUnavailable),
                    Key("pdb.minAvailable", .literal(0)),
                ]
            ],
            .objects: [[Key("extraObjects")]],
        ])

    private static func customScript(_ hook: String) -> [Key] {
        [Key("customScripts.\(hook).enabled", enabled), Key("customScripts.\(hook).command", .hookCommand(hook))]
    }

    /// Keys that many charts have. They are used only if Helm shows that they take effect.
    static let conventional = KeyTable(alternatives: [
        .hook: [[Key("lifecycleHooks")], [Key("lifecycle")]],
        .startHook: [[Key("lifecycleHooks")], [Key("lifecycle")]], .affinity: [[Key("affinity")]],
        .spread: [[Key("topologySpreadConstraints")]], .resources: [[Key("resources")]],
        .readiness: [[Key("customReadinessProbe")], [Key("readinessProbe")]],
        .liveness: [[Key("customLivenessProbe")], [Key("livenessProbe")]],
        .startup: [[Key("customStartupProbe")], [Key("startupProbe")]],
        .replicas: [[Key("replicaCount", .podCount)], [Key("replicas", .podCount)]],
        .claims: [[Key("persistence.enabled", enabled)]],
        .budget: ["pdb.create", "pdb.enabled", "podDisruptionBudget.enabled"].map { key in
            [Key(key, enabled), Key("\(key.prefix { $0 != "." }).maxUnavailable", .maxUnavailable)]
        },
        .objects: [[Key("extraDeploy")], [Key("extraObjects")]],
    ])

    // MARK: Operators

    /// The paths below `spec` that a release accepts and applies.
    ///
    /// - Parameter hasResource: the input has the resource, so the effect of each key can be checked.
    static func of(_ release: OperatorRelease, hasResource: Bool) -> KeyTable {
        release.kind == .redisOperator ? redisCluster(release) : valkeyCluster(release, hasResource: hasResource)
    }

    private static func redisCluster(_ release: OperatorRelease) -> KeyTable {
        func keysForBothRoles(_ field: String, _ source: Source) -> [Key] {
            [
                Key("redisLeader.\(field)", source, of: "-leader"),
                Key("redisFollower.\(field)", source, of: "-follower"),
            ]
        }
        var table = KeyTable(alternatives: [
            .affinity: [keysForBothRoles("affinity", .difference)],
            .resources: [[Key("kubernetesConfig.resources", .difference)]],
            .replicas: [[Key("redisFollower.replicas", .replicaCount)]],
        ])
        if release.has(.roleSpread) {
            table.alternatives[.spread] = [keysForBothRoles("topologySpreadConstraints", .extendedList)]
        }
        if release.has(.roleResources) { table.alternatives[.resources]?.append(keysForBothRoles("resources", .whole)) }
        if release.has(.probeCommands) {
            table.alternatives[.readiness] = [keysForBothRoles("readinessProbe", .ownProbe)]
            table.alternatives[.liveness] = [keysForBothRoles("livenessProbe", .difference)]
        }
        if release.has(.dynamicConfig), !release.has(.losesDynamicConfig) {
            table.alternatives[.directives] = [[Key("redisConfig.dynamicConfig", .extendedList)]]
        }
        return table
    }

    /// A ValkeyCluster gets no postStart hook, because the operator repairs addresses or forgets the servers
    /// that have moved.
    private static func valkeyCluster(_ release: OperatorRelease, hasResource: Bool) -> KeyTable {
        let section = release.has(.schedulingSection) ? "scheduling." : ""
        var table = KeyTable(alternatives: [
            .affinity: [[Key("\(section)affinity", .difference)]], .resources: [[Key("resources", .difference)]],
            .directives: [[Key("config", .directiveMap(except: ["cluster-node-timeout"]))]],
            .replicas: [[Key("replicas", .replicasPerMaster)]], .hook: [[Key("containers", .containerPatches)]],
            .readiness: [[Key("containers", .containerPatches)]], .liveness: [[Key("containers", .containerPatches)]],
            .startup: [[Key("containers", .containerPatches)]],
        ])
        // A release that changes the meaning of a constraint fails the check of the patched resource.
        if !section.isEmpty || release.has(.spreadsByShard) && hasResource {
            table.alternatives[.spread] = [[Key("\(section)topologySpreadConstraints", .extendedList)]]
        }
        return table
    }
}

extension OperatorRelease {
    /// The fields that keep all files on claims, which only a new resource accepts; nil if there are none.
    var claimFields: String? {
        if kind == .valkeyOperator { return "persistence" }
        guard has(.nodeConfVolume) else { return nil }
        return "persistenceEnabled: true, storage.nodeConfVolume: true and both claim templates"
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
        case .announcePodAddress: self = .address
        case .directive: self = .directives
        case .object(let object):
            let kind = object["kind"]?.text
            self = ["PodDisruptionBudget": .budget, "PersistentVolumeClaim": .claims][kind] ?? .objects
        case .workload(let entries), .pod(let entries), .container(let entries):
            self = Self.allCases.first { $0.field?.last == entries.first?.key } ?? .claims
        case .podItem(let key, _): self = key == Self.spread.field?.last ? .spread : .claims
        case .workloadItem, .containerItem, .withoutVolume: self = .claims
        }
    }

    var addsObjects: Bool { self == .budget || self == .objects }

    /// The path of the field that the setting changes. A path of one key is in the server's container, and a longer
    /// one starts at the workload.
    var field: [String]? {
        switch self {
        case .hook, .startHook: ["lifecycle"]
        case .resources: ["resources"]
        case .affinity: WorkloadPath.podSpec + ["affinity"]
        case .spread: WorkloadPath.podSpec + ["topologySpreadConstraints"]
        case .readiness: ["readinessProbe"]
        case .liveness: ["livenessProbe"]
        case .startup: ["startupProbe"]
        case .replicas: ["spec", "replicas"]
        case .claims, .directives, .budget, .objects, .address: nil
        }
    }
}

extension ManifestOwner.Chart {
    var table: KeyTable? { known.map(KeyTable.of) }
}

extension ManifestOwner.Resource {
    var table: KeyTable? { release.map { KeyTable.of($0, hasResource: node != nil) } }
}
