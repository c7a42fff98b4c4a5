import Assessment
import Availability
import ClusterAnswers
import ClusterModel
import Documents
package import Experiments
import ModelFile
package import Planning
package import Requests
import Scenarios
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// Runs a scenario many times, and forecasts its outcome.
package struct RunRequest {
    /// Expectations besides those of the scenario.
    package var expect: [String] = []
    /// True with `--sensitivity`.
    package var sensitivity = false
    /// The planner's goal, if the user has forced or skipped some fixes; otherwise nil.
    package var goal: PlanGoal?
    /// The risks of `--accept`.
    package var risks = DiffGate()
    /// The value of `--slo`, as it was typed.
    package var slo: String?
    /// The user has not chosen the number of runs, so the headline has the figures of the overview and `what-if`.
    package var hasDefaultRuns: Bool = false
    package var isPatchWanted = false
    /// Whether to examine the end of each run, and to look for a fix.
    package var isDetailed = true
    private let options: StudyOptions
    private let scenarioName: String?
    private let runCounts: RunCountPlan

    package init(_ options: StudyOptions, scenario: String?, plan: RunCountPlan) {
        self.options = options
        scenarioName = scenario
        runCounts = plan
    }

    private var input: ClusterInput { options.input }
    private var seed: Int { options.seed }
    private var effort: Effort { options.effort() }

    package func answer() throws -> ForecastReport {
        var choosing: StudyOptions = options
        choosing.requestedRuns = runCounts.maximum
        let asked = try AskedScenario(scenarioName, choosing)
        let (loaded, scenario) = (asked.loaded, asked.scenario)
        let expectations = try Expressions.expectations(expect, option: "--expect")
        input.host.willSimulate(
            context: "It happened in scenario \(scenario.name) of \(input.name) with --seed \(seed).")
        let details = isDetailed ? RunEndDetails(loaded.model, scenario) : nil
        var runCounts: RunCountPlan = runCounts
        // Expectations are gates, which keep their confidence.
        if hasDefaultRuns, expectations.isEmpty, scenario.expectations.isEmpty {
            runCounts = RunCountPlan(runCount: SampleSize.runs(runCounts.maximum, of: scenario))
        }
        let table = simulate(loaded.model, scenario, runCounts, details)
        details?.keepFirst(table.count)
        guard let forecast = Forecast(table) else { throw Interrupted() }
        let scenarioExpectations = scenario.expectations.filter { !expectations.contains($0) }
        let verdicts = (expectations + scenarioExpectations).map { Experiments.Verdict($0, in: table) }
        var report = ForecastReport(
            model: loaded.model, modelPath: input.arguments, scenario: scenario, overrides: input.overrides, seed: seed,
            forecast: forecast, table: table, verdicts: verdicts,
            precision: runCounts.reached(by: table),
            envelope: envelope(of: loaded, scenario, runCount: table.count, planned: runCounts.maximum),
            sensitivity: try studySensitivity(table, scenario, of: loaded))
        report.keys = loaded.demand?.keys.value
        report.writes = loaded.demand?.writes.value
        report.forcedSteps = goal?.forced.map(\.traits.id).sorted() ?? []
        if let details {
            examineRuns(&report, loaded, scenario, details)
            examineNetwork(&report, lags: details.replicationLags)
        }
        if details != nil || isPatchWanted {
            do { try judge(&report, asked) } catch  where input.host.isInterrupted {
                // The runs so far are still worth printing.
            }
        }
        report.isInterrupted = input.host.isInterrupted
        return report
    }

    /// Adds the verdict, the year and the fix.
    private func judge(_ report: inout ForecastReport, _ asked: AskedScenario) throws {
        // A fix that will be applied is confirmed with as many runs as the overview's.
        let shared = try SharedEvent(
            asked, gate: risks, slo: slo, maxRuns: isPatchWanted ? nil : report.table.count, options)
        if hasDefaultRuns { report.headline = shared.figures }
        report.endsWithFault = shared.endsWithFault
        if isDetailed {
            let verdict = try RunVerdict(report, risks.vouching.declared(for: report.model), effort)
            report.verdict = verdict
            if report.network == nil { report.range = try shared.range(besides: report.forecast.anySlotUnserved) }
            if report.intervention == nil {
                report.repair = try verdict.result.repair(in: verdict.assessment)
                report.intervention = report.repair.flatMap { Intervention($0, in: asked.loaded.model) }
            }
        }
        if isDetailed, let target = shared.asked.survey.objective {
            let study: AvailabilityStudy? =
                shared.assessment.hasYear ? try AvailabilityStudy(shared.assessment, years: nil) : nil
            report.objective = ClusterOverview.Objective(target, in: study, of: shared.assessment.state)
            report.errorBudget = study.map {
                ErrorBudget(target: target, of: shared.event, downtime: report.result.headlineDowntime, in: $0)
            }
        }
        report.advice = try RunAdvice(on: report, asked, shared, goal: goal, isPatchWanted: isPatchWanted, options)
    }

    /// The most runs whose end state is kept. More would not change the result.
    private static let maxExaminedRuns = 10_000
    /// No picture is drawn for more servers than this.
    private static let maxDrawnServers = 60

    /// Adds the final states, example runs, and a picture of the typical run.
    private func examineRuns(
        _ report: inout ForecastReport, _ loaded: LoadedModel, _ scenario: Scenario, _ details: RunEndDetails
    ) {
        let model = loaded.model
        let table = report.table
        report.remainingProblem = details.remains
        report.finalStates = details.endings
        report.drift = details.drift
        report.maintenanceDuration = details.restart
        // The remaining steps simulate runs again, which is slow for a large cluster.
        if effort.isInterrupted { return }
        report.exampleRuns = ExampleRun.all(of: table, model, scenario, seed: UInt64(seed), known: details.unserved)
            .map { report.example($0.name, run: $0.runNumber, unserved: $0.unserved) }
        report.maintenanceDuration = details.restart ?? MaintenanceDuration(model, scenario, most: table.count, effort)
        guard !effort.isInterrupted, let medianRun = report.exampleRuns.first?.replication else { return }
        let typicalRun = report.typicalRun(median: medianRun)
        lazy var simulation = ClusterSimulation(model: model, scenario: scenario, seed: UInt64(seed))
        if typicalRun != medianRun {
            simulation.recorder.keepsServing = true
            _ = simulation.replicate(typicalRun)
            let unserved = ExampleRun.unserved(in: simulation)
            report.exampleRuns.append(report.example("typical", run: typicalRun, unserved: unserved))
        }
        if scenario.allowsCountOfRequests(in: model) {
            report.requests = EventRequests(ofRun: typicalRun, in: simulation)
        }
        guard model.shape.nodes <= Self.maxDrawnServers else { return }
        report.picture = StoryScene(of: typicalRun, in: simulation).picture
    }

    /// Describes the network fault, if the scenario is one, and finds its remedy.
    private func examineNetwork(_ report: inout ForecastReport, lags: [Int64]) {
        let table: OutcomeTable = report.table
        let failovers = Share(report.forecast.promoted.count, of: table.count)
        guard
            let text = NetworkFaultText(
                report.scenario, failovers: failovers, downtime: report.forecast.anySlotUnserved, lags: lags)
        else { return }
        let runs: [Int] = text.oftenLacksFailover ? (0..<table.count).filter { !table[$0].promoted } : []
        let remedy: FailoverRemedy? = try? FailoverRemedy.find(report.model, report.scenario, runs: runs, effort)
        report.intervention = remedy?.intervention
        report.network = text.result(in: report.model, remedy: remedy)
        report.networkNotes = [text.retransmissionNote, remedy?.obstacle.map { AnswerNote(.now, $0) }].compactMap(
            \.self)
    }

    /// The envelope lists everything that affects the numbers, which excludes threads and output formats.
    private func envelope(of loaded: LoadedModel, _ scenario: Scenario, runCount: Int, planned: Int) -> ResultEnvelope {
        var arguments = input.arguments + ["--scenario", scenario.name]
        if !hasDefaultRuns || runCount < planned { arguments += ["--runs", "\(runCount)"] }
        arguments += ["--seed", "\(seed)"] + (slo.map { ["--slo", $0] } ?? []) + risks.arguments
        arguments += expect.flatMap { ["--expect", $0] }
        if sensitivity { arguments.append("--sensitivity") }
        return ResultEnvelope(
            "run", arguments: arguments, loaded: loaded, scenario: scenario.name, settings: input.overrides)
    }

    /// Nil if it is not requested, or if there are too few runs to compare.
    private func studySensitivity(_ table: OutcomeTable, _ scenario: Scenario, of loaded: LoadedModel) throws
        -> Sensitivity?
    {
        guard sensitivity, table.count >= 2, !input.host.isInterrupted else { return nil }
        let study = SensitivityStudy(
            scenario: scenario, seed: UInt64(seed), table: table,
            runCount: min(table.count, Sensitivity.maxRuns))
        return try Sensitivity(
            study, of: loaded, options: options)
    }

    /// A terminal shows the result of this many runs while the others go on.
    private static let firstRuns: Int = 20

    private static func firstResult(in table: OutcomeTable) -> String {
        let median: Double = Forecast(table)?.anySlotUnserved.p50.value ?? .infinity
        let writes: String = median.isFinite ? "stop for \(EventTime.precise(median / 1e6))" : "stay stopped"
        return "In the median of the first \(Phrase.count(table.count, "run")), writes \(writes)."
    }

    private func simulate(
        _ model: SystemModel, _ scenario: Scenario, _ runCounts: RunCountPlan, _ details: RunEndDetails?
    ) -> OutcomeTable {
        var bar = input.host.progress(total: runCounts.fixedCount, unit: "run")
        let table = OutcomeTable(capacity: runCounts.maximum, counted: Self.maxExaminedRuns)
        var onEnd: Runner.OnEnd?
        if let details { onEnd = { details.note($0, $1) } }
        var runner = Runner(model: model, scenario: scenario, seed: UInt64(seed), onEnd: onEnd)
        runner.warmUps = options.pool.warmUps
        runner.countRun = options.pool.countRun
        func run(_ plan: RunCountPlan) -> Bool {
            defer { bar?.clear() }
            return runner.run(
                plan, into: table, threads: options.threads, shouldStop: options.shouldStop,
                onProgress: { bar?.show($0) })
        }
        let isComplete: Bool =
            run(RunCountPlan(runCount: min(Self.firstRuns, runCounts.minimum)))
            && options.showing({ Self.firstResult(in: table) }, "Looking for rare failures") {
                run(runCounts)
            }
        if !isComplete {
            input.host.report("interrupted after \(Phrase.count(table.count, "run")) of \(runCounts.maximum)")
        }
        return table
    }
}
