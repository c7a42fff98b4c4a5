import Assessment
import Randomness
import Survival
import SystemModel

/// Unplanned events of a year, and the recovery from them. `layoutChanged(blaming:)` starts or ends an outage, and
/// its argument is the cause under which a new one is counted.
extension YearSimulation {
    /// A worker or server is being repaired or upgraded.
    var isDegraded: Bool {
        let awaitsManualRestart = !topology.isKubernetes && layout.isStopped.contains(true)
        return layout.isAway.contains(true) || awaitsManualRestart || maintenance.isBusy
    }

    /// Workers lose power. One that is down already does not fail again, unless its whole zone does.
    func fail(_ workers: [Int], for seconds: Double, _ cause: EventRate.Cause) throws(Interrupted) {
        guard cause == .zoneFailure || !layout.isAway[workers[0]] else { return }
        // Empty workers are common in large clusters, and nothing would notice that one is missing.
        guard workers.contains(where: { layout.workerOfServer.contains($0) || $0 == topology.storageWorker }) else {
            return
        }
        let blame = isDegraded ? DowntimeCause.secondFault : .lasting(cause)
        let podReplacementTime = topology.isKubernetes ? try costs.replacementTime() : nil
        for worker in workers {
            takeOffline(worker, for: seconds)
            if let podReplacementTime, podReplacementTime < seconds {
                schedule(.podsAreReplaced(worker), after: podReplacementTime)
            }
        }
        try elect(cause == .zoneFailure ? .zoneFailover : .failover, cause, blame: blame)
    }

    /// The NFS server fails. No failover helps, because the replicas depend on the same NFS server.
    func failNFS(for seconds: Double) {
        guard !waitsForNFS, topology.state.likeliestHarm(of: .loseNFS) != nil else { return }
        waitsForNFS = true
        schedule(.nfsReturns, after: seconds)
        layoutChanged(blaming: .lasting(.nfsFailure))
    }

    /// Only marks the worker as away and schedules its return. It holds no election and starts no outage.
    func takeOffline(_ worker: Int, for seconds: Double) {
        layout.isAway[worker] = true
        placer.close(worker)
        awayUntil[worker] = max(awayUntil[worker], now + seconds)
        schedule(.workerReturns(worker), after: seconds)
    }

    /// Replaces the masters that have just stopped, if a majority is left to vote.
    ///
    /// No election follows when a quorum returns later, because the replicas' data is too old by then.
    ///
    /// - Parameter event: supplies the downtime of a successful failover, which is counted under `cause`.
    /// - Parameter blame: the cause under which the downtime is counted if writes do not resume.
    func elect(_ event: CostedEvent, _ cause: EventRate.Cause, blame: DowntimeCause) throws(Interrupted) {
        if !topology.survivesPowerLoss,
            layout.shards.contains(where: { $0.allSatisfy { !layout.isRunning($0, topology) } })
        {
            // A whole shard is down without persistence, so its keys are lost with probability 1.
            noteDamage(1)
        }
        var hasElected = false
        if layout.runningMasters(topology) >= topology.quorum {
            for shard in layout.masters.indices where !layout.isRunning(layout.masters[shard], topology) {
                if promoteReplica(of: shard, where: { topology.isElectable[$0] }) { hasElected = true }
            }
        }
        layoutChanged(blaming: blame)
        if hasElected, !isDown { addDowntime(try cost(of: event), to: .brief(cause)) }
    }

    /// The kubelet restarts a container within seconds. A server without Kubernetes waits for an operator.
    func crash(_ server: Int) throws(Interrupted) {
        guard layout.isRunning(server, topology) else { return }
        guard topology.isKubernetes else {
            let blame = isDegraded ? DowntimeCause.secondFault : .lasting(.serverCrash)
            layout.isStopped[server] = true
            schedule(.serverIsRestarted(server), after: responseTime())
            return try elect(.masterCrash, .serverCrash, blame: blame)
        }
        guard layout.isMaster(server), !isDown else { return layoutChanged(blaming: .secondFault) }
        let cost = try cost(of: .masterCrash)
        if random.chance(cost.promotion) {
            promoteReplica(of: layout.shardOfServer[server]) { topology.isElectable[$0] }
        }
        layoutChanged(blaming: .lasting(.serverCrash))
        addDowntime(cost, to: .brief(.serverCrash))
    }

    /// A long command blocks a shard's master. If a replica replaces it, it follows that replica afterwards.
    func blockMaster(of shard: Int) throws(Interrupted) {
        guard !isDown else { return }
        let cost = try cost(of: .longCommand)
        if random.chance(cost.promotion) { promoteReplica(of: shard) { topology.isElectable[$0] } }
        layoutChanged(blaming: .lasting(.slowCommand))
        addDowntime(cost, to: .brief(.slowCommand))
    }

    /// Ends a worker's downtime, unless a later failure has extended it.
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
        for pod in layout.workerOfServer.indices where layout.workerOfServer[pod] < 0 && topology.isAlive[pod] {
            placer.place(pod, in: &layout, random: &random)
        }
        layoutChanged(blaming: .secondFault)
    }

    func replacePods(of worker: Int) {
        guard layout.isAway[worker] else { return }
        movePodsOfLostWorkers(where: { $0 == worker })
        layoutChanged(blaming: .secondFault)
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
        for shard in layout.masters.indices where !layout.isRunning(layout.masters[shard], topology) {
            promoteReplica(of: shard) { topology.isInSync[$0] }
        }
        if topology.isKubernetes, layout.isDown(topology) { movePodsOfLostWorkers { _ in true } }
    }
}
