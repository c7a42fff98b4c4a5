import RedisCluster

/// The TCP connections of the cluster bus, each from an opener to an acceptor. Only `Network` modifies them.
struct Connections: ~Copyable {
    var pool = ConnectionPool()
    /// Outbound connection of process p to its peer i, at p * stride + i; -1 if none.
    var outbound: UnsafeMutablePointer<ConnectionID>
    private(set) var stride: Int
    private let count: Int
    /// Messages that wait on the opener's side of a connection: for the connect, or for an acknowledgement (Nagle).
    private var held = Queues<MessageRef>()
    /// False up to Redis 7.0, which sends all data queued in one iteration in one write (clusterWriteHandler).
    let writesEachMessage: Bool

    init(processes: Int, writesEachMessage: Bool) {
        self.writesEachMessage = writesEachMessage
        count = processes
        stride = processes + 8
        outbound = LargePages.allocate(processes * stride, of: ConnectionID.self)
        outbound.initialize(repeating: -1, count: processes * stride)
    }

    deinit { outbound.deallocate() }

    mutating func reset() {
        pool.removeAll()
        held.removeAll()
        outbound.update(repeating: -1, count: count * stride)
    }

    subscript(_ id: ConnectionID) -> Connection {
        @inline(__always) _read { yield pool[id] }
    }

    @inline(__always)
    func generation(of id: ConnectionID) -> UInt32 { pool.slots[Int(id)].generation }

    /// All IDs allocated so far; some may be free.
    var ids: Range<ConnectionID> { 0..<ConnectionID(pool.used) }

    @inline(__always)
    func outbound(_ p: Int, _ peer: PeerIndex) -> ConnectionID { outbound[p * stride + Int(peer)] }

    mutating func setOutbound(_ p: Int, _ peer: PeerIndex, _ id: ConnectionID) {
        if Int(peer) >= stride { widen(for: Int(peer)) }
        outbound[p * stride + Int(peer)] = id
    }

    private mutating func widen(for peer: Int) {
        let newStride = peer * 2
        let newTable = LargePages.allocate(count * newStride, of: ConnectionID.self)
        newTable.initialize(repeating: -1, count: count * newStride)
        for p in 0..<count { (newTable + p * newStride).update(from: outbound + p * stride, count: stride) }
        outbound.deallocate()
        outbound = newTable
        stride = newStride
    }

    func stall(of id: ConnectionID) -> Stall { pool.stall(of: id) }

    mutating func setStall(of id: ConnectionID, _ stall: Stall) { pool.setStall(of: id, stall) }

    /// When data that could arrive at `time` does, behind the data that was sent before it.
    mutating func arrivalInOrder(on id: ConnectionID, toAcceptor: Bool, at time: Int64) -> Int64 {
        let arrival = max(time, toAcceptor ? pool[id].lastToAcceptor : pool[id].lastToOpener)
        if toAcceptor { pool[id].lastToAcceptor = arrival } else { pool[id].lastToOpener = arrival }
        return arrival
    }

    mutating func hold(_ message: MessageRef, on id: ConnectionID) {
        let connection = pool.slots + Int(id)
        held.append(message, to: &connection.pointee.held)
    }

    mutating func nextHeld(on id: ConnectionID) -> MessageRef? {
        let connection = pool.slots + Int(id)
        return held.popFirst(&connection.pointee.held)
    }
}
