import ClusterModel
import Randomness
import RedisCluster

/// A client's view of which servers serve which slots, and how it refreshes that view.
///
/// `SimulatedClient` requests a refresh with `want`, and calls `proceed` to start or continue it. A refresh takes no
/// time unless a server is slow or silent. Times are in ns after the fault, and `.max` means never.
final class ClientTopology {
    private let policy: ClientBehaviour.Refresh
    /// Commands look the topology up all the time, so even a lazy refresh is periodic.
    private let isBusy: Bool
    /// The endpoints that the client was configured with.
    private let seeds: [Source]
    /// The owner of each slot range.
    var owners: [Address]
    /// The servers that the last refresh has listed.
    private(set) var servers: [Address] = []
    /// No server answered the last refresh.
    private(set) var foundNoServer: Bool = false
    /// With `listDelay`: the servers that a refresh asks.
    private var delayedList: DelayedServerList?
    private var nextPeriodicRefresh: Int64
    private var isRefreshRequested: Bool = false
    private var isUrgent: Bool = false
    private var earliestRefresh: Int64 = .min
    private var redirections: Int = 0
    private var redirectionTargets: [Address] = []
    private var pendingRefresh: PendingRefresh?
    private var rng: RandomStream

    private enum Source {
        case server(Address)
        case service
    }

    /// A refresh that waits for a server that does not answer.
    private struct PendingRefresh {
        var until: Int64
        /// The sources to ask when the wait ends.
        var remaining: ArraySlice<Source>
        /// An answer already received, which takes effect when the wait ends.
        var answer: TopologyAnswer?
        /// The servers that have accepted a connection for this refresh.
        var connected: [(process: Int, life: UInt32)] = []
        /// The wait is for the first of the remaining sources, whose connect is complete by then.
        var isForNextSource: Bool = false
    }

    private enum Reply {
        case topology(TopologyAnswer)
        /// The query fails at once.
        case nothing
        /// The query times out after this duration.
        case silence(Int64)
        /// The server will answer after this duration.
        case late(Int64)
    }

    /// Sets up a client that has been connected for a long time.
    init(_ setup: ClientSetup, _ world: ClusterSimulation, start: Int64, rng: RandomStream) {
        let policy = setup.behaviour.refresh
        let addresses = (0..<world.processCount).map { world.addressForClients(world.address(of: $0)) }
        let assignedAddresses = addresses.filter { $0 != noAddress }
        let masters = (0..<world.slotPieceCount).map { part -> Address in
            let server = world.server(ofPart: part)
            return server < 0 ? noAddress : addresses[server]
        }
        var stream = rng
        let phase = stream.uniform()
        self.policy = policy
        self.rng = stream
        isBusy = setup.pace == .busy
        seeds = setup.access == .service ? [.service] : assignedAddresses.map(Source.server)
        owners = masters
        servers = policy.listed == .masters ? assignedAddresses.filter(masters.contains) : assignedAddresses
        nextPeriodicRefresh = policy.period.map { start + Int64(phase * Double($0)) } ?? .max
        if let delay = policy.listDelay, let period = policy.period {
            let pastRefreshTimes = stride(from: nextPeriodicRefresh - period, through: start - delay, by: -Int(period))
            delayedList = DelayedServerList(assignedAddresses, refreshes: pastRefreshTimes.reversed(), delay: delay)
        }
    }

    private var isPeriodic: Bool { !policy.isLazy || isBusy }

    /// The time of the next work that no command triggers.
    var next: Int64 {
        if let pendingRefresh { return pendingRefresh.until }
        let periodicTime: Int64 = isPeriodic ? nextPeriodicRefresh : .max
        let backgroundTime: Int64 = isRefreshRequested && !policy.isInline ? earliestRefresh : .max
        return min(periodicTime, backgroundTime)
    }

    /// The end of the current wait of a refresh; nil if none is running.
    var busyUntil: Int64? { pendingRefresh?.until }

    /// Requests a refresh. An urgent one ignores the minimum interval, and does not ask failed servers last.
    ///
    /// The request is dropped while a background refresh is running, and within the minimum interval unless the policy
    /// `remembers` it.
    func want(at time: Int64, isUrgent: Bool = false) {
        if pendingRefresh != nil, !policy.isInline { return }
        if isUrgent {
            earliestRefresh = min(earliestRefresh, time)
            self.isUrgent = true
        }
        if time >= earliestRefresh || policy.remembers { isRefreshRequested = true }
    }

    func noteCommand(at time: Int64) {
        if !isPeriodic, time >= nextPeriodicRefresh { want(at: time) }
    }

    /// Counts a MOVED reply, and returns whether it calls for a refresh. The caller must then start one.
    func noteRedirection(to address: Address) -> Bool {
        if policy.asksRedirectionTargets, !redirectionTargets.contains(address) { redirectionTargets.append(address) }
        redirections += 1
        return policy.afterRedirections.map(redirections.isMultiple) ?? false
    }

    func remember(_ address: Address) { if !servers.contains(address) { servers.append(address) } }

    func forget(_ address: Address) { servers.removeAll { $0 == address } }

    /// Refreshes if that is due; true if the topology has changed. `failed` selects the servers that just failed.
    func proceed(
        _ world: ClusterSimulation, at time: Int64, byCommand: Bool, failed: (Address) -> Bool
    ) -> Bool {
        if let waiting = pendingRefresh {
            guard waiting.until <= time else { return false }
            pendingRefresh = nil
            if let answer = waiting.answer { return adopt(answer, at: time) }
            let hasLostConnection = waiting.connected.contains {
                !world.isConnected(to: $0.process, life: $0.life, at: time)
            }
            return ask(
                waiting.remaining, world, at: time, delay: hasLostConnection ? policy.closedConnectionTimeout : nil,
                isFirstConnected: waiting.isForNextSource)
        }
        let isPeriodicDue = isPeriodic && nextPeriodicRefresh <= time
        // Only a command starts an inline refresh, and a command never starts a background one.
        let isRequestDue = isRefreshRequested && time >= earliestRefresh && byCommand == policy.isInline
        guard isPeriodicDue || isRequestDue else { return false }
        if isPeriodicDue || policy.countsFromLast, let period = policy.period { nextPeriodicRefresh = time + period }
        if isRefreshRequested { earliestRefresh = time + policy.spacing }
        let sources = sources(at: time, failed)
        isRefreshRequested = false
        isUrgent = false
        if policy.asksAll, let wait = longestSilence(of: servers, world, at: time) {
            pendingRefresh = PendingRefresh(until: time + wait, remaining: sources[...], answer: nil)
            for address in servers {
                guard case .accepted(let process) = world.connectClient(to: address, at: time) else { continue }
                pendingRefresh?.connected.append((process, world.life(of: process)))
            }
            return false
        }
        return ask(sources[...], world, at: time)
    }

    /// Asks a server to which the client is connected; true if the topology has changed.
    func learn(from server: Int, _ world: ClusterSimulation, at time: Int64) -> Bool {
        guard let answer = world.topology(accordingTo: server, at: time) else { return false }
        return adopt(answer, at: time)
    }

    // MARK: One refresh

    /// In the order in which they are asked.
    private func sources(at time: Int64, _ failed: (Address) -> Bool) -> [Source] {
        var known = delayedList?.servers(at: time) ?? servers
        if policy.shuffles { known = shuffled(known) }
        for address in redirectionTargets where !known.contains(address) { known.append(address) }
        if policy.avoidsFailed, !isUrgent, known.contains(where: failed) {
            known = known.filter { !failed($0) } + known.filter(failed)
        }
        switch policy.seeds {
        case .first: return shuffled(seeds) + known.map(Source.server)
        case .last: return known.map(Source.server) + seeds
        case .replaced: return known.map(Source.server)
        }
    }

    private func shuffled<Element>(_ elements: [Element]) -> [Element] {
        var result = elements
        for index in result.indices.dropFirst() { result.swapAt(index, rng.below(index + 1)) }
        return result
    }

    /// Asks one source after another, until one answers or hangs. Returns whether the topology has changed.
    ///
    /// - Parameter delay: the time after which the answer takes effect.
    private func ask(
        _ sources: ArraySlice<Source>, _ world: ClusterSimulation, at time: Int64, delay: Int64? = nil,
        isFirstConnected: Bool = false
    ) -> Bool {
        var remaining = sources
        while let source = remaining.first {
            let withThisOne = remaining
            remaining.removeFirst()
            let isConnected = policy.asksAll || (isFirstConnected && withThisOne.count == sources.count)
            switch reply(of: source, isConnected: isConnected, world, at: time) {
            case .topology(let answer):
                let unasked = policy.asksAll ? listed(in: answer).filter { !servers.contains($0) } : []
                let wait = (delay ?? 0) + (longestSilence(of: unasked, world, at: time) ?? 0)
                guard wait > 0 else { return adopt(answer, at: time) }
                pendingRefresh = PendingRefresh(until: time + wait, remaining: [], answer: answer)
                return false
            case .late(let wait):
                pendingRefresh = PendingRefresh(until: time + wait + (delay ?? 0), remaining: withThisOne, answer: nil)
                pendingRefresh?.isForNextSource = true
                return false
            // A client that asks all servers at once has waited for them already.
            case .silence(let wait) where !policy.asksAll:
                pendingRefresh = PendingRefresh(until: time + wait, remaining: remaining, answer: nil)
                return false
            case .nothing, .silence: continue
            }
        }
        foundNoServer = true
        return false
    }

    /// The longest wait for any of the addresses to answer or time out; nil if all respond at once.
    private func longestSilence(of addresses: [Address], _ world: ClusterSimulation, at time: Int64) -> Int64? {
        addresses.compactMap { address -> Int64? in
            guard let delay = handshakeDelay(with: address, world, at: time) else { return timeToGiveUp }
            guard delay == 0 else { return delay }
            switch world.connectClient(to: address, at: time) {
            case .accepted(let process):
                guard hangs(process, world, at: time) else { return nil }
                return min(world.timeUntilAnswer(of: process, at: time) ?? .max, policy.answerTimeout)
            case .refused: return nil
            case .unreachable, .silence: return timeToGiveUp
            }
        }.max()
    }

    /// A loading server replies with an error, so it does not hang.
    private func hangs(_ process: Int, _ world: ClusterSimulation, at time: Int64) -> Bool {
        !world.answersClusterSlots(process, at: time) && world.write(toPart: 0, at: process, time: time) == .silence
    }

    private func reply(of source: Source, isConnected: Bool, _ world: ClusterSimulation, at time: Int64) -> Reply {
        let connection: ConnectAnswer
        let target: Address
        switch source {
        case .server(let known):
            connection = world.connectClient(to: known, at: time)
            target = known
        case .service:
            let endpoints = world.endpoints
            guard !endpoints.isEmpty else { return .nothing }
            let address = world.address(of: endpoints[rng.below(endpoints.count)])
            connection = world.connect(to: address, at: time)
            target = world.addressForClients(address)
        }
        if !isConnected {
            guard let delay = handshakeDelay(with: target, world, at: time) else { return .silence(timeToGiveUp) }
            guard delay == 0 else { return .late(delay) }
        }
        switch connection {
        case .accepted(let process):
            if let answer = world.topology(accordingTo: process, at: time) { return .topology(answer) }
            guard hangs(process, world, at: time) else { return .nothing }
            let wait = world.timeUntilAnswer(of: process, at: time) ?? .max
            return wait < policy.answerTimeout ? .late(max(1, wait)) : .silence(policy.answerTimeout)
        case .refused: return .nothing
        case .unreachable, .silence: return .silence(timeToGiveUp)
        }
    }

    /// The time that lost packets add to the connects to an address; nil if all of them time out.
    private func handshakeDelay(with address: Address, _ world: ClusterSimulation, at time: Int64) -> Int64? {
        world.handshakeDelay(with: address, at: time, timeout: policy.connectTimeout, connects: policy.connects, &rng)
    }

    /// The duration of all connects to an address that does not answer.
    private var timeToGiveUp: Int64 { Int64(policy.connects) * policy.connectTimeout }

    private func listed(in answer: TopologyAnswer) -> [Address] {
        switch policy.listed {
        case .allNodes: answer.allNodes
        case .shards: answer.shardMembers
        case .masters: answer.shardMembers.filter(answer.owners.contains)
        }
    }

    /// Updates the view. Returns whether a range has a new owner, or a known server is no longer listed.
    private func adopt(_ answer: TopologyAnswer, at time: Int64) -> Bool {
        foundNoServer = false
        redirectionTargets = []
        if policy.countsFromLast, let period = policy.period { nextPeriodicRefresh = time + period }
        var hasChanged = false
        for part in owners.indices where part < answer.owners.count {
            let owner = answer.owners[part]
            guard owner != noAddress, owner != owners[part] else { continue }
            owners[part] = owner
            hasChanged = true
        }
        let current = listed(in: answer)
        guard !current.isEmpty else { return hasChanged }
        hasChanged = hasChanged || !servers.allSatisfy(current.contains)
        servers = current
        delayedList?.noteRefresh(listing: current, at: time)
        return hasChanged
    }
}
