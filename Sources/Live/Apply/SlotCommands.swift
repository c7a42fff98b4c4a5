import RedisClient
import RedisCluster
import Rollouts

/// The commands that make two masters move slots.
struct SlotCommands {
    private let servers: any ServerConnection
    private let source: (name: String, id: String)
    private let target: (name: String, id: String)
    private let sourceStatus: ServerStatus

    init(from source: String, to target: String, _ servers: any ServerConnection) throws(CallFailure) {
        let statuses = servers.statuses(of: [source, target], directives: [])
        self.servers = servers
        sourceStatus = try statuses[0].get()
        self.source = (name: source, id: sourceStatus.id.text)
        self.target = (name: target, id: try statuses[1].get().id.text)
    }

    /// Moves the slots. A key-by-key move is complete on return; an atomic migration has only started.
    func move(_ slots: [ClosedRange<Int>], _ method: MigrationMethod) throws(CallFailure) {
        let ranges = slots.flatMap { ["\($0.lowerBound)", "\($0.upperBound)"] }
        switch method {
        case .keyByKey:
            // redis-cli takes only a count, and moves the source's lowest slots. The controller chooses the same ones.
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

    /// Completes an interrupted move of one slot. It moves the remaining keys first and changes the owner afterwards.
    /// `redis-cli --cluster fix` may use the opposite order, which leaves keys behind.
    ///
    /// - Parameter confirm: called before overwriting a key that both masters have. Clients use the source's copy.
    func finish(_ slot: Int, nodeTimeout: Double, confirm: (String) throws(CallFailure) -> Void) throws(CallFailure) {
        let setSlot = ["CLUSTER", "SETSLOT", "\(slot)"]
        guard source.id != target.id else { return try servers.order(setSlot + ["STABLE"], on: [target.name]) }
        if sourceStatus.owns(slot) {
            // After a failover, only one side knows of the move.
            try servers.order(setSlot + ["IMPORTING", source.id], on: [target.name])
            try servers.order(setSlot + ["MIGRATING", target.id], on: [source.name])
            try moveKeys(of: slot, nodeTimeout: nodeTimeout, confirm: confirm)
        }
        for database in try servers.info(of: source.name).databases {
            guard try askSource(["CLUSTER", "COUNTKEYSINSLOT", "\(slot)"], database).number == 0 else {
                throw CallFailure("\(source.name) still has keys of slot \(slot), so the slot stays open")
            }
        }
        guard try servers.statuses(of: [source.name], directives: [])[0].get().runID == sourceStatus.runID else {
            throw CallFailure("\(source.name) has restarted during the move of slot \(slot)")
        }
        try servers.order(setSlot + ["NODE", target.id], on: [target.name])
        // A master that has lost its last slot is a replica by now.
        try servers.order(setSlot + ["NODE", target.id], on: [source.name], tolerating: "ERR Please use SETSLOT only")
    }

    private func askSource(_ command: ExactCommand, _ database: Int) throws(CallFailure) -> ExactReply {
        try servers.query([command], on: source.name, database: database)[0].checked(on: source.name)
    }

    private func moveKeys(of slot: Int, nodeTimeout: Double, confirm: (String) throws(CallFailure) -> Void)
        throws(CallFailure)
    {
        let address = try servers.address(of: target.name)
        let nodeTimeoutMs = try servers.setting("cluster-node-timeout", of: source.name).flatMap { Int($0) }
        // MIGRATE blocks the source, so it must give up well before the node timeout causes a failover.
        let migrateTimeoutMs = (nodeTimeoutMs ?? Int(nodeTimeout * 1000)) / 2
        let listNextKeys: ExactCommand = ["CLUSTER", "GETKEYSINSLOT", "\(slot)", "10"]
        let login = try loginOptions()
        var replaceOption: [String] = []
        for database in try servers.info(of: source.name).databases {
            var keys = try askSource(listNextKeys, database).values
            while !keys.isEmpty {
                let words = ["MIGRATE", address.host, "\(address.port)", "", "\(database)", "\(migrateTimeoutMs)"]
                let migration = ExactCommand(words + replaceOption + login + ["KEYS"], then: keys)
                let replies = try servers.query([migration, listNextKeys], on: source.name, database: database)
                let migrationError = replies[0].error
                if migrationError?.contains("BUSYKEY") == true, replaceOption.isEmpty {
                    try confirm(
                        "some keys of slot \(slot) are on both \(source.name) and \(target.name) after a failure; the "
                            + "copies on \(source.name), which clients see now, will replace the others")
                    replaceOption = ["REPLACE"]
                } else if let error = migrationError {
                    throw CallFailure("MIGRATE of slot \(slot) failed, so it stays with \(source.name): \(error)")
                }
                keys = try replies[1].checked(on: source.name).values
            }
        }
    }

    /// The authentication arguments for MIGRATE; empty without a password.
    private func loginOptions() throws(CallFailure) -> [String] {
        guard let password = try servers.password(on: source.name), !password.isEmpty else { return [] }
        let reply = try servers.query([["ACL", "WHOAMI"]], on: source.name)[0].ifAllowed(on: source.name)
        return reply?.texts.first.map { ["AUTH2", $0, password] } ?? ["AUTH", password]
    }

    private func manage(_ command: String, _ options: [String]) throws(CallFailure) {
        let address = try servers.address(of: target.name)
        try servers.manage([command, "\(address.host):\(address.port)", "--cluster-yes"] + options, from: target.name)
    }
}
