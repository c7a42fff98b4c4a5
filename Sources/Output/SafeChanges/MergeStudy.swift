package import Assessment
import ClusterModel
package import FieldChanges
package import Indirection
import Kubernetes
package import ModelFile
import PatchFolders
package import Results
import RolloutSimulation
import Rollouts
import Survival
package import SystemModel
import Wording

/// What happens to a running cluster if new manifests are simply applied.
package struct MergeStudy {
    @Indirect private(set) var today: LoadedModel
    @Indirect private(set) var after: LoadedModel
    @Indirect package private(set) var change: ClusterChange
    package let mover: SlotMover?
    /// The sets that get a new pod template.
    package let templates: Set<String>
    /// The pods that Kubernetes or the operator replaces without being asked.
    let restartedPods: Int

    /// The sets that must be deleted and created again, with their immutable fields that change.
    let recreated: [String: [String]]
    let builder: RolloutBuilder
    let fields: FieldAccount
    /// The presets to simulate in place of the libraries in use.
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
        let all = Set(new.roster.sets.map(\.name))
        let templates = changesSettings && after.model.hasFixedShards ? all : after.changedTemplates(since: today)
        self.fields = fields
        namedClients = clients
        builder = RolloutBuilder(from: today, to: after)
        recreated = after.changedImmutableFields(since: today)
        let withNewVolumes = builder.volumes.replacedWorkloads
        var replaced = templates.union(new.roster.sets.filter { withNewVolumes.contains($0.resource) }.map(\.name))
        if changesSettings || builder.volumes.addsClaims { replaced = all }
        guard let change = ClusterChange(from: today.model, to: after.model, replacing: replaced) else { return nil }
        restartedPods = change.replacedPods.count { name in
            guard let pod = new.roster.number(ofPod: name) else { return false }
            let set = new.roster.set(of: pod)
            guard templates.contains(set.name) || today.model.outdatedPods[name] != nil else { return false }
            return set.replacedOrdinals.contains(new.roster.seats[pod].ordinal)
        }
        guard restartedPods > 0 || !replaced.isEmpty || !recreated.isEmpty || change.changesSize else { return nil }
        (self.templates, mover) = (templates, SlotMover(from: today, to: after))
        (self.today, self.after, self.change) = (today, after, change)
    }

    // MARK: Versions and settings

    private var oldRevisions: [PodRevision] { change.replacedPods.compactMap { change.model.outdatedPods[$0] } }

    /// In any container of the servers' pods.
    var changesImages: Bool {
        let images = [today, after].map {
            Set($0.model.kubernetes?.roster.sets.flatMap(\.template.spec.containers).map(\.image) ?? [])
        }
        return images[0] != images[1]
    }

    private var oneWay: String? { builder.oneWay }

    /// A clause if new or restarted servers lack settings or users that the running ones have.
    private var runtimeLoss: String? {
        let lost = after.runtimeChanges.objections.map(\.text)
        guard !lost.isEmpty, !(change.replacedPods + change.addedPods).isEmpty else { return nil }
        return "\(lost.joined(separator: "; ")); add what the running servers have to the files first"
    }

    private var strandsReplicas: Bool { oldRevisions.contains { !$0.dataFormat.canSync(from: after.model.dataFormat) } }

    /// A clause if the image changes, and the simulated versions may not be the real ones.
    var unknownVersion: String? {
        guard today.model.kubernetes?.containers.first?.image != after.model.kubernetes?.containers.first?.image else {
            return nil
        }
        let unclear = [after.model, today.model].first { model in
            let image = ImageVersion(of: model.versionName)
            return !image.agrees(with: model.engine) || image.written?.contains(".") != true && !builder.changesVersion
        }
        return unclear.map { "\($0.versionName) is simulated as \($0.engine.rawValue), which its tag does not confirm" }
    }

    /// The same as `doubts`, for a plan.
    package var doubtsAboutAnyOrder: [String] {
        [unknownVersion, runtimeLoss].compactMap(\.self).map { "The rollout may do harm: \($0)." }
            + [DataFit(change)?.doubt].compactMap(\.self)
    }

    /// Harms that the input can't rule out, as sentences.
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

    package func result(_ effort: Effort) throws(Interrupted) -> RolloutResult {
        var merge = try simulate(change, effort)
        var restart: MergeRuns?
        if merge.hasManyStrays { restart = try plainRestart(effort) }
        let strayRemark = merge.excuseStrays(usual: restart)
        var result = try summary(of: merge, change)
        result.atNextRestart = restartedPods == 0 && !change.changesSize
        // The runs leave out the moves of slots, and the pods that come or go with them.
        if mover != nil { result.clients = nil }
        var remarks = mover?.addCost(of: change, to: &result) ?? []
        remarks += [strayRemark].compactMap(\.self)
        if restart == nil, !result.harms.isEmpty { restart = try plainRestart(effort) }
        if let usual = restart {
            compare(&result, withHarmsOfRestart: try summary(of: usual, change).harms)
        }
        if after.model.defect == .refusedReplicas {
            result.add(.neverFinishes, "never finishes (\(Defect.refusedReplicas.rawValue))")
            (result.seconds, result.exposureSeconds) = (nil, nil)
        }
        if let damage = DataFit(change)?.damage { result.harms.append(damage) }
        let losesData = result.harms.contains { [.lostKeys, .doesNotFit].contains($0.id) && $0.accepted == nil }
        result.canRollBack = unknownVersion == nil ? true : nil
        if oneWay != nil || losesData { result.canRollBack = false }
        if let oneWay {
            remarks.append("The image \(oneWay)\(strandsReplicas ? ", or make a full resync from it" : "").")
        }
        let later = change.replacedPods.count - restartedPods
        if later > 0, !result.atNextRestart {
            remarks.append(
                "The figures include \(Phrase.count(later, "pod")) that will change only at the next restart. "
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

    private func compare(_ result: inout RolloutResult, withHarmsOfRestart usual: [RolloutResult.Damage]) {
        for (index, damage) in result.harms.enumerated() {
            result.harms[index].ofAnyRestart = usual.contains { $0.id == damage.id }
            // If the change does not cause the restart, only the harm that it adds counts.
            guard result.atNextRestart, usual.contains(where: { $0.words == damage.words }) else { continue }
            result.harms[index].accepted = "a restart does that without this change too"
        }
    }

    func actions(restarting pods: Int) -> [String] {
        [("restarts", pods), ("adds", change.addedPods.count), ("deletes", change.removedPods.count)]
            .filter { $0.1 > 0 }.map { "\($0.0) \(Phrase.count($0.1, "pod"))" }
    }

    func sizeRemark(_ result: RolloutResult) -> [String] {
        guard result.reshardingSeconds != nil, DataFit(change)?.isSizeKnown != true else { return [] }
        return ["The time is for empty servers, because the input does not show the number of keys."]
    }

    private func simulate(_ change: ClusterChange, _ effort: Effort) throws(Interrupted) -> MergeRuns {
        let model = change.model.underLoad
        let patience = model.kubernetes.map { Double(PodReplacementTime(model, $0).longest) / 1e9 } ?? 0
        var forecast = MergeForecast(change, resizes: mover == nil, patience: patience)
        forecast.namedClients = namedClients
        let size = SampleSize(model)
        let count = if size.isHuge { 1 } else if size.isLarge { 4 } else { 16 }
        guard let runs = effort.map(model, RemoteControl.scenario, count: count, forecast.effects) else {
            throw Interrupted()
        }
        return MergeRuns(runs)
    }

    private func summary(of merge: MergeRuns, _ change: ClusterChange) throws(Interrupted) -> RolloutResult {
        guard let effects = RolloutEffects(ofRuns: merge.runs) else { throw Interrupted() }
        return RolloutResult(effects, restartedPods: restartedPods, shards: change.shards)
    }
}
