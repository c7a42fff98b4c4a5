import RedisCluster

/// The state of a rollout that can't be read from the cluster: the original state, and the goals of the steps so far.
///
/// `RolloutController` updates the progress, and `RolloutRunner` saves it before each action, so after a crash it
/// covers everything that may have happened. Servers, workers and workloads are given by name. Times are seconds since
/// 1970.
package struct RolloutProgress: Sendable, Equatable, Codable {
    /// The cluster before the plan changed it. The keys are names of servers, workloads or workers.
    package struct Original: Sendable, Equatable, Codable {
        package var roles: [String: ShardRole] = [:]
        /// The cluster would have survived the loss of any one worker.
        var survivesEachWorker: Bool = false
        /// The `updateStrategy` of each StatefulSet that the rollout switches to OnDelete.
        package var strategies: [String: String] = [:]
        /// The `metadata.generation` of each workload, in the order of the observation.
        var generations: [Int] = []
        /// The `spec.replicas` of each workload that the rollout scales.
        var replicas: [String: Int] = [:]
        /// The values before CONFIG SET, by server and then by directive.
        package var settings: [String: [String: String]] = [:]
        /// The `cluster-migration-barrier` of each server on which replica migration is suspended.
        package var migrationBarriers: [String: String] = [:]
        /// Workers that somebody else had cordoned.
        var cordoned: [String] = []
    }

    /// The facts that decide whether clients can reach a replaced server. The keys are names of servers.
    struct ClientAccess: Sendable, Equatable, Codable {
        /// The pods that are being replaced, or are not Ready.
        var away: Set<String> = []
        /// When each pod was first seen Ready again.
        var arrivals: [String: Double] = [:]
        /// When each server was last sent a MEET, to correct its own address.
        var meetings: [String: Double] = [:]
    }

    /// The index of the current step, in the plan or among the steps that undo it.
    package internal(set) var step: Int = 0
    package internal(set) var isUndoing: Bool = false
    /// Steps are repeated after an abandoned undo or somebody else's change, so some pod may be unable to start.
    var isRepeating: Bool = false
    package internal(set) var isFinished: Bool = false
    /// No choice of roles made the planned losses safe.
    package internal(set) var isLayoutUnsafe: Bool = false
    package internal(set) var original = Original()

    /// The roles to reach and to keep. Empty while the plan leaves the roles alone.
    package internal(set) var roles: [String: ShardRole] = [:]
    package internal(set) var nodeIDs: [String: String] = [:]
    /// The new servers that have joined the cluster.
    var joined: [String] = []
    /// The new servers that were found empty, and may have met the cluster since.
    var introduced: [String] = []
    /// The servers that have come back empty, and have not finished their first sync.
    var emptied: [String]?
    /// The servers that have a new node ID, which proves that they no longer use their old files.
    package internal(set) var rejoined: [String]?
    /// The servers of the shards that are giving up their slots.
    var draining: [String] = []
    /// The servers whose pods are gone after scaling down.
    var removed: [String] = []
    /// The batch of slots that is being migrated; nil between batches.
    var move: SlotMove?
    /// A server of the new revision has answered, so it has written its files.
    package internal(set) var hasStartedNewPod: Bool = false
    /// The workers that must be cordoned now.
    var avoidedWorkers: [String] = []
    /// The workers that this rollout has cordoned.
    package internal(set) var cordoned: [String] = []
    /// The replicas that may not run for election until they have their shard's data, after a move or on a new volume,
    /// with the node IDs of their old masters. `ServerProofs.barred` lists those whose settings or users differ.
    package internal(set) var barredReplicas: [String: String] = [:]
    /// The new `maxmemory` of each server. It is chosen once, so that a repeated step does not raise it again.
    var raisedMaxmemory: [String: Int64] = [:]
    /// The user has confirmed that the pods get their memory only when they restart.
    var cannotResize: Bool = false
    /// Some StatefulSet may have OnDelete in place of its own strategy.
    package internal(set) var isHolding: Bool = false
    /// The plan has reached its change of objects.
    package internal(set) var hasBegunChange: Bool = false

    /// Which restarted servers are confirmed to have the same settings and users as the others. Nil before the first
    /// observation.
    package internal(set) var proofs: ServerProofs?
    /// The counts of keys, evictions and failovers that verify the result. Nil before the first observation.
    package internal(set) var audit: RolloutAudit?
    /// The names of the objections that the user has accepted.
    package var accepted: [String]?

    var clientAccess: ClientAccess?

    /// The masters at the last observation.
    var masters: [String] = []
    /// When each server was last asked to take over, or was seen to have become a master.
    var elections: [String: Double] = [:]
    /// When each server last lost its slots.
    var demotions: [String: Double] = [:]

    /// The progress before the first step.
    package init(_ plan: RolloutPlan, on cluster: ObservedCluster) {
        for server in cluster.servers { nodeIDs[server.name] = server.status?.id.text }
        masters = cluster.roles.filter(\.value.isMaster).keys.sorted()
        guard plan.precondition == .healthy, plan.steps.contains(where: \.mayChangeRoles) else { return }
        roles = cluster.roles
        original.roles = roles
        original.survivesEachWorker = plan.kubernetes != nil && RoleLayout(cluster, coversZones: false).isSafe
    }

    /// Whether temporary changes, such as cordons, are still in place. If so, this rollout must be finished or undone
    /// before another plan may begin.
    package var needsEnding: Bool {
        isHolding || !original.migrationBarriers.isEmpty || !barredReplicas.isEmpty || !cordoned.isEmpty
            || isMovingSlots || proofs?.barred.isEmpty == false
    }

    package var isMovingSlots: Bool {
        move != nil
    }

    /// Begins to undo the plan. This is possible from any step.
    package mutating func beginUndo() {
        guard !isUndoing else { return }
        if isFinished {
            proofs = nil
            audit = nil
        }
        step = 0
        isUndoing = true
        isFinished = false
        isLayoutUnsafe = false
        avoidedWorkers = []
        // Until the pods are healthy again, any roles will do.
        roles = [:]
        draining = []
    }

    /// Gives up an unfinished undo, and begins the plan again.
    package mutating func abandonUndo() {
        guard isUndoing else { return }
        step = 0
        isUndoing = false
        isRepeating = true
        roles = original.roles
        joined = []
        draining = []
        removed = []
        // Slots have moved, so the original roles name other shards.
        if !introduced.isEmpty { roles = [:] }
    }
}
