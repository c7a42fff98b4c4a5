import RedisCluster

/// Carries out a plan, as a value without I/O: it takes an observation, and returns the next action.
///
/// The simulator and `rehearse apply` both run it through `RolloutRunner`. It never assumes that an action worked or
/// failed, but looks again. So it can resume from its saved progress after any interruption.
///
/// The function for each step returns nil once the step's state holds. So `a() ?? b()` means: reach the state of `a`,
/// and only then that of `b`. Every decision must pass `checkInvariants`.
package struct RolloutController: Sendable {
    /// Long enough for a client library's topology refresh, which may first spend 10 s on a replaced pod's old address.
    package static let defaultRedirectionSeconds: Double = 15

    package let plan: RolloutPlan
    /// Clients learn of a new master from the old one, so the old one keeps running for this long.
    package var redirectionSeconds: Double = Self.defaultRedirectionSeconds
    /// The plan's sections, or those that undo it.
    package let sections: [RolloutPlan.Section]
    let steps: [RolloutStep]
    package internal(set) var progress: RolloutProgress

    /// The current observation.
    private(set) var cluster = ObservedCluster(servers: [])
    /// The time of the current observation, s.
    private(set) var now: Double = 0
    /// The last action of this step that has succeeded.
    private var lastSuccess: RolloutAction?
    /// A number that changes while slots move, and when it last did.
    var lastActivity: (count: Int64, time: Double)?
    /// The time of the last observation that the audit has recorded, s.
    var lastObservation: Double?
    /// When a file system was first seen waiting to grow.
    var expansionStart: Double?
    /// The servers whose claims this run has expanded, or has seen growing.
    var expandedServers: Set<String> = []
    /// Since when some volume has failed to grow.
    var expansionFailureStart: Double?
    /// The differences that the current observation shows in servers that have started during the rollout.
    var differences: [Objection] = []
    /// The atomic migrations in a row that have moved no slot.
    var failedAtomicMoves: Int = 0
    /// Set only by tests.
    var disabledSafeguard: Safeguard?

    package init(_ plan: RolloutPlan, progress: RolloutProgress) {
        self.plan = plan
        self.progress = progress
        sections = progress.isUndoing ? plan.wayBack(after: progress) : plan.sections
        steps = sections.flatMap(\.steps)
    }

    /// The index of the section that has the current step.
    package var section: Int {
        var end = 0
        for (index, section) in sections.enumerated() {
            end += section.steps.count
            if progress.step < end { return index }
        }
        return sections.count - 1
    }

    /// The servers to observe. Without Kubernetes, a new server has no address before the user has started it.
    package var serversToObserve: [String] {
        plan.servers.filter { server in
            !server.isNew || plan.kubernetes != nil || progress.joined.contains(server.name)
                || steps.prefix(progress.step + 1).contains(.awaitStart(server: server.name))
        }.map(\.name)
    }

    /// A Kubernetes cluster may have thousands of workers, so they are read only for the steps that concern them.
    package var needsWorkers: Bool {
        !(progress.avoidedWorkers + progress.cordoned).isEmpty
            || steps.dropFirst(progress.step).first?.readsWorkers == true
    }

    /// Updates the progress, which the caller must save before it performs the action.
    package mutating func next(after observed: ObservedCluster, at time: Double) -> RolloutDecision {
        cluster = observed
        now = time
        noteChangedRoles()
        noteArrivals()
        recordObservation()
        if plan.oneWay != nil, progress.hasBegunChange, !progress.isUndoing, cluster.hasStartedRollout {
            progress.hasStartedNewPod = true
        }
        let decision = advance()
        if case .perform = decision, progress.audit?.keysBefore == nil { progress.audit?.lateStart = .clusterWasDown }
        checkInvariants(of: decision)
        return decision
    }

    /// Skips the steps whose goal is already reached, and returns the decision of the first unfinished one.
    ///
    /// The order matters. Synced replicas are readmitted and differing ones barred first, so that no wait delays it. A
    /// pending handover or batch of slots ends before a step acts on the roles that it changes, and cordons are set
    /// before a step deletes a pod. Every deletion, from any step, passes `objection(toDeleting:)` here.
    private mutating func advance() -> RolloutDecision {
        if let decision = readmitToElections() ?? compareStartedServers() { return decision }
        for server in members where !progress.isUndoing && server.pod?.isReady != false {
            if case .failure(let failure) = server.reply, failure.isFinal { return .stop("\(server.name): \(failure)") }
        }
        if let undone = undoneScaling(in: cluster) {
            return Self.stop(forForeignChangeOf: "the replicas of \(undone.workload)")
        }
        while progress.step < steps.count {
            if needsWorkers, cluster.workers.isEmpty { return .wait("no worker is listed") }
            let step = steps[progress.step]
            if let decision = awaitHandover() ?? verifyMove(before: step) ?? adjustCordons() ?? decide(step) {
                guard case .perform(.deletePod(let server, _)) = decision else { return decision }
                if let objection = objection(toDeleting: server) { return objection }
                noteDeparture(of: server)
                return decision
            }
            progress.step += 1
            lastSuccess = nil
        }
        progress.isFinished = true
        return .done
    }

    /// The runner calls this after each successful action. Without it, `once` never completes.
    package mutating func succeeded(_ action: RolloutAction) { lastSuccess = action }

    /// How a cluster differs from the state in which the finished rollout left it; nil if it does not.
    package func drift(of observed: ObservedCluster, at time: Double) -> String? {
        // Run the last step, which verifies the result, on a copy of the controller.
        var verifier = self
        verifier.progress.step = steps.count - 1
        verifier.progress.elections = [:]
        verifier.progress.demotions = [:]
        verifier.progress.masters = observed.roles.filter(\.value.isMaster).keys.sorted()
        switch verifier.next(after: observed, at: time) {
        case .done: return nil
        case .wait(let reason), .stop(let reason): return reason
        case .perform, .inspect: return "its roles or settings differ"
        }
    }

    /// The next decision for one step; nil if the step is complete.
    private mutating func decide(_ step: RolloutStep) -> RolloutDecision? {
        switch step {
        case .note(let text): once(.tell(text))
        case .manual(let text, let details): once(.ask(text, details: details))
        case .addWorkers(let names, let text): hasWorkers(names) ? nil : once(.ask(text, details: []))
        case .awaitWorkers(let order): awaitWorkers(order)
        case .promote(let server): promote(server)
        case .reassign(let pairs): reassign(pairs)
        case .attach(let server, let master): replaceBrokenPodEarly() ?? attach(server, toShardOf: master)
        case .separateReplicas: separateReplicas()
        case .secureLayout(let coversZones, let keepsShards):
            secureLayout(coversZones: coversZones, keepsShards: keepsShards)
        case .configure: configure(step)
        case .raiseMaxmemory(let server): raiseMaxmemory(of: server)
        case .finishMigrations: finishMigrations()
        case .reconnect: reconnect()
        case .awaitStart(let server): awaitAnswer(of: server)
        case .awaitSync(let servers): awaitSync(of: servers)
        case .cordon(let workers): avoid(workers)
        case .uncordon(let worker): uncordon(worker)
        case .move(let server): replaceBrokenPodEarly() ?? move(server)
        case .resize(let server, let request, let limit): resize(server, request: request, limit: limit)
        case .expandClaims: expandClaims()
        case .scale(let workload, let replicas): scale(workload, to: replicas)
        case .scaleResource(let resource, let patch): once(.scaleResource(resource, patch: patch))
        case .shrink(let workload, let replicas): shrink(workload, to: replicas)
        case .addShard(let servers, let total): addShard(servers, total: total)
        case .balanceSlots: balanceSlots()
        case .drainShards(let count, let leaving): drainShards(keeping: count, leaving: leaving)
        case .spreadServers(let leaving): spreadServers(without: leaving)
        case .hold: beginHold()
        case .pinConfiguration(let configMaps): hold() ?? once(.pinConfiguration(configMaps))
        case .applyChange: keepSettings() ?? change(.applyChange)
        case .replacePods(let newVolumes): replacePods(newVolumes: newVolumes)
        case .awaitRollout: awaitRollout()
        case .finishChange: once(.finishChange)
        case .requireWorkers(let label, let value, let count, let zones, let summary):
            requireWorkers(labelled: (label, value), count: count, zones: zones, summary: summary)
        case .createCluster(let replicas): createCluster(replicas: replicas)
        case .assignRoles(let seats): assignRoles(seats)
        case .revertChange: change(.revertChange)
        case .restoreSettings: restoreSettings()
        case .restoreRoles: restoreRoles()
        case .restoreCordons: restoreCordons()
        case .finishRevert: once(.finishRevert)
        case .verify: verify()
        case .verifyWritable: cluster.isWritable ? lookUpSampledKeys() : .wait("some slots take no writes")
        }
    }

    /// For an action whose effect an observation does not show. Its success is known only in memory, so a run that ends
    /// before the next step is saved repeats it. Only the last success is kept, so a step can use this for one action.
    func once(_ action: RolloutAction) -> RolloutDecision? { lastSuccess == action ? nil : .perform(action) }

    /// The "hold" is `updateStrategy: OnDelete`, which keeps Kubernetes from replacing pods by itself.
    private mutating func beginHold() -> RolloutDecision? {
        if !mayBeUnhealthy, let decision = awaitHealth() { return decision }
        return awaitWorkloads() ?? hold()
    }

    /// Writes or reverts the Kubernetes objects, with the hold in place if the plan uses one.
    private mutating func change(_ action: RolloutAction) -> RolloutDecision? {
        if !progress.hasBegunChange { progress.original.generations = cluster.workloads.map(\.generation) }
        progress.hasBegunChange = true
        // A deployment may have ended the hold since its own step.
        if steps.contains(.hold), let decision = hold() { return decision }
        return once(action)
    }

    /// The last step: checks health, new servers, pod templates, settings and roles, and then the keys.
    private mutating func verify() -> RolloutDecision? {
        if let decision = awaitWorkloads() ?? awaitHealth() ?? stopForDifferences() { return decision }
        if !progress.isUndoing,
            let missingServer = plan.servers.first(where: { $0.isNew && !progress.joined.contains($0.name) }),
            plan.unverifiable == nil
        {
            return .wait("\(missingServer.name) has not joined the cluster")
        }
        if steps.contains(.hold), let server = members.first(where: { $0.pod?.isOutdated == true }) {
            return Self.stop(forForeignChangeOf: "the pod template of \(server.name)")
        }
        if let decision = keepSettings() { return decision }
        if !progress.roles.isEmpty, let decision = reachRoles() { return decision }
        return awaitFlags() ?? lookUpSampledKeys()
    }

    /// Waits until gossip has cleared stale `nofailover` flags. The closing forecast would otherwise conclude that a
    /// shard can't fail over.
    private func awaitFlags() -> RolloutDecision? {
        let flagged = Set(members.flatMap { $0.status?.ineligible ?? [] })
        let wronglyFlagged = members.first { server in
            guard let status = server.status else { return false }
            return flagged.contains(status.id) && !status.ineligible.contains(status.id)
        }
        return wronglyFlagged.map { .wait("some servers still flag \($0.name) nofailover") }
    }

    // MARK: The observation

    /// The servers that belong to the cluster by now. An undo does not wait for a new replica that is broken.
    var members: [ObservedCluster.Server] {
        var absent = progress.removed
        for server in plan.servers where server.isNew {
            let isIgnored = progress.isUndoing && isBrokenReplica(server.name)
            if isIgnored || !progress.joined.contains(server.name) { absent.append(server.name) }
        }
        guard !absent.isEmpty else { return cluster.servers }
        return cluster.servers.filter { !absent.contains($0.name) }
    }

    private func isBrokenReplica(_ server: String) -> Bool {
        cluster[server]?.problem != nil && status(of: server)?.ownsSlots != true
    }

    /// Whether to go on in an unhealthy cluster, because the change itself may fix a pod that does not start.
    var mayBeUnhealthy: Bool { progress.isUndoing || progress.isRepeating || plan.precondition != .healthy }

    func status(of server: String) -> ServerStatus? { cluster[server]?.status }

    func awaitAnswer(of server: String) -> RolloutDecision? {
        guard status(of: server) == nil else { return nil }
        return .wait(cluster[server]?.noAnswerReason ?? "\(server) has not been asked yet")
    }

    func awaitAnswers() -> RolloutDecision? {
        members.lazy.compactMap(\.noAnswerReason).first.map(RolloutDecision.wait)
    }

    private func awaitSync(of servers: [String]) -> RolloutDecision? {
        let unsyncedServer = servers.first { status(of: $0)?.isInSync != true && status(of: $0)?.ownsSlots != true }
        guard let unsyncedServer else { return nil }
        return resetOldAddress() ?? .wait("\(unsyncedServer) is not in sync with its master")
    }

    /// Nil if all members are healthy. It may return a repair (CLUSTER REPLICATE or MEET) in place of a wait.
    func awaitHealth() -> RolloutDecision? {
        guard disabledSafeguard != .health else { return awaitAnswers() }
        guard plan.unverifiable == nil else {
            return members.first { $0.pod?.isReady != true }.map { .wait("\($0.name) is not Ready") }
        }
        guard let problem = ObservedCluster.problem(among: members) else { return nil }
        // Waiting does not cure these two causes.
        return resetOldAddress() ?? meetForgotten() ?? .wait(problem)
    }

    /// Records the times of promotions and demotions, and which new servers have joined the cluster.
    private mutating func noteChangedRoles() {
        for server in cluster.servers {
            guard let status = server.status, status.ownsSlots != progress.masters.contains(server.name) else {
                continue
            }
            if status.ownsSlots {
                progress.masters.append(server.name)
                progress.elections[server.name] = now
            } else {
                progress.masters.removeAll { $0 == server.name }
                progress.demotions[server.name] = now
            }
        }
        for server in plan.servers where server.isNew {
            guard let status = status(of: server.name) else { continue }
            progress.nodeIDs[server.name] = status.id.text
            let hasRole = status.master != nil || status.ownsSlots
            // A server on the volume of an earlier pod has a role too, but the cluster has forgotten it.
            let isKnown = cluster.servers.contains { $0.status?.ownsSlots == true && $0.status?.peer(status.id) != nil }
            if hasRole, isKnown, !progress.joined.contains(server.name) { progress.joined.append(server.name) }
        }
    }
}
