import RedisClient
import RedisCluster
import Rollouts

/// The commands that make two masters move slots.
struct SlotCommands {
    private let servers: any ServerConnection
    private let source: (name: String, id: String)
    private let target: (name: String, id: String)

    init(from source: String, to target: String, _ servers: any ServerConnection) throws(CallFailure) {
        let statuses = servers.statuses(of: [source, target], directives: [])
        self.servers = servers
        self.source = (source, try statuses[0].get().id.text)
        self.target = (target, try statuses[1].get().id.text)
    }

    /// An atomic migration goes on after this returns.
    func move(_ slots: [ClosedRange<Int>], _ method: MigrationMethod) throws(CallFailure) {
        let ranges = slots.flatMap { ["\($0.lowerBound)", "\($0.upperBound)"] }
        switch method {
        case .keyByKey:
            let count = slots.reduce(0) { $0 + $1.count }
            try manage(
                "reshard", ["--cluster-from", source.id, "--cluster-to", target.id, "--cluster-slots", "\(count)"])
        case .atomicExport:
            try servers.order(
                ["CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"] + ranges + ["NODE", target.id], on: [source.name])
        case .atomicImport:
            // The reply is the ID of the task.
            let reply = try servers.send([["CLUSTER", "MIGRATION", "IMPORT"] + ranges], to: [target.name])[0].get()[0]
            let line = reply.prefix { !$0.isNewline }
            guard line.allSatisfy(\.isHexDigit) else {
                throw CallFailure("\(target.name) refused CLUSTER MIGRATION: \(line)")
            }
        }
    }

    /// After a failover only one side knows of the move, and `fix` would guess its direction. So both are told again.
    ///
    /// - Parameter confirm: is told if both have a key. Clients have then been using the source's copy.
    func finish(_ slot: Int, confirm: (String) throws(CallFailure) -> Void) throws(CallFailure) {
        try servers.order(["CLUSTER", "SETSLOT", "\(slot)", "IMPORTING", source.id], on: [target.name])
        try servers.order(["CLUSTER", "SETSLOT", "\(slot)", "MIGRATING", target.id], on: [source.name])
        try? manage("fix", [])
        guard try servers.statuses(of: [source.name], directives: [])[0].get().isMigrating else { return }
        try confirm(
            "some keys of slot \(slot) may be on both \(source.name) and \(target.name) after a failure; the copies on "
                + "\(source.name), which clients see now, will replace the others")
        try manage("fix", ["--cluster-replace"])
    }

    private func manage(_ command: String, _ options: [String]) throws(CallFailure) {
        let address = try servers.address(of: target.name)
        try servers.manage([command, "\(address.host):\(address.port)", "--cluster-yes"] + options, from: target.name)
    }
}

extension ShardContents {
    /// - Parameter others: the replies to CLUSTER INFO, and to any of INFO commandstats and CLUSTER GETSLOTMIGRATIONS.
    init(info: InfoReply, view: ClusterView, others: String) {
        self.init()
        func whole(_ number: Double?) -> Int64 { number.flatMap { Int64(exactly: $0) } ?? 0 }
        method =
            ServerVersion(product: info.program.name, version: info.program.version).map(MigrationMethod.init) ?? method
        for node in view.nodes where !node.slots.isEmpty {
            slotCounts[node.id] = node.slots.reduce(0) { $0 + $1.count }
        }
        openSlots = view.myself.flatMap { view[$0] }?.moves.map(\.slot) ?? []
        let databases = info.names.filter { $0.hasPrefix("db") && Int($0.dropFirst(2)) != nil }
        keys = databases.reduce(0) { $0 + whole(info.part("keys", of: $1)) }
        // used_memory_dataset would leave out the tables that hold the keys.
        let overhead = ["used_memory_startup", "mem_replication_backlog", "mem_clients_normal"]
        dataBytes = max(0, overhead.reduce(whole(info.number("used_memory"))) { $0 - whole(info.number($1)) })
        maxmemory = info["maxmemory"].flatMap { Int64($0) }.flatMap { $0 > 0 ? $0 : nil }
        (expiredKeys, evictedKeys) = (whole(info.number("expired_keys")), whole(info.number("evicted_keys")))
        let fields = InfoReply(others)
        migrateCalls = whole(fields.part("calls", of: "cmdstat_migrate"))
        // Atomic slot migrations don't appear in CLUSTER NODES.
        let lines = others.split(whereSeparator: \.isNewline)
        let states = zip(lines, lines.dropFirst()).filter { $0.0 == "state" }.map(\.1)
        let signs = [
            fields.number("cluster_slot_migration_active_tasks"), info.number("mem_cluster_slot_import"),
            info.number("mem_cluster_slot_export"),
        ]
        hasAtomicMigration =
            signs.contains { $0 ?? 0 > 0 } || states.contains { !["success", "failed", "cancelled"].contains($0) }
    }
}
