/// A release of redis-operator or valkey-operator. `has(_:)` looks up whether the release has a `Feature`.
///
/// The feature table comes from reading the operators' source code at the tags in `readTags`. No operator was run.
package struct OperatorRelease: Sendable, Equatable {
    package let kind: ClusterOperator.Kind
    /// The tag of its image, without "v"; nil if the input does not show the operator.
    package let tag: String?
    /// Major, minor and patch of `tag`, or of the newest possible release if `tag` is not a version.
    private let version: [Int]

    /// - Parameter apiVersion: that of the operator's resource. 0.19.1 is the last redis-operator that serves v1beta1.
    package init(_ kind: ClusterOperator.Kind, tag: String?, apiVersion: String? = nil) {
        self.kind = kind
        self.tag = tag.map { $0.hasPrefix("v") ? String($0.dropFirst()) : $0 }
        let hasOldAPI: Bool = kind == .redisOperator && apiVersion?.hasSuffix("/v1beta1") == true
        version = self.tag.flatMap(Self.numbers) ?? Self.numbers(hasOldAPI ? "0.19.1" : kind.newestTag) ?? []
    }

    /// Major, minor and patch: `0.22-rc1` is [0, 22, 0]. Nil if the tag is not a version.
    private static func numbers(_ tag: String) -> [Int]? {
        let numbers = tag.prefix { $0 != "-" }.split(separator: ".").compactMap { Int($0) }
        return (2...3).contains(numbers.count) ? Array((numbers + [0]).prefix(3)) : nil
    }

    /// Whether the input shows the version, and the feature table covers it.
    package var isKnown: Bool { tag.map(kind.readTags.contains) ?? false }

    /// The newest of `readTags` that is not newer than this release, or else the oldest.
    package var simulatedTag: String {
        kind.readTags.last { !version.lexicographicallyPrecedes(Self.numbers($0) ?? []) } ?? kind.readTags[0]
    }

    package func has(_ feature: Feature) -> Bool {
        let availability = feature.availability
        guard availability.kind == kind, !version.lexicographicallyPrecedes(availability.since) else { return false }
        guard let removedIn = availability.before else { return true }
        return version.lexicographicallyPrecedes(removedIn)
    }

    /// A behaviour that only some releases have. "It" is the operator, and "the resource" is its custom resource.
    package enum Feature: Sendable {
        // redis-operator

        /// It resets and flushes the servers if nearly all of them look failed.
        case flushesServers
        /// It sends CLUSTER MEET for masters that have new addresses.
        case meetsMasters
        /// It does so for replicas too, and repairs their replication.
        case meetsAllServers
        /// It updates the followers only after the leaders are Ready.
        case followersWait
        /// Its pods have a preStop hook.
        case preStopHook
        /// Its probes require PONG, not just any reply.
        case probeNeedsPong
        /// The resource can set the commands of the probes.
        case probeCommands
        /// Leaders and followers can have their own resources, and their own topology spread constraints.
        case roleResources, roleSpread
        /// The resource has `redisConfig.dynamicConfig`.
        case dynamicConfig
        /// It may not set `dynamicConfig` again after a pod restarts.
        case losesDynamicConfig
        /// With the feature gate GenerateConfigInInitContainer, its agent generates redis.conf for any image.
        case agent
        /// The agent defaults to a node timeout of 15 s.
        case longAgentTimeout
        /// The agent reads `additionalRedisConfig`.
        case agentReadsConfig
        /// TLS needs no CA certificate.
        case optionalAuthority
        /// Its pods have the label `cluster`.
        case clusterLabel
        /// Its pods always have a claim for nodes.conf.
        case requiresNodeConfVolume
        /// The resource has the field of this name.
        case nodeConfVolume, minReadySeconds, podManagementPolicy
        /// The annotation skip-reconcile pauses it with any value, not only "true".
        case pausedByAnyValue
        /// It can shrink a cluster without breaking it.
        case removesShards

        // valkey-operator

        /// It creates a PodDisruptionBudget.
        case budget
        /// It sets `cluster-replica-validity-factor 0`, and turns replica migration off.
        case validityFactor
        /// It sends CLUSTER FAILOVER before it replaces a master's pod.
        case rolloutHandover
        /// If that failover times out, it tries again instead of replacing the pod.
        case retriesHandover
        /// It sets `shutdown-on-sigterm failover`.
        case shutdownHandover
        /// It answers a lost quorum with CLUSTER FAILOVER TAKEOVER.
        case takeover
        /// It reconnects servers that look for each other at old addresses.
        case healsAddresses
        /// Its containers get the passwords of the operator's own ACL users.
        case operatorLogin
        /// Its ACL user may run ROLE.
        case roleCommand
        /// Its pods have a data volume even without persistence.
        case dataVolume
        /// It sets `terminationGracePeriodSeconds`.
        case gracePeriod
        /// The resource has the section `scheduling`, and rules for zones.
        case schedulingSection, zoneRules
        /// It narrows topology spread constraints to the pods of one shard.
        case spreadsByShard
        /// Its replication user may not move keys, so a resharding never finishes.
        case lacksMigrationRights
    }
}

extension OperatorRelease.Feature {
    /// The first release with the feature, and the first without it. The comments name the operator's functions.
    fileprivate var availability: (kind: ClusterOperator.Kind, since: [Int], before: [Int]?) {
        switch self {
        case .flushesServers: (.redisOperator, [0], [0, 22])  // executeFailoverCommand
        case .meetsMasters: (.redisOperator, [0, 22], nil)  // repairDisconnectedMasters, without the flush after it
        case .meetsAllServers: (.redisOperator, [0, 26], nil)  // repairDisconnectedNodes, RepairStaleReplication
        case .followersWait: (.redisOperator, [0, 18], nil)  // IsStatefulSetReady
        case .preStopHook: (.redisOperator, [0, 20], nil)  // generateClusterPreStop
        case .probeNeedsPong: (.redisOperator, [0, 23], nil)  // getProbeInfo
        case .probeCommands: (.redisOperator, [0, 18], nil)
        case .roleResources: (.redisOperator, [0, 19], nil)
        case .roleSpread: (.redisOperator, [0, 19, 1], nil)  // 0.19.0 ignores the followers' constraints
        case .dynamicConfig: (.redisOperator, [0, 19, 1], nil)
        case .losesDynamicConfig: (.redisOperator, [0, 23], [0, 26])  // Reconcile stays Ready while a pod restarts
        case .agent: (.redisOperator, [0, 20], nil)  // pkg/features
        case .longAgentTimeout: (.redisOperator, [0, 26], nil)  // GenerateConfig
        case .agentReadsConfig: (.redisOperator, [0, 22, 2], nil)  // generateInitContainerDef
        case .optionalAuthority: (.redisOperator, [0, 26], nil)  // GenerateTLSEnvironmentVariables
        case .clusterLabel: (.redisOperator, [0, 21], nil)  // CreateRedisClusterSetup
        case .requiresNodeConfVolume: (.redisOperator, [0, 15], [0, 15, 1])  // generateStatefulSetsDef
        case .nodeConfVolume: (.redisOperator, [0, 15, 1], nil)
        case .minReadySeconds: (.redisOperator, [0, 18, 1], nil)
        case .podManagementPolicy: (.redisOperator, [0, 26], nil)
        case .pausedByAnyValue: (.redisOperator, [0], [0, 19, 1])  // the annotation skip-reconcile
        case .removesShards: (.redisOperator, [0, 17], nil)  // issues 846 and 860
        case .lacksMigrationRights: (.valkeyOperator, [0, 3], [0, 4])  // issue 305
        case .budget: (.valkeyOperator, [0, 2], nil)  // reconcilePodDisruptionBudget
        case .validityFactor: (.valkeyOperator, [0, 2], nil)  // getBaseConfig
        case .rolloutHandover: (.valkeyOperator, [0, 2], nil)  // in 0.1 its user may not send CLUSTER FAILOVER
        case .retriesHandover: (.valkeyOperator, [0, 5], nil)  // maybeProactiveFailoverBeforeRoll
        case .shutdownHandover: (.valkeyOperator, [0, 3], nil)  // getBaseConfig
        case .takeover: (.valkeyOperator, [0, 3], nil)  // promoteOrphanedReplicas
        case .healsAddresses: (.valkeyOperator, [0, 5], nil)  // healStaleAddressPeers
        case .operatorLogin: (.valkeyOperator, [0, 3], nil)  // buildContainersDef
        case .roleCommand: (.valkeyOperator, [0, 4], nil)  // the rights of the user _operator
        case .dataVolume: (.valkeyOperator, [0, 3], nil)  // an emptyDir without persistence
        case .gracePeriod: (.valkeyOperator, [0, 4], nil)  // effectiveGracePeriodSeconds
        case .schedulingSection: (.valkeyOperator, [0, 4], nil)
        case .zoneRules: (.valkeyOperator, [0, 5], nil)
        case .spreadsByShard: (.valkeyOperator, [0, 2], [0, 4])  // buildShardTopologySpreadConstraints
        }
    }
}

extension ClusterOperator.Kind {
    /// The releases whose source code the table is based on, the oldest first.
    package var readTags: [String] {
        switch self {
        case .redisOperator:
            [
                "0.15.0", "0.15.1", "0.16.0", "0.17.0", "0.18.0", "0.18.1", "0.19.0", "0.19.1", "0.20.0", "0.20.1",
                "0.20.2", "0.21.0", "0.22.0", "0.22.1", "0.22.2", "0.23.0", "0.24.0", "0.25.0", "0.26.0",
            ]
        case .valkeyOperator: ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"]
        }
    }

    package var newestTag: String { readTags[readTags.count - 1] }
}
