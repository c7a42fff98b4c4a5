import Alternatives
package import ClusterAnswers
import ModelFile
package import PatchFolders
import Planning
import RedisCluster
import Requests
import Rollouts
import Runbook
import SavedText
import SystemModel
import Wording

/// The folder that `what-if --patch` writes. Steps of a plan get the same folder as from the overview's `--patch`, and
/// changed settings the same as from `diff --patch`.
package enum WhatIfFolder {
    case steps(PlannedPatch)
    case change(ChangeFolder)

    /// Writes the whole folder or nothing, and returns the lines that describe it.
    package func write(to path: String) throws -> [String] {
        switch self {
        case .steps(let patch): try patch.write(to: path)
        case .change(let folder): [try folder.write(to: path)]
        }
    }

    /// The folder, or the reason why there is no safe plan.
    static func make(for alternative: AlternativeCluster, _ asked: AskedCluster) throws
        -> Result<WhatIfFolder, NoSafeWay>
    {
        do {
            if let reason = alternative.description.obstacle { throw NoSafeWay(reason) }
            if let path = alternative.question.design?.path {
                throw NoSafeWay("\(path) has its own files: plan their rollout with rehearse diff --patch")
            }
            if alternative.draft.changesSurroundings {
                throw NoSafeWay(
                    "a plan can't change the workload or the environment; to plan for another one, pass it with --set")
            }
            if let patch = try firstStage(of: alternative, asked) { return .success(.steps(patch)) }
            if let reason = alternative.draft.unwritable { throw NoSafeWay(reason) }
            let vouched: [String: String] = asked.gate.vouching.vouched
            return .success(.change(try DraftPlan.changeFolder(of: alternative.draft, vouched: vouched, asked.options)))
        } catch {
            guard let refusal = DraftPlan.refusal(for: error) else { throw error }
            return .failure(refusal)
        }
    }

    /// The new workers, the steps and the node timeout, which one rollout can apply. Other settings are a later stage,
    /// and so are steps that depend on them. Nil if there are only settings.
    private static func firstStage(of alternative: AlternativeCluster, _ asked: AskedCluster) throws -> PlannedPatch? {
        let vouched: [String: String] = asked.gate.vouching.vouched
        var settings: [Setting] = alternative.settings.filter { $0.before != $0.after }
        let addsWorkers: Bool = alternative.loaded.model.workerCount > asked.today.model.workerCount
        let workers: [String] = settings.filter { addsWorkers && $0.name.text == "workers" }.map(\.text)
        guard !workers.isEmpty || !alternative.fixes.isEmpty else { return nil }
        let input: ClusterInput = asked.input.replacing(
            overrides: AlternativeReader.merging(asked.input.overrides, with: workers))
        let grown: LoadedModel = try input.read()
        let steps: [Proposal.Kind] = alternative.fixes.map(\.kind).filter { !$0.isMigration }
        var goal = PlanGoal()
        // New replicas and shards come before the steps, which may restart a master that has no replica yet.
        if alternative.loaded.model.shape.nodes == grown.model.shape.nodes || steps.contains(.anotherReplica) {
            goal.forced = Set(steps)
        }
        if grown.model.isOnNFS, !alternative.loaded.model.isOnNFS { goal.forced.subtract(Proposal.Kind.harmfulOnNFS) }
        if alternative.loaded.model.conf.nodeTimeout != grown.model.conf.nodeTimeout {
            goal.forced.insert(.nodeTimeout)
            goal.nodeTimeout = alternative.loaded.model.conf.nodeTimeout
        }
        let (assessment, files) = (asked.assessment(of: grown), input.patchReader(of: grown, vouched: vouched))
        func planned(with goal: PlanGoal) throws -> [Proposal] {
            try Planner(assessment, goal: goal, reader: files).forcedSteps(withPlan: false).fixes
        }
        for setting in settings {
            guard let kind = setting.similarStep(among: settings) else { continue }
            var extended: PlanGoal = goal
            extended.forced.insert(kind)
            if try planned(with: extended).contains(where: {
                $0.kind == kind && setting.isWritten(by: $0, in: grown.model)
            }) {
                goal = extended
                settings.removeAll { $0.text == setting.text }
            }
        }
        let growth: Proposal? = Proposal(growing: asked.today.model, to: grown.model)
        let fixes: [Proposal] = try [growth].compactMap(\.self) + planned(with: goal)
        let written: [Proposal.Kind] = fixes.map(\.kind)
        settings.removeAll {
            ($0.name.text == "workers" && growth != nil)
                || ($0.name.text == "timeout" && written.contains(.nodeTimeout))
        }
        try refuseUnwritable(settings, of: alternative, grown)
        let reader: FilePatchReader = asked.input.patchReader(of: asked.today, vouched: vouched)
        if let failure = reader.rolloutFailure(of: fixes, after: nil) {
            throw NoSafeWay("the rollout fails in the simulator: \(failure)")
        }
        var patch = PlannedPatch(fixes: fixes, reader: reader, input: asked.input)
        patch.later = LaterStages(
            settings: settings.map(\.text) + FilePatchReader.words(of: alternative.fixes.filter(\.kind.isMigration)),
            steps: steps.filter { !written.contains($0) }.compactMap { FixChange.step($0).word })
        patch.later?.prerequisite = try InputDraft(settings, for: grown).unwritable
        return patch
    }

    /// Throws if no later stage could write these settings or the alternative's migrations.
    private static func refuseUnwritable(
        _ settings: [Setting], of alternative: AlternativeCluster, _ today: LoadedModel
    ) throws {
        if let manual = alternative.fixes.first(where: \.isManual), let task = manual.condition {
            throw NoSafeWay(String(task.lowercasedFirst.dropLast()))
        }
        // The user can create a StorageClass before that stage, and its plan edits a PodDisruptionBudget.
        let movesData: Bool = settings.contains { $0.name.text == "storage" && $0.value != "none" }
        let included: [String] = ["storage", "volume"] + (today.model.kubernetes?.soleBudget == nil ? [] : ["pdb"])
        let others: [Setting] = settings.filter { !movesData || !included.contains($0.name.text) }
        if let reason = try InputDraft(others, for: today).unwritable { throw NoSafeWay(reason) }
    }
}

extension Setting {
    /// The step that may write the same, so that this setting needs no stage of its own.
    fileprivate func similarStep(among all: [Setting]) -> Proposal.Kind? {
        let setsSize: Bool = all.contains { $0.name.text == "volume" }
        return name.text == "pdb" ? .disruptionBudget : text == "storage=block" && !setsSize ? .ownClaims : nil
    }

    fileprivate func isWritten(by fix: Proposal, in model: SystemModel) -> Bool {
        guard fix.kind == .disruptionBudget else {
            return fix.layout.map { !$0.isOnNFS && $0.podsTiedToWorkers == 0 } ?? false
        }
        guard let limit = Int(value.filter(\.isNumber)), let deployment = model.kubernetes else { return false }
        return fix.files == FileChange([.object(deployment.budgetManifest(maxUnavailable: limit))])
    }
}
