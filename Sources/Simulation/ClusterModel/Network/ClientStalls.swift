import Randomness
import SystemModel

/// Finds the periods in which a grey fault makes a server's clients wait for longer than their timeout.
///
/// A client on another host sends one request at a time, and pauses briefly after each reply. It gives up a request or
/// a connect at its timeout, and connects again. A stall is a gap between two replies that is longer than the timeout.
/// The stalls depend only on the network, so all are drawn when the fault begins. Times are simulated ns.
struct ClientStalls {
    private static let pause: Int64 = .milliseconds(50)

    let fault: Reachability.Fault
    let timeout: Int64
    let roundTrip: Int64
    let syns: Retransmission
    /// A request needs a packet of full size.
    let hasLargeRequests: Bool

    private var hitsClients: Bool {
        let packet = Reachability.Packet(isOnBus: false, isLarge: hasLargeRequests)
        return [true, false].contains { fault.loss(of: packet, fromLeft: $0) > 0 }
    }

    /// The stalls that begin before the horizon. One that lasts until then ends `never`.
    func draw(until horizon: Int64, _ rng: inout RandomStream) -> [Range<Int64>] {
        guard hitsClients else { return [] }
        var stalls: [Range<Int64>] = []
        var connection: LossyConnection? = LossyConnection(roundTrip: roundTrip)
        var start = fault.from
        while start < min(fault.until, horizon) {
            let reply = nextReply(after: start, on: &connection, until: horizon) { end, hasData, time in
                let packet = Reachability.Packet(isOnBus: false, isLarge: hasData && hasLargeRequests && end == .opener)
                return fault.end(after: time) == nil || !rng.chance(fault.loss(of: packet, fromLeft: end == .acceptor))
            }
            guard let reply else { return stalls + [start..<ClusterSimulation.never] }
            if reply > start, reply - start + Self.pause > timeout { stalls.append(start..<reply) }
            start = reply + Self.pause
        }
        return stalls
    }

    /// When a request that begins at `start` succeeds, after all its retries; nil if it still fails at the horizon.
    private func nextReply(
        after start: Int64, on connection: inout LossyConnection?, until horizon: Int64, over path: LossyConnection.Path
    ) -> Int64? {
        var time = start
        repeat {
            if connection == nil {
                let connected = Handshake(at: time, until: time + timeout, syns: syns, over: path)
                time = connected?.end ?? time + timeout
                if connected == nil { continue }
                connection = LossyConnection(roundTrip: roundTrip, after: connected)
            }
            if let reply = connection?.exchange(at: time, until: time + timeout, over: path) { return reply }
            connection = nil
            time += timeout
        } while time < horizon
        return nil
    }
}
