import ClusterModel
import Randomness
import RedisCluster

/// A client's view of which servers serve which slots, and how it refreshes that view.
final class ClientTopology {
    private let policy: ClientBehaviour.Refresh
    /// Commands look the topology up all the time, so even a lazy refresh is periodic.
    private let isBusy: Bool
    private let seeds: [Source]
    /// The owner of each slot range.
    var owners: [Address]
    /// The servers that the last refresh has listed.
    private(set) var servers: [Address] = []
    /// No server answered the last refresh.
    private(set) var foundNoServer: Bool = false
    /// With `listDelay`: the servers that a refresh asks.
    private var delayedList: DelayedServerList?
    private var nextRegular: Int64
    private var isWanted: Bool = false
    private var isUrgent: Bool = false
    private var notBefore: Int64 = .min
    private var redirections: Int = 0
    private var redirectionTargets: [Address] = []
    private var query: Query?
    private var rng: RandomStream

    private enum Source {
        case server(Address)
        case service
    }

    /// A refresh that waits for a server that does not answer.
    private struct Query {
        var until: Int64
        /// The sources to ask after that.
        var remaining: ArraySlice<Source>
        /// The answer that takes effect after that.
        var answer: TopologyAnswer?
        /// The servers that have accepted a connection for this refresh.
        var connected: [(process: Int, life: UInt32)] = []
    }

    private enum Reply {
        case topology(TopologyAnswer)
        case nothing
        case silence(Int64)
        /// It will answer after this time.
        case late(Int64)
    }

    /// Sets up a client that has been connected for a long time.
    init(_ setup: ClientSetup, _ world: ClusterSimulation, start: Int64, rng: RandomStream) {
        let policy = setup.behaviour.refresh
        let addresses = (0..<world.processCount).map { world.addressForClients(world.address(of: $0)) }
        let present = addresses.filter { $0 != noAddress }
        let masters = (0..<world.slotPieceCount).map { part -> Address in
            let server = world.server(ofPart: part)
            return server < 0 ? noAddress : addresses[server]
        }
        var stream = rng
        let phase = stream.uniform()
        self.policy = policy
        self.rng = stream
        isBusy = setup.pace == .busy
        seeds = setup.access == .service ? [.service] : present.map(Source.server)
        owners = masters
        servers = policy.listed == .masters ? present.filter(masters.contains) : present
        nextRegular = policy.period.map { start + Int64(phase * Double($0)) } ?? .max
        if let delay = policy.listDelay, let period = policy.period {
            let past = stride(from: nextRegular - period, through: start - delay, by: -Int(period))
            delayedList = DelayedServerList(present, refreshes: past.reversed(), delay: delay)
        }
    }

    private var isPeriodic: Bool { !policy.isLazy || isBusy }

    /// The time of the next work that no command triggers.
    var next: Int64 {
        if let query { return query.until }
        return min(isPeriodic ? nextRegular : .max, isWanted && !policy.isInline ? notBefore : .max)
    }

    /// The end of the current wait of a refresh; nil if none is running.
    var busyUntil: Int64? { query?.until }

    /// Requests a refresh; an urgent one ignores the minimum interval and may ask any server.
    func want(at time: Int64, isUrgent: Bool = false) {
        if query != nil, !policy.isInline { return }
        if isUrgent {
            notBefore = min(notBefore, time)
            self.isUrgent = true
        }
        if time >= notBefore || policy.remembers { isWanted = true }
    }

    func noteCommand(at time: Int64) {
        if !isPeriodic, time >= nextRegular { want(at: time) }
    }

    /// Returns whether this MOVED calls for a refresh.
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
        if let waiting = query {
            guard waiting.until <= time else { return false }
            query = nil
            if let answer = waiting.answer { return adopt(answer, at: time) }
            let hasLostOne = waiting.connected.contains { !world.isConnected(to: $0.process, life: $0.life, at: time) }
            return ask(waiting.remaining, world, at: time, delay: hasLostOne ? policy.closedConnectionTimeout : nil)
        }
        let isRegular = isPeriodic && nextRegular <= time
        guard isRegular || isWanted && time >= notBefore && byCommand == policy.isInline else { return false }
        if isRegular || policy.countsFromLast, let period = policy.period { nextRegular = time + period }
        if isWanted { notBefore = time + policy.spacing }
        let sources = sources(at: time, failed)
        isWanted = false
        isUrgent = false
        if policy.asksAll, let wait = longestSilence(of: servers, world, at: time) {
            query = Query(until: time + wait, remaining: sources[...], answer: nil)
            for address in servers {
                guard case .accepted(let process) = world.connectClient(to: address, at: time) else { continue }
                query?.connected.append((process, world.life(of: process)))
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

    /// Asks one source after another, until one answers or hangs.
    ///
    /// - Parameter delay: the time after which the answer takes effect.
    private func ask(
        _ sources: ArraySlice<Source>, _ world: ClusterSimulation, at time: Int64, delay: Int64? = nil
    ) -> Bool {
        var remaining = sources
        while let source = remaining.first {
            let withThisOne = remaining
            remaining.removeFirst()
            switch reply(of: source, world, at: time) {
            case .topology(let answer):
                let unasked = policy.asksAll ? listed(in: answer).filter { !servers.contains($0) } : []
                let wait = (delay ?? 0) + (longestSilence(of: unasked, world, at: time) ?? 0)
                guard wait > 0 else { return adopt(answer, at: time) }
                query = Query(until: time + wait, remaining: [], answer: answer)
                return false
            case .late(let wait):
                query = Query(until: time + wait + (delay ?? 0), remaining: withThisOne, answer: nil)
                return false
            // A client that asks all servers at once has waited for them already.
            case .silence(let wait) where !policy.asksAll:
                query = Query(until: time + wait, remaining: remaining, answer: nil)
                return false
            case .nothing, .silence: continue
            }
        }
        foundNoServer = true
        return false
    }

    private func longestSilence(of addresses: [Address], _ world: ClusterSimulation, at time: Int64) -> Int64? {
        addresses.compactMap { address -> Int64? in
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

    private func reply(of source: Source, _ world: ClusterSimulation, at time: Int64) -> Reply {
        let connection: ConnectAnswer
        switch source {
        case .server(let known):
            connection = world.connectClient(to: known, at: time)
        case .service:
            let endpoints = world.endpoints
            guard !endpoints.isEmpty else { return .nothing }
            let address = world.address(of: endpoints[rng.below(endpoints.count)])
            connection = world.connect(to: address, at: time)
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

    /// The duration of all connects to an address that does not answer.
    private var timeToGiveUp: Int64 { Int64(policy.connects) * policy.connectTimeout }

    private func listed(in answer: TopologyAnswer) -> [Address] {
        switch policy.listed {
        case .allNodes: answer.allNodes
        case .shards: answer.shardMembers
        case .masters: answer.shardMembers.filter(answer.owners.contains)
        }
    }

    private func adopt(_ answer: TopologyAnswer, at time: Int64) -> Bool {
        foundNoServer = false
        redirectionTargets = []
        if policy.countsFromLast, let period = policy.period { nextRegular = time + period }
        var isNews = false
        for part in owners.indices where part < answer.owners.count {
            let owner = answer.owners[part]
            guard owner != noAddress, owner != owners[part] else { continue }
            owners[part] = owner
            isNews = true
        }
        let current = listed(in: answer)
        guard !current.isEmpty else { return isNews }
        isNews = isNews || !servers.allSatisfy(current.contains)
        servers = current
        delayedList?.noteRefresh(listing: current, at: time)
        return isNews
    }
}
