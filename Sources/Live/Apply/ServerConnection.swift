import RedisClient
import RedisCluster
import Rollouts

/// A way to send commands to the servers of a plan.
protocol ServerConnection: AnyObject {
    /// The reply to each command from each server, as redis-cli prints it. Error replies are text too.
    func send(_ commands: [[String]], to servers: [String]) -> [Result<[String], CallFailure>]
    /// The address at which the other servers meet this one.
    func address(of server: String) throws(CallFailure) -> ServerAddress
    /// Runs `redis-cli --cluster`.
    func manage(_ arguments: [String], from server: String) throws(CallFailure)
}

extension ServerConnection {
    func statuses(of servers: [String], directives: [String], withMigrations: Bool = false) -> [Result<
        ServerStatus, CallFailure
    >] {
        let migrations = withMigrations ? [["INFO", "commandstats"], ["CLUSTER", "GETSLOTMIGRATIONS"]] : []
        // The role comes last, so that it is as recent as it can be.
        let commands =
            directives.map { ["CONFIG", "GET", $0] } + migrations + [
                ["CLUSTER", "INFO"], ["INFO"], ["CLUSTER", "NODES"],
            ]
        return send(commands, to: servers).map { replies in
            Result { () throws(CallFailure) in try ServerStatus(replies: replies.get(), directives: directives) }
                .mapError { failure in
                    // Waiting does not cure a refused login.
                    let isRefused = ["WRONGPASS", "NOAUTH", "NOPERM"].contains(where: failure.description.contains)
                    return CallFailure(failure.description, isFinal: failure.isFinal || isRefused)
                }
        }
    }

    /// Sends a command whose reply must be OK.
    func order(_ command: [String], on servers: [String], tolerating harmless: String? = nil) throws(CallFailure) {
        for (server, replies) in zip(servers, send([command], to: servers)) {
            let reply = try replies.get()[0]
            if reply.hasPrefix("OK") || harmless.map(reply.hasPrefix) == true { continue }
            throw CallFailure(
                "\(server) refused \(command.prefix(2).joined(separator: " ")): \(reply.prefix { !$0.isNewline })",
                isFinal: reply.hasPrefix("NOPERM"))
        }
    }
}

extension ServerStatus {
    init(replies: [String], directives: [String]) throws(CallFailure) {
        let texts = Array(replies.suffix(3))
        func unexpected(_ index: Int) -> CallFailure {
            CallFailure(
                texts[index].isEmpty ? "an empty reply" : String(texts[index].prefix { !$0.isNewline }.prefix(200)))
        }
        let info = InfoReply(texts[1])
        guard let state = InfoReply(texts[0])["cluster_state"] else { throw unexpected(0) }
        guard let role = info["role"], let offset = info["master_repl_offset"].flatMap({ Int64($0) }),
            let memory = info["used_memory"].flatMap({ Int64($0) })
        else { throw unexpected(1) }
        guard info["loading"] == "0" else { throw CallFailure("it is loading its data") }
        guard let view = try? ClusterView(parsing: texts[2]), let own = view.myself.flatMap({ view[$0] }) else {
            throw unexpected(2)
        }
        guard (role == "master") == (own.master == nil) else { throw CallFailure("its role is changing") }
        let peers = view.nodes.filter { $0.id != own.id && !$0.flags.has(.handshake) }.map {
            Peer(id: $0.id, master: $0.master, isReachable: $0.isConnected && !$0.flags.has([.failing, .noAddress]))
        }
        self.init(id: own.id, master: own.master, slots: own.slots, peers: peers)
        (isClusterOK, self.offset, usedMemory) = (state == "ok", offset, memory)
        ineligible = view.nodes.filter { $0.flags.has(.noFailover) }.map(\.id)
        isInSync = info["master_link_status"] == "up"
        if !isInSync, info["master_sync_in_progress"] == "0", let master = own.master.flatMap({ view[$0] }) {
            followsOldAddress = info["master_host"] != master.address.ip
        }
        let others = replies.dropFirst(directives.count).dropLast(2).joined(separator: "\n")
        contents = ShardContents(info: info, view: view, others: others)
        let written = [
            "enabled": "1", "rewrite_in_progress": "0", "rewrite_scheduled": "0", "last_bgrewrite_status": "ok",
        ]
        hasAOF = written.allSatisfy { info["aof_\($0.key)"] == $0.value }
        for (directive, reply) in zip(directives, replies) {
            let lines = reply.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            if lines.count >= 2, lines[0] == directive { settings[directive] = String(lines[1]) }
        }
    }
}
