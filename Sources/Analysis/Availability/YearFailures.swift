import Assessment
import Randomness
import Survival
import SystemModel

/// Unplanned events of a year, and the recovery from them.
extension YearSimulation {
    /// A worker or server is being repaired or upgraded.
    var isDegraded: Bool {
        layout.isAway.contains(true) || !site.isKubernetes && layout.isStopped.contains(true) || maintenance.isBusy
    }

    /// Workers lose power. One that is down already does not fail again, unless its whole zone does.
    func fail(_ workers: [Int], for seconds: Double, _ cause: EventRate.Cause) throws(Interrupted) {
        guard cause == .zoneFailure || !layout.isAway[workers[0]] else { return }
        // Empty workers are common in large clusters, and nothing would notice that one is missing.
        guard workers.contains(where: { layout.workerOfServer.contains($0) || $0 == site.storageWorker }) else {
            return
        }
        let blame = isDegraded ? DowntimeCause.secondFault : .lasting(cause)
        let replacement = site.isKubernetes ? try costs.replacementTime() : nil
        for worker in workers {
            takeOffline(worker, for: seconds)
            if let replacement, replacement < seconds { schedule(.podsAreReplaced(worker), after: replacement) }
        }
        try elect(cause == .zoneFailure ? .zoneFailover : .failover, cause, blame: blame)
    }

    /// No failover helps, because the replicas wait for the same server.
    func failNFS(for seconds: Double) {
        guard !waitsForNFS, site.state.likeliestHarm(of: .loseNFS) != nil else { return }
        waitsForNFS = true
        schedule(.nfsReturns, after: seconds)
        changed(blaming: .lasting(.nfsFailure))
    }

    func takeOffline(_ worker: Int, for seconds: Double) {
        layout.isAway[worker] = true
        placer.close(worker)
        awayUntil[worker] = max(awayUntil[worker], now + seconds)
        schedule(.workerReturns(worker), after: seconds)
    }

    /// Replaces the masters that have just stopped, if a majority is left to vote.
    ///
    /// No election follows when a quorum returns later, because the replicas' data is too old by then.
    func elect(_ event: CostedEvent, _ cause: EventRate.Cause, blame: DowntimeCause) throws(Interrupted) {
        if !site.survivesPowerLoss, layout.shards.contains(where: { $0.allSatisfy { !layout.isRunning($0, site) } }) {
            noteDamage(1)
        }
        var hasElected = false
        if layout.runningMasters(site) >= site.quorum {
            for shard in layout.masters.indices where !layout.isRunning(layout.masters[shard], site) {
                if promoteReplica(of: shard, where: { site.isElectable[$0] }) { hasElected = true }
            }
        }
        changed(blaming: blame)
        if hasElected, !isDown { charge(try cost(of: event), to: .brief(cause)) }
    }

    /// The kubelet restarts a container within seconds. A server without Kubernetes waits for an operator.
    func crash(_ server: Int) throws(Interrupted) {
        guard layout.isRunning(server, site) else { return }
        guard site.isKubernetes else {
            let blame = isDegraded ? DowntimeCause.secondFault : .lasting(.serverCrash)
            layout.isStopped[server] = true
            schedule(.serverIsRestarted(server), after: responseTime())
            return try elect(.masterCrash, .serverCrash, blame: blame)
        }
        guard layout.isMaster(server), !isDown else { return changed(blaming: .secondFault) }
        let cost = try cost(of: .masterCrash)
        if random.chance(cost.promotion) { promoteReplica(of: layout.shardOfServer[server]) { site.isElectable[$0] } }
        changed(blaming: .lasting(.serverCrash))
        charge(cost, to: .brief(.serverCrash))
    }

    func bringOnline(_ worker: Int) {
        guard layout.isAway[worker], awayUntil[worker] <= now else { return }
        layout.isAway[worker] = false
        for pod in layout.workerOfServer.indices where layout.workerOfServer[pod] == worker {
            placer.relink(pod, in: &layout)
        }
        reopen(worker)
    }

    /// Pending pods are scheduled again when a worker takes pods again.
    func reopen(_ worker: Int) {
        if !layout.isAway[worker] { placer.open(worker) }
        for pod in layout.workerOfServer.indices where layout.workerOfServer[pod] < 0 && site.isAlive[pod] {
            placer.place(pod, in: &layout, random: &random)
        }
        changed(blaming: .secondFault)
    }

    func replacePods(of worker: Int) {
        guard layout.isAway[worker] else { return }
        movePodsOfLostWorkers(where: { $0 == worker })
        changed(blaming: .secondFault)
    }

    private func movePodsOfLostWorkers(where isChosen: (Int) -> Bool) {
        let pods = layout.workerOfServer.indices.filter { pod in
            let worker = layout.workerOfServer[pod]
            return worker >= 0 && layout.isAway[worker] && isChosen(worker)
        }
        for pod in pods { layout.workerOfServer[pod] = -1 }
        for pod in pods { placer.place(pod, in: &layout, random: &random) }
    }

    /// The operator runs CLUSTER FAILOVER TAKEOVER. If that is not enough, the pods of lost workers are deleted by
    /// force.
    func rescue() {
        for shard in layout.masters.indices where !layout.isRunning(layout.masters[shard], site) {
            promoteReplica(of: shard) { site.isInSync[$0] }
        }
        if site.isKubernetes, layout.isDown(site) { movePodsOfLostWorkers { _ in true } }
    }
}
