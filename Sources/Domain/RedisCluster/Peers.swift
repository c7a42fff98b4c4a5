/// The entries of a node's table by index, with their pulses by contact.
package struct Peers: ~Copyable, Sendable {
    private var entries = FlatArray<Peer>()
    private var beats = FlatArray<Pulse>()
    /// The base second for the pong times in pulses.
    private(set) var firstSecond: UInt32 = 0
    private var seldomTimes = FlatArray<SeldomTimes>()
    private var freeSeldomTimes = FlatArray<Int16>()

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

    /// Direct access for bulk loops and for fields not mirrored in a pulse. After changing flags, link, ping or reports
    /// through it, call `refresh`.
    var start: UnsafeMutablePointer<Peer> { @inline(__always) get { entries.start } }

    /// Indexed by contact number, below `pulseCount`; valid until the table next grows.
    var pulses: UnsafeMutablePointer<Pulse> { @inline(__always) get { beats.start } }
    var pulseCount: Int { @inline(__always) get { beats.count } }

    /// The pulse of a peer.
    @inline(__always)
    func pulse(_ index: PeerIndex) -> UnsafeMutablePointer<Pulse> {
        beats.start + Int(entries.start[Int(index)].contact.number)
    }

    @inline(__always)
    func refresh(_ index: PeerIndex) {
        let peer = entries.start + Int(index)
        // A deleted entry's contact may belong to another peer.
        if peer.pointee.inUse { pulse(index).pointee.set(flags: .ofPulse(peer.pointee)) }
    }

    mutating func reservePulses(_ count: Int, in slab: inout Slab) { beats.reserve(count, in: &slab) }
    mutating func reserve(_ count: Int, in slab: inout Slab) { entries.reserve(count, in: &slab) }

    /// Stores a peer in a hole, or appends it at the next index.
    mutating func put(_ peer: Peer, at index: Int, pongReceived: Milliseconds) {
        if index == entries.count { entries.append(peer) } else { entries[index] = peer }
        entries[index].pongHeard = UInt32(truncatingIfNeeded: pongReceived)
        makeRoom(for: peer.contact)
        pulse(PeerIndex(index)).pointee = Pulse(flags: .ofPulse(peer), seconds: 0)
        set(pongSecond: UInt32(truncatingIfNeeded: pongReceived / 1000), of: PeerIndex(index))
    }

    /// Deletes an entry, leaving a hole.
    mutating func remove(_ index: PeerIndex) {
        pulse(index).pointee = .absent
        entries[Int(index)].inUse = false
        let seldom = entries[Int(index)].seldom
        if seldom >= 0 {
            seldomTimes[Int(seldom)] = SeldomTimes()
            freeSeldomTimes.append(seldom)
            entries[Int(index)].seldom = -1
        }
    }

    /// The same peer under another contact.
    mutating func replaceContact(of index: PeerIndex, by contact: Contact) {
        let pulse = pulse(index).pointee
        self.pulse(index).pointee = .absent
        entries[Int(index)].contact = contact
        makeRoom(for: contact)
        self.pulse(index).pointee = pulse
    }

    private mutating func makeRoom(for contact: Contact) {
        while beats.count <= Int(contact.number) { beats.append(.absent) }
    }

    mutating func removeAll() {
        entries.removeAll()
        beats.removeAll()
        firstSecond = 0
        seldomTimes.removeAll()
        freeSeldomTimes.removeAll()
    }

    @inline(__always)
    package func contains(where matches: (Peer) -> Bool) -> Bool { entries.contains(where: matches) }
    func firstIndex(where matches: (Peer) -> Bool) -> Int? { entries.firstIndex(where: matches) }
}

/// Each peer's last pong, received directly or by gossip.
extension Peers {
    @inline(__always)
    func pongSecond(_ index: PeerIndex) -> UInt32 {
        let seconds = pulse(index).pointee.seconds
        return seconds != 0 ? firstSecond &+ seconds : earlyPongSecond(index)
    }

    @inline(never)
    private func earlyPongSecond(_ index: PeerIndex) -> UInt32 { UInt32(seldomTimes(of: index).earlyPong / 1000) }

    @inline(__always)
    mutating func set(pongSecond second: UInt32, of index: PeerIndex) {
        if second > firstSecond, second &- firstSecond <= Pulse.lastSecond {
            pulse(index).pointee.set(seconds: second &- firstSecond)
        } else {
            set(distantPongSecond: second, of: index)
        }
    }

    @inline(never)
    private mutating func set(distantPongSecond second: UInt32, of index: PeerIndex) {
        makeRoom(forSecond: second)
        let isEarly = second <= firstSecond
        pulse(index).pointee.set(seconds: isEarly ? 0 : second - firstSecond)
        if isEarly { note(Milliseconds(second) * 1000, as: \.earlyPong, of: index) }
    }

    /// Ensures that pulses can represent this second, moving their base if necessary: every nine hours.
    @inline(__always)
    mutating func makeRoom(forSecond second: UInt32) {
        if second > firstSecond, second &- firstSecond > Pulse.lastSecond { countPulses(before: second) }
    }

    @inline(never)
    private mutating func countPulses(before second: UInt32) {
        let later = second - Pulse.lastSecond / 2
        for index in entries.indices where entries[index].inUse {
            let pong = pongSecond(PeerIndex(index))
            pulse(PeerIndex(index)).pointee.set(seconds: pong > later ? pong - later : 0)
            if pong <= later { note(Milliseconds(pong) * 1000, as: \.earlyPong, of: PeerIndex(index)) }
        }
        firstSecond = later
    }
}

/// Times that few peers have.
extension Peers {
    func seldomTimes(of index: PeerIndex) -> SeldomTimes {
        let place = entries[Int(index)].seldom
        return place < 0 ? SeldomTimes() : seldomTimes[Int(place)]
    }

    mutating func note(_ time: Milliseconds, as kind: WritableKeyPath<SeldomTimes, Milliseconds>, of index: PeerIndex) {
        if entries[Int(index)].seldom < 0 {
            // Most peers have none of these times, which is the same as zeros.
            if time == 0 { return }
            entries[Int(index)].seldom = freeSeldomTimes.popLast() ?? Int16(seldomTimes.count)
            if Int(entries[Int(index)].seldom) == seldomTimes.count { seldomTimes.append(SeldomTimes()) }
        }
        seldomTimes[Int(entries[Int(index)].seldom)][keyPath: kind] = time
    }
}
