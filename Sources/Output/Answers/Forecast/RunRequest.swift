import Assessment
import ClusterModel
package import Experiments
import ModelFile
package import Planning
package import Requests
import Results
import Scenarios
import SceneCapture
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
        let (loaded, scenario) = try options.load(scenario: scenarioName)
        let expectations = try Expressions.expectations(expect, option: "--expect")
        input.host.willSimulate(
            context: "It happened in scenario \(scenario.name) of \(input.name) with --seed \(seed).")
        let details = isDetailed ? RunEndDetails(loaded.model, scenario) : nil
        let table = simulate(loaded.model, scenario, details)
        details?.keepFirst(table.count)
        guard let forecast = Forecast(table) else { throw Interrupted() }
        let scenarioExpectations = scenario.expectations.filter { !expectations.contains($0) }
        let verdicts = (expectations + scenarioExpectations).map { Experiments.Verdict($0, in: table) }
        var report = ForecastReport(
            model: loaded.model, modelPath: input.arguments, scenario: scenario, overrides: input.overrides, seed: seed,
            forecast: forecast, table: table, verdicts: verdicts,
            precision: runCounts.reached(by: table),
            envelope: envelope(of: loaded, scenario, runCount: table.count),
            sensitivity: try studySensitivity(table, scenario, of: loaded))
        report.keys = loaded.demand?.keys.value
        report.writes = loaded.demand?.writes.value
        report.forcedSteps = goal?.forced.map(\.traits.id).sorted() ?? []
        if let details {
            examineRuns(&report, loaded, scenario, details)
            examineNetwork(&report, lags: details.replicationLags)
            report.verdict = try? RunVerdict(report, effort)
        }
        if details != nil || isPatchWanted { addPlan(to: &report, loaded, scenario) }
        if report.bestChange == nil { report.fix = fix(for: report, loaded) }
        report.isInterrupted = input.host.isInterrupted
        return report
    }

    /// The most runs that the search for a fix examines. More would not change the result.
    private static let maxExaminedRuns = 10_000
    /// No picture is drawn for more servers than this.
    private static let maxDrawnServers = 60

    /// Adds the final states, example runs, the best manual recovery, and a picture of the typical run.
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
        report.intervention = InterventionSearch(model, scenario).best(
            insteadOf: report.forecast.recovered.value, most: table.count / 4, effort)
        guard !effort.isInterrupted, let medianRun = report.exampleRuns.first?.replication else { return }
        let typicalRun = report.typicalRun(median: medianRun)
        lazy var simulation = ClusterSimulation(model: model, scenario: scenario, seed: UInt64(seed))
        if typicalRun != medianRun {
            simulation.recorder.keepsServing = true
            let unserved = ExampleRun.unserved(simulation, simulation.replicate(typicalRun))
            report.exampleRuns.append(report.example("typical", run: typicalRun, unserved: unserved))
        }
        if scenario.allowsCountOfRequests { report.requests = EventRequests(ofRun: typicalRun, in: simulation) }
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
        report.intervention = remedy?.intervention ?? report.intervention
        report.network = text.result(in: report.model, remedy: remedy)
    }

    /// Adds the part of the cluster's plan that the scenario needs.
    private func addPlan(to report: inout ForecastReport, _ loaded: LoadedModel, _ scenario: Scenario) {
        let runOutcomes = (0..<min(report.table.count, Self.maxExaminedRuns)).map { run in
            let row = report.table[run]
            return ScenarioEffect.End(
                hasRecovered: row.recovered, isFullyRecovered: row.recovered && row.missing.isEmpty,
                outage: row.unservedAtHorizon ? .infinity : Double(row.anySlotUnserved))
        }
        let events = scenario.events(in: loaded.model)
        let downtimeLimit = events.map { $0.defaultLimit(in: loaded.model) }.min() ?? .infinity
        // Planning simulates every event, so it is skipped unless this one has a problem, or the user asks for it.
        let canPlan =
            runOutcomes.count >= ScenarioEffect.leastRuns && !events.isEmpty && !SampleSize(loaded.model).isHuge
        let hasProblem = canPlan && runOutcomes.contains { !$0.hasRecovered || $0.outage > downtimeLimit }
        guard hasProblem || isPatchWanted || goal != nil else { return }
        let reader = FilePatchReader(loaded, input.rereader()) { [name = scenario.name] in
            $0.withLayout(forScenario: name).model
        }
        // A plan that will be applied is confirmed with as many runs as the overview's.
        let size = SampleSize(loaded.model)
        let runs = isPatchWanted ? size.runCount : size.comparisons
        let today = Assessment(ClusterState(loaded.model), effort.adaptive(upTo: runs))
        guard let plan = try? Planner(today, goal: goal ?? PlanGoal(), reader: reader).plan(for: events) else { return }
        report.patch = PlannedPatch(fixes: plan.fixes, reader: reader, input: input)
        guard let effect = ScenarioEffect(of: plan, on: scenario, before: runOutcomes, effort) else { return }
        guard effect.measure.effect == .better || isPatchWanted || goal != nil else { return }
        report.bestChange = BestChange(plan, measure: effect.measure, reader)
        report.bestChange?.example = effect.example
    }

    /// A fix for an event that the plan does not improve, such as one that is within its limit.
    private func fix(for report: ForecastReport, _ loaded: LoadedModel) -> EventFix? {
        guard let verdict = report.verdict, !SampleSize(loaded.model).isHuge else { return nil }
        let scenario: Scenario = report.scenario
        let event: [String] =
            [scenario.name]
            + scenario.parameters.map { "\($0.name)=\($0.value)" }.filter {
                input.overrides.contains("scenario.\($0)") || !($0.hasSuffix("=never") || $0.hasSuffix("=forever"))
            }
        var search = FixSearch(
            options: options, input: input.replacing(overrides: report.modelOverrides), today: loaded, words: event,
            command: { CommandText.followUp("what-if", input.arguments + $0, report.modelOverrides) })
        search.triesPlan = report.patch == nil
        return try? search.fix(for: verdict.result, verdict.diagnosis, in: verdict.assessment)
    }

    /// The envelope lists everything that affects the numbers, which excludes threads and output formats.
    private func envelope(of loaded: LoadedModel, _ scenario: Scenario, runCount: Int) -> ResultEnvelope {
        var arguments = input.arguments + ["--scenario", scenario.name, "--runs", "\(runCount)", "--seed", "\(seed)"]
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

    private func simulate(
        _ model: SystemModel, _ scenario: Scenario, _ details: RunEndDetails?
    ) -> OutcomeTable {
        var bar = input.host.progress(total: runCounts.fixedCount, unit: "run")
        let table = OutcomeTable(capacity: runCounts.maximum, counted: Self.maxExaminedRuns)
        var onEnd: Runner.OnEnd?
        if let details { onEnd = { details.note($0, $1) } }
        var runner = Runner(model: model, scenario: scenario, seed: UInt64(seed), onEnd: onEnd)
        runner.warmUps = options.pool.warmUps
        runner.countRun = options.pool.countRun
        let isComplete = runner.run(
            runCounts, into: table, threads: options.threads, shouldStop: options.shouldStop,
            onProgress: { bar?.show($0) })
        bar?.clear()
        if !isComplete {
            input.host.report("interrupted after \(Phrase.count(table.count, "run")) of \(runCounts.maximum)")
        }
        return table
    }
}
