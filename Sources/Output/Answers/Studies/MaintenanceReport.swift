package import Advice
import Assessment
import Kubernetes
import ModelFile
import Runbook
import SavedText
import Statistics
import Studies
import SystemModel
import Wording

/// The result of `maintenance`.
struct MaintenanceReport {
    let study: MaintenanceStudy
    let best: BestChange?
    let options: StudyOptions
    let loaded: LoadedModel

    private var ending: BestChangeReport { options.ending(best) }

    private var notes: [String] {
        var notes = [
            "Downtime is summed over all pods of an operation. A rolling restart ends when the last pod is "
                + "Ready, a drain when the worker is empty.",
            deployment?.handsOver == true
                ? "The pods' own preStop hook fails over to a replica first."
                : "CLUSTER FAILOVER first: a preStop hook sends this command to an in-sync replica and waits for the "
                    + "failover to complete.",
            hasPDB
                ? "Drains respect your PodDisruptionBudget; rolling restarts ignore it."
                : "A PodDisruptionBudget with maxUnavailable 1 lets a drain evict one pod at a time; "
                    + "rolling restarts ignore it.",
        ]
        if study.rows.contains(where: { $0.end == .never }) {
            notes.append(
                "Hangs: the operation makes no more progress. A rollout waits for each pod to be Ready, and a drain "
                    + "waits for the PDB to allow the next eviction.")
        }
        if let (plain, slower) = counterproductiveFailover {
            notes.append(
                "CLUSTER FAILOVER first does not reduce the downtime of \(words(plain)) "
                    + "(\(Phrase.duration(slower.anySlot.p50.value)) instead of "
                    + "\(Phrase.duration(plain.anySlot.p50.value))): without a PDB, all pods on the worker stop "
                    + "at once, so the replica that takes over may be stopping too"
                    + (isOrdered
                        ? ", and the StatefulSet recreates it only after the pods with lower ordinals." : "."))
        }
        return notes
    }

    /// A drain without a PDB that a handover makes longer: its results without and with the handover.
    private var counterproductiveFailover: (plain: MaintenanceStudy.Row, slower: MaintenanceStudy.Row)? {
        guard !hasPDB else { return nil }
        for plain in study.rows where !plain.work.failoverFirst && !plain.work.hasBudget {
            let kind = study.rows.first {
                $0.work.work == plain.work.work && $0.work.failoverFirst && !$0.work.hasBudget
            }
            if let kind, kind.anySlot.p50.interval.low > plain.anySlot.p50.interval.high { return (plain, kind) }
        }
        return nil
    }

    private var deployment: KubernetesDeployment? { loaded.model.kubernetes }

    private var hasPDB: Bool { deployment?.hasPDB == true }

    private var isOrdered: Bool {
        deployment?.roster.sets.contains { $0.podManagementPolicy == .orderedReady } == true
    }

    private var answer: String {
        guard let plain = study.rows.first(where: { $0.work.work == .rollingRestart && !$0.work.failoverFirst }) else {
            return "No results yet."
        }
        return ([restart(plain)] + [drains, drift].compactMap(\.self)).joined(separator: " ")
    }

    /// The first operation, as configured in the files, that leaves a worker or zone whose loss is fatal.
    private var drift: String? {
        let own = study.rows.filter { !$0.work.failoverFirst && !$0.work.hasBudget && $0.end == .done }
        guard let row = own.first(where: { $0.drift != nil }), let drift = row.drift else { return nil }
        return "The \(row.work.work.name) leaves the cluster less safe: \(RoleDrift(drift, loaded.model).words)."
    }

    private func restart(_ plain: MaintenanceStudy.Row) -> String {
        switch plain.end {
        case .never:
            let why = plain.remains.map { " \($0.sentence)" } ?? ""
            return "A rolling restart hangs: it waits for a pod that does not become Ready.\(why)"
        case .underWay: return "A rolling restart is still running at the end of the simulated time."
        case .nobodyReplaced:
            let hangs = deployment?.roster.sets.contains { $0.controller == .deployment } == true
            let why =
                hangs ? "each new pod waits for the old pod to release its files" : "the updateStrategy updates no pod"
            return "A rolling restart replaces no pod: \(why)."
        case .done: break
        }
        let others = study.rows.filter { [.rollingRestart, .restartInTurn].contains($0.work.work) && $0.end == .done }
        let best = others.min { $0.anySlot.p50.value < $1.anySlot.p50.value }
        let isShorter = best.map { $0.anySlot.p50.interval.high < plain.anySlot.p50.interval.low } ?? false
        let better = best.flatMap { isShorter ? "; \(ways($0)) it is \(figures($0, [$0.anySlot.p50])[0])" : nil }
        let missing = plain.aftermath.withoutReplica.value
        let stranded =
            missing >= 0.05 ? ", and \(Phrase.percent(missing)) of runs leave a master without a replica" : ""
        let outage = plain.anySlot.p50
        let unserved = outage.value.isFinite ? Phrase.estimate(ofDuration: outage) : "unbounded"
        return
            "A rolling restart \(length(plain)). Its write downtime, summed over all pods, is \(unserved) in the "
            + "median run\(stranded)\(better ?? "")."
    }

    private func length(_ row: MaintenanceStudy.Row) -> String {
        guard let length = row.length?.p50.value, length.isFinite else { return "does not always complete" }
        return "takes about \(Phrase.workingTime(length))"
    }

    /// How a restart differs from one of all pods at once without a hook.
    private func ways(_ row: MaintenanceStudy.Row) -> String {
        let ways =
            (row.work.work == .restartInTurn ? ["one StatefulSet after another"] : [])
            + (row.work.failoverFirst ? ["CLUSTER FAILOVER first"] : [])
        return "with " + ways.joined(separator: " and ")
    }

    /// Describes the worst and the best of the drains that finish.
    private var drains: String? {
        let all = study.rows.filter { row in if case .drain = row.work.work { !row.evictsNoPod } else { false } }
        let done = all.filter { $0.end == .done }
        guard let worst = done.max(by: { $0.anySlot.p50.value < $1.anySlot.p50.value }),
            let best = done.min(by: { $0.anySlot.p50.value < $1.anySlot.p50.value })
        else {
            return all.isEmpty
                ? nil : "kubectl drain hangs on every worker: the PodDisruptionBudget blocks an eviction."
        }
        let left = leftBehind(done).map { "\($0) " } ?? ""
        // Drains as configured in the files come before those with a PDB that was added here.
        let hanging = all.filter { $0.done.count < $0.done.trials }
        let own = hanging.filter { !$0.work.hasBudget }
        let refused = (own.isEmpty ? hanging : own).min { $0.done.value < $1.done.value }
        let others = refused.map(refusal) ?? ""
        guard best.anySlot.p50.value.isFinite else {
            return left + "Every drain that completes leaves some slots without a master." + others
        }
        let cost =
            worst.anySlot.p50.value.isFinite
            ? "stops writes for \(Phrase.estimate(ofDuration: worst.anySlot.p50))"
            : "leaves some slots without a master"
        return "\(left)The worst drain, \(words(worst)), \(cost); the best one, \(words(best)), for "
            + "\(Phrase.estimate(ofDuration: best.anySlot.p50)).\(others)"
    }

    /// The problems that remain after a drain, taken from the drain that most likely leaves one.
    private func leftBehind(_ done: [MaintenanceStudy.Row]) -> String? {
        func missing(_ row: MaintenanceStudy.Row) -> Double {
            max(row.aftermath.withoutReplica.value, row.aftermath.withoutPod.value)
        }
        let plain = done.filter { !$0.work.hasBudget && !$0.work.failoverFirst }
        let short = plain.filter { $0.remains != nil && missing($0) >= 0.05 }
        guard let first = short.first, let remains = first.remains else { return nil }
        let example = short.dropFirst().reduce(first) { missing($1) > missing($0) ? $1 : $0 }
        let sentence = (example.remains ?? remains).sentence
        let share = missing(example)
        let often = share < 0.95 ? ", in \(Phrase.percent(share)) of runs," : ","
        let many =
            short.count == plain.count && plain.count > 1
            ? "Every drain leaves a pod or replica missing. After" : "After"
        let isWord = sentence.hasPrefix("Slots") || sentence.hasPrefix("The")
        let initial = isWord ? sentence.prefix(1).lowercased() : "\(sentence.prefix(1))"
        return "\(many) \(words(example))\(often) \(initial)\(sentence.dropFirst())"
    }

    /// - Parameter row: the drain that finishes in the fewest runs.
    private func refusal(_ row: MaintenanceStudy.Row) -> String {
        guard !row.work.hasBudget else {
            return " A PodDisruptionBudget with maxUnavailable 1 would make the \(row.work.work.name) hang."
        }
        return row.end == .never
            ? " kubectl drain hangs on some workers: the PodDisruptionBudget blocks an eviction."
            : " Not every drain completes: \(words(row)) hangs in \(Phrase.percent(1 - row.done.value)) of runs, "
                + "because the PodDisruptionBudget blocks an eviction."
    }

    private func words(_ row: MaintenanceStudy.Row) -> String {
        let work =
            switch row.work.work {
            case .rollingRestart, .restartInTurn, .upgrade: row.work.work.name
            case .drain(let workers): "draining \(workers.joined(separator: " and "))"
            }
        let aids =
            (row.work.hasBudget ? ["a PodDisruptionBudget"] : [])
            + (row.work.failoverFirst ? ["CLUSTER FAILOVER first"] : [])
        return aids.isEmpty ? work : "\(work) with \(aids.joined(separator: " and "))"
    }

    /// Unfinished maintenance has no figures: its downtime so far is meaningless.
    private func figures(_ row: MaintenanceStudy.Row, _ estimates: [Estimate]) -> [String] {
        guard row.end == .done else { return [row.end.rawValue] + estimates.dropFirst().map { _ in "-" } }
        return estimates.map(Phrase.estimate(ofDuration:))
    }

    /// The hook, unless an operator would undo it. For a chart, this also says where the hook goes.
    private var hook: [String] {
        guard loaded.model.shape.isReplicated else { return [] }
        let (lines, owner) = (FailoverHook.lines(for: loaded.model), loaded.owner)
        switch owner {
        case .user: return lines
        case .chart:
            return [
                "# \(owner.displayName) writes the pod template, and the next helm upgrade would undo a direct edit",
                "# rehearse advise --patch FOLDER writes the advised changes as values, or as a kustomize patch",
            ] + lines
        case .resource:
            return ["# the operator of \(owner.displayName) writes the pod template, and would undo an added hook"]
        }
    }

    var result: MaintenanceResult {
        let envelope = options.envelope("maintenance", loaded)
        return MaintenanceResult(
            header: envelope.header,
            study: options.summary(loaded, answer: answer, notes: notes, isComplete: study.isComplete),
            works: study.rows.map(operation),
            hook: hook,
            advice: envelope.advice(ending.change), provenance: envelope.provenance)
    }

    private func operation(_ row: MaintenanceStudy.Row) -> MaintenanceResult.Operation {
        let pods = study.pods.indices.map { pod in
            MaintenanceResult.Pod(
                pod: study.pods[pod], unserved: EstimateValue(duration: row.byPod[pod]),
                caused: EstimateValue(duration: row.caused[pod]))
        }
        let end: MaintenanceResult.End =
            switch row.end {
            case .done: .done
            case .never: .hangs
            case .underWay: .stillRunning
            case .nobodyReplaced: .nothingReplaced
            }
        return MaintenanceResult.Operation(
            work: row.work.work.name, name: words(row), failoverFirst: row.work.failoverFirst,
            budget: row.work.hasBudget,
            end: end, anySlot: DurationSummary(row.anySlot), worstSlot: DurationSummary(row.worstSlot),
            takes: row.length.map { DurationSummary($0) }, remains: row.remains?.sentence,
            aftermath: AftermathShares(row.aftermath), pods: pods, drift: row.drift.map { RoleDrift($0, loaded.model) })
    }
}

extension MaintenanceResult {
    /// - Parameter isPatchWanted: the plan is confirmed with more runs, because it will be applied.
    package static func answer(_ options: StudyOptions, goal: PlanGoal, isPatchWanted: Bool) throws -> Answer<Self> {
        let loaded = try options.input.loadForSimulation()
        guard case .kubernetes = loaded.model.deployment else {
            throw ModelError([
                Diagnostic(
                    at: .start(of: options.input.name), "maintenance needs a Kubernetes model",
                    "rollouts and drains apply only to pods",
                    instead: "use a model with manifests in kubernetes/, or run: rehearse run MODEL rolling-restart")
            ])
        }
        let options = options.withDefaultRuns(to: loaded.model)
        let reader = options.input.patchReader(of: loaded)
        let (study, plan, best) = options.study(total: nil) { effort in
            let study = MaintenanceStudy(loaded.model, effort)
            let plan = PartialPlan(
                for: MaintenanceStudy.events, reader, goal: goal, isWritten: isPatchWanted, effort)?.plan
            let effect = plan.flatMap { $0.steps.isEmpty ? nil : study.effect(ofChangeTo: $0.after.model, effort) }
            return (study, plan, plan.flatMap { plan in effect.map { BestChange(plan, measure: $0, reader) } })
        }
        return Answer(
            result: MaintenanceReport(study: study, best: best, options: options, loaded: loaded).result,
            patch: plan.map { PlannedPatch(fixes: $0.fixes, reader: reader, input: options.input) },
            isComplete: study.isComplete && plan != nil)
    }
}
