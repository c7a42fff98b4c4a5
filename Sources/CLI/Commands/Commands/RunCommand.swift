import Advice
import ArgumentParser
import Assessment
import ClusterModel
import Experiments
import Foundation
import ModelFile
import Quantities
import Reports
import Results
import Statistics
import Survival
import SystemModel
import Wording

/// Runs a scenario many times and prints the forecast.
struct RunCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Simulate a scenario and forecast its outcome.",
        discussion: """
            EXAMPLES
              rehearse run models/two-nodes-six-pods --scenario delete-pod
              rehearse run models/six-processes --scenario kill-and-return --set scenario.after=6s
              rehearse run models/two-nodes-six-pods --scenario delete-pod --sensitivity --report failover.html

            Shows the events that follow the fault, with their timing and probability. The same model, scenario and seed
            always produce the same output, regardless of --jobs.
            """.reflowed)

    static let maxRuns = ReplicationOptions.most

    @OptionGroup var system: ModelOptions

    @Option(help: "The scenario to run.", completion: ModelCompletion.scenarios)
    var scenario: String?

    @OptionGroup var replication: ReplicationOptions

    @Option(help: ArgumentHelp("An expectation to check, such as 'milestones.healed p99 < 12s'. Repeatable."))
    var expect: [String] = []

    @Option(name: .shortAndLong, help: "The output format.")
    var output = OutputChoice<EveryFormat>.table

    @Flag(help: "Print one row per run. The rows are added to json and yaml, and replace the usual csv.")
    var samples = false

    @Flag(help: "Also show which estimate affects the result most, by halving and doubling each one.")
    var sensitivity = false

    @OptionGroup var reporting: ReportOptions

    @OptionGroup var steps: StepOptions

    @OptionGroup var patch: PatchOptions

    func validate() throws {
        if samples, output.format.isText || output.format == .junit {
            throw ValidationError("--samples needs -o json, yaml or csv")
        }
    }

    func run() throws {
        let loaded = try system.loadForScenario(scenario)
        let scenario = loaded.watched(
            try system.asked(scenario, of: loaded), seed: seed, workers: replication.workers)
        let writer = try reporting.writer()
        InvariantFailure.install(
            context: "It happened in scenario \(scenario.name) of \(system.model) with --seed \(seed).")
        let expectations = try Expressions.expectations(expect, option: "--expect")
        let plan = try replication.plan()
        // CSV has no place for the detailed analysis.
        let looks = output.format.isSpecial && writer == nil ? nil : RunEndDetails(loaded.model, scenario)
        let (table, isComplete) = replicate(loaded.model, scenario, plan, looks)
        guard let forecast = Forecast(table) else { throw ExitCode(Interruption.exitStatus) }
        let verdicts = (expectations + scenario.expectations.filter { !expectations.contains($0) }).map {
            Verdict($0, in: table)
        }
        var report = ForecastReport(
            model: loaded.model, modelPath: system.paths, scenario: scenario, overrides: system.overrides, seed: seed,
            forecast: forecast, table: table, verdicts: verdicts,
            precision: plan.reached(by: table),
            envelope: envelope(of: loaded, scenario, replications: table.count),
            sensitivity: try examined(table, scenario, of: loaded))
        (report.keys, report.writes) = (loaded.demand?.keys.value, loaded.demand?.writes.value)
        if let looks { examineRuns(&report, loaded, scenario, looks) }
        if looks != nil || patch.folder != nil { try addPlan(to: &report, loaded, scenario) }
        if output.format == .junit {
            let stream = ResultStream()
            stream.write(JUnit.text([("\(loaded.model.name) \(scenario.name)", verdicts)]))
            stream.flush()
            try writer?.write(report.result)
        } else if output.format == .csv {
            VerdictReport.printVerdicts(verdicts)
            let stream = ResultStream()
            report.writeCSV(withSamples: samples, to: stream)
            stream.flush()
            try writer?.write(report.result)
        } else {
            let result = report.result
            output.format.print(
                samples ? report.withSamples(result) : Document(result), report: result.report)
            try writer?.write(result)
        }
        if Interruption.isRequested || !isComplete { throw ExitCode(Interruption.exitStatus) }
        try ExpectationStatus.check(verdicts)
    }

    /// Uses as many threads as the forecast, and starts no run after Ctrl-C.
    private var effort: Effort {
        Effort(
            replications: 1, seed: UInt64(seed), workers: replication.workers,
            shouldStop: { Interruption.isRequested })
    }

    /// The most runs that the search for a fix examines. More would not change the result.
    private static let looks = 10_000
    /// No picture is drawn for more servers than this.
    private static let maxDrawnServers = 60

    /// Finds the problems that remain at the end and examines two runs, mostly from recorded data.
    private func examineRuns(
        _ report: inout ForecastReport, _ loaded: LoadedModel, _ scenario: Scenario, _ looks: RunEndDetails
    ) {
        let (model, table) = (loaded.model, report.table)
        report.remains = looks.remains
        report.end = looks.endings
        report.drift = looks.drift
        report.cases = ExampleRun.all(of: table, model, scenario, seed: UInt64(seed), known: looks.unserved)
        report.work = looks.restart ?? MaintenanceDuration(model, scenario, most: table.count, effort)
        report.intervention = InterventionSearch(model, scenario).best(
            insteadOf: report.forecast.recovered.value, most: table.count / 4, effort)
        if let median = report.cases.first, model.shape.nodes <= RunCommand.maxDrawnServers {
            let simulation = ClusterSimulation(model: model, scenario: scenario, seed: UInt64(seed))
            report.picture = StoryScene(of: median.replication, in: simulation).picture
        }
    }

    /// Adds the part of the cluster's plan that the scenario needs, and writes it if asked to.
    private func addPlan(to report: inout ForecastReport, _ loaded: LoadedModel, _ scenario: Scenario) throws {
        let ends = (0..<min(report.table.count, RunCommand.looks)).map { run in
            let row = report.table[run]
            return ScenarioEffect.End(
                hasRecovered: row.recovered, isFullyRecovered: row.recovered && row.missing.isEmpty,
                outage: row.unservedAtHorizon ? .infinity : Double(row.anySlotUnserved))
        }
        let events = scenario.events(in: loaded.model)
        let limit = events.map { $0.defaultLimit(in: loaded.model) }.min() ?? .infinity
        // Planning simulates every event, so it is skipped unless this one has a problem, or the user asks for it.
        let hasProblem =
            ends.count >= ScenarioEffect.leastRuns && ends.contains { !$0.hasRecovered || $0.outage > limit }
            && !events.isEmpty && !SampleSize(loaded.model).isHuge
        guard hasProblem || patch.folder != nil || !steps.isEmpty else { return }
        let reader = FilePatchReader(loaded, system.rereader()) { [name = scenario.name] in
            $0.withLayout(forScenario: name).modelWithWorkload
        }
        guard
            let part = PartialPlan(for: events, reader, goal: try steps.goal(), isWritten: patch.folder != nil, effort)
        else { return }
        report.best = part.change(to: scenario, before: ends, effort)
        try patch.write(part.plan.fixes, reader, from: system)
    }

    /// The envelope lists everything that affects the numbers, which excludes threads and output formats.
    private func envelope(of loaded: LoadedModel, _ scenario: Scenario, replications: Int) -> ResultEnvelope {
        let arguments =
            system.paths + [
                "--scenario", scenario.name, "--runs", "\(replications)", "--seed", "\(seed)",
            ]
        return ResultEnvelope(
            "run", arguments: arguments + expect.flatMap { ["--expect", $0] } + (sensitivity ? ["--sensitivity"] : []),
            loaded: loaded, scenario: scenario.name, settings: system.overrides)
    }

    /// Nil if it is not requested, or if there are too few runs to compare.
    private func examined(_ table: OutcomeTable, _ scenario: Scenario, of loaded: LoadedModel) throws -> Sensitivity? {
        guard sensitivity, table.count >= 2, !Interruption.isRequested else { return nil }
        let study = SensitivityStudy(
            scenario: scenario, seed: UInt64(seed), table: table,
            replications: min(table.count, Sensitivity.maxRuns))
        return try Sensitivity(
            study, of: loaded, path: system.paths, overrides: system.overrides, workers: replication.workers,
            isQuiet: replication.quiet)
    }

    private var seed: Int { replication.random.seed }

    private func replicate(
        _ model: SystemModel, _ scenario: Scenario, _ plan: RunCountPlan, _ looks: RunEndDetails?
    ) -> (OutcomeTable, isComplete: Bool) {
        Interruption.install()
        var bar = ProgressBar(total: plan.fixedCount, isWanted: !replication.quiet)
        let table = OutcomeTable(capacity: plan.maximum, counted: RunCommand.looks)
        var onEnd: Runner.OnEnd?
        if let looks { onEnd = { looks.note($0, $1) } }
        let runner = Runner(model: model, scenario: scenario, seed: UInt64(seed), onEnd: onEnd)
        let isComplete = runner.run(
            plan, into: table, workers: replication.workers, shouldStop: { Interruption.isRequested },
            onProgress: { bar.show($0) })
        bar.clear()
        if !isComplete {
            Console.error("interrupted after \(Phrase.count(table.count, "run")) of \(plan.maximum)")
        }
        return (table, isComplete)
    }
}
