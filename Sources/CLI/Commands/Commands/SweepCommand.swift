import Advice
import ArgumentParser
import Assessment
import Experiments
import Foundation
import ModelFile
import Quantities
import SystemModel

/// Compares alternatives.
struct SweepCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sweep",
        abstract: "Compare a scenario across values of one or more settings.",
        discussion: """
            rehearse sweep models/six-processes --scenario kill-master --vary cluster-node-timeout=2000,5000,15000
            rehearse sweep models/six-processes --scenario kill-and-return --vary scenario.after=1s..16s:*2 \\
              --vary cluster-node-timeout=2000..6000:2000 --statistic 'P(promoted)'
            rehearse sweep experiment.yaml --resume results.jsonl

            Every alternative uses the same random numbers, so its difference from the first one (or from --baseline) is
            paired and has its own 95 % confidence interval.

            With --resume, results are saved as they arrive. If the sweep stops, even on kill -9, repeat the command to
            continue. The final output is the same.

            To use several hosts, split the sweep: --part 3/40 runs the third of 40 equal parts, and `rehearse merge`
            joins them. To submit the parts to Slurm or Kubernetes:
              rehearse sweep experiment.yaml --slurm 40 > job.sh && sbatch job.sh
              rehearse sweep experiment.yaml --kubernetes 40 --image rehearse | kubectl apply -f -
            """.reflowed)

    @Argument(help: "A model directory or an experiment file.")
    var model: String?

    @Option(
        name: .shortAndLong, help: ArgumentHelp("An experiment file; - is standard input.", valueName: "experiment")
    )
    var file: String?

    @OptionGroup var chart: ChartOptions

    @Option(help: ChartOptions.valuesHelp, completion: .file())
    var values: [String] = []

    @Option(help: "The scenario to run.", completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(
        help: ArgumentHelp(
            "A --set key and its values: a,b,c, or lo..hi:step, or lo..hi:*factor. Repeatable.",
            valueName: "key=values"))
    var vary: [String] = []

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp("Override a setting in all alternatives, as in `run`. Repeatable.", valueName: "key=value"))
    var overrides: [String] = []

    @Option(
        help: ArgumentHelp(
            "A statistic, such as 'outage.anySlot p99', 'milestones.healed mean' or 'P(writesLost > 0)'. Repeatable."))
    var statistic: [String] = []

    @Option(
        help: ArgumentHelp(
            "The alternative to compare the others with. (default: the first)", valueName: "key=value"))
    var baseline: String?

    @Option(
        help: ArgumentHelp("An expectation for each alternative, such as 'milestones.healed p99 < 12s'. Repeatable."))
    var expect: [String] = []

    @OptionGroup var replication: ReplicationOptions

    @Option(help: ArgumentHelp("Save results in this file as they arrive, and resume from it.", valueName: "file"))
    var resume: String?

    @OptionGroup var sharing: PartOptions

    @OptionGroup var output: OutputOptions<EveryFormat>

    func validate() throws {
        try chart.validate(values: values)
        guard [model, file, chart.chart].count(where: { $0 != nil }) == 1 else {
            throw ValidationError("specify a model directory, an experiment file or --chart PATH")
        }
    }

    func run() throws { try answer(output) }

    func answer(_ output: OutputOptions<EveryFormat>) throws {
        let request = try SweepRequest(self)
        let sweep = request.sweep
        InvariantFailure.install(
            context: "It happened in a sweep of \(request.scenario) of \(request.model) with seed \(sweep.seed).")
        if try request.share(sharing, file: resume, replication) { return }
        let journal = try resume.map {
            try SweepJournal(path: $0, digest: request.digest, alternatives: sweep.alternatives.map(\.name))
        }
        Interruption.install()
        let size = sweep.plan.fixedCount
        var bar = ProgressBar(total: size.map { $0 * sweep.alternatives.count }, isWanted: !replication.quiet)
        let result = try sweep.run(
            workers: replication.workers, journal: journal, shouldStop: { Interruption.isRequested },
            onProgress: { alternative, done in
                bar.label = "alternative \(alternative + 1) of \(sweep.alternatives.count)"
                bar.show(done, inPart: alternative, size: size)
            })
        bar.clear()
        if !result.isComplete {
            let kept = resume.map { "; repeat the command to continue from \($0)" } ?? ""
            Console.error(
                "interrupted in alternative \(max(1, result.findings.count)) of \(sweep.alternatives.count)\(kept)")
        }
        guard !result.findings.isEmpty else { throw ExitCode(Interruption.exitStatus) }
        let report = SweepReport(request: request, result: result)
        try output.emit(report.table) { format, stream in
            if format == .csv { report.writeCSV(to: stream) } else { stream.write(JUnit.text(report.suites)) }
        }
        if !result.isComplete { throw ExitCode(Interruption.exitStatus) }
        try ExpectationStatus.check(result.verdicts)
    }
}

/// The settings of a sweep, from options and an experiment's file. Options take precedence.
struct SweepRequest {
    /// The name as given, because a shipped model may have another path where the parts of a sweep run.
    let model: String
    let modelName: String
    let engine: String
    let scenario: String
    let question: String
    let overrides: [String]
    let factors: [Factor]
    /// The first alternative's model.
    let loaded: LoadedModel
    let sweep: Sweep
    /// A digest of everything that the results depend on.
    let digest: String

    init(_ command: SweepCommand) throws {
        let file = try SweepRequest.experiment(command)
        let chart = command.chart.source(values: command.values)
        try chart?.register(beside: [])
        model = file.map(SweepRequest.model) ?? command.model ?? chart?.word ?? ""
        overrides = (file?.overrides ?? []) + command.overrides
        let varied = try Factor.read(command.vary, option: "--vary")
        factors = varied.isEmpty ? file?.factors ?? [] : varied
        guard !factors.isEmpty else {
            throw ValidationError("--vary KEY=VALUES is missing: without it there is nothing to compare")
        }
        var (alternatives, first, digest) = try SweepRequest.alternatives(
            model, scenario: command.scenario ?? file?.scenario, overrides, factors)
        loaded = first
        let seed = command.replication.random.given ?? file?.seed ?? 1
        if let horizon = SweepRequest.horizon(of: alternatives, first, seed, command.replication.workers) {
            for index in alternatives.indices { alternatives[index].scenario.horizon = horizon }
            digest.add(line: "watched for \(horizon) ns")
        }
        scenario = alternatives[0].scenario.name
        question = alternatives[0].scenario.question
        modelName = alternatives[0].model.name
        engine = alternatives[0].model.engine.rawValue
        let statistics = try Expressions.statistics(command.statistic, option: "--statistic")
        let chosen = statistics.isEmpty ? file?.statistics ?? [] : statistics
        sweep = Sweep(
            alternatives: alternatives,
            statistics: chosen.isEmpty ? ComparedStatistics.usual(alternatives, grid: factors.count > 1) : chosen,
            expectations: try (file?.expectations ?? [])
                + Expressions.expectations(command.expect, option: "--expect"),
            plan: try command.replication.plan(file),
            seed: UInt64(seed),
            baseline: try SweepRequest.baseline(command.baseline ?? file?.baseline, alternatives))
        self.digest = SweepRequest.digest(digest, sweep)
    }

    /// An explanation of a varied key whose name is not clear by itself.
    func meaning(of key: String) -> String? {
        if key == "environment.load" { return "writes per second to each master" }
        guard key.hasPrefix("scenario.") else { return nil }
        let name = key.dropFirst("scenario.".count)
        let summary = loaded.scenarioListing().summaries.first { $0.name == scenario }
        return summary?.parameters.first { $0.name == name }?.description
    }

    /// The longest that any alternative's rolling restart or drain takes; nil if the scenario's file is enough.
    private static func horizon(
        of alternatives: [Alternative], _ loaded: LoadedModel, _ seed: Int, _ workers: Int
    ) -> Int64? {
        guard !loaded.setsHorizon(ofScenario: alternatives[0].scenario.name) else { return nil }
        let needed = alternatives.map { one in
            let effort = Effort(
                replications: 1, seed: UInt64(seed), workers: workers, shouldStop: { Interruption.isRequested })
            return MaintenanceDuration.withFullHorizon(one.scenario, one.model, effort).horizon
        }
        return needed.max().flatMap { $0 > alternatives[0].scenario.horizon ? $0 : nil }
    }

    private static func experiment(_ command: SweepCommand) throws -> ExperimentFile? {
        if let file = command.file { return try ExperimentFile.read(file) }
        guard let model = command.model else { return nil }
        return ExperimentFile.isOne(model) ? try ExperimentFile.read(model) : nil
    }

    /// The model beside the experiment's file; else the shipped model that the file names.
    private static func model(_ file: ExperimentFile) -> String {
        FileManager.default.fileExists(atPath: file.model) || !ShippedModels.isOne(file.writtenModel)
            ? file.model : file.writtenModel
    }

    private static func alternatives(
        _ model: String, scenario: String?, _ overrides: [String], _ factors: [Factor]
    ) throws -> ([Alternative], first: LoadedModel, InputDigest) {
        var alternatives: [Alternative] = []
        var first: LoadedModel?
        var digest = InputDigest()
        var reporter = WarningReporter()
        for values in Grid.combinations(of: factors.map(\.values)) {
            let settings = zip(factors, values).map { "\($0.key)=\($1)" }
            let options = ModelOptions(words: [model], overrides: overrides + settings)
            let loaded = try reporter.readForSimulation(
                [ShippedModels.path(model)], options.overrides, forScenario: scenario)
            let found = try options.scenario(scenario, of: loaded)
            if first == nil {
                first = loaded
                digest = InputDigest(loaded.inputFiles(scenario: found.name), settings: [])
            }
            for text in options.overrides { digest.add(line: "set \(text)") }
            alternatives.append(
                Alternative(
                    name: settings.joined(separator: ", "), values: values, model: loaded.model, scenario: found))
        }
        guard let first else { throw ValidationError("--vary KEY=VALUES has no values: there is nothing to compare") }
        return (alternatives, first, digest)
    }

    /// The equivalent command line, whether the settings came from options or from a file.
    var arguments: [String] {
        var arguments = [model, "--scenario", scenario]
        for factor in factors { arguments += ["--vary", "\(factor.key)=\(factor.values.joined(separator: ","))"] }
        for statistic in sweep.statistics { arguments += ["--statistic", "\(statistic)"] }
        for expectation in sweep.expectations { arguments += ["--expect", "\(expectation)"] }
        arguments += ["--baseline", sweep.alternatives[sweep.baseline].name]
        return arguments + sweep.plan.arguments + ["--seed", "\(sweep.seed)"]
    }

    /// The command line with the settings, and without the program's name.
    var command: [String] { ["sweep"] + arguments + overrides.flatMap { ["--set", $0] } }

    var envelope: ResultEnvelope {
        ResultEnvelope("sweep", arguments: arguments, loaded: loaded, scenario: scenario, settings: overrides)
    }

    private static func baseline(_ name: String?, _ alternatives: [Alternative]) throws -> Int {
        guard let name else { return 0 }
        func plain(_ text: String) -> String { text.filter { $0 != " " } }
        if let index = alternatives.firstIndex(where: { plain($0.name) == plain(name) }) { return index }
        let names = alternatives.prefix(20).map { "'\($0.name)'" }.joined(separator: ", ")
        throw ValidationError(
            "--baseline '\(name)' is not one of the alternatives \(names)\(alternatives.count > 20 ? ", ..." : "")")
    }

    private static func digest(_ inputs: InputDigest, _ sweep: Sweep) -> String {
        var digest = inputs
        digest.add(line: Rehearse.version)
        digest.add(line: "seed \(sweep.seed), from \(sweep.plan.minimum) to \(sweep.plan.maximum)")
        if let goal = sweep.plan.goal { digest.add(line: "\(goal)") }
        return "\(digest)"
    }
}

/// The statistics that are compared by default.
enum ComparedStatistics {
    /// A grid has large tables, so it gets only the two most common statistics.
    static func usual(_ alternatives: [Alternative], grid: Bool) -> [Statistic] {
        let event = { (quantity: Quantity) in Statistic.probability(RunEvent(quantity, .holds(true))) }
        if grid { return [.quantile(.anySlotUnserved, 0.99), event(.promoted)] }
        let writes = alternatives.contains { $0.model.environment.load > 0 }
        return [
            event(.promoted), event(.recovered), .quantile(.anySlotUnserved, 0.5), .quantile(.anySlotUnserved, 0.99),
        ] + (writes ? [.mean(.figure(.writesLost))] : [])
            + [.mean(.figure(.elections)), .mean(.figure(.falseFailovers))]
    }
}
