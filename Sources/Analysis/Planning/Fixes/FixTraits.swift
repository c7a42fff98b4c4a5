package import Survival

/// Everything that the planner knows about a kind of fix, besides the fix itself.
package struct FixTraits: Sendable {
    /// The part of the search that tries a fix.
    enum Stage {
        /// Every layout starts with it, unless the user skips it. Only `.connection` is in the baseline by default, so
        /// pruning may remove the others.
        case repair
        /// `LayoutSearch` combines these, the cheapest first.
        case layout
        /// Added to a layout if fewer losses are then fatal.
        case roles
        /// Added to every layout, and removed again if it is not needed.
        case setting
        /// Tried only if a candidate plan misses its goal in a way that this fix may cure. The hook is an exception:
        /// `PlanSearch.withSettings` adds it from the start, unless the pods have one or shutdown-failover applies.
        /// It also adds the fix of a probe that may stop healthy servers.
        case variant
        /// It helps only clients, and is added if the plan restarts the pods anyway.
        case alongRestart
        /// It needs a plan of its own, which is another stage of the whole. `Planner.migrations` proposes it.
        case migration
        /// It has a trade-off, so only the user chooses it.
        case offer
    }

    let stage: Stage
    /// Its name for `--with` and `--skip`.
    package let id: String
    /// The events that it is meant to help with.
    package let cures: [FaultKind]
    /// The events whose course it may change; nil for all. The runs of the others are not simulated again.
    package let affects: [FaultKind]?
    /// It changes the workers, the placement or the roles, so the commands of later steps depend on it.
    let changesLayout: Bool

    /// Permanent losses whose effect depends on where the servers run, such as that of a worker or zone.
    private static let losses: [FaultKind] = FaultKind.quickestFirst.filter { $0.isLasting && $0.dependsOnPlacement }
    private static let evictions: [FaultKind] = FaultKind.allCases.filter(\.evictsPods)
    private static let crashes: [FaultKind] = FaultKind.allCases.filter(\.killsMaster)
    /// Planned events, in which pods stop gracefully.
    private static let stops: [FaultKind] =
        FaultKind.quickestFirst.filter { $0.isPlanned && !$0.evictsPods } + evictions

    private init(layout id: String, _ stage: Stage = .layout, cures: [FaultKind]) {
        self.stage = stage
        self.id = id
        self.cures = cures
        affects = nil
        changesLayout = true
    }

    private init(_ id: String, _ stage: Stage, cures: [FaultKind], affects: [FaultKind]?) {
        self.id = id
        self.cures = cures
        self.affects = affects
        changesLayout = false
        self.stage = stage
    }

    /// One line for each kind of fix.
    fileprivate init(_ kind: Proposal.Kind) {
        let losses = Self.losses
        let evictions = Self.evictions
        let stops = Self.stops
        let crashes = Self.crashes
        // The events that only a failover ends quickly.
        let failovers: [FaultKind] = losses + [.freeze] + crashes
        self =
            switch kind {
            case .connection: Self(layout: "repair", .repair, cures: FaultKind.allCases)
            case .tiedVolumes: Self(layout: "tie-volumes", .migration, cures: [.restartAll] + stops)
            case .moreZones: Self(layout: "three-zones", .migration, cures: [.loseZone])
            case .moreShards: Self(layout: "more-shards", .migration, cures: losses + [.freeze] + evictions)
            case .blockVolumes: Self(layout: "block-volumes", .migration, cures: [.loseNFS, .storageStall])
            case .localVolumes: Self(layout: "local-volumes", .migration, cures: [.loseNFS, .storageStall])
            case .anotherReplica: Self(layout: "add-replica", cures: failovers + stops)
            case .anotherWorker: Self(layout: "add-worker", cures: losses + evictions)
            case .spareWorker: Self(layout: "spare-worker", cures: evictions)
            case .shardSpread: Self(layout: "shard-spread", cures: losses + evictions)
            case .zoneSpread: Self(layout: "zone-spread", cures: [.loseZone] + evictions)
            case .requiredAntiAffinity: Self(layout: "anti-affinity", cures: losses + evictions + [.rollingRestart])
            case .workerPerPod: Self(layout: "worker-per-pod", cures: losses + evictions)
            case .hostnameSpread: Self(layout: "worker-spread", cures: losses + evictions)
            case .replicasElsewhere: Self(layout: "replicate", .roles, cures: losses + evictions)
            case .mastersElsewhere: Self(layout: "failover", .roles, cures: losses + evictions)
            case .safeRoles: Self(layout: "roles", .roles, cures: losses + evictions)
            case .ownClaims: Self(layout: "claims", .repair, cures: stops + [.restartAll] + crashes)
            case .nodeTimeout:
                Self("node-timeout", .variant, cures: failovers, affects: nil)
            case .minReplicas: Self("min-replicas", .offer, cures: losses + [.freeze] + stops, affects: nil)
            case .lazyFlush: Self("lazy-flush", .setting, cures: stops, affects: nil)
            case .shutdownFailover: Self("shutdown-failover", .setting, cures: stops, affects: stops + [.restartAll])
            case .failoverFirst: Self("failover-first", .setting, cures: [], affects: [])
            case .handOver: Self("hook", .variant, cures: stops, affects: stops + [.restartAll])
            case .dataBeforeNext:
                Self("probe", .setting, cures: [.rollingRestart] + evictions, affects: stops + [.restartAll])
            case .disruptionBudget: Self("pdb", .setting, cures: evictions, affects: evictions)
            case .rejoin: Self("rejoin", .setting, cures: [.restartAll] + evictions, affects: [.restartAll] + evictions)
            case .announceAddress: Self("announce-ip", .alongRestart, cures: [], affects: [])
            case .moreProcessor:
                Self("more-cpu", .variant, cures: crashes + [.restartAll, .deletePod], affects: nil)
            case .failback: Self("failback", .setting, cures: [], affects: [])
            case .liveness:
                Self(
                    "liveness", .variant, cures: crashes + stops + [.restartAll, .freeze, .loseWorker, .loseZone],
                    affects: nil)
            case .moreMemory: Self("sizes", .setting, cures: FaultKind.allCases, affects: nil)
            case .appendOnly:
                Self("aof", .variant, cures: crashes + [.restartAll], affects: nil)
            }
    }
}

extension Proposal.Kind {
    package var traits: FixTraits { FixTraits(self) }

    static func all(in stage: FixTraits.Stage) -> [Self] { allCases.filter { $0.traits.stage == stage } }

    /// The fixes that it may need in order to do no harm: an AOF rewrite takes memory.
    var companions: [Self] { self == .appendOnly ? [.moreMemory] : [] }

    /// The commands that its hook, probe or steps run in the servers' containers.
    var commands: [String] {
        switch self {
        case .handOver: ["role", "info", "cluster|nodes", "cluster|failover"]
        case .liveness: ["ping"]
        case .dataBeforeNext: ["info", "cluster|nodes"]
        case .rejoin: ["info", "cluster|nodes", "cluster|myid", "cluster|meet", "cluster|replicate", "getent"]
        case .failback, .mastersElsewhere: Self.handoverCommands
        case .safeRoles, .replicasElsewhere, .anotherReplica, .anotherWorker, .ownClaims:
            Self.handoverCommands + ["cluster|replicate"]
        case .nodeTimeout, .minReplicas, .lazyFlush, .shutdownFailover, .moreMemory: ["config|set"]
        case .appendOnly: ["config|set", "info"]
        case .blockVolumes, .localVolumes:
            Self.handoverCommands + ["cluster|replicate", "cluster|meet", "cluster|forget"]
        case .moreShards: Self.handoverCommands + ["cluster|replicate", "cluster|meet", "cluster|setslot", "migrate"]
        case .connection, .spareWorker, .shardSpread, .zoneSpread, .requiredAntiAffinity, .workerPerPod,
            .hostnameSpread, .failoverFirst, .disruptionBudget, .moreProcessor, .announceAddress, .tiedVolumes,
            .moreZones:
            []
        }
    }

    /// The commands with which a script moves a master's role.
    package static let handoverCommands = [
        "ping", "info", "cluster|nodes", "cluster|info", "cluster|myid", "cluster|failover",
    ]

    /// It may add workers or pods.
    package var addsResources: Bool {
        [.anotherReplica, .moreShards, .moreZones].contains(self) || Self.addingWorkers.contains(self)
    }

    package var isMigration: Bool { traits.stage == .migration }

    /// The kinds that copy the data to other volumes or shards.
    package static let movingData: Set<Self> = [.moreShards, .blockVolumes, .localVolumes]

    /// The kinds that replace the volumes on NFS. A plan has at most one.
    package static let leavingNFS: Set<Self> = [.blockVolumes, .localVolumes]
    /// These do harm on NFS, so in a plan that leaves it, they come after the move.
    package static let harmfulOnNFS: Set<Self> = [.appendOnly]

    /// The kinds that may add workers.
    package static let addingWorkers: Set<Self> = [.anotherWorker, .spareWorker, .workerPerPod]
}
