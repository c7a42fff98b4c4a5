/// The effects of one input, in order.
package typealias Effects = FlatArray<Effect>

/// The I/O that a `ClusterNode` requests. The node does no I/O itself: its caller, the "host", performs each effect.
///
/// Sends are performed after any save of the same loop iteration: Redis queues the bytes and writes them in the next
/// iteration, after clusterBeforeSleep (measured by strace). A `save` blocks the process that performs it.
package enum Effect: Sendable, BitwiseCopyable {
    /// Append to the outbound link's buffer.
    case send(MessageRef, to: PeerIndex)
    /// Append to an accepted link's buffer: the PONG that answers a PING, the first ping of a manual failover.
    case reply(MessageRef, on: ConnectionID)
    /// Start a non-blocking connect to the peer's recorded address.
    case connect(PeerIndex)
    /// Close the outbound link (the node has already forgotten it).
    case disconnect(PeerIndex)
    /// Associate an accepted connection with the peer that opened it.
    case identify(ConnectionID, PeerIndex)
    /// Close an accepted link.
    case closeAccepted(ConnectionID)
    /// Write nodes.conf, on the main thread.
    case save(fsync: Bool)
    /// replicationSetMaster: follow the node at this address.
    case follow(NodeID, Address)
    /// The data replicated so far belongs to another shard, so the offset is 0 until the replica is in sync (Valkey 8).
    case forgetOffset
    /// replicationUnsetMaster: this node is a master now.
    case stopFollowing
    /// Writes block until the given time of the node's clock (pauseClients).
    case pauseWrites(until: Milliseconds)
    case resumeWrites
    /// An event that the server would log.
    case observed(Observation)
}

/// An accepted or outbound TCP connection of the host, by number.
package typealias ConnectionID = Int32

/// An event that a real server's log or CLUSTER NODES would show. Reports read these, not a node's internal state.
package struct Observation: Sendable, Equatable, BitwiseCopyable {
    package var kind: Kind
    /// The node it is about, or `noNode`.
    package var subject: NodeID
    /// A delay in ms, an epoch, a rank or an offset, depending on the kind.
    package var value: Int64
    /// A second node that is involved, such as the sender of a failure report; otherwise `noNode`.
    package var other: NodeID

    package init(_ kind: Kind, _ subject: NodeID = noNode, value: Int64 = 0, other: NodeID = noNode) {
        self.kind = kind
        self.subject = subject
        self.value = value
        self.other = other
    }

    package enum Kind: UInt8, Sendable, BitwiseCopyable {
        /// PFAIL set on `subject`.
        case suspected
        /// PFAIL cleared.
        case unsuspected
        /// The master `other` newly reports `subject` as failing.
        case reported
        /// The node `other` no longer reports `subject` as failing.
        case reportWithdrawn
        /// This node set FAIL, because `value` masters agree; 0 if the cause is `EngineRules.failsLostAddresses`.
        case failed
        /// FAIL learnt from `other`'s message.
        case failLearned
        /// FAIL cleared.
        case failCleared
        /// Election delayed for `value` ms.
        case electionScheduled
        /// The rank became `value` after the election was scheduled: more delay, or less.
        case rankRaised
        /// Votes requested in epoch `value`.
        case electionStarted
        /// This node voted for `subject` in epoch `value`.
        case voteGranted
        /// This node refused `subject`; `value` is a `VoteRefusal`.
        case voteRefused
        /// Won with epoch `value`.
        case electionWon
        /// Became master without a vote (CLUSTER FAILOVER TAKEOVER).
        case takenOver
        /// cluster_state turned ok, or fail.
        case stateOk
        case stateFail
        /// This node became a replica of `subject`.
        case demoted
        /// This node follows another master, `subject`.
        case reconfigured
        /// Replica migration to `subject`.
        case migrated
        /// The address of `subject` changed.
        case addressChanged
        /// `subject` lost its address: another node answers there.
        case addressLost
        /// `subject` was added to the node table.
        case nodeAdded
        /// The handshake with `subject` timed out, and its entry was removed.
        case handshakeEnded
        /// Own config epoch became `value` after a collision with `subject`.
        case epochBumped
        /// `subject` has gained slots in this node's view.
        case slotsMoved
        /// This node learned that `subject` is now a master.
        case becameMaster
        /// This node learned that `subject` is now a replica.
        case becameReplica
        /// The replica may not start an election: `value` is a `CantFailoverReason`.
        case cannotFailover
        case manualFailoverStarted
        case manualFailoverTimedOut
        /// An operator's command was refused; `value` is a `CommandRefusal`.
        case commandRefused
        /// CLUSTER FORGET removed `subject`, here or at a node that propagated it.
        case forgotten
        /// CLUSTER RESET; `value` is 1 for a hard one.
        case reset
        /// Slots came from another master, and the own config epoch is `value` now.
        case slotsImported
    }
}

/// Why a vote was refused (clusterSendFailoverAuthIfNeeded), in the order of its tests.
package enum VoteRefusal: Int64, Sendable {
    case oldEpoch = 1, alreadyVoted, requesterIsMaster, masterUnknown, masterIsUp, votedForThisMasterRecently
    case slotsHaveNewerOwner
}

/// Why a replica does not start an election (CLUSTER_CANT_FAILOVER_*).
package enum CantFailoverReason: Int64, Sendable {
    case none = 0, dataAge, waitingDelay, expired, waitingVotes, noData
}
