import Assessment
import ClusterAnswers
import ClusterModel
import Documents
import Experiments
import ModelFile
import Planning
import Requests
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The end of a forecast: the fix that `what-if` names for the same event, and the next command.
struct RunAdvice {
    private(set) var fix: EventFix?
    /// The same fix as the field `bestChange`, with its commands and a run to draw.
    private(set) var change: AdvisedChange?
    /// The user's reason for accepting the event's risk.
    private(set) var acceptance: String?
    private(set) var patch: PlannedPatch?
    private(set) var next: String
    private(set) var remarks: [AnswerNote]

    /// - Parameter goal: the steps of `--with` and `--skip`.
    init(
        on report: ForecastReport, _ scenario: AskedScenario, _ shared: SharedEvent, goal: PlanGoal?,
        isPatchWanted: Bool, _ options: StudyOptions
    ) throws {
        let (asked, assessment): (AskedCluster, Assessment) = (shared.asked, shared.assessment)
        let run: [String] =
            scenario.victimOptions + ["--run", "\(report.verdict?.exampleRun ?? 0)"] + options.seedArguments
        next = options.input.followUp("timeline", report.scenario.name.split(separator: " ").map(String.init) + run)
        remarks = try Self.remarks(on: report, scenario, assessment)
        if isPatchWanted {
            patch = PlannedPatch(fixes: [], reader: asked.input.patchReader(of: asked.today), input: asked.input)
        }
        acceptance = shared.event.flatMap { asked.acceptance(of: $0, in: scenario.question) }
        if let acceptance, goal?.forced.isEmpty != false {
            fix = EventFix(acceptedBecause: acceptance)
            return
        }

        let lab = QuestionLab(asked, scenario.question, unfixed: assessment)
        let limited: PlanGoal = (goal ?? PlanGoal()).withinWorkers(of: assessment.state)
        lab.allows = { Self.allows($0, limited, isPatchWanted: isPatchWanted) }
        // Nothing can be rolled out before the cluster is healthy.
        let forced: [Proposal.Kind] = Proposal.Kind.allCases.filter {
            goal?.forced.contains($0) == true || (isPatchWanted && $0 == .connection)
        }
        lab.required = forced.map(FixChange.step)
        let verdict = {
            "\(report.model.name): \(EventName.noun(report.scenario.name)) \(EventEffect(report.result).predicate)."
        }
        let chosen: ChosenFix? = try asked.options.showing(verdict, "Looking for a fix") {
            try shared.event.flatMap { try ChosenFix(for: $0, in: lab) }
        }
        fix = chosen?.result
        for step in forced
        where goal?.forced.contains(step) == true && chosen?.best?.changes.contains(.step(step)) != true {
            let text: String = "The step \(step.traits.id) is left out: the cluster has it already, or can't take it."
            remarks.append(AnswerNote(.but, text))
        }
        if fix?.isNeeded == false, report.table.count > SampleSize(report.model).runCount, report.showsTrouble {
            fix = EventFix(
                text: "Only rare runs fail or exceed the limit. Comparing fixes for them takes more runs.",
                isNeeded: true, limit: fix?.limit, tried: fix?.tried ?? [])
            let runs: [String] = ["--runs", "\(report.table.count)"] + options.seedArguments
            next = asked.input.followUp("what-if", scenario.question.words + runs)
        }
        guard let chosen, let best = chosen.best else { return }
        next = fix?.command ?? next
        patch = best.cluster.alternative.patch ?? patch
        change = Self.change(best, titled: chosen.title(of: best), command: fix?.command, report)
    }

    private static func allows(_ part: FixChange, _ goal: PlanGoal, isPatchWanted: Bool) -> Bool {
        guard case .step(let kind) = part else {
            let isSkipped: Bool = goal.skipped.contains { FixChange.step($0).subject == part.subject }
            return !isPatchWanted && !isSkipped && !([part].buys && goal.maxNewWorkers == 0)
        }
        return !goal.skipped.contains(kind) && !(Proposal.Kind.addingWorkers.contains(kind) && goal.maxNewWorkers == 0)
    }

    private static func remarks(on report: ForecastReport, _ scenario: AskedScenario, _ assessment: Assessment)
        throws(Interrupted) -> [AnswerNote]
    {
        let evidence = MissingEvidenceText(state: assessment.state, rolesCommand: nil)
        let network: [AssumedClause] = report.scenario.networkAssumptions(in: report.model)
        let assumptions: [AssumedClause] = scenario.assumptions.isEmpty ? network : scenario.assumptions
        let notes: [AnswerNote?] = [
            try ClientForecasts(assessment).note(about: report.scenario.events(in: report.model).map(\.rawValue)),
            try report.verdict.flatMap { verdict throws(Interrupted) in
                try ClientForecasts(assessment).note(onSilentMasterIn: verdict.result)
            },
            evidence.note(on: report.verdict?.verdict.needs ?? []),
        ]
        let groups: [[AnswerNote]] = [
            notes.compactMap(\.self), report.cautions.map { AnswerNote(.but, $0) }, report.networkNotes,
            assumptions.map(\.note), scenario.question.hints.map { AnswerNote(.assumed, $0) },
        ]
        return Array(groups.joined())
    }

    /// If the report has a picture of the typical run, the fix gets a picture of the same run. If that run still does
    /// not recover, the fix's own example run is drawn instead.
    private static func change(
        _ trial: ChosenFix.Trial, titled title: String, command: String?, _ report: ForecastReport
    ) -> AdvisedChange? {
        guard let measure = measure(of: trial.event?.result, report) else { return nil }
        let cluster: AlternativeCluster = trial.cluster.alternative
        let isSimple: Bool = cluster.settings.isEmpty && cluster.fixes.count == 1 && cluster.fixes[0].layout == nil
        var change = AdvisedChange(title, measure, apply: cluster.instructions())
        change.command = isSimple ? nil : command
        guard let event = trial.event, report.picture != nil, let typical = report.exampleRuns.typical?.replication
        else { return change }
        let example: FaultRun = event.diagnosis.example
        var scenario: Scenario = report.scenario
        scenario.timeline = example.fault.steps(in: event.state.model)
        let simulation = ClusterSimulation(model: event.state.model, scenario: scenario, seed: UInt64(report.seed))
        let run: Int = simulation.replicate(typical).recovered ? typical : example.outcome.runNumber
        change.outage = Nullable(trial.downtime.inMilliseconds)
        change.picture = StoryScene(of: run, in: simulation, names: cluster.fixes.compactMap(\.names).last).picture
        return change
    }

    /// The first of recovery, downtime and full recovery that the fix improves; the downtime if it improves none.
    ///
    /// - Parameter fixed: nil if the event can't happen with the fix.
    private static func measure(of fixed: FaultResult?, _ report: ForecastReport) -> Measure? {
        guard let after = fixed?.downtime ?? Durations([0]) else { return nil }
        func fraction(_ name: String, isStrict: Bool) -> Measure? {
            let table: OutcomeTable = report.table
            let before: Int = (0..<table.count).count {
                table[$0].recovered && (!isStrict || table[$0].missing.isEmpty)
            }
            guard let runs = fixed?.runs.map(\.outcome), let old = Share(before, of: table.count),
                let new = Share(runs.count { $0.recovered && (!isStrict || $0.missing.isEmpty) }, of: runs.count)
            else { return nil }
            return Measure(
                name: name, unit: .share, isBetterWhenSmaller: false, before: old.estimate, after: new.estimate)
        }
        let downtime = Measure(
            name: "some slot takes no writes, p50", unit: .duration, before: report.forecast.anySlotUnserved.p50,
            after: after.p50)
        let measures: [Measure?] = [
            fraction("all is well again", isStrict: false), downtime,
            fraction("nothing is missing at the end", isStrict: true),
        ]
        return measures.compactMap(\.self).first { $0.effect == .better } ?? downtime
    }
}

extension ForecastReport {
    /// Whether some run fails, or the p99 of all runs is over the limit although that of the first ones is not.
    fileprivate var showsTrouble: Bool {
        guard let verdict, let event = JudgedEvent([verdict.result], in: verdict.assessment) else { return false }
        let hasSlowerRuns: Bool =
            verdict.result.downtime.p99.value <= event.limit && forecast.anySlotUnserved.p99.value > event.limit
        return event.needsFix || hasSlowerRuns
    }
}
