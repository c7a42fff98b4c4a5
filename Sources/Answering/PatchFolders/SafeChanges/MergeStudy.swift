package import Assessment
import ClusterModel
package import Documents
package import Findings
package import Indirection
import Kubernetes
import Manifests
package import ModelFile
import PodAnalysis
import RolloutSimulation
import Rollouts
import Survival
package import SystemModel
import Wording

/// The effects on a running cluster if new manifests are simply applied, as when their pull request is merged.
///
/// `today` is the running cluster, and `after` is the one that the new manifests describe. `result(_:)` simulates the
/// rollout, and `doubts` lists the risks that it can't decide. A set is a workload of servers, such as a StatefulSet.
///
/// `change.replacedPods` has every pod that needs a restart to get the change, and all of those restarts are simulated.
/// `restartedPods` counts those that the merge itself causes. An edited ConfigMap alone normally causes none.
package struct MergeStudy {
    @Indirect private(set) var today: LoadedModel
    @Indirect private(set) var after: LoadedModel
    @Indirect package private(set) var change: ClusterChange
    /// The operator or Job that moves slots when the number of pods changes; nil if nothing does.
    package let mover: SlotMover?
    /// The names of the sets that get a new pod template.
    package let templates: Set<String>
    /// The number of pods that Kubernetes or the operator replaces without being asked.
    let restartedPods: Int

    /// The sets that must be deleted and created again, with their immutable fields that change.
    let recreated: [String: [String]]
    let builder: RolloutBuilder
    let fields: FieldAccount
    /// The names of client presets to simulate in place of the client libraries in use.
    package let namedClients: [String]

    /// Nil if no server is affected, or if there is no working cluster on Kubernetes to begin with.
    package init?(from today: LoadedModel, to after: LoadedModel, fields: FieldAccount, clients: [String] = []) {
        guard let old = today.model.kubernetes, let new = after.model.kubernetes, today.model.defect == nil else {
            return nil
        }
        let changesSettings =
            today.writtenDirectives != after.writtenDirectives
            || today.writtenConfiguration?.lines != after.writtenConfiguration?.lines
            || after.model.defect != nil
            || old.stops.first != new.stops.first
        let allSets = Set(new.roster.sets.map(\.name))
        // `hasFixedShards` identifies valkey-operator, under which new settings count as new templates.
        let templates = changesSettings && after.model.hasFixedShards ? allSets : after.changedTemplates(since: today)
        self.fields = fields
        namedClients = clients
        builder = RolloutBuilder(from: today, to: after)
        recreated = after.changedImmutableFields(since: today)
        let withNewVolumes = builder.volumes.replacedWorkloads
        var replacedSets = templates.union(new.roster.sets.filter { withNewVolumes.contains($0.resource) }.map(\.name))
        if changesSettings || builder.volumes.addsClaims { replacedSets = allSets }
        guard let change = ClusterChange(from: today.model, to: after.model, replacing: replacedSets) else {
            return nil
        }
        restartedPods = change.replacedPods.count { name in
            guard let pod = new.roster.number(ofPod: name) else { return false }
            let set = new.roster.set(of: pod)
            guard templates.contains(set.name) || today.model.outdatedPods[name] != nil else { return false }
            return set.replacedOrdinals.contains(new.roster.seats[pod].ordinal)
        }
        guard restartedPods > 0 || !replacedSets.isEmpty || !recreated.isEmpty || change.changesSize else { return nil }
        self.templates = templates
        mover = SlotMover(from: today, to: after)
        self.today = today
        self.after = after
        self.change = change
    }

    // MARK: Versions and settings

    private var oldRevisions: [PodRevision] { change.replacedPods.compactMap { change.model.outdatedPods[$0] } }

    /// Whether the image of any container in the servers' pods changes.
    var changesImages: Bool {
        func images(of loaded: LoadedModel) -> Set<String> {
            Set(loaded.model.kubernetes?.roster.sets.flatMap(\.template.spec.containers).map(\.image) ?? [])
        }
        return images(of: today) != images(of: after)
    }

    /// Why the old version can't be rolled out again; nil if it can.
    private var rollbackObstacle: String? { builder.oneWay }

    /// A clause if new or restarted servers lack settings or users that the running ones have.
    private var runtimeLoss: String? {
        let lost = after.runtimeChanges.objections.map(\.text)
        guard !lost.isEmpty, !(change.replacedPods + change.addedPods).isEmpty else { return nil }
        return "\(lost.joined(separator: "; ")); add what the running servers have to the files first"
    }

    /// Whether some old pod could not make a full resync from a new master.
    private var strandsReplicas: Bool { oldRevisions.contains { !$0.dataFormat.canSync(from: after.model.dataFormat) } }

    /// A clause if the image changes, and the simulated versions may not be the real ones.
    var unknownVersion: String? {
        guard today.model.kubernetes?.containers.first?.image != after.model.kubernetes?.containers.first?.image else {
            return nil
        }
        let unconfirmedModel = [after.model, today.model].first { model in
            let image = ImageVersion(of: model.versionName)
            guard image.agrees(with: model.engine) else { return true }
            let hasMinorVersion = image.written?.contains(".") == true
            return !hasMinorVersion && !builder.changesVersion
        }
        return unconfirmedModel.map {
            "\($0.versionName) is simulated as \($0.engine.rawValue), which its tag does not confirm"
        }
    }

    /// Those of the `doubts` that remain even if `apply` chooses the order of the steps.
    package var doubtsAboutAnyOrder: [String] {
        [unknownVersion, runtimeLoss].compactMap(\.self).map { "The rollout may do harm: \($0)." }
            + [DataFit(change)?.doubt].compactMap(\.self)
    }

    /// Harms that the input can't rule out, as sentences.
    /// `diff` reports them as unknown. They don't include `fields.doubts`.
    package var doubts: [String] {
        let fit = DataFit(change)
        var clauses: [String] = []
        if !ClusterState(today.model).knowsRoles {
            if strandsReplicas {
                clauses.append("it empties a replica whose master restarts first, and the roles are not known")
            }
            if !change.removedPods.isEmpty, mover == nil {
                clauses.append("the deleted pods may be masters, and the roles are not known")
            }
        }
        if mover != nil, after.model.shape.masters < change.shards, fit?.isSizeKnown != true {
            clauses.append("one master must hold several shards, and the size of the data is not known")
        }
        return clauses.map { "The rollout may do harm: \($0)." } + doubtsAboutAnyOrder
    }

    // MARK: The cost

    /// Simulates the merge, and returns its downtime, its harms and a summary.
    ///
    /// Harms are compared with those of a restart without the change. If both have the same kind of harm, and the
    /// change loses no more data, it is marked `ofAnyRestart`, which `DiffGate` uses for `--accept rolling-restart`.
    /// It is accepted here only if the extent is the same, and the merge itself restarts, adds and deletes no pod.
    package func result(_ effort: Effort) throws(Interrupted) -> RolloutResult {
        var merge = try simulate(change, effort)
        // A restart without the change is simulated only if there is a harm to compare with it.
        var restart: MergeRuns?
        // A stray is a replica that is left at its master's old address, which any restart can cause.
        if merge.hasManyStrays { restart = try plainRestart(effort) }
        // This may clear failures in `merge`, so it must come before `effects(of:)`.
        let strayRemark = merge.excuseStrays(usual: restart)
        let effects = try effects(of: merge)
        var result = summary(of: effects)
        // The mover appends harms that no run shows. Those must not be accepted below.
        let simulatedHarms = result.harms.indices
        result.atNextRestart = restartedPods == 0 && !change.changesSize
        // The runs leave out the moves of slots, and the pods that come or go with them.
        if mover != nil { result.clients = nil }
        var remarks = mover?.addCost(of: change, to: &result) ?? []
        remarks += [strayRemark].compactMap(\.self)
        if restart == nil, !result.harms.isEmpty { restart = try plainRestart(effort) }
        if let restart {
            let baseline = try self.effects(of: restart)
            let baselineHarms = summary(of: baseline).harms.map(\.id)
            for (index, damage) in result.harms.enumerated() where baselineHarms.contains(damage.id) {
                if losesMoreData(damage.id, effects, than: baseline) { continue }
                result.harms[index].ofAnyRestart = true
                // If the change does not cause the restart, only the harm that it adds counts.
                guard result.atNextRestart, simulatedHarms.contains(index), hasSameExtent(damage.id, effects, baseline)
                else { continue }
                result.harms[index].accepted = "a restart does that without this change too"
            }
        }
        if after.model.defect == .refusedReplicas {
            result.neverFinishes(because: Defect.refusedReplicas.rawValue)
            result.seconds = nil
            result.exposureSeconds = nil
        }
        if let damage = DataFit(change)?.damage { result.harms.append(damage) }
        let losesData = result.harms.contains { [.lostKeys, .doesNotFit].contains($0.id) && $0.accepted == nil }
        result.canRollBack = unknownVersion == nil ? true : nil
        if rollbackObstacle != nil || losesData { result.canRollBack = false }
        if let rollbackObstacle {
            let resyncClause = strandsReplicas ? ", or make a full resync from it" : ""
            remarks.append("The image \(rollbackObstacle)\(resyncClause).")
        }
        let deferredPods = change.replacedPods.count - restartedPods
        if deferredPods > 0, !result.atNextRestart {
            remarks.append(
                "The figures include \(Phrase.count(deferredPods, "pod")) that will change only at the next restart. "
                    + "Until then, any harm from mixing old and new pods lasts.")
        }
        if mover == nil, !change.addedPods.isEmpty { remarks.append("Nothing gives the new pods any slots.") }
        let deferred = "Merging this restarts no pod: it takes effect at the next restart. A rolling restart then"
        result.summarize(
            result.atNextRestart ? deferred : "Merging this",
            actions(restarting: result.seconds == nil ? 0 : restartedPods),
            isInDoubt: !(doubts + fields.doubts).isEmpty,
            remarks: remarks + sizeRemark(result))
        return result
    }

    /// A rolling restart of today's cluster.
    private func plainRestart(_ effort: Effort) throws(Interrupted) -> MergeRuns? {
        guard let restart = ClusterChange(from: today.model, to: today.model, replacing: Set(change.sets.map(\.name)))
        else { return nil }
        return try simulate(restart, effort)
    }

    private func losesMoreData(_ harm: RolloutResult.Damage.Name, _ one: RolloutEffects, than other: RolloutEffects)
        -> Bool
    {
        switch harm {
        case .lostKeys: min(one.lostShards, change.shards) > other.lostShards
        case .emptiedReplicas: one.emptiedReplicas > other.emptiedReplicas
        case .unownedSlots, .neverFinishes, .doesNotFit: false
        }
    }

    /// Whether a harm that two simulations both have is equally large in them.
    private func hasSameExtent(_ harm: RolloutResult.Damage.Name, _ one: RolloutEffects, _ other: RolloutEffects)
        -> Bool
    {
        switch harm {
        case .lostKeys: min(one.lostShards, change.shards) == min(other.lostShards, change.shards)
        case .emptiedReplicas: one.emptiedReplicas == other.emptiedReplicas
        case .unownedSlots: one.unownedSlots == other.unownedSlots
        case .neverFinishes: one.stall == other.stall
        // This harm comes from the sizes, not from a simulation.
        case .doesNotFit: false
        }
    }

    /// Verb phrases for the summary, such as "restarts 6 pods".
    func actions(restarting pods: Int) -> [String] {
        let actions: [(verb: String, pods: Int)] = [
            ("restarts", pods), ("adds", change.addedPods.count), ("deletes", change.removedPods.count),
        ]
        return actions.filter { $0.pods > 0 }.map { "\($0.verb) \(Phrase.count($0.pods, "pod"))" }
    }

    /// A caveat about the resharding time if the size of the data is unknown; otherwise empty.
    func sizeRemark(_ result: RolloutResult) -> [String] {
        guard result.reshardingSeconds != nil, DataFit(change)?.isSizeKnown != true else { return [] }
        return ["The time is for empty servers, because the input does not show the number of keys."]
    }

    private func simulate(_ change: ClusterChange, _ effort: Effort) throws(Interrupted) -> MergeRuns {
        let model = change.model.underLoad
        let longestReplacementSeconds =
            model.kubernetes.map { Double(PodReplacementTime(model, $0).longest) / 1e9 } ?? 0
        var forecast = MergeForecast(change, resizes: mover == nil, patience: longestReplacementSeconds)
        forecast.namedClients = namedClients
        let size = SampleSize(model)
        let runCount = if size.isHuge { 1 } else if size.isLarge { 4 } else { 16 }
        guard let runs = effort.map(model, RemoteControl.scenario, count: runCount, forecast.effects) else {
            throw Interrupted()
        }
        return MergeRuns(runs)
    }

    private func effects(of merge: MergeRuns) throws(Interrupted) -> RolloutEffects {
        guard let effects = RolloutEffects(ofRuns: merge.runs) else { throw Interrupted() }
        return effects
    }

    private func summary(of effects: RolloutEffects) -> RolloutResult {
        RolloutResult(effects, restartedPods: restartedPods, shards: change.shards)
    }
}
