/// A release of an operator, and the table of its behaviour. Every entry was read in the source of the tags in
/// `readTags`; no operator was run.
package struct OperatorRelease: Sendable, Equatable {
    package let kind: ClusterOperator.Kind
    /// The tag of its image, without "v"; nil if the input does not show the operator.
    package let tag: String?
    /// The version that is simulated: the newest that was read, unless the tag names one.
    private let version: [Int]

    package init(_ kind: ClusterOperator.Kind, tag: String?) {
        self.kind = kind
        self.tag = tag.map { $0.hasPrefix("v") ? String($0.dropFirst()) : $0 }
        version = self.tag.flatMap(Self.numbers) ?? Self.numbers(kind.newestTag) ?? []
    }

    private static func numbers(_ tag: String) -> [Int]? {
        let numbers = tag.prefix { $0 != "-" }.split(separator: ".").compactMap { Int($0) }
        return (2...3).contains(numbers.count) ? Array((numbers + [0]).prefix(3)) : nil
    }

    /// The input shows the version, and its source was read.
    package var isKnown: Bool { tag.map(kind.readTags.contains) ?? false }

    /// The nearest tag that was read.
    package var simulatedTag: String {
        kind.readTags.last { !version.lexicographicallyPrecedes(Self.numbers($0) ?? []) } ?? kind.readTags[0]
    }

    package func has(_ feature: Feature) -> Bool {
        let row = feature.row
        return row.kind == kind && !version.lexicographicallyPrecedes(row.since)
            && row.before.map(version.lexicographicallyPrecedes) ?? true
    }

    package enum Feature: Sendable {
        // redis-operator
        case flushesServers, meetsMasters, meetsAllServers, followersWait, preStopHook, probeNeedsPong, probeCommands
        case roleResources, roleSpread, dynamicConfig, losesDynamicConfig, longAgentTimeout, optionalAuthority
        case clusterLabel, nodeConfVolume, minReadySeconds, podManagementPolicy, pausedByAnyValue, agentReadsConfig
        case removesShards
        // valkey-operator
        case budget, validityFactor, rolloutHandover, retriesHandover, shutdownHandover, takeover, healsAddresses
        case operatorLogin, roleCommand, dataVolume, gracePeriod, schedulingSection, zoneRules, spreadsByShard
        case lacksMigrationRights
    }
}

extension OperatorRelease.Feature {
    /// The first release with the feature, and the first without it. The comments name the operator's functions.
    fileprivate var row: (kind: ClusterOperator.Kind, since: [Int], before: [Int]?) {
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
        case .longAgentTimeout: (.redisOperator, [0, 26], nil)  // GenerateConfig
        case .agentReadsConfig: (.redisOperator, [0, 22, 2], nil)  // generateInitContainerDef
        case .optionalAuthority: (.redisOperator, [0, 26], nil)  // GenerateTLSEnvironmentVariables
        case .clusterLabel: (.redisOperator, [0, 21], nil)  // CreateRedisClusterSetup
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
    /// The oldest first.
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
