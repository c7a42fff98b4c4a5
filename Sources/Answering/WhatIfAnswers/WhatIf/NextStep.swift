import Alternatives
import Assessment
import Capacity
import ClusterAnswers
import ClusterModel
import Decisions
import Documents
import ModelFile
import PatchFolders
import Planning
import RedisCluster
import Requests
import Studies
import Survival
import SystemModel
import Wording

/// The advice and the command with which an answer of `what-if` ends.
struct NextStep {
    var fix: EventFix?
    var command: String?

    /// One for each alternative. Of a list of values, the last has the advice on the whole list, which `choice` has
    /// made.
    static func all(after compared: [ComparedAlternative], _ asked: AskedCluster) throws
        -> (steps: [NextStep?], choice: ValueChoice?)
    {
        let advisers: [Adviser] = compared.map { Adviser(compared: $0, asked: asked) }
        guard compared.count > 1 else { return ([try advisers[0].step()], nil) }
        let question: WhatIfQuestion = compared[0].alternative.question
        // A design is chosen as a whole, but the values of a list share its other changes and its steps.
        let variesOneSetting: Bool = compared.map(\.alternative.question).allSatisfy {
            $0.changes.count == 1 && $0.changes[0].name.text == question.changes.first?.name.text
                && ($0.design == nil || !$0.hasSteps)
        }
        let choice = ValueChoice(
            compared, isChoice: question.changes.allSatisfy { $0.values.count == 1 || $0.isChoice },
            timeouts: variesOneSetting ? try timeouts(of: compared) : nil, gate: asked.gate,
            today: Cost(of: asked.today.model))
        let alternative: AlternativeCluster = compared[choice.index].alternative
        let words: [String] = advisers[choice.index].ownWords
        var next: String = asked.command(words)
        if choice.keepsToday, !choice.needsPlan {
            next = asked.input.followUp("overview")
        } else if choice.needsPlan, !alternative.draft.changesSurroundings,
            compared.allSatisfy({ !$0.alternative.question.takesPlan })
        {
            // The plan alone may make a change of the cluster needless.
            next = asked.command(["plan", "vs", "plan"] + words)
        }
        let command: String? = advisers[choice.index].pastObstacle?.command ?? next
        let advice = NextStep(fix: EventFix(text: choice.text), command: command)
        return (advisers.dropLast().map(\.pastObstacle) + [advice], choice)
    }

    /// Nil if the alternatives have the same node timeout, or no timeout is a clear compromise.
    private static func timeouts(of compared: [ComparedAlternative]) throws(Interrupted) -> ValueChoice.Timeouts? {
        let listed: [Int64] = compared.map(\.alternative.loaded.model.conf.nodeTimeout)
        guard Set(listed).count > 1, let today = compared.compactMap(\.sides).first?.today.report.study.assessment,
            let best = try TimeoutTradeoff.best(for: today.model, today.effort)
        else { return nil }
        return ValueChoice.Timeouts(today: today.model.conf.nodeTimeout, listed: listed, best: best)
    }
}

extension NextStep {
    fileprivate init(_ advice: String?, _ command: String?) {
        self.init(fix: advice.map { EventFix(text: $0) }, command: command)
    }
}

/// Follows the event in question, then the worst effect of the change, and only then today's other problems.
private struct Adviser {
    let compared: ComparedAlternative
    let asked: AskedCluster

    private var question: WhatIfQuestion { alternative.question }
    private var alternative: AlternativeCluster { compared.alternative }
    private var cluster: ClusterFacts { compared.facts }
    /// Other commands take settings, but no steps of a plan.
    private var hasSteps: Bool { alternative.patch != nil }

    func step() throws -> NextStep {
        guard let (today, changed) = compared.sides else { return pastObstacle ?? NextStep() }
        if Consequences(today: today, alternative: changed).exceededLimit != nil { return largerSizes }
        // Further words would change today's files, not those of the design.
        if question.design?.path != nil { return NextStep(nil, alternative.command("overview")) }
        let fix: EventFix? = try changed.onlyEvent.flatMap { try self.fix(for: $0.judged, today, changed) }
        if let command = fix?.command { return NextStep(fix: fix, command: command) }
        var other: NextStep? =
            againstHarm(changed.report) ?? pastObstacle ?? againstWearOff ?? aboutLoad(changed.report)
        if hasSteps, other?.command == nil { other = try completion(after: other?.fix) }
        var advice: EventFix? = fix ?? other?.fix
        // An event that needs no fix matters less than the harm that the change does elsewhere.
        if let fix, fix.isNeeded == false, let text = other?.fix?.text {
            advice = EventFix(text: text, limit: fix.limit, tried: fix.tried)
        }
        return NextStep(
            fix: advice, command: other?.command ?? (hasSteps ? nil : closerLook(at: changed.onlyEvent?.judged)))
    }

    private func fix(for event: JudgedEvent, _ today: WhatIfSide.Results, _ changed: WhatIfSide.Results) throws
        -> EventFix?
    {
        if let reason = asked.acceptance(of: event, in: question) { return EventFix(acceptedBecause: reason) }
        let change = QuestionLab.UsersChange(
            alternative: alternative, today: today, results: changed, comparison: cluster)
        let lab = QuestionLab(
            asked, question, unfixed: changed.report.study.assessment, change: question.hasChange ? change : nil)
        return try asked.options.showing({ compared.headline }, "Looking for a fix") {
            try ChosenFix(for: event, in: lab)?.result
        }
    }

    /// Nil if the alternative can run and be judged, or if nothing is known to help.
    var pastObstacle: NextStep? {
        if alternative.isOverloaded { return largerSizes }
        let protection = LostProtection(
            old: asked.today.model, new: alternative.loaded.model,
            acceptsLostKeys: asked.gate.vouching.acceptedLostKeys != nil)
        let withKeys: [String]? = protection.doubt.map { _ in ownWords + ["--set", "demand.keys=2M"] }
        return (alternative.nextWords ?? withKeys).map { NextStep(nil, asked.command($0)) }
    }

    /// The question about this alternative alone.
    var ownWords: [String] { (question.design?.path.map { ["from=\($0)"] } ?? []) + alternative.words }

    private var largerSizes: NextStep {
        NextStep("Find the sizes that this workload needs.", alternative.command("capacity"))
    }

    /// The same changes with another event, which replaces those of the question.
    private func ask(about id: String) -> String {
        let steps: [String] = Proposal.Kind.allCases.filter(question.steps.contains).compactMap {
            FixChange.step($0).word
        }
        let changes: [String] = question.changes.map { alternative.words[$0.position] }
        let event: [String] = question.chains.first { $0.text == id }?.words ?? [id]
        return asked.command(changes + steps + (question.takesPlan ? ["plan"] : []) + event)
    }

    private func againstHarm(_ report: OverviewReport) -> NextStep? {
        let worse: [DiffResult.Figure] = cluster.worseEvents.filter { cluster.standing(of: $0) == .worse }
        if worse.isEmpty, question.isAboutLoad, report.doubt != nil, !hasSteps {
            return NextStep(
                "A limit is undecided, so measure before you rely on this cluster or order a larger one.",
                alternative.command("capacity"))
        }
        let costs: [DiffResult.Figure] = cluster.costsToExplain.filter {
            $0.id == DiffResult.Figure.lostWritesID
                ? ($0.after.value ?? 0) >= EventEffect.notableLoss : $0.verdict == .worse
        }
        let latency: DiffResult.Figure? = costs.first { $0.kind == .load }
        if let event = worse.first, latency?.advice == nil || !cluster.brokenEvents.isEmpty {
            let choices: [Setting] = zip(question.changes, alternative.settings).filter(\.0.isChoice).map(\.1)
            // A fix that the user is trying has named this harm already.
            let advice: String? =
                choices.count == 1 && question.changes.count == 1 && !hasSteps && !cluster.resolvesProblem
                    && cluster.figures.contains { $0.verdict == .better && $0.kind != .tradeOff } != true
                ? "Unless you need this change, \(choices[0].adviceToKeep)." : nil
            // From one harm that has no fix, the question about another would only lead back.
            return NextStep(advice, alternative.description.events == [event.id] ? nil : ask(about: event.id))
        }
        guard !hasSteps, cluster.wearOff == nil else { return nil }
        if let latency, latency.advice == nil, cluster.standing(of: latency) == .worse { return largerSizes }
        if let latency { return NextStep(latency.advice, alternative.command("capacity")) }
        if cluster.newFindings?.contains(where: { $0.severity != .note }) == true {
            return NextStep(nil, alternative.command("check"))
        }
        return costs.lazy.compactMap(study).first.map { NextStep(nil, $0) }
    }

    /// The command that compares the remedies for a figure; nil if there is nothing to compare.
    private func study(of figure: DiffResult.Figure) -> String? {
        if figure.kind == .year { return alternative.command("availability") }
        if figure.id == DiffResult.Figure.falseFailoversID {
            // Another timeout is compared with today's, and any other change stays in place.
            let words: [String] = ["timeout=2s,5s,15s"]
            let changesTimeout: Bool =
                compared.sides?.today.report.loaded.model.conf.nodeTimeout != alternative.loaded.model.conf.nodeTimeout
            return changesTimeout ? asked.command(words) : alternative.command("what-if", words)
        }
        guard figure.id == DiffResult.Figure.lostWritesID, !alternative.loaded.model.environment.clientsWait else {
            return nil
        }
        return alternative.command("what-if", ["wait=1"] + question.chains.flatMap(\.words))
    }

    /// The failback job if the cluster can take it, or else the plan, which keeps a placement safe at the least cost.
    private var againstWearOff: NextStep? {
        guard let wearOff = cluster.wearOff, !question.takesPlan,
            asked.gate.reason(forAccepting: wearOff.isOfZone ? "lose-zone" : "lose-worker") == nil,
            let assessment = compared.sides?.changed.report.study.assessment
        else {
            return nil
        }
        let lab = QuestionLab(asked, question, unfixed: assessment)
        let takesJob: Bool =
            !alternative.fixes.contains { $0.kind == .failback }
            && (try? lab.apply([.step(.failback)]))?.changes.isEmpty == false
        return NextStep(nil, asked.command([takesJob ? Proposal.Kind.failback.traits.id : "plan"] + alternative.words))
    }

    private func aboutLoad(_ report: OverviewReport) -> NextStep? {
        guard question.isAboutLoad, !hasSteps, question.chains.isEmpty, !report.limits.isEmpty else { return nil }
        let isExceeded: Bool = report.limits.contains { $0.isExceeded && $0.limit.kind != .eviction }
        return isExceeded ? largerSizes : NextStep(nil, alternative.command("capacity"))
    }

    /// Adds the plan to the steps that were tried if some event is still DOWN or WARN, and otherwise writes them.
    private func completion(after advice: EventFix?) throws -> NextStep {
        let missesGoal: Bool = (compared.sides?.changed.report.study.events ?? []).contains {
            [.down, .warn].contains($0.status) && asked.goal.events.contains($0.kind)
        }
        if missesGoal, !question.takesPlan {
            return NextStep(fix: advice, command: asked.command(["plan"] + alternative.words))
        }
        guard case .failure(let refusal) = try WhatIfFolder.make(for: alternative, asked) else {
            return NextStep(fix: advice, command: asked.command(alternative.words + ["--patch", "fix"]))
        }
        return NextStep(fix: advice ?? EventFix(text: "--patch can't write this: \(refusal.reason)."))
    }

    /// Shows a run of the only event, or asks about the worst one.
    private func closerLook(at event: JudgedEvent?) -> String? {
        if let event {
            let run: FaultRun = event.diagnosis.example
            let victim: [String] = event.state.subject(of: run.fault).map { ["--subject", $0] } ?? []
            let isOfOverview: Bool = run.fault.isStandard && question.chains[0].text == event.result.kind.rawValue
            let words: [String] =
                isOfOverview ? ["--event", event.result.kind.rawValue] + victim : question.chains[0].words
            return alternative.command(
                "timeline", words + ["--run", "\(run.outcome.runNumber)"] + asked.options.seedArguments)
        }
        let events: [DiffResult.Figure] = question.chains.count > 1 ? cluster.askedEvents : cluster.figures
        let worst: DiffResult.Figure? = events.filter {
            $0.after.diagnosis != nil && alternative.description.events != [$0.id]
        }
        .max { $0.after.severity < $1.after.severity }
        return worst.map { ask(about: $0.id) } ?? alternative.command("overview")
    }
}
