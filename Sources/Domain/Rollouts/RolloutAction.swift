package import RedisCluster

/// The controller's answer to an observation.
package enum RolloutDecision: Sendable, Equatable {
    case perform(RolloutAction)
    case inspect(Inspection)
    /// With the condition that does not hold yet.
    case wait(String)
    case stop(String)
    case done
}

/// One call that a driver makes.
package enum RolloutAction: Sendable, Hashable {
    /// The state that a server must still be in just before its pod is deleted.
    package enum DeletionCondition: Sendable {
        /// It is a replica in sync with its master.
        case inSync
        /// It owns no slots. This is for a replica that can't become healthy with its current pod template.
        case withoutSlots
        /// No check. This is for a master without a replica, and for a server that does not run.
        case always
    }

    /// Shows a note.
    case tell(String)
    /// Waits until a person confirms a manual step.
    case ask(String, details: [String])

    /// A planned failover with CLUSTER FAILOVER.
    case handOver(from: String, to: String)
    case replicate(String, master: String)
    case meet([String], other: String)
    case forget(NodeName, on: [String])
    case configure([String], directive: String, value: String)
    case copyFunctions([String], from: String, to: String)
    case moveSlots([ClosedRange<Int>], from: String, to: String, MigrationMethod)
    /// Moves the rest of a slot whose move was interrupted.
    case finishSlot(Int, from: String, to: String)
    case createCluster(replicas: Int)

    case deletePod(String, if: DeletionCondition)
    case resize(String, request: String, limit: String)
    case expandClaims(of: String)
    /// False uncordons the workers.
    case cordon([String], Bool)
    case scale(String, replicas: Int)
    case scaleResource(String, patch: String)
    /// Sets a workload's `updateStrategy` to the given JSON, or to OnDelete for nil.
    case setStrategy(String, String?)

    /// Points the pod templates at copies of these ConfigMaps.
    case pinConfiguration([String])
    /// The driver compares the objects itself, and writes only those that differ.
    case applyChange, finishChange, revertChange, finishRevert
}

extension RolloutAction {
    /// The most that a replica may be behind when it takes over, bytes. The failback job has the same limit.
    static let maxLag: Int64 = 1 << 20

    /// An observation of all servers takes seconds, so the servers that an action could harm are read again just before
    /// it. Returns the reason to hold it back.
    func obstacle(reading status: (String) throws(CallFailure) -> ServerStatus) throws(CallFailure) -> String? {
        switch self {
        case .handOver(let from, let to):
            // In this order, the writes between the two reads don't count as lag.
            let master = try status(from)
            let replica = try status(to)
            guard master.ownsSlots, replica.master == master.id, replica.isInSync else {
                return "\(to) is not in sync with \(from)"
            }
            let lag = master.offset - replica.offset
            guard lag <= Self.maxLag else { return "\(to) is more than 1 MiB behind \(from)" }
            return nil
        case .deletePod(let server, if: .inSync):
            // If its master has just died, it may have the only copy of the shard.
            return try status(server).isInSync ? nil : "\(server) is no longer a replica in sync"
        case .deletePod(let server, if: .withoutSlots):
            return try status(server).ownsSlots ? "\(server) has become a master" : nil
        default: return nil
        }
    }
}
