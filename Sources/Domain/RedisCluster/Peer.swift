/// One entry of a node's table (clusterNode, cluster.h): what this node knows of another, or of itself.
///
/// The fields that gossip uses are in its `GossipState`, and rarely set times are in `RareTimestamps`. A cluster of
/// 2,000 nodes has four million entries, and every packet reads one, so each fits in a cache line.
package struct Peer: Sendable, BitwiseCopyable {
    /// The node's ID and address. Only the table may change them, because they are its keys; see `NodeTable.move`.
    package internal(set) var contact: Contact
    package var flags: NodeFlags
    package var link = LinkState.none
    /// False for a hole left by a deleted entry.
    package var inUse = true
    package var master: PeerIndex = noPeer
    /// The entry's per-process random hash. Tables never have more buckets than this type has values.
    package var hash: UInt16 = 0
    package var slots: SlotSetID = SlotSets.empty
    /// The index of this peer's block in `FailureReports`, or -1 if it has no reports.
    package var reports: Int16 = -1
    /// Its index in the table's `RareTimestamps`, or -1 if it has none.
    var rareIndex: Int16 = -1
    /// The connection that this peer opened to us, or -1.
    package var accepted: ConnectionID = -1
    /// The low 32 bits of the time of the last pong from the peer itself; see `NodeTable.pongReceived`.
    var directPongTime: UInt32 = 0
    package var configEpoch: UInt64 = 0
    /// When the unanswered ping was sent; 0 if none.
    package var pingSent: Milliseconds = 0
    package var dataReceived: Milliseconds = 0
    /// The offset in the peer's last packet's header.
    package var replicationOffset: Int64 = 0

    package init(_ contact: Contact, flags: NodeFlags) {
        self.contact = contact
        self.flags = flags
    }

    package var id: NodeID { @inline(__always) get { contact.node } }
    package var address: Address { @inline(__always) get { contact.address } }
    package var isMaster: Bool { @inline(__always) get { flags.has(.master) } }
    package var isReplica: Bool { @inline(__always) get { flags.has(.replica) } }
    package var ownsSlots: Bool { @inline(__always) get { slots != SlotSets.empty } }
}

/// The outbound link object. CLUSTER NODES says `connected` for both of the last two.
package enum LinkState: UInt8, Sendable, BitwiseCopyable { case none, connecting, connected }

/// Timestamps that few peers need, ms; 0 if unset.
struct RareTimestamps: BitwiseCopyable {
    /// When FAIL was set.
    var failed: Milliseconds = 0
    /// When this node voted for a replica of this master.
    var voted: Milliseconds = 0
    /// When this master was first seen without a working replica.
    var orphaned: Milliseconds = 0
    /// The beginning of a handshake.
    var handshakeStarted: Milliseconds = 0
    /// The last pong, to the second, if it is too old for a `GossipState` to represent.
    var earlyPong: Milliseconds = 0
    /// When the last outbound connection was tried (outbound_link_attempt_time, Valkey 9).
    var connectTried: Milliseconds = 0
}
