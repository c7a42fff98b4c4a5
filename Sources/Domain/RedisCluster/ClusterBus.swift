/// The state that all nodes of one simulation share: messages in flight, the slot sets that they refer to, and the text
/// of IDs and addresses. The flat buffers are reused, so sending allocates nothing once the high-water mark is reached.
///
/// A "message slot" is an index into `messages`, and has nothing to do with hash slots. Those are grouped into "parts":
/// ranges that always move as a unit.
///
/// Some read-only members are `mutating` for speed: otherwise the compiler copies the whole value for each call.
package struct ClusterBus: ~Copyable {
    package var slots: SlotSets
    /// The 40 hex digits behind each `NodeID`.
    package private(set) var names: [NodeName] = []
    /// The text behind each `Address`, index 0 being none.
    package private(set) var addresses: [AddressText] = [AddressText(ip: "", port: 0)]
    /// For each slot part, the high bits of the ID of the shard that owns it.
    private var shardKeys: [UInt64] = []

    /// The known pairs of node and address.
    private var contacts = Contacts()
    /// The lines of the nodes' nodes.conf files.
    var savedLines = NodesConfLines()

    private var messages: UnsafeMutablePointer<ClusterMessage>
    /// The storage for each message's gossip entries. Half of a large cluster's messages may concern a single node and
    /// have no entries, so only pings and pongs get slots with such storage.
    private var gossipBuffers: UnsafeMutablePointer<GossipBuffer>
    /// The blocks of memory that are divided into gossip buffers, kept so that they can be freed.
    private var slabs: [UnsafeMutablePointer<GossipEntry>] = []
    /// The unused message slots, in two lists: with and without a gossip buffer.
    private var freeWithBuffer = FlatArray<MessageRef>(minimumCapacity: 64)
    private var freeWithoutBuffer = FlatArray<MessageRef>()
    /// The number of message slots, used or not.
    private var capacity = 0
    /// The usual maximum of entries per message: 10 % of the nodes of a large cluster.
    private let typicalEntries: Int
    /// Allocates one block for the gossip buffers of many messages.
    private let allocateSlab: Allocator
    private var selection: GossipSelection

    /// Storage for a message's entries, tied to its slot in `messages`.
    private struct GossipBuffer {
        /// Nil if there is none.
        var start: UnsafeMutablePointer<GossipEntry>?
        /// The capacity, in entries.
        var size: Int32
        /// Allocated separately rather than from a slab.
        var ownsAllocation = false
    }

    /// The nodes already in the message being built (last_in_ping_gossip), by contact number. Only one message is built
    /// at a time, so all senders share this.
    struct GossipSelection {
        /// Indexed by contact number. An element equals `stamp` if the message already includes that node.
        let drawn: UnsafeMutablePointer<UInt32>
        let count: Int
        /// Numbers the messages, so that `drawn` need not be cleared for each.
        var stamp: UInt32 = 0

        init(count: Int) {
            self.count = count
            drawn = .allocate(capacity: count)
            drawn.initialize(repeating: 0, count: count)
        }
    }

    package struct AddressText: Sendable, Equatable {
        package var ip: String
        package var port: Int

        package init(ip: String, port: Int) {
            self.ip = ip
            self.port = port
        }
    }

    /// Allocates the given number of bytes, to be freed with `deallocate`.
    package typealias Allocator = @Sendable (Int) -> UnsafeMutableRawPointer

    package init(
        layout: SlotLayout, nodes: Int,
        allocate: @escaping Allocator = { .allocate(byteCount: $0, alignment: MemoryLayout<GossipEntry>.alignment) }
    ) {
        allocateSlab = allocate
        slots = SlotSets(layout: layout)
        typicalEntries = nodes > 100 ? nodes / 10 + 16 : max(8, nodes + 4)
        selection = GossipSelection(count: max(8, nodes + 4))
        messages = .allocate(capacity: 0)
        gossipBuffers = .allocate(capacity: 0)
        addMessageSlots(64, withBuffer: true)
    }

    deinit {
        for index in 0..<capacity where gossipBuffers[index].ownsAllocation { gossipBuffers[index].start?.deallocate() }
        for slab in slabs { slab.deallocate() }
        gossipBuffers.deallocate()
        messages.deallocate()
        selection.drawn.deallocate()
    }

    /// Clears messages, names and addresses for the next run.
    package mutating func reset() {
        slots.removeAll()
        names.removeAll(keepingCapacity: true)
        shardKeys.removeAll(keepingCapacity: true)
        addresses.removeSubrange(1...)
        contacts.removeAll()
        savedLines.removeAll()
        freeWithBuffer.removeAll()
        freeWithoutBuffer.removeAll()
        for index in (0..<capacity).reversed() { release(MessageRef(index)) }
    }

    package mutating func register(_ name: NodeName) -> NodeID {
        precondition(names.count < Int(noNode), "more node ids than a simulation can name")
        names.append(name)
        return NodeID(names.count - 1)
    }

    /// Sets the shard IDs that the parts' masters were created with, in part order.
    package mutating func nameShards(_ keys: [UInt64]) { shardKeys = keys }

    /// A key that sorts shards like their IDs; the part's index if no IDs were set.
    package func shardKey(ofPart part: Int) -> UInt64 { part < shardKeys.count ? shardKeys[part] : UInt64(part) }

    /// Splits off the first `count` slots of a part as a new last part, which moves to another shard.
    package mutating func cutSlots(_ part: Int, first count: Int) {
        slots.cut(part, first: count)
        if !shardKeys.isEmpty { shardKeys.append(shardKeys[part]) }
    }

    /// Records that a part has moved to another shard.
    package mutating func nameShard(ofPart part: Int, _ key: UInt64) {
        if part < shardKeys.count { shardKeys[part] = key }
    }

    package mutating func register(ip: String, port: Int) -> Address {
        addresses.append(AddressText(ip: ip, port: port))
        return Address(addresses.count - 1)
    }

    /// The numbered pair of a node and an address, registered on first use. Gossip entries store only the number.
    ///
    /// Registering may reallocate `selection`, so don't call this while a result of `nextSelection` is in use.
    package mutating func contact(_ node: NodeID, at address: Address) -> Contact {
        let contact = contacts.contact(node, at: address)
        if Int(contact.number) >= selection.count {
            selection.drawn.deallocate()
            selection = GossipSelection(count: Int(contact.number) * 2)
        }
        return contact
    }

    @inline(__always)
    package func contact(of entry: GossipEntry) -> Contact { contacts[entry.contact] }

    // MARK: Messages

    /// Allocates a slot for a message whose gossip, if any, is added later.
    @inline(__always)
    package mutating func allocate(_ message: ClusterMessage) -> MessageRef {
        let ref = message.type.hasGossip ? allocateSlot() : allocateSlotWithoutBuffer()
        messages[Int(ref)] = message
        return ref
    }

    @inline(__always)
    private mutating func allocateSlot() -> MessageRef {
        if freeWithBuffer.isEmpty { addMessageSlots(capacity / 2, withBuffer: true) }
        return ClusterBus.taken(freeWithBuffer.popLast())
    }

    @inline(never)
    private mutating func allocateSlotWithoutBuffer() -> MessageRef {
        if freeWithoutBuffer.isEmpty { addMessageSlots(capacity / 2, withBuffer: false) }
        return ClusterBus.taken(freeWithoutBuffer.popLast())
    }

    @inline(__always)
    private static func taken(_ index: MessageRef?) -> MessageRef {
        guard let index else { preconditionFailure("there is no place for a message after some were made") }
        return index
    }

    @inline(__always)
    package mutating func release(_ ref: MessageRef) {
        if gossipBuffers[Int(ref)].start != nil { freeWithBuffer.append(ref) } else { freeWithoutBuffer.append(ref) }
    }

    package subscript(_ ref: MessageRef) -> ClusterMessage {
        @inline(__always) _read { yield messages[Int(ref)] }
        @inline(__always) nonmutating _modify { yield &messages[Int(ref)] }
    }

    package struct MessageSize {
        package let bytes: Int
        package let hasGossip: Bool
    }

    /// The size of a message; see `ClusterMessage.bytes`. Other modules need it for every send, and accessing the
    /// message itself from there would allocate.
    package mutating func size(of ref: MessageRef) -> MessageSize {
        let message = messages + Int(ref)
        return MessageSize(bytes: message.pointee.bytes, hasGossip: message.pointee.type.hasGossip)
    }

    @inline(__always)
    package func gossip(_ ref: MessageRef, _ index: Int) -> GossipEntry {
        guard let start = gossipBuffers[Int(ref)].start else {
            preconditionFailure("a message without gossip has no entries")
        }
        return start[index]
    }

    /// A pointer to a message's gossip entries, after growing its buffer to `minimumCapacity` entries if necessary.
    @inline(__always)
    mutating func gossipEntries(_ ref: MessageRef, minimumCapacity: Int) -> UnsafeMutablePointer<GossipEntry> {
        if minimumCapacity <= Int(gossipBuffers[Int(ref)].size), let start = gossipBuffers[Int(ref)].start {
            return start
        }
        return enlarge(ref, to: minimumCapacity)
    }

    /// Where a message's gossip begins, for prefetching; most have `typicalGossipBytes`.
    @inline(__always)
    package mutating func gossipPointer(_ ref: MessageRef) -> UnsafeRawPointer? {
        UnsafeRawPointer(gossipBuffers[Int(ref)].start)
    }
    package var typicalGossipBytes: Int { mutating get { typicalEntries * MemoryLayout<GossipEntry>.stride } }

    /// Begins drawing the gossip for the next message.
    @inline(__always)
    mutating func nextSelection() -> GossipSelection {
        selection.stamp &+= 1
        if selection.stamp == 0 {
            // The stamp has wrapped around, so marks from four billion messages ago would count again.
            selection.drawn.update(repeating: 0, count: selection.count)
            selection.stamp = 1
        }
        return selection
    }

    package mutating func addGossip(_ ref: MessageRef, _ entry: GossipEntry) {
        let count = Int(messages[Int(ref)].gossipCount)
        let isFull = count == Int(gossipBuffers[Int(ref)].size)
        gossipEntries(ref, minimumCapacity: isFull ? count * 2 : count)[count] = entry
        messages[Int(ref)].gossipCount = UInt16(count + 1)
    }

    @inline(never)
    private mutating func addMessageSlots(_ count: Int, withBuffer: Bool) {
        let newCapacity = capacity + count
        messages = reallocated(messages, capacity, newCapacity)
        gossipBuffers = reallocated(gossipBuffers, capacity, newCapacity)
        (gossipBuffers + capacity).initialize(repeating: GossipBuffer(start: nil, size: 0), count: count)
        if withBuffer {
            let slab = allocateSlab(count * typicalEntries * MemoryLayout<GossipEntry>.stride)
                .bindMemory(to: GossipEntry.self, capacity: count * typicalEntries)
            for index in 0..<count {
                gossipBuffers[capacity + index] = GossipBuffer(
                    start: slab + index * typicalEntries, size: Int32(typicalEntries))
            }
            slabs.append(slab)
        }
        let oldCapacity = capacity
        capacity = newCapacity
        for index in (oldCapacity..<newCapacity).reversed() { release(MessageRef(index)) }
    }

    /// Replaces a message's gossip buffer with a larger one. Pings list every PFAIL node, so mass failures need this.
    @inline(never)
    private mutating func enlarge(_ ref: MessageRef, to size: Int) -> UnsafeMutablePointer<GossipEntry> {
        let buffer = gossipBuffers[Int(ref)]
        let start = UnsafeMutablePointer<GossipEntry>.allocate(capacity: size)
        if let old = buffer.start {
            start.update(from: old, count: Int(buffer.size))
            if buffer.ownsAllocation { old.deallocate() }
        }
        gossipBuffers[Int(ref)] = GossipBuffer(start: start, size: Int32(size), ownsAllocation: true)
        return start
    }
}

private func reallocated<T: BitwiseCopyable>(
    _ old: UnsafeMutablePointer<T>, _ count: Int, _ newCapacity: Int
) -> UnsafeMutablePointer<T> {
    let new = UnsafeMutablePointer<T>.allocate(capacity: newCapacity)
    new.update(from: old, count: count)
    old.deallocate()
    return new
}
