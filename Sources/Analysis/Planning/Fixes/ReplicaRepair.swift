import Assessment
import Kubernetes
import Runbook
import SystemModel
import Wording

/// Makes working replicas of the servers that can't replace a master.
extension Proposals {
    /// Starts the servers that are down, except pods without a worker; nil if there is none.
    var runningServers: Proposal? {
        let placement = model.kubernetes?.placement
        let broken = model.servers.down.filter { server in placement.map { $0[server] != nil } ?? true }
        guard !broken.isEmpty else { return nil }
        var repaired = model
        for server in broken { repaired.servers[server].health = Fact(.ready, .option) }
        let whenToContinue = "go on when all replicas are in sync"
        guard faults.isKubernetes else {
            return running(
                broken, in: repaired,
                steps: [.manual("fix the errors logged by \(displayName(broken)); \(whenToContinue)")])
        }
        let recovery = WorkerRecovery(model, servers: broken)
        if var pods = repaired.kubernetes {
            for worker in recovery.names { pods.restart(worker: worker) }
            repaired.deployment = .kubernetes(pods)
        }
        let queries = broken.filter { !recovery.servers.contains($0) }.map {
            shell.command("describe pod", [faults.name(of: $0)])
        }
        var steps = recovery.steps
        if !queries.isEmpty {
            steps.append(.manual("fix the errors in the pod events; \(whenToContinue)", details: queries))
        }
        // A master and its replica that get new addresses together may not find each other.
        if recovery.servers.count > 1, broken == model.servers.down { steps += shell.reconnection }
        return running(broken, in: repaired, steps: steps)
    }

    /// The proposal to start these servers. A master that was replaced meanwhile comes back as a replica. If it is
    /// unknown which replica took over, the one that leaves the most workers unsafe to lose is assumed.
    private func running(_ servers: [Int], in repaired: SystemModel, steps: [Step]) -> Proposal {
        let original = Situations(repaired).likeliest
        let outcomes = situations.all.map { possibility -> Situation in
            let promoted = possibility.situation.masters.filter { !original.masters.contains($0) }
            return promoted.reduce(original) { situation, replica in situation.promoting(replica) }
        }
        func fatalWorkers(_ situation: Situation) -> Int {
            faults.workers.count { !situation.losing(worker: $0).recovers }
        }
        let worst = outcomes.max { fatalWorkers($0) < fatalWorkers($1) }
        let after = worst == original ? nil : worst
        return Proposal(
            kind: .connection, title: "Get \(displayName(servers)) running again",
            layout: after.map(repaired.placed) ?? repaired,
            steps: steps, names: after.map(names(in:))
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
        // Servers that are not replicas yet were assigned a master regardless of their worker.
        let notAdded = servers(.notAdded)
        let emptyMasters = servers(.emptyMaster)
        let situation = Situations(repaired).likeliest
        let mayChooseMasters = !(notAdded + emptyMasters).isEmpty && situations.isKnown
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
