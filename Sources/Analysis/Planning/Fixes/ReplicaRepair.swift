import Assessment
import Kubernetes
import Runbook
import SystemModel
import Wording

/// Proposals that repair servers which can't take part in a failover: those that are down, and impaired replicas. Each
/// has the steps for the user, and the model of the cluster after them.
extension Proposals {
    /// Starts the servers that are down, except pods without a worker; nil if there is none.
    var runningServers: Proposal? {
        let placement = model.kubernetes?.placement
        let downServers = model.servers.down.filter { server in placement.map { $0[server] != nil } ?? true }
        guard !downServers.isEmpty else { return nil }
        var repaired = model
        for server in downServers { repaired.servers[server].health = Fact(.ready, .option) }
        let whenToContinue = "go on when all replicas are in sync"
        guard faults.isKubernetes else {
            return startProposal(
                downServers, in: repaired,
                steps: [.manual("fix the errors logged by \(displayName(downServers)); \(whenToContinue)")])
        }
        let recovery = WorkerRecovery(model, servers: downServers)
        if var deployment = repaired.kubernetes {
            for worker in recovery.names { deployment.restart(worker: worker) }
            repaired.deployment = .kubernetes(deployment)
        }
        let describeCommands = downServers.filter { !recovery.servers.contains($0) }.map {
            shell.command("describe pod", [faults.name(of: $0)])
        }
        var steps = recovery.steps
        if !describeCommands.isEmpty {
            steps.append(.manual("fix the errors in the pod events; \(whenToContinue)", details: describeCommands))
        }
        // A master and its replica that get new addresses together may not find each other.
        if recovery.servers.count > 1, downServers == model.servers.down { steps += shell.reconnection }
        return startProposal(downServers, in: repaired, steps: steps)
    }

    /// The proposal to start these servers. A master that was replaced meanwhile comes back as a replica. If it is
    /// unknown which replica took over, the one that leaves the most workers unsafe to lose is assumed.
    func startProposal(_ servers: [Int], in repaired: SystemModel, steps: [Step]) -> Proposal {
        let original = Situations(repaired).likeliest
        let outcomes = situations.all.map { possibility -> Situation in
            let promoted = possibility.situation.masters.filter { !original.masters.contains($0) }
            return promoted.reduce(original) { situation, replica in situation.promoting(replica) }
        }
        func fatalWorkers(_ situation: Situation) -> Int {
            faults.workers.count { !situation.losing(worker: $0).recovers }
        }
        let worst = outcomes.max { fatalWorkers($0) < fatalWorkers($1) }
        let changedRoles = worst == original ? nil : worst
        return Proposal(
            kind: .connection, title: "Get \(displayName(servers)) running again",
            layout: changedRoles.map(repaired.placed) ?? repaired,
            steps: steps, names: changedRoles.map(names(in:))
        ).repairing(.down(servers: servers.map(faults.name(of:))))
    }

    /// A StatefulSet has yet to create some pod, or the dump lacks it.
    var lacksPods: Bool {
        guard let deployment = model.kubernetes else { return false }
        let existing = Set(deployment.objects.pods.map(\.name))
        return model.servers.down.contains { !existing.contains(deployment.roster.name(of: $0)) }
    }

    /// Nil if every replica can replace its master.
    var workingReplicas: Proposal? {
        let impaired = model.impairedReplicas
        guard !impaired.isEmpty else { return nil }
        func servers(_ replicaProblems: ReplicaProblem...) -> [Int] {
            impaired.filter { replicaProblems.contains($0.value) }.keys.sorted()
        }
        var repaired = model
        for replica in impaired.keys {
            repaired.servers[replica].health = Fact(.ready, .option)
            repaired.servers[replica].directives["cluster-replica-no-failover"] = nil
        }
        // The model gives servers that are not replicas yet an arbitrary master, so a safer one may be chosen.
        let notAdded = servers(.notAdded)
        let emptyMasters = servers(.emptyMaster)
        let situation = Situations(repaired).likeliest
        let mayChooseMasters = !(notAdded + emptyMasters).isEmpty && situations.isKnown
        // The replica moves that keep each shard's servers apart; nil if none are proposed.
        let separation = mayChooseMasters ? model.separation(of: situation, domains: faults.domains) : nil
        func master(_ server: Int) -> Int {
            (separation?.result ?? situation).shards.first { $0.contains(server) }?.first ?? 0
        }
        var steps = servers(.outOfSync, .linkDown, .neverSynced).map {
            Step.manual("check the log of \(faults.name(of: $0)) to see why it is not in sync, and fix the cause")
        }
        steps += servers(.noFailover).map { shell.configure($0, "cluster-replica-no-failover", "no") }
        if !servers(.noFailover).isEmpty { steps.append(.manual("set the same in redis.conf, or a restart undoes it")) }
        steps += notAdded.flatMap { shell.add($0, asReplicaOf: master($0)) }
        let moves = (separation?.moves ?? []).filter { !(notAdded + emptyMasters).contains($0.replica) }
        steps += (emptyMasters + servers(.chained)).map { shell.attach($0, to: master($0)) }
        steps += shell.awaitSync(notAdded + emptyMasters + servers(.chained)) + shell.replicate(moves: moves)
        let role = impaired.count == 1 ? "an eligible replica" : "eligible replicas"
        return Proposal(
            kind: .connection, title: "Make \(displayName(impaired.keys.sorted())) \(role) for failover",
            layout: separation.map { repaired.placed($0.result) } ?? repaired,
            steps: steps,
            names: separation.map { names(in: $0.result) }
        ).repairing(.impairedReplicas(servers: impaired.keys.sorted().map(faults.name(of:))))
    }

    func displayName(_ servers: [Int]) -> String {
        servers.count > 3 ? "\(servers.count) servers" : Phrase.list(servers.map(faults.name(of:)))
    }
}
