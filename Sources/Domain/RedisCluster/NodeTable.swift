package import Randomness

/// The dictionary of known nodes (dict.c): chained hashing with a random seed per process, so that iteration order and
/// the bias of "random" picks differ from process to process, as on real servers.
///
/// A peer has a stable `PeerIndex`. Gossip names it by the number of its `Contact`, the pair of node and address. The
/// data is split over flat arrays, so that a ping touches few cache lines.
package struct NodeTable: ~Copyable, Sendable {
    /// Entries by index; holes have `inUse == false`. Index 0 is this node.
    package var peers = Peers()
    /// The numbers of the peers' contacts in iteration order, which is what gossip draws.
    private var contactsInOrder = FlatArray<ContactNumber>()
    /// The start of each non-empty bucket's chain in `order`, followed by the end of the last chain.
    private var chains = FlatArray<UInt16>()
    /// How many entries a ping or pong carries: 10 % of the nodes, at least three, excluding sender and receiver
    /// (clusterSendPing).
    private(set) var gossipWanted = 0
    /// Entries in iteration order: bucket by bucket, newest first inside a chain.
    package private(set) var order = FlatArray<PeerIndex>()
    /// When a tick next has to look at each peer, by index; see `Cron`.
    private(set) var deadlines = FlatArray<Milliseconds>()
    /// No deadline is earlier than this.
    private(set) var earliestDeadline: Milliseconds = 0
    /// When the outbound link object to each peer was created, by index: connect start, not completion.
    package var linksCreated = FlatArray<Milliseconds>()
    /// Each peer's known shard, by index: the ID of its original master (updateShardId).
    private var shards = FlatArray<NodeID>()
    /// Index by NodeID, or `noPeer`.
    private var indexByID = FlatArray<PeerIndex>()
    /// Index by the contact number that this table has for the peer.
    private var indexByContact = FlatArray<PeerIndex>()
    /// The size of the emulated hash table, always a power of two.
    private var bucketCount = 4
    package private(set) var count = 0 {
        didSet { updateGossipWanted() }
    }
    /// `cluster-message-gossip-perc`.
    var gossipPercentage = 10 {
        didSet { updateGossipWanted() }
    }

    /// Never read. It makes the compiler pass this struct by address instead of copying it for each call.
    private let passedByAddress = PassedByAddress()

    package init() {}

    /// Reserves storage for `nodes` entries in the slab shared by all tables.
    package mutating func reserve(_ nodes: Int, in slab: inout Slab) {
        // The data that pings read comes first, in one block.
        peers.reserveGossipStates(nodes, in: &slab)
        contactsInOrder.reserve(nodes, in: &slab)
        chains.reserve(nodes + 1, in: &slab)
        peers.reserve(nodes, in: &slab)
        deadlines.reserve(nodes, in: &slab)
        linksCreated.reserve(nodes, in: &slab)
        shards.reserve(nodes, in: &slab)
        order.reserve(nodes, in: &slab)
        indexByID.reserve(nodes, in: &slab)
        indexByContact.reserve(nodes, in: &slab)
    }

    /// The bytes that `reserve` takes from a slab: the ping data, the peers, two arrays of times (`deadlines` and
    /// `linksCreated`), and four of `PeerIndex` size (`shards`, `order`, `indexByID` and `indexByContact`).
    package static func byteCount(_ nodes: Int) -> Int {
        pingByteCount(nodes) + Slab.rounded(nodes * MemoryLayout<Peer>.stride)
            + 2 * Slab.rounded(nodes * MemoryLayout<Milliseconds>.stride)
            + 4 * Slab.rounded(nodes * MemoryLayout<PeerIndex>.stride)
    }

    /// The size of the leading part that pings read and write.
    package static func pingByteCount(_ nodes: Int) -> Int {
        Slab.rounded(nodes * MemoryLayout<GossipState>.stride)
            + Slab.rounded(nodes * MemoryLayout<ContactNumber>.stride)
            + Slab.rounded((nodes + 1) * MemoryLayout<UInt16>.stride)
    }

    package mutating func removeAll() {
        peers.removeAll()
        deadlines.removeAll()
        linksCreated.removeAll()
        shards.removeAll()
        indexByID.removeAll()
        indexByContact.removeAll()
        order.removeAll()
        contactsInOrder.removeAll()
        chains.removeAll()
        bucketCount = 4
        count = 0
    }

    private mutating func updateGossipWanted() {
        gossipWanted = NodeTable.gossipWanted(of: count, percentage: gossipPercentage)
    }

    package static func gossipWanted(of nodes: Int, percentage: Int) -> Int {
        min(max(3, nodes * percentage / 100), max(nodes - 2, 0))
    }

    @inline(__always)
    package func index(of id: NodeID) -> PeerIndex {
        Int(id) < indexByID.count ? indexByID[Int(id)] : noPeer
    }

    /// The positions in `order` among which are all peers whose deadlines have passed. The caller must set their
    /// deadlines again, because `earliestDeadline` then covers only the other peers.
    ///
    /// Gossip renews pongs without moving their deadlines, so this moves them for all peers at once. It takes the
    /// pong times from the gossip states, which need far fewer cache lines than the peers' entries.
    mutating func findDuePeers(at now: Milliseconds, maxPongAge: Milliseconds) -> Range<Int> {
        guard earliestDeadline < now else { return 0..<0 }
        let firstPingDue: Milliseconds = Milliseconds(peers.firstSecond) * 1000 + maxPongAge
        var earliest = Milliseconds.max
        var firstDue: Int = order.count
        var endOfDue: Int = 0
        for position in order.indices {
            let state: GossipState = gossipState(inOrder: position)
            // Otherwise the deadline is not that of the next ping, or the pong is too old for the gossip state.
            let isPingNext: Bool = !state.flags.has([.awaitingPong, .handshake]) && state.seconds != 0
            let pingDue: Milliseconds = isPingNext ? firstPingDue &+ Milliseconds(state.seconds) &* 1000 : 0
            let deadline: Milliseconds = max(deadlines[Int(order[position])], pingDue)
            deadlines[Int(order[position])] = deadline
            if _slowPath(deadline < now) {
                firstDue = min(firstDue, position)
                endOfDue = position &+ 1
            } else {
                earliest = min(earliest, deadline)
            }
        }
        earliestDeadline = earliest
        return min(firstDue, endOfDue)..<endOfDue
    }

    @inline(__always)
    mutating func set(deadline: Milliseconds, of index: PeerIndex) {
        deadlines[Int(index)] = deadline
        earliestDeadline = min(earliestDeadline, deadline)
    }

    /// Peer indices by contact; valid until the table next changes.
    var contacts: PeersByContact {
        @inline(__always) mutating get { PeersByContact(start: indexByContact.start, count: indexByContact.count) }
    }

    /// The time of the peer's last pong: to the millisecond if received directly, to the second if gossiped.
    @inline(__always)
    package func pongReceived(_ index: PeerIndex) -> Milliseconds {
        let second = Milliseconds(peers.pongSecond(index)) * 1000
        // A directly received pong from another second has been superseded by gossip.
        let millisecondsIntoSecond =
            (peers.start + Int(index)).pointee.directPongTime &- UInt32(truncatingIfNeeded: second)
        return millisecondsIntoSecond < 1000 ? second + Milliseconds(millisecondsIntoSecond) : second
    }

    /// Whether the peer has ever answered a ping, directly or according to gossip.
    @inline(__always)
    func hasAnswered(_ index: PeerIndex) -> Bool {
        // The first test is quicker, and decides for every peer with a recent pong.
        peers.gossipState(index).pointee.seconds != 0 || pongReceived(index) != 0
    }

    /// A pong came from the peer itself.
    @inline(__always)
    package mutating func record(pongOf index: PeerIndex, at time: Milliseconds) {
        (peers.start + Int(index)).pointee.directPongTime = UInt32(truncatingIfNeeded: time)
        peers.set(pongSecond: UInt32(truncatingIfNeeded: time / 1000), of: index)
    }

    /// The timestamps that few peers have, such as the time of FAIL; 0 if unset. `note` sets them.
    func rareTimestamps(_ index: PeerIndex) -> RareTimestamps { peers.rareTimestamps(of: index) }

    mutating func note(
        _ time: Milliseconds, as kind: WritableKeyPath<RareTimestamps, Milliseconds>, of index: PeerIndex
    ) {
        peers.note(time, as: kind, of: index)
    }

    /// Adds an entry; the hash is drawn, as the process's siphash seed makes it random.
    @discardableResult
    package mutating func add(
        _ peer: Peer, pongReceived: Milliseconds = 0, _ rng: inout RandomStream
    ) -> PeerIndex {
        let index = PeerIndex(peers.firstIndex { !$0.inUse } ?? peers.count)
        put(peer, at: index, pongReceived: pongReceived, &rng)
        rebuildOrder(newest: index)
        return index
    }

    /// Fills an empty table. The result is that of `add` for each entry, but the order is built only once.
    mutating func load(_ entries: [(peer: Peer, pongReceived: Milliseconds)], _ rng: inout RandomStream) {
        for (peer, pongReceived) in entries { put(peer, at: PeerIndex(count), pongReceived: pongReceived, &rng) }
        // The newest entry comes first in its chain.
        for index in peers.indices.reversed() { order.append(PeerIndex(index)) }
        rebuildOrder(newest: noPeer)
    }

    /// Stores an entry in a hole or at the end. The caller must add it to the order.
    private mutating func put(
        _ peer: Peer, at index: PeerIndex, pongReceived: Milliseconds, _ rng: inout RandomStream
    ) {
        var entry = peer
        entry.hash = UInt16(truncatingIfNeeded: rng.next())
        peers.put(entry, at: Int(index), pongReceived: pongReceived)
        if Int(index) == deadlines.count {
            deadlines.append(0)
            linksCreated.append(0)
            shards.append(entry.id)
        }
        set(deadline: 0, of: index)
        linksCreated[Int(index)] = 0
        shards[Int(index)] = entry.id
        addToIndexes(entry.contact, as: index)
        // _dictExpandIfNeeded: a full table grows to the next power of two above its size.
        if count >= bucketCount { bucketCount *= 2 }
        count += 1
    }

    /// Adds many entries at once, as in a long-running cluster. Each entry's last pong time is its `dataReceived`.
    package mutating func add(contentsOf entries: [Peer], linkedAt time: Milliseconds, _ rng: inout RandomStream) {
        for entry in entries {
            let index = PeerIndex(peers.count)
            put(entry, at: index, pongReceived: entry.dataReceived, &rng)
            linksCreated[Int(index)] = time
            order.append(index)
        }
        rebuildOrder(newest: noPeer)
    }

    package mutating func remove(_ index: PeerIndex) {
        removeFromIndexes(peers[Int(index)].contact)
        peers.remove(index)
        deadlines[Int(index)] = .max
        count -= 1
        rebuildOrder(newest: noPeer)
    }

    /// clusterRenameNode: the same entry under its real id.
    package mutating func rename(_ index: PeerIndex, to contact: Contact, _ rng: inout RandomStream) {
        replaceContact(of: index, by: contact)
        shards[Int(index)] = contact.node
        peers[Int(index)].hash = UInt16(truncatingIfNeeded: rng.next())
        rebuildOrder(newest: index)
    }

    /// Changes a node's address.
    package mutating func move(_ index: PeerIndex, to address: Address, _ bus: inout ClusterBus) {
        replaceContact(of: index, by: bus.contact(peers[Int(index)].id, at: address))
        rebuildContactsInOrder()
    }

    /// A replica belongs to its master's shard, and stays there when it is promoted.
    mutating func joinShard(_ index: PeerIndex, of master: PeerIndex) { shards[Int(index)] = shards[Int(master)] }

    func areOfOneShard(_ one: PeerIndex, _ other: PeerIndex) -> Bool { shards[Int(one)] == shards[Int(other)] }

    private mutating func replaceContact(of index: PeerIndex, by contact: Contact) {
        removeFromIndexes(peers[Int(index)].contact)
        peers.replaceContact(of: index, by: contact)
        addToIndexes(contact, as: index)
    }

    /// The contact's number, and the gossip state, of the peer at a position in the iteration order.
    @inline(__always)
    mutating func contact(inOrder index: Int) -> ContactNumber { contactsInOrder.start[index] }
    @inline(__always)
    mutating func gossipState(inOrder index: Int) -> GossipState {
        peers.gossipStates[Int(contactsInOrder.start[index])]
    }

    /// The gossip entry for the peer with this contact.
    @inline(__always)
    mutating func entry(about contact: ContactNumber) -> GossipEntry {
        let gossipState = peers.gossipStates[Int(contact)]
        // Zero seconds mean that the pong is too old for the packed state, and is stored separately.
        let second =
            gossipState.seconds != 0
            ? peers.firstSecond &+ gossipState.seconds : peers.pongSecond(indexByContact[Int(contact)])
        return gossipState.entry(contact, pongSecond: second)
    }

    /// A sampler of random peers; valid until the table next changes.
    var picks: RandomPicks {
        @inline(__always) mutating get {
            RandomPicks(
                order: order.start, contacts: contactsInOrder.start, chains: chains.start,
                count: UInt64(truncatingIfNeeded: chains.count &- 1))
        }
    }

    /// Where dictGetSomeKeys begins: at a uniformly drawn bucket, and if that is empty at the next that is not. A
    /// position in `order`.
    func randomStart(_ rng: inout RandomStream) -> Int {
        let startBucket = rng.below(bucketCount)
        return order.indices.first { bucket(of: order[$0]) >= startBucket } ?? 0
    }

    private mutating func addToIndexes(_ contact: Contact, as index: PeerIndex) {
        while indexByID.count <= Int(contact.node) { indexByID.append(noPeer) }
        indexByID[Int(contact.node)] = index
        while indexByContact.count <= Int(contact.number) { indexByContact.append(noPeer) }
        indexByContact[Int(contact.number)] = index
    }

    private mutating func removeFromIndexes(_ contact: Contact) {
        indexByID[Int(contact.node)] = noPeer
        indexByContact[Int(contact.number)] = noPeer
    }

    /// Sorts the entries by bucket, keeping their order inside each chain; `newest` comes first in its chain.
    private mutating func rebuildOrder(newest: PeerIndex) {
        withUnsafeTemporaryAllocation(of: PeerIndex.self, capacity: count) { sequence in
            var length = 0
            if newest != noPeer {
                sequence[0] = newest
                length = 1
            }
            for position in order.indices where order[position] != newest && peers[Int(order[position])].inUse {
                sequence[length] = order[position]
                length += 1
            }
            order.reset(to: noPeer, count: length)
            withUnsafeTemporaryAllocation(of: UInt16.self, capacity: bucketCount) { ends in
                fillOrder(UnsafeMutableBufferPointer(rebasing: sequence[..<length]), ends)
            }
        }
    }

    /// A stable counting sort of `sequence` by bucket, into `order` and `chains`.
    ///
    /// - Parameter ends: scratch space for the end of each bucket's chain.
    private mutating func fillOrder(
        _ sequence: UnsafeMutableBufferPointer<PeerIndex>, _ ends: UnsafeMutableBufferPointer<UInt16>
    ) {
        ends.initialize(repeating: 0)
        for index in sequence { ends[bucket(of: index)] += 1 }
        chains.removeAll()
        var end: UInt16 = 0
        for bucket in ends.indices {
            if ends[bucket] > 0 { chains.append(end) }
            end += ends[bucket]
            ends[bucket] = end
        }
        chains.append(end)
        for index in sequence.reversed() {
            let bucket = bucket(of: index)
            ends[bucket] -= 1
            order[Int(ends[bucket])] = index
        }
        rebuildContactsInOrder()
    }

    private mutating func rebuildContactsInOrder() {
        contactsInOrder.removeAll()
        for index in order.indices { contactsInOrder.append(peers[Int(order[index])].contact.number) }
    }

    private func bucket(of index: PeerIndex) -> Int { Int(peers[Int(index)].hash) & (bucketCount - 1) }
}

/// Maps contacts to peers, for a table that does not change meanwhile.
struct PeersByContact {
    let start: UnsafeMutablePointer<PeerIndex>
    let count: Int

    /// `noPeer` also for a node that the table has at another address.
    @inline(__always)
    subscript(_ number: ContactNumber) -> PeerIndex { Int(number) < count ? start[Int(number)] : noPeer }
}

/// dictGetRandomKey over a table that does not change meanwhile.
struct RandomPicks {
    let order: UnsafeMutablePointer<PeerIndex>
    let contacts: UnsafeMutablePointer<ContactNumber>
    let chains: UnsafeMutablePointer<UInt16>
    /// The number of non-empty buckets.
    let count: UInt64

    /// A uniformly drawn non-empty bucket, then uniform inside its chain. May be the table's owner.
    @inline(__always)
    func draw(_ rng: inout RandomStream) -> PeerIndex { order[index(&rng)] }

    /// The same pick, as a contact number.
    @inline(__always)
    func drawContact(_ rng: inout RandomStream) -> ContactNumber { contacts[index(&rng)] }

    @inline(__always)
    private func index(_ rng: inout RandomStream) -> Int {
        // The high 32 bits pick the chain, and the low 32 its entry. `(x * n) >> 32` scales 32 bits to 0..<n.
        let bits = rng.next()
        let chain = chains + Int(truncatingIfNeeded: ((bits >> 32) &* count) >> 32)
        let start = UInt64(chain[0])
        let end = UInt64(chain[1])
        let index = ((bits & 0xFFFF_FFFF) &* (end &- start)) >> 32
        return Int(truncatingIfNeeded: start &+ index)
    }
}
