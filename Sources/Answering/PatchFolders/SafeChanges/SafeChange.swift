package import Assessment
import ClusterModel
import Dataset
package import Documents
import Findings
import InputFields
import Kubernetes
package import ModelFile
import Planning
package import RolloutSimulation
package import Rollouts
import Runbook
import Survival
import SystemModel

/// The reason why no plan is written for a change, as a clause.
package struct NoSafeWay: Error {
    package let reason: String

    package init(_ reason: String) { self.reason = reason }
}

/// A plan with which `rehearse apply` rolls out a user's changed manifests, and its simulated cost.
package struct SafeChange {
    private(set) var plan: RolloutPlan
    package let cost: RolloutResult
    /// The cluster at the end of one simulated run; nil if that run did not finish.
    package let end: LoadedModel?

    /// Simulates a given plan. Unlike the other initializer, it refuses nothing: the caller must check `cost.harms`.
    package init(_ plan: RolloutPlan, for study: MergeStudy, _ effort: Effort)
        throws(Interrupted)
    {
        let change = study.change
        let after = study.after.model
        var forecast = RolloutForecast(plan, on: change.model.underLoad)
        forecast.namedClients = study.namedClients
        guard let effects = forecast.effects(effort) else { throw Interrupted() }
        var cost = RolloutResult(effects, restartedPods: change.replacedPods.count, shards: change.shards)
        if let damage = DataFit(change)?.damage { cost.harms.append(damage) }
        cost.canRollBack = study.unknownVersion == nil ? true : nil
        if plan.oneWay != nil || plan.irreversible != nil { cost.canRollBack = false }
        var actions = Self.storageActions(plan, study) + study.actions(restarting: cost.restartedPods)
        if plan.movesSlots { actions.append("goes from \(change.shards) to \(effects.shards.count) shards") }
        var remarks: [String] = []
        if let seconds = cost.reshardingSeconds {
            let model = change.addedPods.isEmpty ? change.today : after
            let method = MigrationMethod(model.engine.version)
            remarks.append("Moving the slots \(method.phrase) takes \(RolloutResult.time(seconds)) of that.")
        }
        remarks += study.sizeRemark(cost) + Self.pinningRemark(plan) + Self.copyRemark(effects.cost, change)
        remarks += plan.warnings ?? []
        cost.summarize(
            "With rehearse apply, the plan", actions, isInDoubt: !study.doubtsAboutAnyOrder.isEmpty, remarks: remarks)
        self.plan = plan
        self.cost = cost
        self.plan.setCost(effects.cost)

        // Describe the final cluster: each server's worker, and each shard's servers by index.
        let names = (0..<after.shape.nodes).map(after.name(ofProcess:))
        let shards = effects.shards.map { $0.compactMap(names.firstIndex) }
        let situation = Situation(workers: names.map { effects.workers[$0] }, shards: shards)
        let isComplete = effects.cost.failure == nil && shards.joined().count == names.count
        end = isComplete ? study.after.resharded(as: situation).withDataset : nil
    }

    /// Builds the plan, and refuses it if there is a known obstacle, or if one of its few simulated runs shows a harm.
    /// The study's `doubtsAboutAnyOrder` don't prevent a plan.
    ///
    /// - Parameter requestedShards: the final number of shards; nil for the number that the manifests imply.
    /// - Throws: `NoSafeWay` or `Interrupted`.
    init(
        for study: MergeStudy, shards requestedShards: Int?, edits: [RolloutStep] = [], pinned: [String] = [],
        preparation: [RolloutStep] = [],
        _ effort: Effort
    )
        throws
    {
        var steps = ChangeSteps(
            change: study.change, shards: requestedShards ?? study.change.impliedShards, edits: edits, pinned: pinned,
            recreates: !study.recreated.isEmpty, preparation: preparation)
        if let reason = Self.obstacle(to: study) ?? Self.obstacle(to: steps) { throw NoSafeWay(reason) }
        func simulated(surviving losses: [FaultKind], warnings: [String]) throws -> SafeChange {
            let secure = RolloutStep.secureLayout(coversZones: losses.contains(.loseZone), keepsShards: false)
            steps.layout = study.change.changesSize ? .separateReplicas : nil
            if losses.contains(.loseWorker) { steps.layout = secure }
            var plan = steps.plan(with: study.builder)
            if study.unknownVersion != nil { plan.changesVersion = true }
            plan.warnings =
                warnings + Self.oldClaims(in: study.change) + Self.budgetWarning(study.change)
                + study.fields.findings.filter { $0.severity == .note }.map { "WARNING: \($0.sentence); \($0.advice)." }
            return try SafeChange(plan, for: study, effort)
        }
        // The plan should keep today's fault tolerance. If it can't, plan again for what remains, with a warning.
        let survivedToday = Self.survivedLosses(of: study.today.model)
        var candidate = try simulated(surviving: survivedToday, warnings: [])
        let stillSurvived = candidate.end.map { survivedToday.filter(Self.survivedLosses(of: $0.model).contains) }
        if let stillSurvived, stillSurvived != survivedToday {
            let domainNoun = stillSurvived.contains(.loseWorker) ? "zone" : "worker"
            let warning =
                "WARNING: the cluster survives the loss of a \(domainNoun) today, and does not afterwards. "
                + "No \(domainNoun) may have a whole shard or half of the masters: change the number of "
                + "\(domainNoun)s, shards or replicas."
            candidate = try simulated(surviving: stillSurvived, warnings: [warning])
        }
        if let damage = candidate.cost.harms.first {
            throw NoSafeWay("even with handovers, the change \(damage.words)")
        }
        self = candidate
    }

    private static func storageActions(_ plan: RolloutPlan, _ study: MergeStudy) -> [String] {
        var actions = study.recreated.keys.sorted().map { "recreates statefulset/\($0) around its running pods" }
        if plan.steps.contains(.expandClaims) { actions.append("expands the volumes") }
        if plan.replacesClaims { actions.append("replaces one volume at a time") }
        return actions
    }

    /// Sentences about the time in which a shard has only one copy of its data; empty if there is none.
    private static func copyRemark(_ cost: RolloutCost, _ change: ClusterChange) -> [String] {
        guard let sentence = cost.singleCopySentence else { return [] }
        if DataFit(change)?.isSizeKnown == true { return [sentence] }
        return [sentence, "That is for empty servers, because the input does not show the number of keys."]
    }

    private static func pinningRemark(_ plan: RolloutPlan) -> [String] {
        guard !plan.pinnedConfigMaps.isEmpty else { return [] }
        return [
            "Each pod restarts twice, so that none can start with the new ConfigMap before its turn. A ConfigMap with "
                + "a new name needs only one restart."
        ]
    }

    /// A warning if the PodDisruptionBudget blocks drains only afterwards, or is raised so that it does not.
    private static func budgetWarning(_ change: ClusterChange) -> [String] {
        guard let needed = WorkerBudget(for: change.after), let new = change.after.kubernetes?.soleBudget else {
            return []
        }
        guard needed.isRaise else {
            return new.rule == change.today.kubernetes?.soleBudget?.rule ? [] : [needed.caution]
        }
        guard change.today.podsTiedToWorkers == 0 else { return [] }
        return [
            "WARNING: drains will hang, because the pods can't leave their workers. Give the PodDisruptionBudget "
                + "maxUnavailable \(needed.maxUnavailable)."
        ]
    }

    /// A warning if an added pod would reuse a claim that an earlier pod left behind.
    private static func oldClaims(in change: ClusterChange) -> [String] {
        let neededClaims = change.sets.flatMap { set in
            change.addedPods.compactMap { set.ordinal(ofPod: $0) }.flatMap(set.claims(ordinal:))
        }
        let existingClaims = change.today.kubernetes?.objects.persistentVolumeClaims ?? []
        let reusedClaims = neededClaims.filter { claim in
            existingClaims.contains { $0.name == claim.name && $0.namespace == claim.namespace }
        }
        return reusedClaims.isEmpty ? [] : [RolloutPlan.warning(aboutOldClaims: reusedClaims.map(\.name))]
    }

    /// The losses that the cluster almost certainly survives: none, a worker, or both a worker and a zone.
    private static func survivedLosses(of model: SystemModel) -> [FaultKind] {
        let state = ClusterState(model)
        let kinds: [FaultKind] = state.zones.count > 1 ? [.loseWorker, .loseZone] : [.loseWorker]
        return Array(kinds.prefix { state.survivalProbability(of: state.faults(of: $0)) > 0.99 })
    }

    /// The reason why no order of steps makes the change safe, as a clause; nil if none is known.
    private static func obstacle(to study: MergeStudy) -> String? {
        let today = study.today.model
        let after = study.after.model
        guard after.dataFormat.canSync(from: today.dataFormat) else {
            return "\(after.versionName) can't sync from \(today.versionName), so there is no way through replication; "
                + "copy the keys into a new cluster"
        }
        if let mover = study.mover { return "\(mover.name) moves the slots itself, so merge the change instead" }
        if case .resource = study.today.owner {
            return "the operator rolls out its pods itself, and can't be held back"
        }
        if let set = study.change.sets.first(where: { !$0.isSteerable }) {
            return "the rollout of \(set.resource) can't be steered, because it is a Deployment or has a partition"
        }
        if !study.change.removedPods.isEmpty, study.changesImages || DataFit(study.change)?.lowersRoom == true {
            return "removing pods can't be undone, so make the new image or the lower memory a change of its own"
        }
        if let defect = after.defect { return defect.rawValue }
        if !today.servers.down.isEmpty || !today.impairedReplicas.isEmpty {
            return "the cluster is not healthy; repair it first, with the plan of rehearse CLUSTER"
        }
        let resizing = ["cluster|replicate", "cluster|meet", "cluster|forget", "cluster|setslot", "migrate"]
        let commands = Proposal.Kind.handoverCommands + (study.change.changesSize ? resizing : [])
        return study.obstacleToRecreation ?? study.obstacleToVolumes
            ?? [today, after].compactMap { $0.kubernetes?.login.obstacle(toRunning: commands) }.first
    }

    /// The reason why the cluster can't be resized as the steps require, as a clause; nil if it can.
    private static func obstacle(to steps: ChangeSteps) -> String? {
        let change = steps.change
        let shards = steps.shards
        if !change.addedPods.isEmpty, !change.removedPods.isEmpty || shards < change.shards {
            return "it adds pods and removes others; make two changes of that, and add first"
        }
        let maxShards = min(change.after.shape.nodes, change.shards + change.addedPods.count)
        if shards > maxShards {
            return "these pods allow at most \(maxShards) shards, because each new shard needs a new pod"
        }
        guard shards < change.shards else { return nil }
        if shards < 3 { return "fewer than three masters can't elect a successor for one of them" }
        let growthPerShard = Double(change.shards) / Double(shards)
        return DataFit(change)?.shortage(atMultiple: growthPerShard, fill: RolloutPlan.fullestTarget).map {
            "\(shards) shards can't hold the data: that \($0); raise maxmemory and the memory limit first"
        }
    }
}

extension RolloutForecast {
    /// Simulates the plan, and returns the median durations and the worst harms of its runs; nil if interrupted.
    package func effects(_ effort: Effort) -> RolloutEffects? {
        // Each run has a handover for every shard, so one run of a large cluster is a sufficient sample.
        let runCount = model.shape.nodes > 12 ? 1 : 3
        let runs = effort.map(model, RemoteControl.scenario, count: runCount, effects(in:run:))
        guard var worst = runs.flatMap(RolloutEffects.init(ofRuns:)) else { return nil }
        // `exposure` is the time in which some shard has no replica in sync, in seconds. Report it per shard.
        if plan.steps.contains(.replacePods(newVolumes: true)), (1..<Double.infinity).contains(worst.exposure) {
            worst.cost.singleCopySeconds = (worst.exposure / Double(model.shape.masters)).rounded(.up)
        }
        return worst
    }
}
