import Assessment
import Runbook
import Studies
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
            kind: .connection, title: "Finish the slot migration to \(displayName(importers))", layout: repaired,
            steps: [
                .manual("check that no resharding is running: the next command moves the remaining keys"),
                shell.finishMigrations(from: first),
            ]
        ).repairing(.openMigrations(importers: importers.map(faults.name(of:))))
    }

    /// Nil unless some pods have an older revision, and the new one can take their data.
    var finishedRollout: Proposal? {
        let format = model.dataFormat
        func keepsItsData(_ old: PodRevision) -> Bool {
            let keepsNodesConf = old.files.identity >= .worker
            return format.readsRDB(of: old.dataFormat) && keepsNodesConf
        }
        guard !model.outdatedPods.isEmpty, let pods = model.kubernetes, pods.resource == nil,
            pods.login.obstacle(toRunning: Proposal.Kind.handoverCommands) == nil,
            model.outdatedPods.values.allSatisfy(keepsItsData)
        else { return nil }
        var fix = Proposal(
            kind: .connection,
            title: "Finish the rollout, which has not replaced \(Phrase.count(model.outdatedPods.count, "pod"))",
            layout: model.configured { $0.finishRollout() },
            steps: [.hint("replace each outdated pod, after a CLUSTER FAILOVER if it is a master")],
            condition: "If your manifests set a partition, remove it there too.")
        fix.finishesRollout = true
        return fix.repairing(.pausedRollout(outdatedPods: model.outdatedPods.count))
    }

    /// Nil unless a server is over its `maxmemory` or can't save.
    var acceptedWrites: Proposal? {
        func servers(_ refusal: WriteRefusal) -> [Int] {
            (0..<model.shape.nodes).filter { model.servers[$0].writeRefusal.value == refusal }
        }
        let full = servers(.outOfMemory)
        let unsaved = servers(.cannotSave)
        guard !(full + unsaved).isEmpty else { return nil }
        var repaired = model
        for server in full + unsaved { repaired.servers[server].writeRefusal = Fact(nil, .option) }
        var title = "Fix the failing saves on \(displayName(unsaved))"
        var problem = RepairedProblem.failingSaves(servers: unsaved.map(faults.name(of:)))
        var steps: [Step] = []
        if !full.isEmpty {
            problem = .overMaxmemory(servers: full.map(faults.name(of:)))
            title = "Raise maxmemory on \(displayName(full)), or delete keys"
            steps = raisingMaxmemory(of: full)
        }
        steps += unsaved.map {
            Step.manual("check the log of \(faults.name(of: $0)) to see why saves fail, and fix it")
        }
        return Proposal(kind: .connection, title: title, layout: repaired, steps: steps).repairing(problem)
    }

    private func raisingMaxmemory(of servers: [Int]) -> [Step] {
        [.manual("check that there is room for 25 % more than used_memory")] + servers.map(shell.raiseMaxmemory)
            + [.manual("set the same in redis.conf, or a restart undoes it")]
    }

    /// Nil unless the servers look for each other at addresses that their pods no longer have.
    var reconnectedServers: Proposal? {
        guard model.evidence.hasStaleAddresses else { return nil }
        var repaired = model
        repaired.evidence.hasStaleAddresses = false
        for server in 0..<model.shape.nodes { repaired.servers[server].health = Fact(.ready, .option) }
        return Proposal(
            kind: .connection, title: "Run CLUSTER MEET with the new addresses", layout: repaired,
            steps: shell.reconnection, condition: Intervention.riskOfMeeting
        ).repairing(.staleAddresses)
    }
}
