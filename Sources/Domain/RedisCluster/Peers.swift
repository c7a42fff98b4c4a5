/// The entries of a node's table, by `PeerIndex`.
///
/// Each entry also has a packed `GossipState`, with a copy of its flags and its last pong time. Those are indexed by
/// the number of the peer's `Contact` (node and address), which is how gossip names it.
package struct Peers: ~Copyable, Sendable {
    private var entries = FlatArray<Peer>()
    private var gossipStateStorage = FlatArray<GossipState>()
    /// The Unix second from which the 16-bit pong times of the gossip states count.
    private(set) var firstSecond: UInt32 = 0
    /// A side table for timestamps that few peers have, indexed by `Peer.rareIndex`, which is -1 for the other peers.
    private var rareTimestamps = FlatArray<RareTimestamps>()
    /// The unused indices of `rareTimestamps`.
    private var freeRareTimestamps = FlatArray<Int16>()
    /// Never read. It makes the compiler pass this struct by address instead of copying it for each call.
    private let passedByAddress = PassedByAddress()

    package var count: Int { @inline(__always) get { entries.count } }
    package var indices: Range<Int> { @inline(__always) get { entries.indices } }
    package var elements: [Peer] { entries.elements }

    package subscript(_ index: Int) -> Peer {
        @inline(__always) _read { yield entries[index] }
        @inline(__always) _modify {
            yield &entries[index]
            refresh(PeerIndex(truncatingIfNeeded: index))
        }
    }

    /// Direct access for bulk loops and for fields that the gossip state does not mirror. After changing flags, link,
    /// ping or reports through it, call `refresh`.
    var start: UnsafeMutablePointer<Peer> { @inline(__always) get { entries.start } }

    /// Indexed by contact number, below `gossipStateCount`; valid until the table next grows.
    var gossipStates: UnsafeMutablePointer<GossipState> { @inline(__always) get { gossipStateStorage.start } }
    var gossipStateCount: Int { @inline(__always) get { gossipStateStorage.count } }

    /// The gossip state of a peer.
    @inline(__always)
    func gossipState(_ index: PeerIndex) -> UnsafeMutablePointer<GossipState> {
        gossipStateStorage.start + Int(entries.start[Int(index)].contact.number)
    }

    /// Copies a peer's flags into its gossip state.
    @inline(__always)
    func refresh(_ index: PeerIndex) {
        let peer = entries.start + Int(index)
        // A deleted entry's contact may belong to another peer.
        if peer.pointee.inUse { gossipState(index).pointee.set(flags: .gossipStateFlags(peer.pointee)) }
    }

    mutating func reserveGossipStates(_ count: Int, in slab: inout Slab) {
        gossipStateStorage.reserve(count, in: &slab)
    }
    mutating func reserve(_ count: Int, in slab: inout Slab) { entries.reserve(count, in: &slab) }

    /// Stores a peer at `index`, which is either that of a removed entry or `count`.
    mutating func put(_ peer: Peer, at index: Int, pongReceived: Milliseconds) {
        if index == entries.count { entries.append(peer) } else { entries[index] = peer }
        entries[index].directPongTime = UInt32(truncatingIfNeeded: pongReceived)
        makeRoom(for: peer.contact)
        gossipState(PeerIndex(index)).pointee = GossipState(flags: .gossipStateFlags(peer), seconds: 0)
        set(pongSecond: UInt32(truncatingIfNeeded: pongReceived / 1000), of: PeerIndex(index))
    }

    /// Deletes an entry, leaving a hole.
    mutating func remove(_ index: PeerIndex) {
        gossipState(index).pointee = .absent
        entries[Int(index)].inUse = false
        let rareIndex = entries[Int(index)].rareIndex
        if rareIndex >= 0 {
            rareTimestamps[Int(rareIndex)] = RareTimestamps()
            freeRareTimestamps.append(rareIndex)
            entries[Int(index)].rareIndex = -1
        }
    }

    /// Changes a peer's ID or address, and moves its gossip state to the new contact's number.
    mutating func replaceContact(of index: PeerIndex, by contact: Contact) {
        let gossipState = gossipState(index).pointee
        self.gossipState(index).pointee = .absent
        entries[Int(index)].contact = contact
        makeRoom(for: contact)
        self.gossipState(index).pointee = gossipState
    }

    private mutating func makeRoom(for contact: Contact) {
        while gossipStateStorage.count <= Int(contact.number) { gossipStateStorage.append(.absent) }
    }

    mutating func removeAll() {
        entries.removeAll()
        gossipStateStorage.removeAll()
        firstSecond = 0
        rareTimestamps.removeAll()
        freeRareTimestamps.removeAll()
    }

    @inline(__always)
    package func contains(where matches: (Peer) -> Bool) -> Bool { entries.contains(where: matches) }
    func firstIndex(where matches: (Peer) -> Bool) -> Int? { entries.firstIndex(where: matches) }
}

/// Each peer's last pong, received directly or by gossip.
///
/// The time is normally a 16-bit offset from `firstSecond`. An offset of 0 marks an "early" pong, at or before
/// `firstSecond`, whose time is in `RareTimestamps.earlyPong`.
extension Peers {
    @inline(__always)
    func pongSecond(_ index: PeerIndex) -> UInt32 {
        let seconds = gossipState(index).pointee.seconds
        return seconds != 0 ? firstSecond &+ seconds : earlyPongSecond(index)
    }

    @inline(never)
    private func earlyPongSecond(_ index: PeerIndex) -> UInt32 { UInt32(rareTimestamps(of: index).earlyPong / 1000) }

    @inline(__always)
    mutating func set(pongSecond second: UInt32, of index: PeerIndex) {
        if second > firstSecond, second &- firstSecond <= GossipState.lastSecond {
            gossipState(index).pointee.set(seconds: second &- firstSecond)
        } else {
            set(distantPongSecond: second, of: index)
        }
    }

    /// Stores a time outside the 16-bit range. A later one moves the base, and an earlier one goes to `RareTimestamps`.
    @inline(never)
    private mutating func set(distantPongSecond second: UInt32, of index: PeerIndex) {
        makeRoom(forSecond: second)
        let isEarly = second <= firstSecond
        gossipState(index).pointee.set(seconds: isEarly ? 0 : second - firstSecond)
        if isEarly { note(Milliseconds(second) * 1000, as: \.earlyPong, of: index) }
    }

    /// Ensures that gossip states can represent this second, moving their base if necessary: every nine hours.
    @inline(__always)
    mutating func makeRoom(forSecond second: UInt32) {
        if second > firstSecond, second &- firstSecond > GossipState.lastSecond { rebaseGossipStates(before: second) }
    }

    /// Advances `firstSecond` so that `second` is in the middle of the 16-bit range, and recomputes all offsets.
    @inline(never)
    private mutating func rebaseGossipStates(before second: UInt32) {
        let newBase = second - GossipState.lastSecond / 2
        for index in entries.indices where entries[index].inUse {
            let pong = pongSecond(PeerIndex(index))
            gossipState(PeerIndex(index)).pointee.set(seconds: pong > newBase ? pong - newBase : 0)
            if pong <= newBase { note(Milliseconds(pong) * 1000, as: \.earlyPong, of: PeerIndex(index)) }
        }
        firstSecond = newBase
    }
}

/// Times that few peers have.
extension Peers {
    func rareTimestamps(of index: PeerIndex) -> RareTimestamps {
        let position = entries[Int(index)].rareIndex
        return position < 0 ? RareTimestamps() : rareTimestamps[Int(position)]
    }

    /// Sets one of a peer's timestamps, allocating the peer's row in the side table on first use.
    mutating func note(
        _ time: Milliseconds, as kind: WritableKeyPath<RareTimestamps, Milliseconds>, of index: PeerIndex
    ) {
        if entries[Int(index)].rareIndex < 0 {
            // Most peers have none of these times, which is the same as zeros.
            if time == 0 { return }
            entries[Int(index)].rareIndex = freeRareTimestamps.popLast() ?? Int16(rareTimestamps.count)
            if Int(entries[Int(index)].rareIndex) == rareTimestamps.count { rareTimestamps.append(RareTimestamps()) }
        }
        rareTimestamps[Int(entries[Int(index)].rareIndex)][keyPath: kind] = time
    }
}
