import Assessment
import RedisCluster
import SystemModel
import Wording

/// Fixes for servers that refuse writes now, or would after a failover.
extension Proposals {
    /// Nil unless an unfinished slot migration makes a failover fatal.
    var finishedMigrations: Proposal? {
        let importers = (0..<model.shape.masters).filter { !model.blockingImports(of: $0).isEmpty }
        guard let first = importers.first else { return nil }
        var repaired = model
        for master in importers { repaired.servers[master].importsFrom = Fact([], .option) }
        return Proposal(
            kind: .connection, title: "Finish the slot migration to \(spoken(importers))", model: repaired,
            commands: [
                "# skip this if a resharding is running; otherwise it moves the remaining keys",
                shell.fixCluster(first),
            ])
    }

    /// Nil unless a server is over its `maxmemory` or can't save.
    var acceptedWrites: Proposal? {
        func servers(_ refusal: WriteRefusal) -> [Int] {
            (0..<model.shape.nodes).filter { model.servers[$0].writeRefusal.value == refusal }
        }
        let (full, unsaved) = (servers(.outOfMemory), servers(.cannotSave))
        guard !(full + unsaved).isEmpty else { return nil }
        var repaired = model
        for server in full + unsaved { repaired.servers[server].writeRefusal = Fact(nil, .option) }
        let title =
            full.isEmpty
            ? "Let \(spoken(unsaved)) save to disk again" : "Raise maxmemory on \(spoken(full)), or delete keys"
        let commands =
            (full.isEmpty ? [] : raisingMaxmemory(of: full))
            + unsaved.map { "# find out from its log why \(faults.name(of: $0)) can't save, and fix that" }
        return Proposal(kind: .connection, title: title, model: repaired, commands: commands)
    }

    private func raisingMaxmemory(of servers: [Int]) -> [String] {
        let commands = servers.map { server in
            let needed =
                shell.redis(server, "INFO memory") + " | awk -F: '/^used_memory:/ {printf \"%.0f\", $2 * 1.25}'"
            return shell.redis(server, "CONFIG SET maxmemory \"$(\(needed))\"")
        }
        return ["# first check that there is room for 25 % more than used_memory"] + commands
            + ["# set the same in redis.conf, or a restart undoes it"]
    }
}
