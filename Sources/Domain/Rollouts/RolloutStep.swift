/// One step of a plan. Most steps name a state to reach, so that doing one again changes nothing.
///
/// The names of the cases and of their values are the format of saved plans.
package enum RolloutStep: Sendable, Hashable, Codable {
    /// A replica and the master that it should follow.
    package struct Pair: Sendable, Hashable, Codable {
        package var replica: String
        package var master: String

        package init(replica: String, master: String) {
            self.replica = replica
            self.master = master
        }
    }

    /// The planned location and role of a server in a new cluster.
    package struct Seat: Sendable, Hashable, Codable {
        package var zone: Int
        package var worker: Int
        /// The index of its master in the list of seats. A master has its own index.
        package var master: Int

        package init(zone: Int, worker: Int, master: Int) {
            self.zone = zone
            self.worker = worker
            self.master = master
        }
    }

    // Steps for the user
    case note(text: String)
    case manual(text: String, details: [String])
    /// A manual step, unless these workers are Ready already.
    case addWorkers(names: [String], text: String)
    /// Stops the plan until the ordered workers exist.
    case awaitWorkers(order: WorkerOrder)

    // Roles
    case promote(server: String)
    case reassign(pairs: [Pair])
    /// Makes a replica of a server that is new, empty, or follows another replica.
    case attach(server: String, master: String)
    /// Reassigns replicas if the scheduler has put all servers of a shard on one worker.
    case separateReplicas
    /// Chooses roles for the workers that the pods are on, so that the cluster survives the loss of any one.
    /// With `coversZones`, it must also survive the loss of a zone. With `keepsShards`, no replica changes its shard.
    case secureLayout(coversZones: Bool, keepsShards: Bool)

    /// Runs CONFIG SET. With `needsResize`, the step is skipped if the pods could not get more memory in place, and the
    /// value takes effect at the restart.
    case configure(server: String, directive: String, value: String, needsResize: Bool)
    /// Sets `maxmemory` to 25 % more than the server uses.
    case raiseMaxmemory(server: String)
    case finishMigrations(server: String)
    /// Reconnects servers that all have new addresses.
    case reconnect
    case awaitStart(server: String)
    case awaitSync(servers: [String])

    // Pods and workers
    /// Keeps exactly these workers cordoned, besides those that were cordoned already.
    case cordon(workers: [String])
    /// Uncordons a worker that somebody else has cordoned.
    case uncordon(worker: String)
    /// Moves a pod away from the workers of the last `cordon`.
    case move(server: String)
    case resize(server: String, request: String, limit: String)
    /// Gives the claims the sizes of `RolloutPlan.claims`.
    case expandClaims
    case scale(workload: String, replicas: Int)
    /// Adds replicas through an operator's resource, with a merge patch.
    case scaleResource(resource: String, patch: String)
    /// Removes the last pods of a workload, and their servers from the cluster.
    case shrink(workload: String, replicas: Int)

    /// Forms a shard from new servers. `total` is the number of shards afterwards.
    case addShard(servers: [String], total: Int)
    case balanceSlots
    /// Moves slots until only `keeping` shards own any. Prefers to empty the shards of the `leaving` servers.
    case drainShards(keeping: Int, leaving: [String])
    /// Gives each shard an equal number of the servers that stay, and one of those as its master. `without` lists the
    /// servers that are about to leave.
    case spreadServers(without: [String])

    /// Sets `updateStrategy: OnDelete`, which keeps the StatefulSets from replacing pods by themselves.
    case hold
    /// Points the pod templates at copies of these ConfigMaps, until `applyChange`. A pod that is created between the
    /// two steps mounts the copies, so it keeps the old content even if its container restarts after the originals have
    /// changed.
    case pinConfiguration(configMaps: [String])
    /// Writes the plan's changed Kubernetes objects to the cluster.
    case applyChange
    /// Replaces the outdated pods one at a time, and ends the hold. With `newVolumes`, each comes back empty.
    case replacePods(newVolumes: Bool)
    /// Waits for a rollout that Kubernetes or an operator controls.
    case awaitRollout
    /// Gives the objects back to the tool that deploys them, and checks that they have the change.
    case finishChange

    // A new cluster
    case requireWorkers(label: String, value: String, count: Int, zones: Int, summary: String)
    case createCluster(replicas: Int)
    case assignRoles(seats: [Seat])

    // Undoing a plan
    case revertChange, restoreSettings, restoreRoles, restoreCordons, finishRevert

    /// The last step of a plan, or of an undo.
    case verify
    /// The last step of a recovery, after which replicas may still be missing.
    case verifyWritable
}

extension RolloutStep {
    /// The names of the servers in the step's arguments.
    package var servers: [String] {
        switch self {
        case .promote(let server), .configure(let server, _, _, _), .raiseMaxmemory(let server), .move(let server),
            .resize(let server, _, _), .finishMigrations(let server), .awaitStart(let server):
            [server]
        case .attach(let server, let master): [server, master]
        case .reassign(let pairs): pairs.flatMap { [$0.replica, $0.master] }
        case .awaitSync(let servers), .addShard(let servers, _), .drainShards(_, let servers),
            .spreadServers(let servers):
            servers
        default: []
        }
    }

    /// Whether the step was chosen for the roles that the servers had when the plan was made.
    var assumesRoles: Bool {
        switch self {
        case .promote, .reassign, .move: true
        default: false
        }
    }

    /// Whether the rollout must record the original roles for an undo, and read the directives that a change of roles
    /// needs. It includes `assumesRoles` and `movesSlots`.
    package var mayChangeRoles: Bool {
        switch self {
        case .replacePods, .separateReplicas, .secureLayout, .assignRoles, .scale, .shrink, .spreadServers: true
        default: assumesRoles || movesSlots
        }
    }

    var movesSlots: Bool {
        switch self {
        case .addShard, .balanceSlots, .drainShards: true
        default: false
        }
    }

    /// Whether the step writes pod templates or other contents of the plan's objects, not just a replica count or an
    /// update strategy. If somebody else has changed the objects, a resumed run goes back to the latest such step.
    var writesObjects: Bool {
        switch self {
        case .pinConfiguration, .applyChange, .revertChange: true
        default: false
        }
    }

    /// Whether the step is meant to delete pods so that they are created again. `shrink` only lowers the replica count.
    /// `expandClaims`, and `awaitRollout` during an undo, are not included, although they delete a pod that is stuck.
    package var deletesPods: Bool {
        switch self {
        case .replacePods, .move: true
        default: false
        }
    }

    /// Whether the step needs the Kubernetes nodes in the observation of the cluster.
    package var readsWorkers: Bool {
        switch self {
        case .cordon, .uncordon, .move, .addWorkers, .awaitWorkers, .requireWorkers, .assignRoles, .restoreCordons: true
        case .secureLayout(let coversZones, _): coversZones
        default: false
        }
    }
}
