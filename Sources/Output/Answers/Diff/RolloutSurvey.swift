import Dataset
import Findings
import Kubernetes
import ModelFile
import Survival
import SystemModel
import Wording

/// `diff` for manifests that are applied on top of a dump.
///
/// If the change recreates pods, both sides are simulated after a rollout, so that the differences come from the
/// change. The risks of the restart itself are found by comparing the verdicts with today's.
struct RolloutSurvey {
    let change: PlannedChange
    let survey: DiffSurvey

    func comparison() throws -> DiffSurvey.Comparison {
        let (old, new) = (
            survey.overviewSurvey(of: change.live + change.old), survey.overviewSurvey(of: change.live + change.new)
        )
        var comparison = DiffSurvey.Comparison()
        var reports: (old: [OverviewReport], new: [OverviewReport]) = ([], [])
        var reporter = WarningReporter(host: survey.options.host)
        let choices = old.choices
        for sets in choices {
            let overrides = old.overrides(choosing: sets)
            let today = try change.before(overrides: overrides).withDataset
            let query = RoleNotice("diff", today, arguments: [], settings: []).source.query
            comparison.roles = comparison.roles ?? DiffSurvey.roles(query: query, use: "and add --on nodes.txt")
            let workloads = ClusterState(today.model).kubernetes?.roster.sets ?? []
            if try change.deletes(workloads, of: today.owner) {
                comparison.gone.append(workloads.map(\.name).joined(separator: "+"))
                continue
            }
            let applied = try change.after(overrides: overrides).withDataset
            reporter.warn(today.warnings + applied.warnings)
            let rollout = Rollout(of: applied, restarting: change.changesTemplate)
            let baseline = rollout.flatMap { _ in Rollout(of: today, restarting: change.changesTemplate) }
            let before = try DiffSurvey.complete(old.report(of: baseline?.after ?? today, sets: sets))
            let after = try DiffSurvey.complete(new.report(of: rollout?.after ?? applied, sets: sets))
            var sides = (old: DiffSide(before), new: DiffSide(after))
            sides.old.findings = baseline?.findings ?? []
            sides.new.findings = (rollout?.findings ?? []) + refusals(of: applied)
            var diff = ClusterDiff(from: sides.old, to: sides.new)
            describe(rollout, of: applied, in: &diff)
            if let rollout { addRisks(of: rollout, to: &diff, since: today, baseline: baseline) }
            comparison.clusters.append(diff.result)
            reports = (reports.old + [before], reports.new + [after])
        }
        if choices.count > 1 {
            comparison.added = new.choices.filter { !choices.contains($0) }.compactMap { $0?.joined(separator: "+") }
        }
        comparison.overviews = [old.result(of: reports.old), new.result(of: reports.new)]
        return comparison
    }

    private func refusals(of loaded: LoadedModel) -> [Finding] {
        (ClusterState(loaded.model).kubernetes?.roster.sets ?? []).compactMap { set in
            let fields = change.immutableFields(changedIn: set)
            return fields.isEmpty ? nil : immutableField(of: set, fields)
        }
    }

    private func immutableField(of set: StatefulSet, _ fields: [String]) -> Finding {
        Finding(
            .warning, set.reference,
            "Kubernetes refuses to update \(Phrase.list(fields)) of a StatefulSet: the apply fails",
            advice: "undo that, or first run kubectl delete statefulset --cascade=orphan")
    }

    private func describe(_ rollout: Rollout?, of applied: LoadedModel, in diff: inout ClusterDiff) {
        diff.notes += [change.summary].compactMap(\.self)
        guard let deployment = ClusterState(applied.model).kubernetes else { return }
        if let rollout {
            let moves = rollout.moved == 0 ? "none moves" : "\(rollout.moved) may move"
            diff.restartsPods = true
            diff.notes.append(
                "The rollout restarts \(Phrase.count(rollout.restarted, "pod")), \(moves) to another worker, and roles "
                    + "may change. Both sides show the cluster after such a restart.")
        } else if change.changesConfiguration || deployment.roster.sets.contains(where: change.changesTemplate) {
            diff.notes.append("No pod restarts automatically. The new side shows each server after its next restart.")
        }
        guard change.old.isEmpty else { return }
        diff.notes.append("Without the old manifests, objects that the change deletes are unknown.")
        let pods = deployment.roster.sets.map { $0.pod(ordinal: 0, version: deployment.version) }
        for budget in deployment.objects.podDisruptionBudgets
        where pods.contains(where: budget.covers) && change.mayDelete("PodDisruptionBudget", budget.name) {
            diff.unknown.append(
                "poddisruptionbudget/\(budget.name) is in the dump but not in the new manifests. It is kept here, but "
                    + "the change may delete it: run rehearse diff OLD NEW --on DUMP with the old manifests.")
        }
    }

    /// Adds the losses that are survived today but may not be after the restart. If a restart without the change has
    /// the same risk, it is only a note.
    private func addRisks(of rollout: Rollout, to diff: inout ClusterDiff, since today: LoadedModel, baseline: Rollout?)
    {
        let (now, then) = (ClusterState(today.model), ClusterState(rollout.after.model))
        let unchanged = baseline.map { (state: ClusterState($0.after.model), probability: $0.probability) }
        for (kind, place) in [(FaultKind.loseWorker, "worker"), (.loseZone, "zone")] {
            let verdict = then.verdict(of: kind)
            guard now.verdict(of: kind).isSurvival, !verdict.isSurvival, !diff.isWorse(kind.rawValue) else { continue }
            let rollouts = "\(Int((100 * rollout.probability).rounded())) % of rollouts"
            let doubt = verdict.harm == nil ? "that depends on the new roles" : "it is fatal in \(rollouts)"
            let risk = "The loss of a \(place) is survived today. After the restart, \(doubt)."
            let isOfAnyRestart = unchanged.map { old in
                let severity = old.state.verdict(of: kind).severity
                return severity > verdict.severity
                    || severity == verdict.severity
                        && (verdict.harm == nil || rollout.probability <= old.probability + 0.1)
            }
            if isOfAnyRestart == true {
                diff.notes.append("\(risk) Any restart has that risk, with or without this change.")
            } else if let harm = verdict.harm, rollout.probability >= 0.5 {
                diff.changes.append(
                    DiffResult.Change(
                        id: kind.rawValue, words: "a \(place) dies", verdict: .worse, before: "survived today",
                        after: "\(harm.words), after \(rollouts)"))
            } else {
                diff.unknown.append("\(risk) Run rehearse CLUSTER on a new dump after the rollout.")
            }
        }
    }
}
