import ClusterModel
import Randomness
import RedisCluster

/// A client's view of which servers serve which slots, and how it refreshes that view.
struct ClientTopology {
    private let refreshPolicy: ClientBehaviour.Refresh
    private let access: ClientAccess
    /// The owner of each slot range; a redirection may correct one.
    var owners: [Address]
    /// Servers that it knows, to ask for the topology.
    private var servers: [Address] = []
    private var nextRegular: Int64
    private var isWanted = false
    private var isUrgent = false
    private var notBefore = Int64.min
    private var asking: PendingQuery?
    private var rng: RandomStream

    /// A pending topology query to one server, or to all.
    private struct PendingQuery {
        var until: Int64
        var isLast: Bool
        var givenUp: [Address]
    }

    private enum Reply {
        case topology([Address], from: Int)
        case nothing
        case silence(Int64)
    }

    init(_ refreshPolicy: ClientBehaviour.Refresh, _ access: ClientAccess, parts: Int, start: Int64, rng: RandomStream)
    {
        self.refreshPolicy = refreshPolicy
        self.access = access
        self.rng = rng
        owners = Array(repeating: noAddress, count: parts)
        let phase = self.rng.uniform()
        nextRegular = refreshPolicy.period.map { start + Int64(phase * Double($0)) } ?? .max
    }

    /// Sets up a client that has been connected for a long time.
    mutating func begin(_ world: ClusterSimulation) -> [Int] {
        for part in owners.indices {
            let server = world.server(ofPart: part)
            if server >= 0 { owners[part] = world.address(of: server) }
        }
        let known = (0..<world.processCount).filter { world.address(of: $0) != noAddress }
        servers = known.map { world.address(of: $0) }
        return known
    }

    /// The time of the next work that no command triggers.
    var next: Int64 {
        if let asking { return asking.until }
        return min(nextRegular, isWanted && !refreshPolicy.isInline ? notBefore : .max)
    }

    /// Until when a command that needs a topology refresh has to wait.
    var busyUntil: Int64? { refreshPolicy.isInline ? asking?.until : nil }

    /// Requests a refresh; an urgent one ignores the minimum interval and may ask any server.
    mutating func want(at time: Int64, isUrgent: Bool = false) {
        if isUrgent {
            notBefore = min(notBefore, time)
            self.isUrgent = true
        }
        if time >= notBefore || refreshPolicy.remembers { isWanted = true }
    }

    /// Refreshes if that is due; true if that brought new information. `failed` selects the servers that just failed.
    mutating func proceed(
        _ world: ClusterSimulation, at time: Int64, byCommand: Bool, failed: (Address) -> Bool
    ) -> Bool {
        if let waiting = asking {
            guard waiting.until <= time else { return false }
            return ask(world, at: time, givenUp: waiting.givenUp, isLast: waiting.isLast, failed)
        }
        let isRegular = nextRegular <= time
        guard isRegular || isWanted && time >= notBefore && byCommand == refreshPolicy.isInline else { return false }
        if isRegular || refreshPolicy.countsFromLast, let period = refreshPolicy.period { nextRegular = time + period }
        if isWanted { notBefore = time + refreshPolicy.spacing }
        isWanted = false
        defer { isUrgent = false }
        return ask(world, at: time, givenUp: [], isLast: false, failed)
    }

    /// Queries servers one at a time until one answers or hangs, or queries all of them.
    private mutating func ask(
        _ world: ClusterSimulation, at time: Int64, givenUp: [Address], isLast: Bool, _ failed: (Address) -> Bool
    ) -> Bool {
        asking = nil
        if refreshPolicy.asksAll, !isLast, let wait = longestSilence(world, at: time) {
            asking = PendingQuery(until: time + wait, isLast: true, givenUp: [])
            return false
        }
        var givenUp = givenUp
        while let address = candidate(world, but: givenUp, failed) {
            givenUp.append(address)
            switch reply(of: address, world, at: time) {
            case .topology(let owners, let server): return learn(owners, world, from: server)
            case .silence(let wait) where !isLast:
                asking = PendingQuery(until: time + wait, isLast: false, givenUp: givenUp)
                return false
            case .nothing, .silence: continue
            }
        }
        return false
    }

    private func longestSilence(_ world: ClusterSimulation, at time: Int64) -> Int64? {
        servers.compactMap { address -> Int64? in
            if case .silence(let wait) = reply(of: address, world, at: time) { wait } else { nil }
        }.max()
    }

    private mutating func candidate(
        _ world: ClusterSimulation, but givenUp: [Address], _ failed: (Address) -> Bool
    ) -> Address? {
        let all = access == .service ? world.endpoints.map { world.address(of: $0) } : servers
        let left = all.filter { !givenUp.contains($0) }
        let better = refreshPolicy.avoidsFailed && !isUrgent ? left.filter { !failed($0) } : left
        let choice = better.isEmpty ? left : better
        return choice.isEmpty ? nil : choice[rng.below(choice.count)]
    }

    private func reply(of address: Address, _ world: ClusterSimulation, at time: Int64) -> Reply {
        switch world.connect(to: address, at: time) {
        case .accepted(let process):
            if let owners = world.slots(accordingTo: process, at: time) { return .topology(owners, from: process) }
            // A loading server replies with an error.
            return world.write(toPart: 0, at: process, time: time) == .silence
                ? .silence(refreshPolicy.answerTimeout) : .nothing
        case .refused: return .nothing
        case .unreachable(let after): return .silence(min(after, refreshPolicy.connectTimeout))
        case .silence: return .silence(refreshPolicy.connectTimeout)
        }
    }

    private mutating func learn(_ named: [Address], _ world: ClusterSimulation, from server: Int) -> Bool {
        var isNews = false
        for (part, owner) in named.enumerated() where owner != noAddress && owner != owners[part] {
            owners[part] = owner
            isNews = true
        }
        let known = world.knownAddresses(of: server)
        if !known.isEmpty { servers = known }
        return isNews
    }
}
