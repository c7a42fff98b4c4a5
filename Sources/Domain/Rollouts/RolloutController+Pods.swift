import Kubernetes

/// The steps that concern pods, workloads and workers. Each returns the next decision, or nil once its goal is reached,
/// so `a() ?? b()` does `a` first.
///
/// The "hold" is `updateStrategy: OnDelete` on the workloads, which keeps Kubernetes from replacing pods by itself. A
/// workload that is held has a nil `strategy`.
extension RolloutController {
    // MARK: Replacing pods

    /// Waits until the workloads exist and Kubernetes has processed their latest specs.
    func awaitWorkloads() -> RolloutDecision? {
        let staying = plan.servers.filter { !$0.isNew && !progress.removed.contains($0.name) }
        for name in Set(staying.compactMap(\.workload)).sorted() {
            guard let workload = cluster.workloads.first(where: { $0.name == name }) else {
                return .wait("\(name) does not exist")
            }
            if !workload.isCurrent { return .wait("Kubernetes has not processed the change of \(name)") }
        }
        return nil
    }

    /// Sets `updateStrategy: OnDelete` on each workload, so that only this controller replaces pods.
    mutating func hold() -> RolloutDecision? {
        guard disabledSafeguard != .hold, let workload = cluster.workloads.first(where: { $0.strategy != nil }) else {
            return nil
        }
        progress.original.strategies[workload.name] = workload.strategy
        progress.isHolding = true
        return .perform(.setStrategy(workload.name, nil))
    }

    /// Ends the hold, unless a change of objects is still to come.
    private mutating func release() -> RolloutDecision? {
        guard disabledSafeguard != .release, !steps[progress.step...].contains(.applyChange) else { return nil }
        var strategies = progress.original.strategies
        if !progress.isUndoing { strategies.merge(plan.strategies ?? [:]) { _, planned in planned } }
        let workloadToRelease = cluster.workloads.first {
            $0.strategy == nil && strategies[$0.name]?.contains("OnDelete") == false
        }
        progress.isHolding = workloadToRelease != nil
        return workloadToRelease.map { .perform(.setStrategy($0.name, strategies[$0.name])) }
    }

    /// Replaces the outdated pods one at a time, restores the roles, and ends the hold.
    mutating func replacePods(newVolumes: Bool) -> RolloutDecision? {
        if cluster.workloads.contains(where: \.hasForeignTemplate), let decision = hold() ?? requireOwnRevision() {
            return decision
        }
        if let decision = awaitWorkloads() { return decision }
        if newVolumes, let decision = rejoinEmptyServer() { return decision }
        keepNewMastersIfSafe()
        let outdatedNames = Set(members.filter { $0.pod?.isOutdated == true }.map(\.name))
        let outdated = plan.servers.filter { outdatedNames.contains($0.name) }
            .sorted { ($0.ordinal ?? 0, $0.name) < ($1.ordinal ?? 0, $1.name) }.map(\.name)
        guard let next = nextToReplace(among: outdated, newVolumes: newVolumes) else {
            return reachRoles() ?? release()
        }
        // A deployment may have ended the hold since its own step.
        if let decision = hold() { return decision }
        // A pod that gets a new volume loses its files, which may be the last copy while some shard is down.
        let mayLoseLastCopy = newVolumes && !cluster.isWritable
        if !mayLoseLastCopy, let decision = replaceBrokenPod(among: outdated) { return decision }
        return replaceStrandedReplica(among: outdated) ?? restart(next, mayLoseData: newVolumes)
    }

    /// The next pod to replace. Replicas whose settings differ go first, and so do all replicas if the version changes.
    /// Otherwise the highest ordinal goes first, as in the rolling update that the forecast assumes. With new claims
    /// the lowest goes first, because a StatefulSet's controller does not get past a running pod that lacks its claim.
    ///
    /// - Parameter outdated: sorted by ordinal.
    private func nextToReplace(among outdated: [String], newVolumes: Bool) -> String? {
        func isReplica(_ server: String) -> Bool { status(of: server)?.ownsSlots == false }
        if let differing = outdated.last(where: { differs($0) && isReplica($0) }) { return differing }
        if plan.changesVersion == true, let replica = outdated.last(where: isReplica) { return replica }
        return newVolumes ? outdated.first : outdated.last
    }

    /// Deletes a pod once the cluster is healthy. A master first fails over to a replica, if it has one.
    ///
    /// - Parameter mayLoseData: the pod loses its volume, so a master without a replica waits instead of restarting.
    mutating func restart(_ server: String, mayLoseData: Bool = false) -> RolloutDecision {
        if let decision = reachRoles(exceptMasterOf: progress.roles[server]?.shard) { return decision }
        if status(of: server)?.ownsSlots == true {
            if disabledSafeguard == .handover { return .perform(.deletePod(server, if: .always)) }
            if successor(of: server) != nil || mayLoseData { return stepDown(server) }
            progress.audit?.expectedMaster = server
            return .perform(.deletePod(server, if: .always))
        }
        guard hasPassed(redirectionSeconds, since: progress.demotions[server]) else {
            return .wait("\(server) still redirects clients to its successor")
        }
        let hasMaster = status(of: server)?.master != nil
        return .perform(.deletePod(server, if: hasMaster ? .inSync : .withoutSlots))
    }

    /// Deletes an outdated pod that is unhealthy, if the cluster can do without it. Its old template may be the cause,
    /// so waiting for it to become healthy could take for ever.
    private func replaceBrokenPod(among outdated: [String]) -> RolloutDecision? {
        guard mayBeUnhealthy, members.allSatisfy({ $0.pod?.isTerminating != true }) else { return nil }
        // A master that has crashed must come back with its old template, unless a replica has taken over.
        guard cluster.isWritable || progress.isUndoing || plan.precondition != .healthy else { return nil }
        let servers = outdated.compactMap { cluster[$0] }
        if let stopped = servers.first(where: { $0.pod?.isRunning == false }) {
            return .perform(.deletePod(stopped.name, if: .always))
        }
        guard cluster.isWritable, members.allSatisfy({ outdated.contains($0.name) || $0.problem == nil }),
            let broken = servers.first(where: { $0.problem != nil && $0.status?.ownsSlots != true })
        else { return nil }
        // The other masters own all slots, so a server that does not answer owns none.
        return .perform(.deletePod(broken.name, if: broken.status == nil ? .always : .withoutSlots))
    }

    /// The same for a step between the change of the templates and `replacePods`, which would wait for that pod.
    func replaceBrokenPodEarly() -> RolloutDecision? {
        guard progress.isHolding, progress.hasBegunChange,
            steps[progress.step...].contains(.replacePods(newVolumes: false))
        else { return nil }
        return awaitWorkloads() ?? replaceBrokenPod(among: members.filter { $0.pod?.isOutdated == true }.map(\.name))
    }

    /// Replaces an old-version replica whose master already runs the new version. After a failure it may need a full
    /// resync, and be unable to read the newer RDB format.
    private func replaceStrandedReplica(among outdated: [String]) -> RolloutDecision? {
        guard plan.changesVersion == true, cluster.isWritable, members.allSatisfy({ $0.pod?.isTerminating != true })
        else { return nil }
        let roles = cluster.roles
        for server in outdated where hasPassed(redirectionSeconds, since: progress.demotions[server]) {
            guard let shard = (roles[server] ?? progress.roles[server])?.shard,
                let master = Self.master(of: shard, roles), !outdated.contains(master)
            else { continue }
            if status(of: server)?.isInSync == false { return .perform(.deletePod(server, if: .withoutSlots)) }
            // Such a replica may also exit when it loads the RDB file.
            if cluster[server]?.pod?.isRunning == false { return .perform(.deletePod(server, if: .always)) }
        }
        return nil
    }

    /// Waits until Kubernetes or an operator has replaced every pod, and the cluster is healthy.
    mutating func awaitRollout() -> RolloutDecision? {
        progress.roles = [:]
        if let decision = awaitWorkloads() { return decision }
        let hasOperator = plan.change?.patches.contains(where: \.isCustomResource) == true
        if hasOperator, !progress.isUndoing, cluster.workloads.map(\.generation) == progress.original.generations {
            return .wait("the operator has not changed its workloads")
        }
        let outdated = members.filter { $0.pod?.isOutdated != false }
        // A StatefulSet does not replace a pod that has never become Ready, even after its template is restored.
        if progress.isUndoing,
            let stuck = outdated.first(where: { $0.pod?.isRunning == false && $0.pod?.isTerminating == false }),
            plan.workloads.allSatisfy({ $0.hasPrefix("statefulset/") })
        {
            return .perform(.deletePod(stuck.name, if: .always))
        }
        if let server = outdated.first { return .wait("\(server.name) has not been replaced") }
        return awaitHealth()
    }

    // MARK: Workers

    func hasWorkers(_ workerNames: [String]) -> Bool {
        workerNames.allSatisfy { name in cluster.workers.contains { $0.name == name && $0.isReady && !$0.isCordoned } }
    }

    /// Keeps new pods off these workers by cordoning them.
    mutating func avoid(_ workers: [String]) -> RolloutDecision? {
        let hasRoom = cluster.workers.contains { $0.isReady && !$0.isCordoned && !workers.contains($0.name) }
        guard workers.isEmpty || hasRoom else { return .wait("no other worker is Ready to take the pods") }
        progress.avoidedWorkers = workers
        return adjustCordons()
    }

    /// Cordons the avoided workers, and uncordons those that are no longer avoided. It runs before every step, because
    /// a run that stops removes its cordons.
    mutating func adjustCordons() -> RolloutDecision? {
        let avoided = progress.avoidedWorkers
        let cordoned = cluster.workers.filter(\.isCordoned).map(\.name)
        // `progress.cordoned` lists only this rollout's cordons. Drop those that are permanently lifted.
        progress.cordoned.removeAll { !avoided.contains($0) && !cordoned.contains($0) }
        let toUncordon = progress.cordoned.filter { !avoided.contains($0) }
        guard toUncordon.isEmpty else { return .perform(.cordon(toUncordon, false)) }
        let toCordon = cluster.workers.map(\.name).filter { avoided.contains($0) && !cordoned.contains($0) }
        guard !toCordon.isEmpty else { return nil }
        progress.cordoned = Set(progress.cordoned + toCordon).sorted()
        return .perform(.cordon(toCordon, true))
    }

    mutating func uncordon(_ name: String) -> RolloutDecision? {
        guard let worker = cluster.workers.first(where: { $0.name == name }) else {
            return .stop("worker \(name) does not exist")
        }
        guard worker.isCordoned else { return nil }
        progress.original.cordoned = Set(progress.original.cordoned + [name]).sorted()
        return .perform(.cordon([name], false))
    }

    /// Restarts a server's pod until it runs on a worker that is not avoided, then restores the intended roles.
    mutating func move(_ server: String) -> RolloutDecision? {
        if let worker = cluster[server]?.pod?.worker, !progress.avoidedWorkers.contains(worker) { return reachRoles() }
        return restart(server)
    }

    // MARK: Sizes

    /// Scales a workload up to `replicas`, and records its original size for an undo.
    mutating func scale(_ name: String, to replicas: Int) -> RolloutDecision? {
        guard let workload = cluster.workloads.first(where: { $0.name == name }) else {
            return .wait("\(name) does not exist")
        }
        // The original size comes from the plan, because Helm may have added the new pods already.
        progress.original.replicas[name] = plan.servers.count { $0.workload == name && !$0.isNew }
        guard workload.replicas < replicas else { return nil }
        return .perform(.scale(name, replicas: replicas))
    }

    /// Raises a pod's memory in place, because a master needs it before its replica restarts and resyncs.
    mutating func resize(_ server: String, request: String, limit: String) -> RolloutDecision? {
        guard !progress.cannotResize else { return nil }
        guard let pod = cluster[server]?.pod else { return .wait("\(server) does not exist") }
        guard let bytes = (try? ResourceQuantity(parsing: limit)).map({ Int64($0.units) }) else {
            return .stop("\(limit) is no amount of memory")
        }
        guard (pod.memoryLimit.actual ?? 0) < bytes else { return nil }
        if pod.canResize {
            if pod.memoryLimit.wanted == bytes { return .wait("\(server) does not have its new memory limit yet") }
            return .perform(.resize(server, request: request, limit: limit))
        }
        let warning =
            "\(server) can't be resized in place: that needs Kubernetes 1.33, room on its worker, and no resizePolicy "
            + "that restarts it. If a full resync fails with today's sizes, reduce the writes until the rollout has "
            + "ended, or a master may be OOM-killed"
        if let decision = once(.ask(warning, details: [])) { return decision }
        progress.cannotResize = true
        return nil
    }
}
