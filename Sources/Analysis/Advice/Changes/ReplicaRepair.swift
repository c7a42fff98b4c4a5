import Kubernetes
import RedisCluster
import SystemModel
import Wording

/// Makes working replicas of the servers that can't replace a master.
extension Proposals {
    /// For pods that have a node and don't run; nil if there is none.
    var runningPods: Proposal? {
        guard var deployment = faults.deployment, let placement = deployment.placement else { return nil }
        let broken = deployment.down.filter { placement[$0] != nil }
        guard !broken.isEmpty else { return nil }
        deployment.down.removeAll(where: broken.contains)
        return running(
            broken, in: model.configured { $0.deployment = .kubernetes(deployment) },
            commands: broken.map { shell.kubectl("describe", "pod \(Phrase.shellQuoted(faults.name(of: $0)))") }
                + ["# mend what its events say; when all replicas are in sync, run rehearse advise again"])
    }

    /// For bare processes that have failed; nil if there is none.
    var runningProcesses: Proposal? {
        guard case .processes(var deployment) = model.deployment, !deployment.down.isEmpty else { return nil }
        let failed = deployment.down
        deployment.down = []
        return running(
            failed, in: model.configured { $0.deployment = .processes(deployment) },
            commands: [
                "# fix what the log of \(spoken(failed)) says; when all replicas are in sync, run rehearse advise again"
            ])
    }

    /// A master that was replaced comes back as a replica. If several could replace it, the worst one is assumed.
    private func running(_ servers: [Int], in mended: SystemModel, commands: [String]) -> Proposal {
        let whole = Situations(mended).likeliest
        let ways = table.situations.all.map { way in
            way.situation.masters.filter { !whole.masters.contains($0) }.reduce(whole) { $0.promoting($1) }
        }
        func fatal(_ way: Situation) -> Int { faults.machines.count { !way.losing(machine: $0).recovers } }
        let after = ways.max { fatal($0) < fatal($1) }.flatMap { $0 == whole ? nil : $0 }
        return Proposal(
            kind: .connection, title: "Get \(spoken(servers)) running again", model: after.map(mended.placed) ?? mended,
            commands: commands, names: after.map(names(in:)))
    }

    /// A StatefulSet has yet to create some pod, or the dump lacks it.
    var lacksPods: Bool {
        guard let deployment = faults.deployment else { return false }
        let existing = Set(deployment.objects.pods.map(\.name))
        return deployment.down.contains { !existing.contains(deployment.roster.name(of: $0)) }
    }

    /// Nil if there is no such server.
    var workingReplicas: Proposal? {
        let standing = model.standing
        guard !standing.unsynced.isEmpty else { return nil }
        func servers(_ hindrance: Hindrance) -> [Int] {
            standing.unsynced.filter { standing.hindrances[$0, default: .outOfSync] == hindrance }.sorted()
        }
        var mended = model
        (mended.standing.unsynced, mended.standing.hindrances) = ([], [:])
        // Those that follow nobody yet were given a master without regard to where they run.
        let (unlisted, empty) = (servers(.notAdded), servers(.emptyMaster))
        let situation = Situations(mended).likeliest
        let isFree = !(unlisted + empty).isEmpty && table.situations.isKnown
        let apart = isFree ? Rearrangement(separating: situation, domains: faults.domains) : nil
        func master(_ server: Int) -> Int {
            (apart?.result ?? situation).shards.first { $0.contains(server) }?.first ?? 0
        }
        var commands = servers(.outOfSync).map {
            "# find out from its log why \(faults.name(of: $0)) is not in sync with its master, and mend that"
        }
        commands += servers(.noFailover).map { shell.redis($0, "CONFIG SET cluster-replica-no-failover no") }
        if !servers(.noFailover).isEmpty { commands.append("# set the same in redis.conf, or a restart undoes it") }
        commands += shell.add(unlisted.map { ($0, master($0)) })
        commands += empty.map { shell.redis($0, "CLUSTER REPLICATE \(shell.id(of: master($0)))") }
        commands += shell.replicate(apart?.moves.filter { !(unlisted + empty).contains($0.replica) } ?? [])
        let role = standing.unsynced.count == 1 ? "a replica" : "replicas"
        return Proposal(
            kind: .connection, title: "Make \(spoken(standing.unsynced.sorted())) \(role) that can take over",
            model: apart.map { mended.placed($0.result) } ?? mended,
            commands: commands + ["# when all replicas are in sync, run rehearse advise again"],
            names: apart.map { names(in: $0.result) })
    }

    private func spoken(_ servers: [Int]) -> String {
        servers.count > 3 ? "\(servers.count) servers" : Phrase.list(servers.map(faults.name(of:)))
    }
}
