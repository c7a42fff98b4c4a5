import RedisCluster

/// One TCP connection of the cluster bus: opened by one process's cron, accepted by another.
///
/// Fits a cache line, because 2,000 servers have four million connections and each message reads one.
struct Connection: BitwiseCopyable {
    /// The acceptor of a connect that fails.
    static let noAcceptor: Int16 = -1

    /// The index of the connecting process.
    var opener: Int16 = -1
    /// The index of the accepting process; -1 if no process answers the connect.
    var acceptor: Int16 = -1
    /// The acceptor in the opener's table.
    var openerPeer: PeerIndex = noPeer
    /// The opener in the acceptor's table, once it has identified itself.
    var acceptorPeer: PeerIndex = noPeer
    var state = State.free
    /// Whether each end still has its socket open.
    var openerOpen = false
    var acceptorOpen = false
    /// Over loopback, where a message fits one segment and its acknowledgement may be delayed.
    var isLocal = false
    /// The receiver is in "pingpong" mode: it delays ACKs for 40 ms to piggyback them on data.
    var delaysAcks = false
    /// Data of the opener arrived that no reply has acknowledged yet.
    var acknowledgementOwed = false
    /// Whether the acceptor's or the opener's inbox may hold data from this connection.
    var waitsAtAcceptor = false
    var waitsAtOpener = false
    /// When the opener last wrote. Up to 7.0, all data queued in one iteration is sent in one write
    /// (clusterWriteHandler). The low 32 bits suffice, since this only matters during the milliseconds that an ACK
    /// takes.
    var writtenAt: UInt32 = 0
    /// Counts uses of this slot: an event of an earlier use is ignored.
    var generation: UInt32 = 0
    /// The address that the opener has connected to.
    var address: Address = noAddress
    /// The local address of the opener's socket.
    var openerAddress: Address = noAddress
    /// The latest arrival time in each direction, possibly in the future. It keeps bytes in order.
    var lastToAcceptor: Int64 = 0
    var lastToOpener: Int64 = 0
    /// When the opener learns that all it sent was received.
    var unacknowledgedUntil: Int64 = 0
    /// The opener's messages that wait for the connect to finish, or for an ACK (Nagle's algorithm).
    var held = Queues<MessageRef>.Queue()

    enum State: UInt8, BitwiseCopyable { case free, connecting, established }
}

/// A message that is sent at the end of the current loop iteration.
struct Outgoing: BitwiseCopyable {
    var connection: ConnectionID
    var generation: UInt32
    var message: MessageRef
    var toAcceptor: Bool
}

/// All connections, in slots that are reused.
struct ConnectionPool: ~Copyable {
    private(set) var slots: UnsafeMutablePointer<Connection>
    /// By connection: since when a partition has dropped its packets. It grows on demand.
    private var stalls = FlatArray<Stall>()
    private var capacity: Int
    /// The number of slots ever allocated in this run, including those that are free again.
    private(set) var used = 0
    private var freeIDs = FlatArray<ConnectionID>()

    init() {
        capacity = 64
        slots = LargePages.allocate(capacity, of: Connection.self)
    }

    deinit { slots.deallocate() }

    mutating func removeAll() {
        used = 0
        freeIDs.removeAll()
        stalls.removeAll()
    }

    subscript(_ id: ConnectionID) -> Connection {
        @inline(__always) _read { yield slots[Int(id)] }
        @inline(__always) nonmutating _modify { yield &slots[Int(id)] }
    }

    /// Records whether the receiver's inbox holds unread data from the item's connection.
    @inline(__always)
    func setWaits(_ item: InboxItem, _ waits: Bool) {
        let slot = slots + Int(item.connection)
        if item.toAcceptor { slot.pointee.waitsAtAcceptor = waits } else { slot.pointee.waitsAtOpener = waits }
    }

    /// Whether the inbox may hold other data from the item's socket.
    @inline(__always)
    func waits(_ item: InboxItem) -> Bool {
        let slot = slots + Int(item.connection)
        return item.toAcceptor ? slot.pointee.waitsAtAcceptor : slot.pointee.waitsAtOpener
    }

    /// Whether the inbox at either end may hold data from a connection.
    func waits(_ id: ConnectionID) -> Bool {
        id >= 0 && (slots[Int(id)].waitsAtAcceptor || slots[Int(id)].waitsAtOpener)
    }

    mutating func allocate() -> ConnectionID {
        if let id = freeIDs.popLast() {
            let former = slots[Int(id)]
            slots[Int(id)] = Connection()
            slots[Int(id)].generation = former.generation
            // Unread data from an earlier use of the slot may remain.
            slots[Int(id)].waitsAtAcceptor = former.waitsAtAcceptor
            slots[Int(id)].waitsAtOpener = former.waitsAtOpener
            if Int(id) < stalls.count { stalls[Int(id)] = Stall() }
            return id
        }
        if used == capacity {
            let larger = LargePages.allocate(capacity * 2, of: Connection.self)
            larger.update(from: slots, count: capacity)
            slots.deallocate()
            slots = larger
            capacity *= 2
        }
        slots[used] = Connection()
        used += 1
        return ConnectionID(used - 1)
    }

    /// Since when a partition has dropped the connection's packets.
    func stall(of id: ConnectionID) -> Stall { Int(id) < stalls.count ? stalls[Int(id)] : Stall() }

    mutating func setStall(of id: ConnectionID, _ stall: Stall) {
        while stalls.count <= Int(id) { stalls.append(Stall()) }
        stalls[Int(id)] = stall
    }

    /// Frees the slot. Its new generation invalidates the events still scheduled for the connection.
    mutating func release(_ id: ConnectionID) {
        slots[Int(id)].generation &+= 1
        slots[Int(id)].state = .free
        freeIDs.append(id)
    }
}
