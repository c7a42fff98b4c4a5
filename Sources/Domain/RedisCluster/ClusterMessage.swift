/// The bus's message types that are modelled (cluster.h CLUSTERMSG_TYPE_*).
package enum MessageType: UInt8, Sendable, BitwiseCopyable, CaseIterable {
    case ping, pong, meet, fail, authRequest, authAck, update, manualFailoverStart, authNack

    /// True for PING, PONG and MEET.
    @inline(__always)
    var hasGossip: Bool { rawValue <= MessageType.meet.rawValue }

    /// The name in CLUSTER INFO's message counters.
    package var statistic: String {
        switch self {
        case .ping: "ping"
        case .pong: "pong"
        case .meet: "meet"
        case .fail: "fail"
        case .authRequest: "auth-req"
        case .authAck: "auth-ack"
        case .update: "update"
        case .manualFailoverStart: "mfstart"
        case .authNack: "auth-nack"
        }
    }
}

/// How many messages of each type were sent, or received.
package struct MessageCounts: Sendable, BitwiseCopyable {
    /// By raw value; there are nine types.
    private var counts = InlineArray<9, UInt64>(repeating: 0)

    package init() {}

    package subscript(_ type: MessageType) -> UInt64 {
        @inline(__always) get { counts[Int(type.rawValue)] }
        @inline(__always) set { counts[Int(type.rawValue)] = newValue }
    }
}

/// The common header (clusterMsg), and the bodies of FAIL and UPDATE.
package struct ClusterMessage: Sendable, BitwiseCopyable {
    package var type: MessageType
    /// mflags bit 0: the sender is a master whose clients are paused.
    package var paused = false
    /// mflags bit 1: vote even if the master is up.
    package var forceAck = false
    package var sender: NodeID
    package var flags: NodeFlags
    /// The sender's master, or `noNode`.
    package var master: NodeID = noNode
    /// The subject of a FAIL or UPDATE message; `noNode` if the message has none.
    package var about: NodeID = noNode
    /// The address on which the sender listens, as far as it knows it.
    package var address: Address
    /// The slots of the sender, or of its master.
    package var slots: SlotSetID
    /// In an UPDATE, the slots of the node `about`.
    package var aboutSlots: SlotSetID = SlotSets.empty
    /// The number of gossip entries. `ClusterBus` stores the entries themselves.
    package var gossipCount: UInt16 = 0
    package var currentEpoch: UInt64
    package var configEpoch: UInt64
    /// In an UPDATE, the config epoch of the node `about`. In a vote refusal, the epoch of the refused request.
    package var aboutEpoch: UInt64 = 0
    /// The sender's replication offset.
    package var offset: Int64

    package init(
        type: MessageType, sender: NodeID, flags: NodeFlags, address: Address, slots: SlotSetID, currentEpoch: UInt64,
        configEpoch: UInt64, offset: Int64
    ) {
        self.type = type
        self.sender = sender
        self.flags = flags
        self.address = address
        self.slots = slots
        self.currentEpoch = currentEpoch
        self.configEpoch = configEpoch
        self.offset = offset
    }

    package static let headerBytes = 2256

    /// Length on the bus in bytes (cluster.h 7.0.15; measured), without the ping extensions of some versions.
    package var bytes: Int {
        switch type {
        case .ping, .pong, .meet: Self.headerBytes + GossipEntry.bytes * Int(gossipCount)
        case .fail: 2296
        case .authRequest, .authAck, .manualFailoverStart: Self.headerBytes
        case .authNack: 2272
        case .update: 4352
        }
    }
}

/// One entry of a gossip section (clusterMsgDataGossip): 104 bytes on the bus, eight here.
package struct GossipEntry: Sendable, BitwiseCopyable {
    package static let bytes = 104

    /// From the lowest bit: the `Contact` number (16 bits), the flags (16) and the pong time in whole seconds (32). The
    /// rounding makes gossip understate a pong's time by up to 1 s.
    let bits: UInt64

    @inline(__always)
    init(bits: UInt64) { self.bits = bits }

    package init(_ contact: Contact, flags: NodeFlags, pongSecond: UInt32) {
        bits = UInt64(contact.number) | UInt64(flags.rawValue) << 16 | UInt64(pongSecond) << 32
    }

    /// A placeholder for a randomly drawn node while a ping is built.
    @inline(__always)
    static func drawn(_ contact: ContactNumber) -> GossipEntry { GossipEntry(bits: UInt64(contact)) }

    var contact: ContactNumber { @inline(__always) get { ContactNumber(truncatingIfNeeded: bits) } }
    package var flags: NodeFlags {
        @inline(__always) get { NodeFlags(rawValue: UInt16(truncatingIfNeeded: bits >> 16)) }
    }
    package var pongSecond: UInt32 { @inline(__always) get { UInt32(truncatingIfNeeded: bits >> 32) } }
}

/// A message in flight, as an index into `ClusterBus`.
package typealias MessageRef = Int32
