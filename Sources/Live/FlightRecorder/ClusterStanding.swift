package import Recording
package import RedisCluster

/// The cluster's current state, built by feeding in a recording's entries in order.
package struct ClusterStanding: Sendable {
    /// One server, by its own answers and those of others.
    package struct Server: Sendable {
        package internal(set) var found: ObservedServer?
        package internal(set) var view: ClusterView?
        /// The latest fields of CLUSTER INFO, ROLE and INFO.
        package internal(set) var fields: [String: String] = [:]
        /// Why it does not answer; nil if it does, or was never asked.
        package internal(set) var silence: ObservedSilence.Kind?
        /// The server is up but rejects the recorder. Its last report still counts.
        var isBarred = false
        /// When it last answered again, µs.
        var returned = Int64.min / 2
        var opinion: SlotOpinion?
        /// The hash of `opinion`, used to count equal ones.
        var opinionHash = 0

        package var answers: Bool { silence == nil && view != nil }
        /// Whether the server is up, as far as is known.
        var isThere: Bool { answers || isBarred }
        var ownLine: ClusterView.Node? { view?.myself.flatMap { view?[$0] } }
    }

    /// Slots that move together, and their owner.
    package struct Shard: Sendable, Equatable {
        /// From 1, in the order of their lowest slots.
        package var number: Int
        package var master: NodeName
        package var slots: [ClosedRange<Int>]
        /// Every slot takes writes.
        package var isWritable: Bool
        package var replicasInSync: Int
    }

    package private(set) var servers: [NodeName: Server] = [:]
    /// As most servers see it.
    package private(set) var shards: [Shard] = []
    /// The number of distinct views of slot ownership; 1 is healthy, 0 unknown.
    package private(set) var views = 0

    package init() {}

    /// No server answers and no port is closed: the recorder itself is cut off, so the state is unknown.
    package var isBlind: Bool {
        !servers.values.contains(where: \.answers) && !servers.values.contains { $0.silence == .refused }
    }

    package mutating func add(_ entry: Recording.Entry) {
        switch entry {
        case .server(let server): servers[server.id, default: Server()].found = server
        case .view(let seen):
            show(seen.view, by: seen.observer)
            forget()
        case .change(let change):
            show((servers[change.observer]?.view ?? ClusterView()).applying(change), by: change.observer)
            if !change.gone.isEmpty { forget() }
        case .status(let status):
            guard !status.fields.isEmpty, servers[status.observer] != nil else { return }
            for field in status.fields { servers[status.observer]?.fields[field.name] = field.value }
            guard status.fields.contains(where: { ClusterStanding.telling.contains($0.name) }) else { return }
        case .silence(let silence):
            guard servers[silence.observer] != nil else { return }
            servers[silence.observer]?.silence = silence.kind == .answers ? nil : silence.kind
            servers[silence.observer]?.isBarred = silence.isRefusal
            if silence.kind == .answers { servers[silence.observer]?.returned = silence.interval.before }
        case .note: return
        }
        judge()
    }

    /// Fields that say whether writes are taken, and who could take over.
    private static let telling: Set = ["cluster_state", "master_link_status"]

    private mutating func show(_ view: ClusterView, by observer: NodeName) {
        var server = servers[observer] ?? Server()
        server.view = view
        server.silence = nil
        let opinion = SlotOpinion(view)
        server.opinion = opinion
        server.opinionHash = opinion.claims.hashValue
        servers[observer] = server
    }

    /// Removes nodes that no answering server lists any more.
    private mutating func forget() {
        var known = Set<NodeName>()
        for (id, server) in servers where server.answers {
            known.insert(id)
            known.formUnion(server.view?.nodes.map(\.id) ?? [])
        }
        servers = servers.filter { known.contains($0.key) }
    }

    // MARK: Shards

    private mutating func judge() {
        var votes: [Int: (count: Int, opinion: SlotOpinion)] = [:]
        for server in servers.values where server.answers {
            guard let opinion = server.opinion, !opinion.claims.isEmpty else { continue }
            votes[server.opinionHash, default: (0, opinion)].count += 1
        }
        views = votes.count
        // Without any view, the last one is kept and its shards take no writes. On a tie the newer view wins.
        let most = votes.values.max { ($0.count, $0.opinion.epoch) < ($1.count, $1.opinion.epoch) }
        let claims = most?.opinion.claims ?? shards.map { SlotOpinion.Claim(owner: $0.master, slots: $0.slots) }
        let writable = writableSlots
        shards = claims.enumerated().map { index, claim in
            Shard(
                number: index + 1, master: claim.owner, slots: claim.slots,
                isWritable: writable.covers(claim.slots) || isWellByHearsay(claim.owner),
                replicasInSync: replicasInSync(of: claim.owner))
        }
    }

    /// A master that the recorder has never reached and that no node suspects.
    private func isWellByHearsay(_ master: NodeName) -> Bool {
        guard servers[master] == nil else { return false }
        return !servers.values.contains { $0.answers && $0.view?[master]?.flags.has(.failing) ?? true }
    }

    /// Slots whose master answers, claims them, and is not in a state that refuses writes.
    private var writableSlots: SlotMap {
        var map = SlotMap()
        for server in servers.values where server.isThere && server.fields["cluster_state"] != "fail" {
            if let own = server.ownLine, own.flags.has(.master) { map.insert(own.slots) }
        }
        return map
    }

    private func replicasInSync(of master: NodeName) -> Int {
        servers.values.count { server in
            server.isThere && server.ownLine?.master == master && server.fields["master_link_status"] == "up"
        }
    }

    // MARK: Display names

    /// The pod's name, or the address, or the id's beginning.
    package func name(of id: NodeName) -> String {
        if let pod = servers[id]?.found?.pod { return pod }
        return address(of: id) ?? String(id.text.prefix(8))
    }

    /// `host:port`, as the recorder reaches it.
    package func address(of id: NodeName) -> String? {
        let told = servers[id]?.found?.address ?? servers.values.lazy.compactMap { $0.view?[id]?.address }.first
        guard let told, !told.ip.isEmpty, told.port > 0 else { return nil }
        return told.ip.contains(":") ? "[\(told.ip)]:\(told.port)" : "\(told.ip):\(told.port)"
    }
}
