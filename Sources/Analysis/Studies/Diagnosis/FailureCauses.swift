package import Assessment
package import ClusterModel
import Kubernetes
import RedisCluster
package import Survival
package import SystemModel
import Wording

/// Why a run fails.
extension CauseReader {
    /// Nil if the run has no harm.
    package func failure(of run: FaultRun) -> Cause? {
        guard let harm = run.harm else { return nil }
        if harm == .keysLost { return lostKeys(in: run.outcome) }
        if let failure = run.resyncFailure { return cause(of: failure, in: run.outcome) }
        if harm == .noRecovery, run.outcome.recovered { return cause(ofUnstartable: run.unstartable) }
        return harm == .hangs ? hang(in: run) : missingRecovery(in: run.outcome)
    }

    /// The cause for an outcome that is not `recovered`.
    package func missingRecovery(in outcome: Outcome) -> Cause {
        let stuck: [Absence] = outcome.absences(.stuck)
        // Replicas are also out of sync because their master is gone, which explains nothing.
        let explained: [Absence] = stuck.filter { $0.reason != .notInSync && $0.reason != .oldMasterAddress }
        let fallback = Cause(.obstacle(outcome.obstacle), outcome.obstacle.rawValue)
        if let failure = outcome.obstacle.resyncFailure { return cause(of: failure, in: outcome) }
        switch outcome.obstacle {
        case .neverFormed, .replicasRefused: return defect ?? fallback
        // A worker that is cut off loses its NFS too, but that is not why its clients wait.
        case .storageAway where outcome.lastDelay?.hindrance?.workers.isEmpty != false: return storageLoss
        case .addressesLost:
            return Cause(.newAddresses, "the \(serverNoun)s get new addresses at once, and can't find each other")
        case .tooFewReplicas: return tooFewReplicas(of: outcome.lastDelay?.server)
        case .stuckImport: return outcome.brokenSlot.map(cause(of:)) ?? fallback
        case .diskFull, .refusesWrites:
            guard let master = outcome.lastDelay?.server else { return fallback }
            return Cause(fallback.id, "\(fallback.text) (\(name(master)))", servers: [master])
        case .busy: return fallback
        default: break
        }
        if outcome.servesAgain { return cause(of: explained.isEmpty ? stuck : explained, in: outcome) ?? fallback }
        if let cause = cause(of: explained, in: outcome) { return cause }
        if let delay = outcome.lastDelay, delay.reason == .busBlocked {
            return Cause(.busBlocked, blockedBus(of: delay), servers: [delay.server])
        }
        guard let delay = outcome.lastDelay, let hindrance = delay.hindrance else { return fallback }
        guard !hindrance.kind.passes else { return delay.reason == .master(.cutOff) ? unnoticedCut(delay) : fallback }
        // A liveness probe may have stopped the servers that hung, and they can't start without their files.
        let lacksFiles: Bool = outcome.absences.contains { $0.server == delay.server && $0.reason == .storageAway }
        if lacksFiles, hindrance.workers.isEmpty { return storageLoss }
        let pending: [Absence] = outcome.absences.filter {
            $0.reason == .pending && hindrance.servers.contains($0.server)
        }
        let isDrained: Bool = hindrance.workers.contains(where: outcome.drainedWorkers.contains)
        guard isDrained, let wait = cause(of: pending, in: outcome) else { return cause(of: hindrance) }
        return cause(of: hindrance).joined(with: wait)
    }

    /// The reason why the cluster can't work at all; nil if it can.
    package var defect: Cause? {
        model.defect.map { defect in
            Cause(.defect(defect), defect.rawValue + (model.evidence.remedy.map { "; \($0)" } ?? ""))
        }
    }

    private func cause(of slot: BrokenSlot) -> Cause {
        let replaced: String = "\(name(slot.replaced)) is replaced while it \(slot.wasSource ? "exports" : "imports")"
        let effect: String =
            slot.wasSource
            ? "the keys that have moved read as missing"
                + (model.conf.requireFullCoverage ? ", and the target can answer CLUSTERDOWN to everything" : "")
            : "the source still redirects clients to it for moved and new keys"
        return Cause(
            .obstacle(.stuckImport), "\(replaced) a slot, which stays half open: \(effect)", servers: [slot.replaced])
    }

    private var storageLoss: Cause {
        guard model.writesWaitForStorage else {
            return Cause(.absence(.storageAway), "servers hang while they write their files to \(storageName)")
        }
        return Cause(
            .absence(.storageAway), "servers hang while they write their AOF to \(storageName)",
            settings: ["appendfsync"])
    }

    private func tooFewReplicas(of master: Int?) -> Cause {
        Cause(
            .tooFewReplicas,
            "\(master.map(name) ?? "a master") refuses writes with too few replicas "
                + "(min-replicas-to-write is \(model.conf.minReplicasToWrite))",
            servers: master.map { [$0] } ?? [], settings: ["min-replicas-to-write"])
    }

    func unnoticedCut(_ delay: Delay) -> Cause {
        Cause(
            .hindrance(.notDetected),
            "no majority of masters misses \(name(delay.server)) for the node timeout of \(nodeTimeout)",
            servers: [delay.server], settings: ["cluster-node-timeout"])
    }

    // MARK: No failover

    func cause(of hindrance: FailoverHindrance) -> Cause {
        let servers: [Int] = hindrance.servers
        let workers: [String] = Set(hindrance.workers).sorted()
        let master: String = servers.first.map(name) ?? "the master"
        let replicas: [Int] = Array(servers.dropFirst())
        var cause = Cause(.hindrance(hindrance.kind), "", servers: servers, workers: workers)
        switch hindrance.kind {
        case .notDetected:
            cause.text = "the master is back before it is marked as FAIL (cluster-node-timeout is \(nodeTimeout))"
            cause.settings = ["cluster-node-timeout"]
        case .notElected: cause.text = "the master is back before a replica is elected"
        case .noQuorum:
            let masters: String =
                servers.count >= shardCount ? "all masters" : "\(servers.count) of \(shardCount) masters"
            let away: String =
                servers.count == 1
                ? "\(master) is 1 of only \(shardCount) masters" : "\(masters) are affected"
            cause.text = "\(placeThatRuns(workers).map { "\($0) \(masters)" } ?? away), so no quorum is left"
            if shardCount == 1 { cause.text = "\(master) is the only master, so none is left to elect a replica" }
        case .quorumCutOff:
            // Their number grows during the cut, as that side replaces the masters that it can't reach.
            let majority: String =
                placeThatRuns(workers).map { "\($0) most of the masters" } ?? "most masters are cut off"
            cause.text = "\(majority), so the clients' side has too few to elect a replica"
        case .shardDown:
            let shard: String = "\(master) and \(replicas.count == 1 ? "its only replica" : "all its replicas")"
            cause.text =
                placeThatRuns(workers).map { "\($0) \(shard)" }
                ?? "\(shard) (\(names(replicas))) are out of service at once"
        case .noReplica: cause.text = "\(master) has no replica"
        case .staleReplica:
            cause.text = "\(subject(replicas, "is", "are")) not in sync with \(master), and can't be elected"
            cause.settings = ["cluster-replica-validity-factor"]
        case .failoverDisabled:
            cause.text = "\(subject(replicas, "has", "have")) cluster-replica-no-failover yes"
            cause.settings = ["cluster-replica-no-failover"]
        }
        return cause
    }

    /// "node1 runs", "zone a has" or "w1 and w2 run"; nil without workers.
    private func placeThatRuns(_ workers: [String]) -> String? {
        guard workers.count > 1 else {
            return workers.first.map { model.kubernetes == nil ? "host \($0) runs" : "\($0) runs" }
        }
        let domain: FaultDomain? = (model.faultDomains + model.zones).first { workers.allSatisfy($0.workers.contains) }
        return domain.map { "\($0.displayName) has" } ?? "\(names(ofWorkers: workers)) run"
    }

    /// The cause of a harm that the protocol's rules find in the loss of some workers; nil if it needs a run.
    package func cause(of harm: Harm, losing workers: [String], in situation: Situation) -> Cause? {
        let loss: Situation.Loss = situation.losing { situation.workers[$0].map(workers.contains) ?? false }
        func cause(_ kind: FailoverHindrance.Kind, _ servers: [Int]) -> Cause {
            let placed: [String] = servers.compactMap { situation.workers[$0] }
            return self.cause(
                of: FailoverHindrance(kind, servers: servers, workers: placed.count == servers.count ? placed : []))
        }
        if harm == .noQuorum { return cause(.noQuorum, loss.mastersLost) }
        if harm == .writesRefused, model.conf.minReplicasToWrite > 0 { return tooFewReplicas(of: nil) }
        guard harm == .shardLost, let shard = loss.shardsWithoutCopy.first.map({ situation.shards[$0] }) else {
            return nil
        }
        if shard.contains(where: model.impairedReplicas.keys.contains) { return cause(.staleReplica, shard) }
        return cause(shard.count == 1 ? .noReplica : .shardDown, shard)
    }

    // MARK: Data

    package func lostKeys(in outcome: Outcome) -> Cause {
        let shards: [Int] = outcome.emptiedShards
        guard let first = shards.first else {
            return Cause(
                .oldSnapshot,
                "recently written keys are lost: a server restarts from its last snapshot (appendonly is no)",
                settings: ["appendonly"])
        }
        let loss: String =
            shards.count >= shardCount ? "all keys are lost" : "keys are lost (\(shards.count) of \(shardCount) shards)"
        let hasSurvivor: Bool = !model.shape.replicas(of: first).allSatisfy(outcome.victims.contains)
        let effect: String = hasSurvivor ? ", and its replica copies that" : ""
        let restart: String =
            shards.count > 1
            ? "the servers restart empty" : "\(outcome.promoted ? "a master" : name(first)) restarts empty\(effect)"
        if !model.conf.appendOnly, !model.conf.savePoints {
            return Cause(
                .noPersistence, "\(loss): with appendonly and save off, \(restart)", servers: shards,
                settings: ["appendonly", "save"])
        }
        if let place = transientPlace(of: \.dataset, server: first) {
            return Cause(
                .filesLost, "\(loss): the data is in \(place), so \(restart)", servers: shards, settings: ["dir"])
        }
        if model.kubernetes?.isFlushedAfterFullRestart == true, shards.count >= shardCount {
            return Cause(
                .flushed, "\(loss): the operator flushes the servers to create the cluster again", servers: shards)
        }
        return Cause(.filesLost, "\(loss): \(restart)", servers: shards)
    }

    private func cause(of failure: ResyncFailure, in outcome: Outcome) -> Cause {
        let looping: [Int] = outcome.absences.filter { $0.reason == .resyncLoop }.map(\.server)
        let condition: String = outcome.obstacle.resyncFailure == nil ? "when a missing server returns, " : ""
        let setting: String =
            switch failure {
            case .outputBuffer: "client-output-buffer-limit"
            case .masterMemory, .replicaMemory: "resources.limits.memory"
            case .operatorRepair: "kubernetesConfig.image"
            }
        return Cause(
            .resync(failure), condition + Outcome.Obstacle(failure).rawValue, servers: looping,
            settings: [setting])
    }

    // MARK: Maintenance

    private func hang(in run: FaultRun) -> Cause {
        let blocker: Cause? = cause(of: run.outcome.absences, in: run.outcome)
        if run.fault.kind == .upgradeWorkers, model.upgradeStrategy == .surge,
            model.kubernetes?.keepsFilesOnWorkers == true
        {
            return Cause(
                .filesLost, "a pod's files are lost with its worker; if the drains are forced, all keys are lost",
                servers: blocker?.servers ?? [], settings: ["storageClassName"])
        }
        guard run.outcome.missing.contains(.drain) else {
            return blocker ?? Cause(.notReady, "a restarted pod never gets Ready", settings: ["readinessProbe"])
        }
        let pods: [Pod] = model.kubernetes?.placementStudy.pods ?? []
        let budgets: [String] = (model.kubernetes?.objects.podDisruptionBudgets ?? []).filter {
            pods.contains(where: $0.covers)
        }.map(\.name)
        let subject: String =
            budgets.count == 1 ? "the PodDisruptionBudget \(budgets[0]) allows" : "the PodDisruptionBudgets allow"
        let budget = Cause(
            .disruptionBudget, "\(subject) no \(blocker == nil ? "" : "further ")eviction",
            settings: ["maxUnavailable"])
        return blocker?.joined(with: budget) ?? budget
    }
}
