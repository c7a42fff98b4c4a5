package import LogLines

/// A server that CLUSTER NODES or a dump lists, which may be from before or after the incidents.
package struct KnownServer {
    package var name: String?
    package var id: String?
    package var address: String?

    package init(name: String?, id: String?, address: String?) {
        self.name = name
        self.id = id
        self.address = address
    }
}

/// The identity of a server, as far as some lines show it.
package struct Identity {
    /// The index of its own log.
    package var server: Int?
    package var id: String?
    package var address: String?

    func isSame(as other: Identity) -> Bool {
        if server != nil, server == other.server { return true }
        if id != nil, other.id != nil { return id == other.id }
        return address != nil && address == other.address
    }

    func mayBe(_ other: Identity) -> Bool {
        isSame(as: other) || !(differ(server, other.server) || differ(id, other.id) || differ(address, other.address))
    }

    mutating func add(_ other: Identity) {
        self = Identity(server: server ?? other.server, id: id ?? other.id, address: address ?? other.address)
    }
}

/// The logs of all servers on one clock, with the names, node IDs and addresses that they reveal.
package struct ClusterLogs {
    package private(set) var servers: [ServerLog]
    /// In order of time.
    package let entries: [LogEntry]
    /// The ms by which each server's clock was ahead.
    package let clockOffsets: [Int]
    private let known: [KnownServer]
    private var serversByID: [String: Int] = [:]
    /// Pods reuse addresses, so each owner has a time.
    private var owners: [String: [(since: Int, identity: Identity)]] = [:]

    package var hasMixedLines: Bool { servers.contains(where: \.isMixed) }

    package init(_ logs: [ProcessLog], files: [String], known: [KnownServer] = []) {
        var servers: [ServerLog] = ServerLog.all(
            in: logs.filter { $0.entries[...].first(.standalone) == nil }, files: files)
        clockOffsets = ClockOffsets.of(servers)
        for (server, offset) in clockOffsets.enumerated() where offset != 0 {
            for index in servers[server].entries.indices { servers[server].entries[index].time -= offset }
            servers[server].periods = servers[server].periods.map { $0.lowerBound - offset...$0.upperBound - offset }
        }
        self.servers = servers
        self.known = known
        entries = servers.flatMap(\.entries).sorted { $0.time < $1.time }
        findIDs()
        findAddresses()
    }

    private mutating func findIDs() {
        for entry in entries[...].all(.newID, .loadedID) { serversByID[entry.message.node ?? ""] = entry.server }
        // The votes of an epoch name its winner.
        for won in entries[...].all(.electionWon) where servers[won.server].id == nil && !servers[won.server].isMixed {
            guard let start = servers[won.server].entries(from: .min, to: won.time).last(.electionStarted) else {
                continue
            }
            let votes = entries.during(start.time - 500, won.time + 500).all(.vote)
            let candidates = Set(votes.filter { $0.message.value == start.message.value }.map(\.message.node))
            if candidates.count == 1 { servers[won.server].id = candidates.first ?? nil }
        }
        for (index, server) in servers.enumerated() {
            guard let id = server.id ?? known.first(where: { $0.name == server.name })?.id else { continue }
            servers[index].id = id
            serversByID[id] = index
            if !server.isNameUnique, let name = known.first(where: { $0.id == id })?.name { servers[index].name = name }
        }
    }

    private mutating func findAddresses() {
        func note(_ address: String?, _ owner: Identity, since time: Int) {
            if let address { owners[address, default: []].append((time, owner)) }
        }
        for server in known where server.id != nil { note(server.address, identity(ofNode: server.id), since: .min) }
        for entry in entries[...].all(.moved, .failed, .failReceived, .ownAddress, .follows) {
            let log: ServerLog = servers[entry.server]
            switch entry.kind {
            case .ownAddress:
                guard let ip = entry.message.value, let port = log.entries[...].first(.port)?.message.value else {
                    break
                }
                note("\(ip):\(port)", identity(ofServer: entry.server), since: entry.time)
            case .follows:
                let next: LogEntry? = log.entries(from: entry.time, to: entry.time + 1500).first {
                    $0.kind == .connecting && $0.line > entry.line
                }
                note(next?.message.value, identity(ofNode: entry.message.node), since: entry.time)
            default: note(entry.message.value, identity(ofNode: entry.message.node), since: entry.time)
            }
        }
    }

    func identity(ofServer server: Int) -> Identity {
        servers[server].isMixed ? Identity() : Identity(server: server, id: servers[server].id)
    }

    package func identity(ofNode id: String?) -> Identity { Identity(server: id.flatMap { serversByID[$0] }, id: id) }

    func identity(at address: String?, _ time: Int) -> Identity {
        var identity: Identity = owners[address ?? ""]?.last { $0.since <= time }?.identity ?? Identity()
        identity.address = address
        return identity
    }

    package func name(of identity: Identity) -> String? {
        if let server = identity.server { return servers[server].name }
        guard let id = identity.id else { return identity.address }
        let listed: KnownServer? = known.first { $0.id == id }
        return listed?.name ?? identity.address ?? listed?.address ?? "node \(id.prefix(8))"
    }
}
