import DiscreteEvent
import RedisCluster

/// TCP between two event loops: sends, Nagle's algorithm with delayed acknowledgements, and ends of streams.
extension Network {
    /// How long a receiver in pingpong mode waits for data to piggyback its ACK on. The acknowledgement then
    /// leaves 40 to 44 ms after the data (measured over loopback: 40.1, median 42.7, p75 43.9 ms).
    private static let delayedAcknowledgement = TCPReceiver.acknowledgementDelay

    // MARK: Receiving

    /// Whether the connection's slot still has this generation.
    @inline(__always)
    func isCurrentConnection(_ id: ConnectionID, _ generation: UInt32) -> Bool {
        connections.generation(of: id) == generation
    }

    /// The process whose kernel an item reaches.
    @inline(__always)
    func receiver(of item: InboxItem) -> Int {
        let connection = connections.pool.slots + Int(item.connection)
        return Int(item.toAcceptor ? connection.pointee.acceptor : connection.pointee.opener)
    }

    /// The receiver has not closed its socket.
    @inline(__always)
    func isOpen(for item: InboxItem) -> Bool {
        let connection = connections.pool.slots + Int(item.connection)
        return item.toAcceptor ? connection.pointee.acceptorOpen : connection.pointee.openerOpen
    }

    /// The connection as the receiver of an item sees it: its link, and the addresses at both ends.
    @inline(__always)
    func view(of item: InboxItem) -> (link: LinkRef, from: Address, local: Address) {
        let connection = connections.pool.slots + Int(item.connection)
        if item.toAcceptor {
            let link = LinkRef.accepted(item.connection, connection.pointee.acceptorPeer)
            return (link, connection.pointee.openerAddress, connection.pointee.address)
        }
        return (
            .outbound(connection.pointee.openerPeer), connection.pointee.address, connection.pointee.openerAddress
        )
    }

    // MARK: Sending

    /// Hands bytes to the kernel at `time` (or holds them back, if Nagle's algorithm applies).
    mutating func transmit(
        _ message: Outgoing, from p: Int, at time: Int64, _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        let connection = connections.pool.slots + Int(message.connection)
        guard connection.pointee.generation == message.generation, time < ClusterSimulation.never else {
            bus.release(message.message)
            return
        }
        if !isFaultFree, isLossy(message.connection, at: time) {
            return transmitWithLoss(message, at: time, &events, &bus)
        }
        guard message.toAcceptor else {
            reply(message, from: p, connection, at: time, &events, &bus)
            return
        }
        if connection.pointee.state == .connecting {
            connections.hold(message.message, on: message.connection)
            return
        }
        let awaitsAck = connection.pointee.unacknowledgedUntil > time
        let isLaterIteration = connection.pointee.writtenAt != UInt32(truncatingIfNeeded: time)
        if awaitsAck, connections.writesEachMessage || isLaterIteration {
            if connection.pointee.held.isEmpty {
                events.schedule(
                    .acknowledged(message.connection, generation: message.generation),
                    at: connection.pointee.unacknowledgedUntil)
            }
            connections.hold(message.message, on: message.connection)
            return
        }
        sendToAcceptor(message.connection, message.message, at: time, &events, &bus)
    }

    /// Sends the opener's bytes, according to the receiver's ACK state (tcp_event_data_recv, __tcp_ack_snd_check).
    private mutating func sendToAcceptor(
        _ id: ConnectionID, _ message: MessageRef, at time: Int64, _ events: inout EventList<Event>,
        _ bus: inout ClusterBus
    ) {
        let connection = connections.pool.slots + Int(id)
        connection.pointee.writtenAt = UInt32(truncatingIfNeeded: time)
        let from = Int(connection.pointee.opener)
        let to = Int(connection.pointee.acceptor)
        traffic.add(bus.size(of: message), from: from, at: events.now)
        guard to >= 0, let earliest = arrival(of: id, toAcceptor: true, from, to, at: time) else {
            bus.release(message)
            return
        }
        // Bytes arrive in order.
        let previousArrival = connection.pointee.lastToAcceptor
        let arrival = max(earliest, previousArrival)
        connection.pointee.lastToAcceptor = arrival
        events.schedule(.arrive(id, generation: connection.pointee.generation, message, toAcceptor: true), at: arrival)
        guard connection.pointee.isLocal else {
            // A message has two segments, so the receiver acknowledges it at once.
            if let delay = slowPathDelay(to, from, at: arrival) {
                connection.pointee.unacknowledgedUntil = arrival + delay
            }
            return
        }
        // An ACK that was not piggybacked within 40 ms was sent alone, which ended pingpong mode.
        if connection.pointee.acknowledgementOwed, arrival - previousArrival > Network.delayedAcknowledgement {
            connection.pointee.delaysAcks = false
        }
        connection.pointee.acknowledgementOwed = true
        var ackSentAt = arrival
        if connection.pointee.delaysAcks {
            ackSentAt = KernelTimer.end(of: Network.delayedAcknowledgement, setAt: arrival)
        }
        connection.pointee.unacknowledgedUntil = ackSentAt + (arrival - time)
    }

    /// Sends the acceptor's bytes, which carry the ACK. That side sets TCP_NODELAY, so nothing is held back.
    @inline(__always)
    private mutating func reply(
        _ message: Outgoing, from p: Int, _ connection: UnsafeMutablePointer<Connection>, at time: Int64,
        _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        let to = Int(connection.pointee.opener)
        traffic.add(bus.size(of: message.message), from: p, at: events.now)
        guard let earliest = arrival(of: message.connection, toAcceptor: false, p, to, at: time) else {
            bus.release(message.message)
            return
        }
        let arrival = max(earliest, connection.pointee.lastToOpener)
        connection.pointee.lastToOpener = arrival
        events.schedule(
            .arrive(message.connection, generation: message.generation, message.message, toAcceptor: false),
            at: arrival)
        guard connection.pointee.acknowledgementOwed else { return }
        connection.pointee.acknowledgementOwed = false
        connection.pointee.delaysAcks = time - connection.pointee.lastToAcceptor < Network.delayedAcknowledgement
        if connection.pointee.delaysAcks {
            connection.pointee.unacknowledgedUntil = min(connection.pointee.unacknowledgedUntil, arrival)
        }
    }

    /// A PONG reached the opener, so held data can be sent.
    @inline(__always)
    mutating func replyArrived(_ id: ConnectionID, _ events: inout EventList<Event>, _ bus: inout ClusterBus) {
        let connection = connections.pool.slots + Int(id)
        if !connection.pointee.held.isEmpty, connection.pointee.unacknowledgedUntil <= events.now {
            releaseHeld(id, at: events.now, &events, &bus)
        }
    }

    /// Sends the data that waited for the connection or for an acknowledgement.
    mutating func releaseHeld(
        _ id: ConnectionID, at time: Int64, _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        guard connections.pool.slots[Int(id)].state == .established else { return }
        let isLossy = !isFaultFree && isLossy(id, at: time)
        while let message = connections.nextHeld(on: id) {
            guard isLossy else {
                sendToAcceptor(id, message, at: time, &events, &bus)
                continue
            }
            let generation = connections.generation(of: id)
            let held = Outgoing(connection: id, generation: generation, message: message, toAcceptor: true)
            transmitWithLoss(held, at: time, &events, &bus)
        }
    }

    // MARK: Opening

    /// Creates an established link from `p` to `q` that has already carried pings, given each one's index in the
    /// other's table.
    mutating func join(_ p: Int, _ q: Int, atOpener toQ: PeerIndex, atAcceptor toP: PeerIndex) -> ConnectionID {
        let id = connections.pool.allocate()
        let connection = connections.pool.slots + Int(id)
        connection.pointee.opener = Int16(p)
        connection.pointee.acceptor = Int16(q)
        connection.pointee.openerPeer = toQ
        connection.pointee.acceptorPeer = toP
        connection.pointee.state = .established
        connection.pointee.openerOpen = true
        connection.pointee.acceptorOpen = true
        connection.pointee.isLocal = isLocal(p, q)
        connection.pointee.delaysAcks = true
        connection.pointee.address = addresses[q]
        connection.pointee.openerAddress = addresses[p]
        connections.setOutbound(p, toQ, id)
        return id
    }

    /// `p` starts a connect to its peer; `answer` gives the acceptor and the time, or nil for no answer.
    mutating func connect(
        _ p: Int, _ peer: PeerIndex, to address: Address, answer: (acceptor: Int16, at: Int64)?,
        _ events: inout EventList<Event>
    ) {
        let id = connections.pool.allocate()
        let connection = connections.pool.slots + Int(id)
        connection.pointee.opener = Int16(p)
        connection.pointee.openerPeer = peer
        connection.pointee.state = .connecting
        connection.pointee.openerOpen = true
        connection.pointee.address = address
        connection.pointee.openerAddress = addresses[p]
        connections.setOutbound(p, peer, id)
        guard let answer else { return }
        connection.pointee.acceptor = answer.acceptor
        connection.pointee.isLocal = answer.acceptor >= 0 && isLocal(p, Int(answer.acceptor))
        events.schedule(
            .connectDone(id, generation: connection.pointee.generation, succeeded: answer.acceptor >= 0),
            at: max(answer.at, events.now))
    }

    /// A connect that is refused before it is observed needs no connection record.
    mutating func skipConnection(_ p: Int, _ peer: PeerIndex) { connections.setOutbound(p, peer, -1) }

    /// Completes the TCP handshake. `isTaken` is false if the acceptor has died and will never call accept().
    mutating func establish(_ id: ConnectionID, isTaken: Bool) {
        connections.pool[id].state = .established
        connections.pool[id].acceptorOpen = isTaken
    }

    /// The acceptor knows now which of its peers the opener is.
    mutating func identify(_ id: ConnectionID, as peer: PeerIndex) { connections.pool[id].acceptorPeer = peer }

    // MARK: Closing

    /// The opener closes its outbound link (half-timeout drop, a new address, an unexpected id).
    mutating func disconnect(
        _ p: Int, _ peer: PeerIndex, at time: Int64, _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        let id = connections.outbound(p, peer)
        guard id >= 0 else { return }
        connections.setOutbound(p, peer, -1)
        close(id, by: p, closesSockets: true, at: time, &events, &bus)
    }

    /// The acceptor closes: a newer connection of the same peer replaces this one.
    mutating func closeAccepted(_ id: ConnectionID, by p: Int, at time: Int64, _ events: inout EventList<Event>) {
        let connection = connections[id]
        guard connection.state == .established, Int(connection.acceptor) == p else { return }
        connections.pool[id].acceptorOpen = false
        if connection.openerOpen {
            sendEnd(id, from: p, toAcceptor: false, at: time, &events)
        } else {
            connections.pool.release(id)
        }
    }

    /// FIN or RST follows the bytes in flight. If a partition drops it, it arrives with a retransmission.
    private mutating func sendEnd(
        _ id: ConnectionID, from: Int, toAcceptor: Bool, at time: Int64, _ events: inout EventList<Event>
    ) {
        if isLossy(id, at: time) { return closeWithLoss(id, toAcceptor: toAcceptor, at: time, &events) }
        let connection = connections.pool.slots + Int(id)
        let to = Int(toAcceptor ? connection.pointee.acceptor : connection.pointee.opener)
        var sent = time
        if let end = cutUntil(from, to, at: time) {
            guard end < ClusterSimulation.never else { return }
            sent = sendTime(from: from, to: to, at: time)
        }
        let lastDataArrival = toAcceptor ? connection.pointee.lastToAcceptor : connection.pointee.lastToOpener
        events.schedule(
            .closed(id, generation: connection.pointee.generation, atAcceptor: toAcceptor),
            at: max(sent + delay(from, to), lastDataArrival, events.now))
    }

    /// Bytes for a socket that `p` has closed are answered with RST, if the opener still waits at that address.
    func canReset(_ item: InboxItem, by p: Int) -> Bool {
        let connection = connections[item.connection]
        return item.toAcceptor && connection.openerOpen && addresses[p] == connection.address
    }

    mutating func reset(_ id: ConnectionID, by p: Int, _ events: inout EventList<Event>) {
        sendEnd(id, from: p, toAcceptor: false, at: events.now, &events)
    }

    /// The bus port of `p` closes: connections that only its backlog held are reset.
    mutating func resetBacklog(of p: Int, _ events: inout EventList<Event>) {
        for id in connections.ids {
            let connection = connections[id]
            guard connection.state == .established, Int(connection.acceptor) == p, !connection.acceptorOpen,
                connection.openerOpen
            else { continue }
            reset(id, by: p, &events)
        }
    }

    /// The acceptor has read the end of the stream. Returns the opener's index in its table, if identified.
    mutating func endAccepted(_ id: ConnectionID) -> PeerIndex {
        connections.pool[id].acceptorOpen = false
        let peer = connections.pool[id].acceptorPeer
        if !connections.pool[id].openerOpen { connections.pool.release(id) }
        return peer
    }

    /// The opener knows that its connect failed, or has read the end of the stream. Returns the peer whose link is
    /// gone; nil if it already has a new link.
    mutating func endOutbound(_ id: ConnectionID, _ bus: inout ClusterBus) -> PeerIndex? {
        let (p, peer) = (Int(connections.pool[id].opener), connections.pool[id].openerPeer)
        let isCurrentLink = connections.outbound(p, peer) == id
        if isCurrentLink {
            connections.setOutbound(p, peer, -1)
            dropHeld(id, &bus)
        }
        connections.pool.release(id)
        return isCurrentLink ? peer : nil
    }

    private mutating func dropHeld(_ id: ConnectionID, _ bus: inout ClusterBus) {
        while let message = connections.nextHeld(on: id) { bus.release(message) }
    }

    /// A process is gone. Its kernel closes every socket if `closesSockets`; after a power loss no peer is notified.
    mutating func closeAll(
        of p: Int, closesSockets: Bool, at time: Int64, _ events: inout EventList<Event>, _ bus: inout ClusterBus
    ) {
        for id in connections.ids {
            let connection = connections[id]
            guard connection.state != .free else { continue }
            if Int(connection.opener) == p, connection.openerOpen {
                close(id, by: p, closesSockets: closesSockets, at: time, &events, &bus)
            } else if Int(connection.acceptor) == p, connection.acceptorOpen {
                connections.pool[id].acceptorOpen = false
                if !connection.openerOpen {
                    connections.pool.release(id)
                } else if closesSockets {
                    sendEnd(id, from: p, toAcceptor: false, at: time, &events)
                }
            }
        }
        for peer in 0..<connections.stride { connections.outbound[p * connections.stride + peer] = -1 }
    }

    /// Its opener closes a connection.
    private mutating func close(
        _ id: ConnectionID, by p: Int, closesSockets: Bool, at time: Int64, _ events: inout EventList<Event>,
        _ bus: inout ClusterBus
    ) {
        dropHeld(id, &bus)
        connections.pool[id].openerOpen = false
        if connections.pool[id].state != .established || !connections.pool[id].acceptorOpen {
            connections.pool.release(id)
        } else if closesSockets {
            sendEnd(id, from: p, toAcceptor: true, at: time, &events)
        }
    }
}
