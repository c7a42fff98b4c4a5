import DiscreteEvent
import RedisCluster

/// The bus connections that a fault which drops only some packets affects, and the messages on their way.
struct LossyLinks {
    fileprivate struct Key: Hashable {
        var id: ConnectionID
        var generation: UInt32
    }

    /// A message, or the end of the stream, whose last segment has not arrived.
    fileprivate struct Pending {
        var from: LossyConnection.End
        /// The value of `LossyConnection.delivered` with which it arrives.
        var end: Int
        var message: MessageRef?
    }

    fileprivate struct Link {
        var connection: LossyConnection
        var pending: [Pending] = []
        /// The time of the scheduled `Event.retransmit`; `.max` if there is none.
        var wakesAt = Int64.max
    }

    fileprivate var byKey: [Key: Link] = [:]
    /// By opener and acceptor: the last connect, until its connection is first used.
    fileprivate var handshakes: [SIMD2<Int>: Handshake] = [:]

    mutating func removeAll() {
        byKey.removeAll(keepingCapacity: true)
        handshakes.removeAll(keepingCapacity: true)
    }

    mutating func remember(_ handshake: Handshake, from opener: Int, to acceptor: Int) {
        handshakes[SIMD2(opener, acceptor)] = handshake
    }
}

/// The cluster bus over connections that lose packets. Times are simulated ns.
extension Network {
    /// Every bus message has more than 2 KB, and so a segment of full size.
    private static let busData = Reachability.Packet(isOnBus: true, isLarge: true)

    /// Whether the established connection is simulated packet by packet. It is until it has recovered from the fault.
    func isLossy(_ id: ConnectionID, at time: Int64) -> Bool {
        let connection = connections[id]
        guard connection.state == .established else { return false }
        return reachability.isLossy(Int(connection.opener), Int(connection.acceptor), at: time)
            || lossyLinks.byKey[key(of: id)]?.connection.isIdle == false
    }

    private func key(of id: ConnectionID) -> LossyLinks.Key {
        LossyLinks.Key(id: id, generation: connections.generation(of: id))
    }

    mutating func transmitWithLoss(
        _ message: Outgoing, at time: Int64, _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        let id = message.connection
        let size = bus.size(of: message.message)
        let sender = message.toAcceptor ? connections[id].opener : connections[id].acceptor
        traffic.add(size, from: Int(sender), at: events.now)
        write(message.message, bytes: size.bytes, on: id, toAcceptor: message.toAcceptor, at: time, &events)
    }

    /// FIN follows the data that is on its way, and is sent again like data.
    mutating func closeWithLoss(_ id: ConnectionID, toAcceptor: Bool, at time: Int64, _ events: inout EventList<Event>)
    {
        write(nil, bytes: 0, on: id, toAcceptor: toAcceptor, at: time, &events)
    }

    private mutating func write(
        _ message: MessageRef?, bytes: Int, on id: ConnectionID, toAcceptor: Bool, at time: Int64,
        _ events: inout EventList<Event>
    ) {
        let (opener, acceptor) = (Int(connections[id].opener), Int(connections[id].acceptor))
        var link = takeLink(id, from: opener, to: acceptor, at: time)
        let from: LossyConnection.End = toAcceptor ? .opener : .acceptor
        let end = withPath(from: opener, to: acceptor, data: Self.busData) { path in
            link.connection.write(LossyConnection.segments(forBytes: bytes), from: from, at: time, over: path)
        }
        link.pending.append(LossyLinks.Pending(from: from, end: end, message: message))
        deliver(link, on: id, at: time, &events)
    }

    /// Removes the connection's link from the table, or makes its first.
    private mutating func takeLink(
        _ id: ConnectionID, from opener: Int, to acceptor: Int, at time: Int64
    ) -> LossyLinks.Link {
        if let link = lossyLinks.byKey.removeValue(forKey: key(of: id)) { return link }
        let handshake = lossyLinks.handshakes.removeValue(forKey: SIMD2(opener, acceptor))
        return LossyLinks.Link(
            connection: LossyConnection(
                roundTrip: roundTrip(opener, acceptor, at: time), openerUsesNagle: true, after: handshake))
    }

    /// Handles `Event.retransmit`. If both ends have closed the connection, its messages are dropped.
    mutating func retransmit(
        _ id: ConnectionID, _ generation: UInt32, _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        let (key, time) = (LossyLinks.Key(id: id, generation: generation), events.now)
        guard lossyLinks.byKey[key]?.wakesAt == time, var link = lossyLinks.byKey.removeValue(forKey: key) else {
            return
        }
        guard isCurrentConnection(id, generation) else {
            for message in link.pending.compactMap(\.message) { bus.release(message) }
            return
        }
        link.wakesAt = .max
        withPath(from: Int(connections[id].opener), to: Int(connections[id].acceptor), data: Self.busData) { path in
            link.connection.advance(to: time, over: path)
        }
        deliver(link, on: id, at: time, &events)
    }

    /// Schedules the arrival of the messages that are complete, and the next timer. Stores the link.
    private mutating func deliver(
        _ link: consuming LossyLinks.Link, on id: ConnectionID, at time: Int64, _ events: inout EventList<Event>
    ) {
        let (key, connection) = (key(of: id), link.connection)
        let (opener, acceptor) = (Int(connections[id].opener), Int(connections[id].acceptor))
        for item in link.pending where item.end <= connection.delivered(from: item.from) {
            let toAcceptor = item.from == .opener
            let delay = toAcceptor ? latency(opener, acceptor, at: time) : latency(acceptor, opener, at: time)
            let event: Event =
                item.message.map { .arrive(id, generation: key.generation, $0, toAcceptor: toAcceptor) }
                ?? .closed(id, generation: key.generation, atAcceptor: toAcceptor)
            let earliest = max(time + delay, events.now)
            events.schedule(event, at: connections.arrivalInOrder(on: id, toAcceptor: toAcceptor, at: earliest))
        }
        link.pending.removeAll { $0.end <= connection.delivered(from: $0.from) }
        if connection.nextTimer < link.wakesAt {
            link.wakesAt = max(connection.nextTimer, events.now)
            events.schedule(.retransmit(id, generation: key.generation), at: link.wakesAt)
        }
        lossyLinks.byKey[key] = link
    }
}
