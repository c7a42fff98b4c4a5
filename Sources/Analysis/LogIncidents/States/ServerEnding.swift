package import LogLines

/// The role, identity and data that a server's own log shows at its end.
package struct ServerEnding {
    package let name: String
    package let id: String?
    /// The last node ID that it had before that one.
    package let formerID: String?
    /// The address and the port that it has logged for itself.
    package let ip: String?
    package let port: String?
    package let role: LogLine.Role?
    /// When it got a new node ID, and its role until then. Times are in ms since 1970.
    package let renamedAt: Int?
    package let formerRole: LogLine.Role?
    /// When it last finished a sync as a replica.
    package let syncedAt: Int?
    /// When it last won an election or took over.
    package let promotedAt: Int?
    /// The server that it last tried to replicate.
    package let master: Identity?
    /// It is a replica, and its attempts to connect fail.
    package let isLinkFailing: Bool
    /// Its process has started within the log, and has heard from no other server since.
    package let isAlone: Bool
    /// Whether its process has loaded or received data; nil if it started before the log.
    package let hasData: Bool?
}

extension ClusterLogs {
    /// One for each of `servers`.
    package var endings: [ServerEnding] {
        servers.map { log in
            let state: ServerState = log.entries.reduce(into: ServerState()) { $0.apply($1) }
            let identities: [LogEntry] = log.entries[...].all(.newID, .loadedID)
            let id: String? = identities.last?.message.node ?? log.id
            let hasData: Bool? =
                switch state.dataset {
                case .unknown: nil
                case .nothing: false
                default: log.entries[...].last(.loadedKeys, .synchronised, .loadedAOF, .started)?.message.value != "0"
                }
            var isAlone: Bool = state.identity != nil && !state.hasContact && state.role != .replica
            if case .joined = state.membership { isAlone = false }
            var isLinkFailing: Bool = state.openDial != nil
            if case .failing = state.link { isLinkFailing = true }
            let renamedAt: Int? = identities.last { $0.kind == .newID }?.time
            return ServerEnding(
                name: log.name, id: id, formerID: identities.last { $0.message.node != id }?.message.node,
                ip: log.entries[...].last(.ownAddress)?.message.value,
                port: log.entries[...].last(.port)?.message.value,
                role: state.role, renamedAt: renamedAt, formerRole: renamedAt.flatMap(log.role(before:)),
                syncedAt: log.entries[...].last(.synchronised)?.time,
                promotedAt: log.entries[...].last(.electionWon, .takenOver)?.time,
                master: state.masterAddress.map { identity(at: $0, log.lastTime) },
                isLinkFailing: isLinkFailing && state.role == .replica, isAlone: isAlone, hasData: hasData)
        }
    }
}
