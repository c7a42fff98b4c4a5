import ClusterModel
import Randomness
import RedisCluster

/// The connections that a client believes to be open, one per server, and those that it is re-establishing.
final class ClientLinks {
    /// A connection that was opened, and that has not been seen to end.
    struct Link {
        let address: Address
        let process: Int
        let life: UInt32
        /// A command on this connection waits until then for a write pause to end, and blocks the commands behind it.
        fileprivate(set) var heldUntil = Int64.min
        /// Since when the server has not answered; .max if the last command was answered.
        fileprivate var silentSince = Int64.max
    }

    /// A server that the client tries to reach again.
    private struct Loss {
        let address: Address
        var attempts = 0
        var next: Int64
        var markedAt: Int64
    }

    private let behaviour: ClientBehaviour
    private var links: [Link] = []
    private var losses: [Loss] = []
    /// A loss, or an attempt to reconnect, makes the client ask for the topology.
    private var hasAlarm = false
    private var rng: RandomStream

    init(_ behaviour: ClientBehaviour, rng: RandomStream) {
        self.behaviour = behaviour
        self.rng = rng
    }

    /// The next attempt to reconnect.
    var next: Int64 { losses.reduce(.max) { min($0, $1.next) } }

    private var pauses: BackOff? {
        switch behaviour.lostConnection {
        case .awaited(let pauses), .avoidedOnce(let pauses): pauses
        case .reopened, .avoided: nil
        }
    }

    func open(_ address: Address, _ process: Int, _ world: ClusterSimulation) {
        losses.removeAll { $0.address == address }
        links.removeAll { $0.address == address }
        links.append(Link(address: address, process: process, life: world.life(of: process)))
    }

    func close(_ address: Address) { links.removeAll { $0.address == address } }

    func has(_ address: Address) -> Bool { links.contains { $0.address == address } }

    /// Returns the addresses of the connections that have closed since the client last looked.
    func removeClosed(_ world: ClusterSimulation, at time: Int64) -> [Address] {
        links.map(\.address).filter { currentLink(to: $0, world, at: time) == nil }
    }

    func stopReconnecting(exceptTo servers: [Address]) { losses.removeAll { !servers.contains($0.address) } }

    func isLost(_ address: Address) -> Bool { losses.contains { $0.address == address } }

    /// The connection to an address, if it is open as far as the client knows.
    func currentLink(to address: Address, _ world: ClusterSimulation, at time: Int64) -> Link? {
        guard let index = links.firstIndex(where: { $0.address == address }) else { return nil }
        let link = links[index]
        if world.isConnected(to: link.process, life: link.life, at: time), !isGivenUp(link, world, at: time) {
            return link
        }
        links.remove(at: index)
        if let pauses {
            let first = pauses.pause(after: 1, left: 0, rest: 0, &rng)
            losses.append(Loss(address: address, next: time + max(first, 1), markedAt: time))
            if behaviour.refresh.afterReconnects == 0 { hasAlarm = true }
        }
        return nil
    }

    private func isGivenUp(_ link: Link, _ world: ClusterSimulation, at time: Int64) -> Bool {
        guard link.silentSince < time else { return false }
        if let limit = behaviour.silentServerTimeout, time - link.silentSince >= limit { return true }
        guard let limit = behaviour.silentHostTimeout, time - link.silentSince >= limit else { return false }
        return world.connectClient(to: link.address, at: time) == .silence
    }

    /// The next time at which the client may give up a connection that stays silent; .max if there is none.
    func deadline(of link: Link, at time: Int64) -> Int64 {
        let silentSince = min(link.silentSince, time)
        func end(of timeout: Int64?) -> Int64 {
            guard let timeout, silentSince + timeout > time else { return .max }
            return silentSince + timeout
        }
        return min(end(of: behaviour.silentServerTimeout), end(of: behaviour.silentHostTimeout))
    }

    /// Any other server to which there is a connection.
    func any(but address: Address, _ world: ClusterSimulation, at time: Int64) -> Link? {
        var others = links.map(\.address).filter { $0 != address }
        while !others.isEmpty {
            if let link = currentLink(to: others.remove(at: rng.below(others.count)), world, at: time) { return link }
        }
        return nil
    }

    func noteAnswer(_ address: Address, isSilence: Bool, at time: Int64) {
        guard let index = links.firstIndex(where: { $0.address == address }) else { return }
        links[index].silentSince = isSilence ? min(links[index].silentSince, time) : .max
    }

    func hold(_ address: Address, until time: Int64) {
        guard let index = links.firstIndex(where: { $0.address == address }) else { return }
        links[index].heldUntil = max(links[index].heldUntil, time)
    }

    /// Makes the reconnect attempts that are due. Returns the addresses that are reachable again.
    func reconnect(_ world: ClusterSimulation, at time: Int64) -> [Address] {
        guard let pauses else { return [] }
        var reconnected: [Address] = []
        for index in losses.indices where losses[index].next <= time {
            losses[index].attempts += 1
            let loss = losses[index]
            if let least = behaviour.refresh.afterReconnects, loss.attempts >= least { hasAlarm = true }
            if let least = behaviour.refresh.afterLoss, time - loss.markedAt >= least {
                hasAlarm = true
                losses[index].markedAt = time
            }
            var length: Int64 = 1_000_000
            switch world.connectClient(to: loss.address, at: time) {
            // The kernel of a frozen server accepts the connection, but the handshake gets no answer.
            case .accepted(let process)
            where behaviour.silentServerTimeout != nil && !world.answersClusterSlots(process, at: time):
                length = behaviour.connectTimeout
            case .accepted(let process):
                links.append(Link(address: loss.address, process: process, life: world.life(of: process)))
                reconnected.append(loss.address)
            case .refused: break
            case .unreachable, .silence: length = behaviour.connectTimeout
            }
            losses[index].next = time + length + pauses.pause(after: loss.attempts + 1, left: 0, rest: 0, &rng)
        }
        losses.removeAll { reconnected.contains($0.address) }
        return reconnected
    }

    func takeAlarm() -> Bool {
        defer { hasAlarm = false }
        return hasAlarm
    }
}
