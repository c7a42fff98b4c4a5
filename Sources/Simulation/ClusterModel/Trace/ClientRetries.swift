package import RedisCluster
import SystemModel

/// The wait of a request whose packets a partition drops. Times are ns after the fault.
package struct RequestStall: Sendable {
    package let sentAt: Int64
    /// When a retransmission gets through, or the client's kernel gives up.
    package let end: Int64
    /// The kernel gives up, and closes the connection.
    package let closesConnection: Bool
}

/// When a client's packets get through a partition: at TCP's first retry after it, not when it heals. A frozen server
/// causes no retries, because its kernel acknowledges the packets.
///
/// Times are ns after the fault. The answers consider only the partitions that have begun.
extension ClusterSimulation {
    /// Linux closes a connection whose data is not acknowledged for this long (tcp_retries2 of 15).
    private static let retransmissionLimit: Int64 = .milliseconds(924_600)

    /// Nil if a request that is sent to process `p` at `time` arrives at once.
    ///
    /// - Parameter userTimeout: the socket's TCP_USER_TIMEOUT, if it has one.
    package func stall(ofRequestTo p: Int, sentAt time: Int64, userTimeout: Int64?) -> RequestStall? {
        guard isPartitionedFromClients(p, at: time) else { return nil }
        let limit = userTimeout ?? Self.retransmissionLimit
        let arrival = firstArrival(.forData, at: p, since: time, within: limit)
        return RequestStall(sentAt: time, end: arrival ?? time + limit, closesConnection: arrival == nil)
    }

    /// The time until a repeated SYN gets through the partition that drops the first one. Nil if none does before the
    /// timeout, or if no partition drops the first.
    ///
    /// - Parameters:
    ///   - address: a result of `addressForClients`.
    ///   - connects: how many connects the client makes in a row, each with this timeout.
    package func connectDelay(to address: Address, at time: Int64, timeout: Int64, connects: Int = 1) -> Int64? {
        guard !network.isFaultFree, address != noAddress else { return nil }
        let p = network.addresses.resident(at: resolvedForClients(address, at: time))
        guard p >= 0, isPartitionedFromClients(p, at: time) else { return nil }
        for earlierConnects in 0..<Int64(connects) {
            let start = time + earlierConnects * timeout
            if let arrival = firstArrival(clientSyns, at: p, since: start, within: timeout) { return arrival - time }
        }
        return nil
    }

    fileprivate func isPartitionedFromClients(_ p: Int, at time: Int64) -> Bool {
        !isWithMajority(p, at: faultTime + time)
    }

    private var clientSyns: Retransmission { .forConnects(linear: model.environment.network.linearSynTimeouts) }

    private func attempt(_ series: Retransmission, after time: Int64, since start: Int64) -> Int64 {
        series.attempt(after: faultTime + time, since: faultTime + start) - faultTime
    }

    private func firstArrival(_ series: Retransmission, at p: Int, since start: Int64, within limit: Int64) -> Int64? {
        var time = start
        while isPartitionedFromClients(p, at: time) {
            time = attempt(series, after: time + 1, since: start)
            guard time - start < limit else { return nil }
        }
        return time
    }

    /// The first packet at or after `end` of a client that gives up each request or connect after `timeout`, and
    /// connects again at once.
    fileprivate func nextPacket(after end: Int64, droppedSince start: Int64, timeout: Int64) -> Int64 {
        let lastStart = end - (end - start) % timeout
        let series = lastStart == start ? .forData : clientSyns
        return min(attempt(series, after: end, since: lastStart), lastStart + timeout)
    }
}

/// The service of slots as clients with a timeout see it. A master that returns from a partition stays silent for them
/// until their next retry.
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
        if let master = service.master, service.writes == .silent, world.isPartitionedFromClients(master, at: time) {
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
