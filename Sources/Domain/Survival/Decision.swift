import Kubernetes
package import SystemModel

/// The one place that decides whether a cluster survives a fault.
///
/// The verdict combines the protocol's rules (quorum, and a replica for each lost master) with the result of a
/// simulation. A `Harm` is a way to fail. A `Situation` is one possible placement of the servers, with their roles. If
/// the input lacks facts that could change the result, the verdict is undecided and lists them as its `needs`. A gate
/// is a CI check that passes only if the verdict is `survives`.
extension ClusterState {
    /// - Parameter simulated: nil judges by the protocol's rules alone, which is exact for the loss of workers and
    ///   zones unless the simulation finds something worse.
    package func verdict(of fault: Fault, simulated: SimulatedResult? = nil) -> Verdict {
        var verdict = decide(fault, simulated: simulated)
        if verdict.harm != nil, !isDownAlready, mayGetOtherObjects { verdict = .undecided(needs: [.notUnderstood]) }
        checkInvariants(of: verdict, for: fault, simulated: simulated)
        return verdict
    }

    /// These hold for any input. A bug that broke one would pass a gate that should not pass.
    private func checkInvariants(of verdict: Verdict, for fault: Fault, simulated: SimulatedResult?) {
        switch verdict {
        case .survives(let proof):
            precondition(likeliestHarm(of: fault) == nil, "a simulation never overrules a harm that the rules find")
            precondition(simulated == nil || simulated == .passed, "the rules never overrule a simulated harm or doubt")
            precondition(!hasUnknownConfiguration, "an unknown configuration never survives")
            precondition(!lacksSettings, "default settings in place of the real ones never survive")
            precondition(!isStrict || proof.assumptions.isEmpty, "a strict verdict assumes nothing")
        case .undecided(let needs):
            // `Verdict.worst` recognises an undecided verdict by its needs.
            precondition(!needs.isEmpty, "an undecided verdict names the missing evidence")
        case .fails:
            break
        }
    }

    /// The order matters. A takeover is considered before the rules, which would report the lost quorum as certain. A
    /// harm that holds whatever the unknown facts are fails before any evidence is asked for.
    ///
    /// If the rules find a harm that `isCertain` does not confirm, `missingStructure` must name a missing fact.
    /// Otherwise the verdict could be `survives`, and `checkInvariants` would trap. So change the two together.
    private func decide(_ fault: Fault, simulated: SimulatedResult?) -> Verdict {
        if isDownAlready { return .fails(.downAlready) }
        if model.defect == .noStart || model.defect == .noCreation { return .fails(.noRecovery) }
        if mayBeSavedByTakeover(fault) {
            // The operator's takeover restores the quorum, but prevents none of these harms.
            if case .failed(let harm) = simulated, [.tooSlow, .keysLost, .resyncFails, .doesNotFit].contains(harm) {
                return .fails(harm)
            }
            return .undecided(needs: missingStructure(for: fault, isHarmExpected: true) + [.clusterOperator])
        }
        let harmByRules = likeliestHarm(of: fault)
        if let harmByRules, isCertain(harmByRules, of: fault) { return .fails(harmByRules) }
        var needs = missingStructure(for: fault, isHarmExpected: harmByRules != nil)
        switch simulated {
        case .failed(let harm):
            // The simulation used placeholders for the unknown facts, and they may be the cause.
            let hasUnreadInput =
                needs.contains(.configuration) || (needs.contains(.notUnderstood) && model.defect == nil)
            let isInDoubt = harmByRules != nil || presentHarm != nil || hasUnreadInput
            let mayBeCausedByPlaceholders = isInDoubt && !needs.isEmpty
            if !mayBeSavedByVersion(fault), !mayBeCausedByPlaceholders { return .fails(harm) }
        case .failsIfFull: needs.append(.dataset)
        case .mayNotFit: needs.append(.capacity)
        case .tooClose: needs.append(.moreRuns)
        case .unfinished: needs.append(.moreTime)
        case .passed, nil: break
        }
        if needs.isEmpty, model.defect?.separatesServers == true { return .fails(.noRecovery) }
        return verdictWithoutHarm(of: fault, needs: needs)
    }

    /// The worst verdict of all faults of a kind, by the protocol's rules alone.
    package func verdict(of kind: FaultKind) -> Verdict {
        Verdict.worst(of: faults(of: kind).map { verdict(of: $0) }) ?? verdictWithoutFaults(of: kind)
    }

    /// The verdict for a kind of fault that can't happen to this cluster as the input describes it.
    private func verdictWithoutFaults(of kind: FaultKind) -> Verdict {
        if isDownAlready { return .fails(.downAlready) }
        if model.defect?.separatesServers == true { return .fails(.noRecovery) }
        if kind == .loseNFS, isStrict, model.nfsService?.isStated == false { return .undecided(needs: [.storage]) }
        if kind == .storageStall || kind == .loseNFS, kubernetes?.hasUnknownStorage == true {
            return .undecided(needs: [.storage])
        }
        // No worker can take a pod, so it is unknown where they run, if they run at all.
        if kubernetes != nil, kind.dependsOnPlacement, occupiedWorkers.isEmpty || !knowsPlacement {
            return .undecided(needs: [.placement])
        }
        let mayBePods = kubernetes == nil && !model.evidence.placement.isKnown
        if mayBePods { return .undecided(needs: [.manifests]) }
        return .survives(Proof(assumptions: []))
    }

    /// No harm is certain, so the fault is survived unless evidence is missing.
    private func verdictWithoutHarm(of fault: Fault, needs: [MissingEvidence]) -> Verdict {
        let assumptions = assumptions.filter {
            $0 != .clusterOperator || dependsOnOperator(fault) || needsOperatorVersion(fault)
        }
        var missing = needs
        if isStrict {
            missing += assumptions
        } else {
            if lacksSettings { missing.append(.settings) }
            if needsOperatorVersion(fault) { missing.append(.clusterOperator) }
        }
        guard missing.isEmpty else { return .undecided(needs: missing) }
        return .survives(Proof(assumptions: assumptions))
    }

    /// Some slots refuse writes now, whatever the unknown facts are.
    package var isDownAlready: Bool {
        if !silentMasters.isEmpty { return true }
        guard let harm = presentHarm, harm.stopsWrites, knowsRoles || model.servers.down.isEmpty else { return false }
        return harm != .writesRefused || !hasUnknownConfiguration
    }

    // MARK: With the roles and placement that the simulation uses

    /// The harm of a fault by the protocol's rules. Most faults after which the servers come back have none: their
    /// result depends on timing, and the simulation finds it. The exception is a full restart that an operator answers
    /// with a flush.
    package func harm(of fault: Fault, in situation: Situation) -> Harm? {
        switch fault {
        case .loseWorker(let worker), .loseUnknownZone(let worker):
            return harm(in: situation, losing: isOn([worker], in: situation))
        case .loseDomain(let domain): return harm(in: situation, losing: isOn(domain.workers, in: situation))
        case .loseWorkerOfMaster:
            let workers = situation.masters.compactMap { situation.workers[$0] }
            return workers.lazy.compactMap { self.harm(of: .loseWorker($0), in: situation) }.first
        case .master(let masterFault, let master) where isPermanent(masterFault):
            let masters = master.map { [$0] } ?? situation.masters
            return masters.lazy.compactMap { lost in self.harm(in: situation) { $0 == lost } }.first
        case .restartAll where kubernetes?.isFlushedAfterFullRestart == true && !model.evidence.acceptsLostKeys:
            return .keysLost
        case .restartAll where !model.podsBlockingRestarts.isEmpty: return .noRecovery
        case .loseNFS: return model.writesWaitForStorage ? .storageLost : nil
        case .master, .drain, .upgrade, .spotInterruption, .restartAll, .rollingRestart, .restartInTurn, .storageStall,
            .scenario:
            return nil
        }
    }

    /// The probability that the protocol's rules find no harm, over the placements that the scheduler may choose.
    package func survivalProbability(of faults: [Fault]) -> Double {
        situations.probability { situation in
            // All workers without a server are alike, so one of them is enough.
            let used = Set<String?>(situation.workers + servers.map(\.worker.value))
            var hasTriedSpare: Bool = false
            return faults.allSatisfy { fault in
                if case .loseWorker(let worker) = fault, !used.contains(worker) {
                    if hasTriedSpare { return true }
                    hasTriedSpare = true
                }
                return harm(of: fault, in: situation) == nil
            }
        }
    }

    /// The same probability for the loss of each worker. In one placement, all workers without a server are alike.
    package var survivalProbabilities: [String: Double] {
        var sums: [String: Double] = Dictionary(workers.map { ($0, 0) }) { first, _ in first }
        for weighted in situations.all {
            let situation: Situation = weighted.situation
            let used = Set<String?>(situation.workers + servers.map(\.worker.value))
            let survivesNoLoss: Bool = harm(in: situation) { _ in false } == nil
            for worker in workers
            where used.contains(worker) ? harm(of: .loseWorker(worker), in: situation) == nil : survivesNoLoss {
                sums[worker]? += weighted.probability
            }
        }
        return sums.mapValues { min(1, $0) }
    }

    /// A predicate for the numbers of the servers on these workers.
    func isOn(_ workers: [String], in situation: Situation) -> (Int) -> Bool {
        let lost = Set(workers)
        return { [servers] server in
            guard let worker = situation.workers[server] ?? servers[server].worker.value else { return false }
            return lost.contains(worker)
        }
    }

    /// Nothing restarts a server that has neither Kubernetes nor a restart policy, or a frozen server without a
    /// liveness probe. A start script that waits for a missing pod never starts the server.
    private func isPermanent(_ fault: Fault.MasterFault) -> Bool {
        guard let kubernetes else { return fault == .freeze || model.restartPolicy == .never }
        if !model.podsBlockingRestarts.isEmpty { return true }
        return fault == .freeze && kubernetes.containers.allSatisfy { $0.livenessProbe == nil }
    }

    // MARK: With every role and placement that the evidence allows

    /// Whether a harm holds although some facts are unknown.
    private func isCertain(_ harm: Harm, of fault: Fault) -> Bool {
        // Settings decide these harms.
        if hasUnknownConfiguration, [.writesRefused, .keysLost, .storageLost].contains(harm) { return false }
        switch fault {
        case .master:
            return knowsRoles || areServersAlike
        case .restartAll, .loseNFS:
            // These hit every server, whatever its role and worker.
            return true
        case .loseWorker, .loseWorkerOfMaster, .loseDomain, .loseUnknownZone:
            return isCertain(harm, afterLossOfWorkers: fault)
        case .drain, .upgrade, .spotInterruption, .rollingRestart, .restartInTurn, .storageStall, .scenario:
            // Only a simulation finds the harms of these: see `harm(of:in:)`.
            return false
        }
    }

    private func isCertain(_ harm: Harm, afterLossOfWorkers fault: Fault) -> Bool {
        if knowsPlacement {
            return knowsRoles || losesWholeShard(fault) || (harm == .noQuorum && hasTooFewDomains(for: fault))
        }
        // The cluster does not exist yet, and the scheduler may well create it this way.
        if !knowsRoles, !isCreated { return true }
        let knowsShape = knowsRoles || model.evidence.roles.knowsReplicas
        return (knowsShape && hasIrreplaceableMaster) || hasTooFewDomains(for: fault)
    }

    /// Only a cluster that has been created has an epoch.
    private var isCreated: Bool { model.initialState.currentEpoch != nil }

    /// Losing one of the masters is harmful by itself, so losing its worker is too, wherever it runs.
    private var hasIrreplaceableMaster: Bool {
        let situation = situations.likeliest
        return situation.masters.contains { lost in harm(in: situation) { $0 == lost } != nil }
    }

    /// There are so few workers or zones that one of them always holds too many masters.
    private func hasTooFewDomains(for fault: Fault) -> Bool {
        guard knowsPlacement || model.evidence.workers.isKnown else { return false }
        var domainCount = occupiedWorkers.count
        if case .loseDomain(let domain) = fault, workersWithoutZone.isEmpty || domain.kind != "zone" {
            domainCount = faults(of: .loseZone).count { if case .loseDomain = $0 { true } else { false } }
        }
        // Two workers or zones are too few for any number of masters.
        guard domainCount > 2 else { return true }
        let masters = situations.likeliest.shards.count
        return model.evidence.roles.knowsReplicas && masters > Quorum(of: masters).tolerated * domainCount
    }

    private func losesWholeShard(_ fault: Fault) -> Bool {
        guard model.evidence.roles.knowsShards, let workers = fault.workers else { return false }
        let situation = situations.likeliest
        return !situation.losing(isOn(workers, in: situation)).shardsWithoutCopy.isEmpty
    }

    /// The ways in which the loss of workers may be fatal, with some roles or placement that the evidence allows.
    package func risk(of fault: Fault) -> (mayLoseQuorum: Bool, mayLoseShard: Bool) {
        let worst = WorstCase(self, exposures: exposures(to: fault))
        return (!worst.keepsQuorum, !worst.keepsEveryShard)
    }

    /// The unknown facts that could make the fault worse than the simulation shows.
    ///
    /// Besides roles and placement, these include settings, health and input that is not understood.
    ///
    /// - Parameter isHarmExpected: the rules find a harm, so unknown roles and placement count in any case.
    private func missingStructure(for fault: Fault, isHarmExpected: Bool) -> [MissingEvidence] {
        if case .scenario(let scenario) = fault {
            let needs = parts(of: scenario).flatMap {
                missingStructure(for: $0, isHarmExpected: likeliestHarm(of: $0) != nil)
            }
            return MissingEvidence.allCases.filter(needs.contains)
        }
        var needs: [MissingEvidence] = []
        let structureMatters = isHarmExpected || dependsOnStructure(fault)
        if structureMatters, !knowsRoles { needs.append(.roles) }
        if !knowsRoles, !model.evidence.roles.knowsReplicas { needs.append(.replicaCount) }
        if structureMatters, !knowsPlacement, fault.kind.dependsOnPlacement { needs.append(.placement) }
        if case .loseUnknownZone = fault { needs.append(.zones) }
        if case .loseDomain = fault, !model.evidence.workers.isKnown { needs.append(.zones) }
        if case .loseDomain(let domain) = fault, domain.kind == "zone", model.mayHaveNFSServer(in: domain) {
            needs.append(.storageZone)
        }
        if hasUnknownConfiguration { needs.append(.configuration) }
        if !unreadItems(affecting: fault.kind).isEmpty { needs.append(.notUnderstood) }
        if fault.kind == .rollingRestart, kubernetes?.restartsEveryPod == false { needs.append(.restartProcedure) }
        if servers.indices.contains(where: { servers[$0].health.origin == .unknown }) { needs.append(.replicaSync) }
        if servers.indices.contains(where: { servers[$0].writeRefusal.origin == .unknown }) {
            needs.append(.writeHealth)
        }
        return needs
    }

    /// Whether other roles or another placement could give a worse result than the simulated ones.
    private func dependsOnStructure(_ fault: Fault) -> Bool {
        if knowsRoles, knowsPlacement { return false }
        switch fault {
        case .loseWorker, .loseWorkerOfMaster, .loseDomain, .loseUnknownZone, .drain, .spotInterruption:
            let worst = WorstCase(self, exposures: exposures(to: fault))
            // More masters at once take longer to replace, so the simulation must have covered as many.
            return !worst.isSafe || worst.masters > maxMastersSimulated(like: fault)
        // The order in which masters and replicas restart decides the total downtime.
        case .rollingRestart, .restartInTurn, .upgrade, .scenario: return true
        case .master, .restartAll, .storageStall, .loseNFS: return !areServersAlike
        }
    }

    /// All servers are healthy and have the same settings. Otherwise the roles matter: a server that is down or has its
    /// own settings may be any master's only replica.
    private var areServersAlike: Bool {
        servers.indices.allSatisfy { number in
            let server = servers[number]
            return server.health.value == .ready && server.writeRefusal.value == nil
                && server.blockingImports.value.isEmpty && model.servers[number].directives.isEmpty
                && model.outdatedRevision(of: number) == nil
        }
    }

    /// Upper bounds on the servers that the fault takes down; exactly those servers if the placement is known.
    private func exposures(to fault: Fault) -> [Exposure] {
        guard let placementRules else {
            let workers = Set(fault.workers ?? [])
            return [Exposure(servers.indices.filter { servers[$0].worker.value.map(workers.contains) ?? false })]
        }
        guard case .loseDomain(let domain) = fault else { return placementRules.exposuresOfWorker }
        return placementRules.exposures(of: domain)
    }

    /// The most masters that any fault of this kind hits in the likeliest situation.
    private func maxMastersSimulated(like fault: Fault) -> Int {
        let situation = situations.likeliest
        let domains = faults(of: fault.kind).compactMap(\.workers)
        return domains.map { situation.masters.count(where: isOn($0, in: situation)) }.max() ?? 0
    }
}

extension KubernetesDeployment {
    /// `kubectl rollout restart` replaces no pod under OnDelete, and none below a partition.
    fileprivate var restartsEveryPod: Bool { roster.sets.allSatisfy(\.rollsOutByItself) }

    fileprivate var hasUnknownStorage: Bool {
        objects.persistentVolumes.isEmpty
            && objects.storageClasses.contains { $0.provisioner == StorageClass.unknownProvisioner }
    }
}
