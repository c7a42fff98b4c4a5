/// The fields of a peer that gossip uses, packed separately into four bytes.
///
/// A ping carries a random tenth of all nodes, and its receiver looks each of them up. In a cluster of a thousand the
/// tables have a million entries in all, so each lookup is a cache miss. These bytes are therefore stored contiguously,
/// sixteen to a cache line. They are indexed by the number of the `Contact` (node and address) in a gossip entry.
struct GossipState: BitwiseCopyable {
    /// The flags, and in the upper bits the second of the last pong, counted from the table's `firstSecond`. If the
    /// pong is not later than that, the value is 0 and the time is in the peer's `RareTimestamps`.
    private(set) var bits: UInt32

    init(flags: NodeFlags, seconds: UInt32) { bits = UInt32(flags.rawValue) | seconds << 16 }

    /// The state of a contact that is not in the table.
    static let absent = GossipState(flags: .forgotten, seconds: 0)

    /// The peer's flags plus those of `gossipStateFlags`.
    var flags: NodeFlags { @inline(__always) get { NodeFlags(rawValue: UInt16(truncatingIfNeeded: bits)) } }
    var seconds: UInt32 { @inline(__always) get { bits >> 16 } }

    /// The largest value of `seconds`.
    static let lastSecond: UInt32 = 0xFFFF

    @inline(__always)
    mutating func set(flags: NodeFlags) { bits = bits & ~0xFFFF | UInt32(flags.rawValue) }

    @inline(__always)
    mutating func set(seconds: UInt32) { bits = bits & 0xFFFF | seconds << 16 }

    @inline(__always)
    mutating func set(awaitingPong: Bool) {
        let bit = UInt32(NodeFlags.awaitingPong.rawValue)
        bits = awaitingPong ? bits | bit : bits & ~bit
    }

    /// The node's gossip entry, without the flags that exist only in this type.
    @inline(__always)
    func entry(_ contact: ContactNumber, pongSecond: UInt32) -> GossipEntry {
        let gossiped = UInt64(bits & 0xFFFF & ~UInt32(NodeFlags.gossipStateFlags.rawValue))
        return GossipEntry(bits: UInt64(contact) | gossiped << 16 | UInt64(pongSecond) << 32)
    }
}

/// Flags used only in a `GossipState`: they decide whether its node is gossiped and whether a gossiped pong is
/// accepted.
extension NodeFlags {
    /// There is no outbound link to it.
    static let unlinked = NodeFlags(rawValue: 4096)
    /// A ping of ours is unanswered.
    static let awaitingPong = NodeFlags(rawValue: 8192)
    /// It has failure reports.
    static let reported = NodeFlags(rawValue: 16384)
    /// The outbound link is missing or still connecting.
    static let unconnected = NodeFlags(rawValue: 32768)
    static let gossipStateFlags: NodeFlags = [.unlinked, .awaitingPong, .reported, .unconnected]

    /// Flags that take a gossip entry off the fast path: its node is flagged or reported as failing, or not in the
    /// table.
    static let slowPath: NodeFlags = [.pfail, .fail, .reported, .forgotten]

    /// The flags for a peer's `GossipState`.
    @inline(__always)
    static func gossipStateFlags(_ peer: borrowing Peer) -> NodeFlags {
        var flags = peer.flags
        if peer.link != .connected, !flags.has(.myself) {
            flags.insert(peer.link == .none ? [.unlinked, .unconnected] : .unconnected)
        }
        if peer.pingSent != 0 { flags.insert(.awaitingPong) }
        if peer.reports >= 0 { flags.insert(.reported) }
        return flags
    }
}
