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
    /// The ms by which each server's time zone was ahead.
    package let clockOffsets: [Int]
    package let impossibleOrder: ImpossibleOrder?
    let known: [KnownServer]
    private var serversByID: [String: Int] = [:]
    /// Pods reuse addresses, so each owner has a time.
    private var owners: [String: [(since: Int, identity: Identity)]] = [:]

    /// A replica calls its new master within a second, in ms and with a margin.
    private static let connectDelay: Int = 1500

    package var showsNotices: Bool { servers.allSatisfy(\.showsNotices) }

    /// - Parameter hasZones: whether every line states its time zone.
    package init(_ logs: [ProcessLog], files: [String], known: [KnownServer] = [], hasZones: Bool = false)
        throws(MixedLines)
    {
        var servers: [ServerLog] = try ServerLog.all(in: logs, files: files)
        clockOffsets = hasZones ? servers.map { _ in 0 } : ClockOffsets.of(servers)
        for (server, offset) in clockOffsets.enumerated() where offset != 0 {
            for index in servers[server].entries.indices { servers[server].entries[index].time -= offset }
            servers[server].periods = servers[server].periods.map { $0.lowerBound - offset...$0.upperBound - offset }
        }
        ServerLog.dropScaleIns(from: &servers)
        Self.extendQuietBeginnings(of: &servers)
        precondition(servers.allSatisfy(\.entries.isSortedByTime), "Each server's entries must be sorted by time")
        self.servers = servers
        self.known = known
        entries = servers.flatMap(\.entries).sorted { $0.time < $1.time }
        precondition(entries.isSortedByTime, "The merged entries must be sorted by time")
        impossibleOrder = ImpossibleOrder.worst(in: entries)
        findIDs()
        findAddresses()
    }

    /// If several logs begin with cluster_state:fail, their servers were quiet before: no FAIL line has been cut off.
    private static func extendQuietBeginnings(of servers: inout [ServerLog]) {
        let quiet: [Int] = servers.indices.filter { servers[$0].entries.first?.kind == .stateFail }
        for index in quiet where quiet.count > 1 {
            let time: Int = servers[index].entries[0].time
            servers[index].periods.append(time - ServerLog.stateDelay...time)
        }
    }

    private mutating func findIDs() {
        for entry in entries[...].all(.newID, .loadedID) { serversByID[entry.message.node ?? ""] = entry.server }
        // The votes of an epoch name its winner.
        for won in entries[...].all(.electionWon) where servers[won.server].id == nil {
            guard let start = servers[won.server].entries(from: .min, to: won.time).last(.electionStarted) else {
                continue
            }
            let votes = entries.during(start.time - LogWindow.messageDelay, won.time + LogWindow.messageDelay).all(
                .vote)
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
                let next: LogEntry? = log.entries(after: entry, to: entry.time + Self.connectDelay).first(.connecting)
                note(next?.message.value, identity(ofNode: entry.message.node), since: entry.time)
            default: note(entry.message.value, identity(ofNode: entry.message.node), since: entry.time)
            }
        }
    }

    func identity(ofServer server: Int) -> Identity {
        Identity(server: server, id: servers[server].id)
    }

    package func identity(ofNode id: String?) -> Identity { Identity(server: id.flatMap { serversByID[$0] }, id: id) }

    func identity(at address: String?, _ time: Int) -> Identity {
        var identity: Identity = owners[address ?? ""]?.last { $0.since <= time }?.identity ?? Identity()
        identity.address = address
        return identity
    }

    /// Whether more is known than its address or its node ID.
    func isNamed(_ identity: Identity) -> Bool {
        identity.server != nil || known.contains { $0.name != nil && $0.id != nil && $0.id == identity.id }
    }

    /// Leaves out the events of other workloads. The pods of a StatefulSet differ only in their ordinals.
    func own(_ events: [PodEvent]) -> [PodEvent] {
        func set(of pod: String) -> String { pod.filter { !$0.isNumber } }
        let sets: Set<String> = Set((servers.map(\.name) + known.compactMap(\.name)).map(set))
        return events.filter { $0.pod.isEmpty || sets.contains(set(of: $0.pod)) }
    }

    package func name(of identity: Identity) -> String? {
        if let server = identity.server { return servers[server].name }
        guard let id = identity.id else { return identity.address }
        let listed: KnownServer? = known.first { $0.id == id }
        return listed?.name ?? identity.address ?? listed?.address ?? "node \(id.prefix(8))"
    }
}
