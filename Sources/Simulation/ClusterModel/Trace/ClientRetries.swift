package import Randomness
package import RedisCluster
import SystemModel

/// The wait of a request whose packets are lost. Times are ns after the fault.
package struct RequestStall: Sendable {
    /// When the reply arrives, or the client's kernel gives up.
    package let end: Int64
    /// The kernel gives up, and closes the connection.
    package let closesConnection: Bool
}

/// A client's connection during a network fault. Its requests resume at TCP's next retry, not when the network heals.
/// A frozen server causes no retries, because its kernel acknowledges the packets.
///
/// Times are ns after the fault. A request's fate is decided when it is sent, from the faults that have begun.
package struct ClientSocket {
    /// Linux closes a connection whose data is not acknowledged for this long (tcp_retries2 of 15).
    private static let retransmissionLimit: Int64 = .milliseconds(924_600)

    private let server: Int
    private let limit: Int64
    private var connection: LossyConnection

    /// - Parameter userTimeout: the socket's TCP_USER_TIMEOUT, if it has one.
    package init(to server: Int, userTimeout: Int64?, _ world: ClusterSimulation) {
        self.server = server
        limit = userTimeout ?? Self.retransmissionLimit
        connection = LossyConnection(roundTrip: world.network.roundTrip(server, server, at: world.now))
    }

    /// Nil if the request and its reply get through at once.
    package mutating func send(at time: Int64, _ world: ClusterSimulation, _ rng: inout RandomStream) -> RequestStall? {
        let (server, start, isLarge) = (server, world.faultTime + time, world.hasLargeWrites(server))
        let reply = connection.exchange(at: start, until: start + limit) { end, hasData, instant in
            world.passes(server, from: end, isLarge: isLarge && hasData && end == .opener, at: instant, &rng)
        }
        guard let reply else { return RequestStall(end: time + limit, closesConnection: true) }
        return reply > start ? RequestStall(end: reply - world.faultTime, closesConnection: false) : nil
    }
}

/// The packets between clients and servers. `time` is in ns after the fault, and `instant` on the simulation's clock.
extension ClusterSimulation {
    /// Whether a partition or a grey fault that has not ended may drop packets between clients and process `p`.
    package func losesClientPackets(_ p: Int, at time: Int64) -> Bool {
        guard !network.isFaultFree else { return false }
        let instant = faultTime + time
        return !isOnClientsSide(p, at: instant)
            || network.reachability.faults.contains { $0.isGrey && $0.left[p] && instant < $0.until }
    }

    /// Whether not even a small request gets an answer from the kernel of process `p` now.
    package func losesAllClientPackets(_ p: Int, at time: Int64) -> Bool {
        guard !network.isFaultFree else { return false }
        let instant = faultTime + time
        return loss(p, from: .opener, isLarge: false, at: instant) >= 1
            || loss(p, from: .acceptor, isLarge: false, at: instant) >= 1
    }

    /// The time that lost packets add to a connect: 0 if none is lost, and nil if it times out because of them.
    ///
    /// - Parameters:
    ///   - address: a result of `addressForClients`.
    ///   - connects: how many connects the client makes in a row, each with this timeout.
    package func handshakeDelay(
        with address: Address, at time: Int64, timeout: Int64, connects: Int = 1, _ rng: inout RandomStream
    ) -> Int64? {
        guard !network.isFaultFree, address != noAddress else { return 0 }
        let p = network.addresses.resident(at: resolvedForClients(address, at: time))
        guard p >= 0, losesClientPackets(p, at: time) else { return 0 }
        for earlierConnects in 0..<Int64(connects) {
            let start = faultTime + time + earlierConnects * timeout
            let handshake = Handshake(at: start, until: start + timeout, syns: network.synRetransmission) {
                sender, _, instant in passes(p, from: sender, isLarge: false, at: instant, &rng)
            }
            if let handshake { return handshake.end - (faultTime + time) }
        }
        return nil
    }

    /// The probability that a packet is lost. The client is the opener.
    private func loss(_ p: Int, from sender: LossyConnection.End, isLarge: Bool, at instant: Int64) -> Double {
        guard isOnClientsSide(p, at: instant) else { return 1 }
        let packet = Reachability.Packet(isOnBus: false, isLarge: isLarge)
        var passing = 1.0
        for fault in network.reachability.faults where fault.isGrey && fault.left[p] {
            guard fault.end(after: instant) != nil else { continue }
            passing *= 1 - fault.loss(of: packet, fromLeft: sender == .acceptor)
        }
        return 1 - passing
    }

    fileprivate func passes(
        _ p: Int, from sender: LossyConnection.End, isLarge: Bool, at instant: Int64, _ rng: inout RandomStream
    ) -> Bool {
        !rng.chance(loss(p, from: sender, isLarge: isLarge, at: instant))
    }

    /// The first packet at or after the `end` of a partition, from a client that gives up each request or connect after
    /// `timeout`, and connects again at once. Times are ns after the fault.
    fileprivate func nextPacket(after end: Int64, droppedSince start: Int64, timeout: Int64) -> Int64 {
        let lastStart = end - (end - start) % timeout
        let series = lastStart == start ? .forRequests : network.synRetransmission
        let retry = series.attempt(after: faultTime + end, since: faultTime + lastStart) - faultTime
        return min(retry, lastStart + timeout)
    }
}

/// The service of slots as clients with a timeout see it. A master that returns from a partition stays silent for them
/// until their next retry. The downtime of a grey fault already includes the retries.
package struct RetryingClients {
    /// Times are ns after the fault.
    private struct Piece {
        /// The servers' own downtime at the last sample, and the time that retries have added to it.
        var downtime: Int64 = 0
        var addedDowntime: Int64 = 0
        /// The master that is cut off, since when, and the piece's downtime before that.
        var partition: (master: Int, start: Int64, earlierDowntime: Int64)?
        /// The part of the wait for the next retry that is not yet in `addedDowntime`.
        var wait: Range<Int64> = 0..<0
    }

    private let timeout: Int64
    private var pieces: [Piece] = []

    /// - Parameter timeout: of a request or a connect, in seconds.
    package init(timeout: Double) { self.timeout = max(1, Int64(min(timeout, 1e6) * 1e9)) }

    /// Call it for every piece at every sample, in order.
    package mutating func service(ofPiece index: Int, at time: Int64, _ world: ClusterSimulation) -> SlotService {
        var service = world.service(ofPiece: index, at: time)
        if index == pieces.count { pieces.append(Piece(downtime: service.downtime)) }
        var piece = pieces[index]
        let instant = world.faultTime + time
        if let master = service.master, service.writes == .silent, !world.isOnClientsSide(master, at: instant) {
            piece.partition = piece.partition ?? (master, time - (service.downtime - piece.downtime), piece.downtime)
            piece.wait = 0..<0
        } else if let partition = piece.partition {
            piece.partition = nil
            if service.master == partition.master, service.writes == .served {
                let end = partition.start + service.downtime - partition.earlierDowntime
                piece.wait = end..<world.nextPacket(after: end, droppedSince: partition.start, timeout: timeout)
            }
        }
        piece.downtime = service.downtime
        if !piece.wait.isEmpty, service.writes == .served {
            let waitedUntil = min(max(time, piece.wait.lowerBound), piece.wait.upperBound)
            piece.addedDowntime += waitedUntil - piece.wait.lowerBound
            piece.wait = waitedUntil..<piece.wait.upperBound
            if !piece.wait.isEmpty { (service.writes, service.reads) = (.silent, .silent) }
        } else {
            piece.wait = 0..<0
        }
        service.downtime += piece.addedDowntime
        pieces[index] = piece
        return service
    }
}
