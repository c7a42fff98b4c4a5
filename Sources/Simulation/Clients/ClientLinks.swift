import ClusterModel
import Randomness
import RedisCluster

/// The connections that a client believes to be open, one per server, and those that it is re-establishing.
///
/// `SimulatedClient` owns one instance. Times are in ns after the fault.
final class ClientLinks {
    /// A connection that was opened, and that has not been seen to end.
    struct Link {
        let address: Address
        let process: Int
        /// Identifies the server's incarnation, so that a restart breaks the connection.
        let life: UInt32
        /// A command on this connection waits until then for a write pause to end, and blocks the commands behind it.
        fileprivate(set) var heldUntil = Int64.min
        /// Since when the server has not answered; .max if the last command was answered.
        fileprivate var silentSince = Int64.max
        /// A dropped request that TCP retransmits. It blocks later ones, even if its command has timed out.
        fileprivate var stall: RequestStall?
    }

    /// A server that the client tries to reach again.
    private struct LostServer {
        let address: Address
        var attempts = 0
        var nextAttemptAt: Int64
        /// The start of the current `Refresh.afterLoss` interval.
        var intervalStart: Int64
        /// The last attempt has lost packets, and completes its handshake at `nextAttemptAt`.
        var isConnecting = false
    }

    private let behaviour: ClientBehaviour
    private var links: [Link] = []
    /// The state of TCP on the connections that have met a network fault.
    private var sockets: [Address: ClientSocket] = [:]
    private var lostServers: [LostServer] = []
    /// A lost connection or a reconnect attempt has triggered a topology refresh.
    private var needsRefresh = false
    private var rng: RandomStream

    init(_ behaviour: ClientBehaviour, rng: RandomStream) {
        self.behaviour = behaviour
        self.rng = rng
    }

    /// The time of the next reconnect attempt; `.max` if there is none.
    var next: Int64 { lostServers.reduce(.max) { min($0, $1.nextAttemptAt) } }

    /// Nil if the client does not reconnect in the background.
    private var reconnectBackOff: BackOff? {
        switch behaviour.lostConnection {
        case .awaited(let reconnectBackOff), .avoidedOnce(let reconnectBackOff): reconnectBackOff
        case .reopened, .avoided: nil
        }
    }

    func open(_ address: Address, _ process: Int, _ world: ClusterSimulation) {
        lostServers.removeAll { $0.address == address }
        links.removeAll { $0.address == address }
        addLink(address, process, world)
    }

    private func addLink(_ address: Address, _ process: Int, _ world: ClusterSimulation) {
        if !sockets.isEmpty { sockets[address] = nil }
        links.append(Link(address: address, process: process, life: world.life(of: process)))
    }

    func close(_ address: Address) { links.removeAll { $0.address == address } }

    func has(_ address: Address) -> Bool { links.contains { $0.address == address } }

    /// Returns the addresses of the connections that have closed since the client last looked.
    func removeClosed(_ world: ClusterSimulation, at time: Int64) -> [Address] {
        links.map(\.address).filter { currentLink(to: $0, world, at: time) == nil }
    }

    func stopReconnecting(exceptTo servers: [Address]) { lostServers.removeAll { !servers.contains($0.address) } }

    func isLost(_ address: Address) -> Bool { lostServers.contains { $0.address == address } }

    /// The connection to an address, if it is open as far as the client knows.
    /// A connection that turns out to be closed is removed, and any reconnect is scheduled.
    func currentLink(to address: Address, _ world: ClusterSimulation, at time: Int64) -> Link? {
        guard let index = links.firstIndex(where: { $0.address == address }) else { return nil }
        if let stall = links[index].stall, stall.end <= time, !stall.closesConnection { links[index].stall = nil }
        let link = links[index]
        // If the server has stopped meanwhile, only the next retransmission reveals that.
        let isOpen = link.stall.map { $0.end > time } ?? world.isConnected(to: link.process, life: link.life, at: time)
        if isOpen, !hasTimedOut(link, world, at: time) { return link }
        links.remove(at: index)
        if let reconnectBackOff {
            let firstPause = reconnectBackOff.pause(after: 1, left: 0, rest: 0, &rng)
            lostServers.append(
                LostServer(address: address, nextAttemptAt: time + max(firstPause, 1), intervalStart: time))
            if behaviour.refresh.afterReconnects == 0 { needsRefresh = true }
        }
        return nil
    }

    /// When lost packets stop delaying a request on a result of `currentLink`; nil if they don't delay it.
    ///
    /// - Parameter isNew: the request is sent now. An earlier one has arrived, but a partition can drop its reply.
    func stallEnd(on link: Link, isNew: Bool, _ world: ClusterSimulation, at time: Int64) -> Int64? {
        if let stall = link.stall { return stall.end }
        guard world.losesClientPackets(link.process, at: time),
            isNew || world.losesAllClientPackets(link.process, at: time),
            let index = links.firstIndex(where: { $0.address == link.address })
        else { return nil }
        var socket =
            sockets[link.address] ?? ClientSocket(to: link.process, userTimeout: behaviour.silentHostTimeout, world)
        links[index].stall = socket.send(at: time, world, &rng)
        sockets[link.address] = socket
        return links[index].stall?.end
    }

    /// The time that lost packets add to a connect; nil if it times out because of them.
    func handshakeDelay(with address: Address, _ world: ClusterSimulation, at time: Int64) -> Int64? {
        world.handshakeDelay(with: address, at: time, timeout: behaviour.connectTimeout, &rng)
    }

    private func hasTimedOut(_ link: Link, _ world: ClusterSimulation, at time: Int64) -> Bool {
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

    /// A randomly chosen open connection to another address; nil if there is none.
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

    /// Blocks the connection until a write pause ends.
    func hold(_ address: Address, until time: Int64) {
        guard let index = links.firstIndex(where: { $0.address == address }) else { return }
        links[index].heldUntil = max(links[index].heldUntil, time)
    }

    /// Makes the reconnect attempts that are due. Returns the addresses that are reachable again.
    func reconnect(_ world: ClusterSimulation, at time: Int64) -> [Address] {
        guard let reconnectBackOff else { return [] }
        var reconnected: [Address] = []
        for index in lostServers.indices where lostServers[index].nextAttemptAt <= time {
            if !lostServers[index].isConnecting { countAttempt(index, at: time) }
            let loss = lostServers[index]
            let delay = loss.isConnecting ? 0 : handshakeDelay(with: loss.address, world, at: time)
            lostServers[index].isConnecting = false
            if let delay, delay > 0 {
                lostServers[index].isConnecting = true
                lostServers[index].nextAttemptAt = time + delay
                continue
            }
            // An attempt takes 1 ms unless it times out.
            var attemptDuration: Int64 = 1_000_000
            switch delay == nil ? .silence : world.connectClient(to: loss.address, at: time) {
            // The kernel of a frozen server accepts the connection, but the handshake gets no answer.
            case .accepted(let process)
            where behaviour.silentServerTimeout != nil && !world.answersClusterSlots(process, at: time):
                attemptDuration = behaviour.connectTimeout
            case .accepted(let process):
                addLink(loss.address, process, world)
                reconnected.append(loss.address)
            case .refused: break
            case .unreachable, .silence: attemptDuration = behaviour.connectTimeout
            }
            let pause = reconnectBackOff.pause(after: loss.attempts + 1, left: 0, rest: 0, &rng)
            lostServers[index].nextAttemptAt = time + attemptDuration + pause
        }
        lostServers.removeAll { reconnected.contains($0.address) }
        return reconnected
    }

    private func countAttempt(_ index: Int, at time: Int64) {
        lostServers[index].attempts += 1
        let loss = lostServers[index]
        if let threshold = behaviour.refresh.afterReconnects, loss.attempts >= threshold { needsRefresh = true }
        if let interval = behaviour.refresh.afterLoss, time - loss.intervalStart >= interval {
            needsRefresh = true
            lostServers[index].intervalStart = time
        }
    }

    /// Returns whether a topology refresh has been triggered since the last call.
    func takeAlarm() -> Bool {
        defer { needsRefresh = false }
        return needsRefresh
    }
}
