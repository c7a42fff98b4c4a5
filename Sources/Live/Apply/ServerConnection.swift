import RedisClient
import RedisCluster
import RedisText
import Rollouts

/// A way to send commands to the servers of a plan.
protocol ServerConnection: AnyObject {
    /// The reply to each command from each server, as redis-cli prints it. Error replies are text too.
    func send(_ commands: [[String]], to servers: [String]) -> [Result<[String], CallFailure>]
    /// Sends binary-safe commands to one server. Neither the commands nor the replies appear in an error.
    func query(_ commands: [ExactCommand], on server: String) throws(CallFailure) -> [ExactReply]
    /// The password with which this connection logs in, which MIGRATE needs too.
    func password(on server: String) throws(CallFailure) -> String?
    /// The address at which the other servers meet this one.
    func address(of server: String) throws(CallFailure) -> ServerAddress
    /// The addresses of the server's pod; empty without Kubernetes.
    func podAddresses(of server: String) -> [String]
    /// Runs `redis-cli --cluster`.
    func manage(_ arguments: [String], from server: String) throws(CallFailure)
}

extension ServerConnection {
    func podAddresses(of server: String) -> [String] { [] }

    /// The status of each server, in the order of `servers`, including the values of the given directives.
    func statuses(
        of servers: [String], directives: [String], withMigrations: Bool = false
    ) -> [Result<ServerStatus, CallFailure>] {
        let migrations = withMigrations ? [["CLUSTER", "GETSLOTMIGRATIONS"]] : []
        // The role comes last, so that it is as recent as it can be. One INFO has the keys and the commands of the same
        // instant.
        let commands =
            directives.map { ["CONFIG", "GET", $0] } + migrations + [
                ["CLUSTER", "INFO"], ["INFO", "all"], ["CLUSTER", "NODES"],
            ]
        return zip(servers, send(commands, to: servers)).map { server, replies in
            Result { () throws(CallFailure) in
                try ServerStatus(replies: replies.get(), directives: directives, podAddresses: podAddresses(of: server))
            }
            .mapError { failure in
                // Waiting does not cure a refused login.
                let isRefused = ["WRONGPASS", "NOAUTH", "NOPERM"].contains(where: failure.description.contains)
                return isRefused ? CallFailure(failure.description, isFinal: true) : failure
            }
        }
    }

    func query(_ commands: [ExactCommand], on server: String, database: Int) throws(CallFailure) -> [ExactReply] {
        guard database != 0 else { return try query(commands, on: server) }
        let replies = try query([["SELECT", "\(database)"]] + commands + [["SELECT", "0"]], on: server)
        try replies[0].checked(on: server)
        return Array(replies.dropFirst().dropLast())
    }

    /// Sends CLUSTER MEET. A configured bus port is passed explicitly, because the default is the port plus 10,000.
    func meet(_ other: String, from servers: [String]) throws(CallFailure) {
        let address = try address(of: other)
        let settings = try statuses(of: [other], directives: ["cluster-port"])[0].get().settings
        var command = ["CLUSTER", "MEET", address.host, "\(address.port)"]
        if let busPort = settings["cluster-port"], busPort != "0" { command.append(busPort) }
        try order(command, on: servers)
    }

    /// Sends a command to each server. Throws unless each reply starts with OK or with `harmlessError`.
    func order(_ command: [String], on servers: [String], tolerating harmlessError: String? = nil) throws(CallFailure) {
        for (server, replies) in zip(servers, send([command], to: servers)) {
            let reply = try replies.get()[0]
            if reply.hasPrefix("OK") || harmlessError.map(reply.hasPrefix) == true { continue }
            throw CallFailure(
                "\(server) refused \(command.prefix(2).joined(separator: " ")): \(reply.prefix { !$0.isNewline })",
                isFinal: reply.hasPrefix("NOPERM"))
        }
    }
}

extension ServerStatus {
    /// - Parameter replies: in the order of the commands that `ServerConnection.statuses` sends.
    init(replies: [String], directives: [String], podAddresses: [String] = []) throws(CallFailure) {
        let clusterInfoText = replies[replies.count - 3]
        let infoText = replies[replies.count - 2]
        let nodesText = replies[replies.count - 1]
        func unexpected(_ reply: String) -> CallFailure {
            guard !reply.isEmpty else { return CallFailure("an empty reply") }
            return CallFailure(String(reply.prefix { !$0.isNewline }.prefix(200)))
        }
        let info = InfoReply(infoText)
        if info["loading"] == "1" {
            var failure = CallFailure("it is loading its data")
            failure.loadedBytes = info["loading_loaded_bytes"].flatMap { Int64($0) }
            throw failure
        }
        guard let state = InfoReply(clusterInfoText)["cluster_state"] else { throw unexpected(clusterInfoText) }
        guard info["loading"] == "0", let role = info["role"],
            let offset = info["master_repl_offset"].flatMap({ Int64($0) }),
            let memory = info["used_memory"].flatMap({ Int64($0) })
        else { throw unexpected(infoText) }
        guard let view = try? ClusterView(parsing: nodesText), let myself = view.myself.flatMap({ view[$0] }) else {
            throw unexpected(nodesText)
        }
        // INFO and CLUSTER NODES disagree if the role changed between the two commands.
        guard (role == "master") == (myself.master == nil) else { throw CallFailure("its role is changing") }
        let peers = view.nodes.filter { $0.id != myself.id && !$0.flags.has(.handshake) }.map {
            Peer(id: $0.id, master: $0.master, isReachable: $0.isConnected && !$0.flags.has([.failing, .noAddress]))
        }
        self.init(id: myself.id, master: myself.master, slots: myself.slots, peers: peers)
        isClusterOK = state == "ok"
        self.offset = offset
        // INFO shows the offset of the first byte after that history, or -1.
        if let next = info["second_repl_offset"].flatMap({ Int64($0) }) {
            previousHistory = next > 0 ? .ended(atOffset: next - 1) : .absent
        }
        usedMemory = memory
        runID = info["run_id"] ?? ""
        let progressFields = [
            "master_sync_in_progress", "master_sync_read_bytes", "loading_loaded_bytes", "current_save_keys_processed",
        ]
        for name in progressFields { resyncCounters[name] = info[name].flatMap { Int64($0) } }
        ineligible = view.nodes.filter { $0.flags.has(.noFailover) }.map(\.id)
        isInSync = info["master_link_status"] == "up"
        if !isInSync, info["master_sync_in_progress"] == "0", let master = myself.master.flatMap({ view[$0] }) {
            followsOldAddress = info["master_host"] != master.address.ip
        }
        if let listedIP = IPAddress(myself.address.ip), !podAddresses.isEmpty {
            hasOldOwnAddress = !podAddresses.contains { IPAddress($0) == listedIP }
        }
        // The replies to CLUSTER GETSLOTMIGRATIONS (if sent) and CLUSTER INFO.
        let statisticsText = replies.dropFirst(directives.count).dropLast(2).joined(separator: "\n")
        contents = ShardContents(info: info, view: view, others: statisticsText)
        let fieldsOfCompleteAOF = [
            "enabled": "1", "rewrite_in_progress": "0", "rewrite_scheduled": "0", "last_bgrewrite_status": "ok",
        ]
        hasAOF = fieldsOfCompleteAOF.allSatisfy { info["aof_\($0.key)"] == $0.value }
        for (directive, reply) in zip(directives, replies) {
            // CONFIG GET prints the name on one line and the value on the next.
            let lines = reply.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            if lines.count >= 2, lines[0] == directive { settings[directive] = String(lines[1]) }
        }
    }
}
