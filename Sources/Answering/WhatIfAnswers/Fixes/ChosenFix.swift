import Alternatives
package import Assessment
import ClusterAnswers
import ClusterModel
import Documents
import Indirection
package import Planning
import Requests
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The result of `FixChooser` for one question, and its description.
package struct ChosenFix {
    typealias Trial = FixTrial<QuestionLab.Cluster>

    /// Nil if no fix is needed, or none helps.
    let best: Trial?
    @Indirect private var event: JudgedEvent
    private let lab: QuestionLab
    private let trials: [Trial]
    private let costs: [DiffResult.Figure]

    /// Nil for a cluster that is so large that a search would take minutes.
    package init?(for event: JudgedEvent, in lab: QuestionLab) throws(Interrupted) {
        guard !SampleSize(event.state.model).isHuge || !event.needsFix || !lab.required.isEmpty else { return nil }
        let chooser = try FixChooser(for: event, in: lab, required: lab.required)
        self.event = event
        self.lab = lab
        best = chooser.best
        trials = chooser.trials
        costs = try chooser.best.map { trial throws(Interrupted) in try lab.costs(of: trial.cluster) } ?? []
    }

    package var result: EventFix {
        let limit: Double? = event.limit.inMilliseconds
        let tried: [EventFix.Trial] = trials.map { trial in
            EventFix.Trial(
                words: trial.changes.compactMap(\.word), kept: Self.keptSettings(of: trial.changes),
                recovers: trial.recovers, meetsLimit: trial.meetsLimit, downtime: trial.downtime.inMilliseconds,
                harms: trial.harms?.map(\.id), hasFatalHarm: trial.hasFatalHarm, wearsOff: trial.wearsOff,
                cost: trial.changes.cost)
        }
        guard let best else {
            return EventFix(text: reasonForNone, isNeeded: event.needsFix, limit: limit, tried: tried)
        }
        return EventFix(
            words: best.changes.compactMap(\.word),
            text: "\(title(of: best))\(purpose(ofLastPartOf: best)). \(effect(of: best))",
            command: lab.asked.command(lab.question.words(with: best.changes)), isNeeded: true, limit: limit,
            kept: Self.keptSettings(of: best.changes), downtime: best.downtime.inMilliseconds,
            harms: (best.harms ?? []).map(\.id), exposure: wearOff(of: best)?.exposure, buys: best.changes.buys,
            drawbacks: drawbacks(of: best), tried: tried)
    }

    private static func keptSettings(of changes: [FixChange]) -> [String] {
        changes.filter { $0.word == nil }.compactMap(\.subject)
    }

    private var reasonForNone: String {
        if event.diagnosis.kind == .unfinished { return "No fix was sought, because the runs did not finish." }
        guard event.needsFix else {
            let model: SystemModel = event.state.model
            let forks: Bool = event.result.faults[0].steps(in: model).contains { $0.action.childKind != nil }
            if forks, event.result.verdict.needs.contains(.capacity) {
                return "Whether the event needs a fix depends on limits that are undecided: see rehearse capacity."
            }
            if event.result.failureIfFull != nil || (forks && model.workload?.isSizeKnown != true) {
                return "Whether the event needs a fix depends on the data: add --set data=SIZE."
            }
            if event.result.verdict.needs.contains(where: { $0 == .notUnderstood || $0 == .configuration }) {
                return "Whether the event needs a fix depends on input that Rehearse could not judge."
            }
            let limit: String = Phrase.setting(event.limit)
            // The limit is on the downtime, and says nothing about lost data.
            let losesData: Bool = event.result.lostWrites > 0 || event.result.aftermath.withoutKeys.value > 0
            let change: String = lab.change == nil ? "change to the cluster" : "further change"
            let lead: String = losesData ? "The downtime needs no fix" : "This event needs no \(change)"
            return event.result.downtime.p99.value <= event.limit
                ? "\(losesData ? "The downtime" : "That") is within the default limit of \(limit)."
                : "\(lead), although its slowest runs take over \(limit): \(event.result.kind.unavoidableDelay)."
        }
        if let withheld = WithheldFix.sentences(lab.withheld) {
            return "The likely fix can't be tried yet. \(withheld)"
        }
        if lab.hasExcludedParts { return "No allowed step helps. Without --patch and --skip, more changes are tried." }
        if event.diagnosis.cause.id == .obstacle(.stuckImport) {
            return "Move slots atomically, which needs Redis 8.4, or run Valkey 8 or later, whose replicas know the "
                + "open slot."
        }
        if event.waitsForFault {
            return
                "No change that Rehearse tried helps. Downtime ends with the fault or when you act, so alert on it."
        }
        return "No change that Rehearse tried \(event.recovers ? "shortens it much" : "prevents this")."
    }

    func title(of trial: Trial) -> String {
        let parts: [String] = trial.changes.flatMap { part -> [String] in
            switch part {
            case .keep(let name): lab.changedSettings.filter { $0.name.text == name }.map(\.adviceToKeep)
            case .setting(let setting): [setting.title]
            case .step(let kind):
                trial.cluster.alternative.fixes.filter { $0.kind == kind }.map { $0.brief ?? $0.title }
            }
        }
        return parts.map(\.capitalizedFirst).joined(separator: ". ")
    }

    /// Says why a fix ends with a part that does nothing for the event itself.
    private func purpose(ofLastPartOf trial: Trial) -> String {
        let earlier: Trial? = trials.first {
            $0.harms != nil && $0.changes != trial.changes && trial.changes.starts(with: $0.changes)
        }
        let avoided: String? = earlier?.harms?.map(\.id).first { trial.harms?.map(\.id).contains($0) != true }
        return avoided.map { ", so that \(EventName.noun($0)) gets no worse" } ?? ""
    }

    private func effect(of trial: Trial) -> String {
        guard let fixed = trial.event else { return "The event then can't happen." }
        guard fixed.damage <= .stuck else { return "The cluster still does not survive the event." }
        let tail: String = EventTime.precise(fixed.result.downtime.p99.value.inMilliseconds)
        var writes: String = trial.downtime > 0 ? "stop for \(EventTime.precise(trial.downtime / 1e6))" : "go on"
        if !trial.isWithinLimit, fixed.result.downtime.p99.value > max(event.limit, 1.2 * trial.downtime) {
            writes += ", but for up to \(tail) in slow runs"
        } else if event.recovers, trial.downtime > 0, trial.downtime > 0.7 * event.result.downtime.p50.value {
            // The median hardly changes, so the gain is in the slow runs.
            writes += ", and for at most \(tail) in slow runs"
        }
        guard !event.recovers, fixed.recovers else { return "Writes then \(writes)." }
        let cure: String = event.damage == .lostKeys ? "keeps its keys" : "recovers"
        return "The cluster then \(cure)\(fixed.line.verdict.isSurvival ? "" : " as simulated"), and writes \(writes)."
    }

    private func wearOff(of trial: Trial) -> WearOff? {
        guard let comparison = trial.cluster.comparison else { return nil }
        // A quicker failover lasts, but a safe placement may not.
        let cured: [FaultKind] =
            trial.changes.contains(.step(.failback)) || trial.changes.buys ? event.result.faults[0].kinds : []
        return WearOff(in: comparison.year, afterCuring: cured.map(\.rawValue)) ?? comparison.wearOff
    }

    /// The damage that a partial fix leaves.
    private func remainder(after trial: Trial) -> String? {
        guard let found = trial.event?.diagnosis else { return nil }
        guard trial.recovers else {
            return found.cause.id == event.diagnosis.cause.id
                ? "The fix only shortens the downtime, and the failure remains." : "Even with the fix, \(found.brief)."
        }
        return found.ifFull == nil ? nil : "The fix may not be enough with more data: add --set data=SIZE."
    }

    private func drawbacks(of trial: Trial) -> [String] {
        guard let comparison = trial.cluster.comparison else { return [] }
        let broken: [String] = comparison.brokenEvents
        var clauses: [String] = broken.isEmpty ? [] : ["the cluster no longer survives \(Phrase.list(broken))"]
        let undecided: [String] = comparison.regressions.filter { comparison.standing(of: $0) == .undecided }.map(\.id)
        if !undecided.isEmpty { clauses.append("the verdict is undecided for \(Phrase.list(undecided))") }
        clauses += (comparison.regressions + costs).filter { !(broken + undecided).contains($0.id) }.map(\.changeClause)
        clauses += (comparison.newFindings ?? []).filter { $0.severity != .note }.map {
            "\($0.object) gets a \($0.severity.rawValue): \($0.headline ?? $0.finding)"
        }
        let sentences: [String?] = [
            clauses.isEmpty ? nil : "With the fix, \(clauses.joined(separator: "; ")).",
            trial.meetsLimit && !trial.changes.buys ? nil : WithheldFix.sentences(lab.withheld),
            remainder(after: trial), wearOff(of: trial)?.sentence,
            trial.cluster.alternative.fixes.first { $0.kind == .minReplicas }?.condition,
            trial.changes.contains(.setting(.noFsyncDuringChild))
                ? "A power loss during a snapshot or a rewrite can then lose 30 s of writes." : nil,
        ]
        return sentences.compactMap(\.self)
    }
}

extension Setting {
    /// A clause that advises against this change.
    var adviceToKeep: String {
        if name.text == "pdb", value == "none" { return "keep the PodDisruptionBudget" }
        return "keep today's \(label)" + (before.map { " (\($0))" } ?? "")
    }
}

extension DiffResult.Figure {
    /// "a drain goes from 4.4 s to 20 s", or "a drain stops writes until you act"
    var changeClause: String {
        let range: String = "from \(before.brief ?? before.text) to \(after.brief ?? after.text)"
        return switch kind {
        case .event where after.effect != nil && [before, after].contains { $0.value == nil || $0.harm != nil }:
            "\(EventName.noun(id)) \(after.effect ?? "")"
        case .event: "\(EventName.noun(id)) goes \(range)"
        case .load where id == LoadFigures.evictionID:
            after.effect ?? "\(words) \(after.text) instead of \(before.text)"
        case .load where before.value == nil && verdict != .better: "the \(words) is \(after.text)"
        case .load, .year, .goal: "the \(words) goes \(range)"
        case .limit: "the \(words) needs \(after.text)"
        case .resource where id != Self.monthlyCostID: "you need \(after.text) \(id)"
        case .resource: "the \(words) goes \(range)"
        case .tradeOff where [Self.survivorsID, Self.resyncSurvivorsID].contains(id):
            "the surviving servers get \(after.isDown == true ? "overloaded" : verdict == .worse ? "slower" : "faster")"
        case .tradeOff: "\(words) \(after.effect ?? "go \(range)")"
        }
    }
}
