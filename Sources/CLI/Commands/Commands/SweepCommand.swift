import ArgumentParser
import Documents
import Experiments
import FoundationEssentials
import Requests
import SavedText
import Scenarios
import WhatIfAnswers

/// Runs a scenario for each alternative, which is one combination of the `--vary` values, and compares the results.
struct SweepCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sweep",
        abstract: "Compare a scenario across values of one or more settings.",
        discussion: """
            EXAMPLES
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

    @OptionGroup var recordings: RecordingArguments

    @Option(
        name: .shortAndLong, help: ArgumentHelp("An experiment file; - is standard input.", valueName: "experiment")
    )
    var file: String?

    @OptionGroup var demand: DemandOption

    @OptionGroup(title: "Input") var chart: ChartOptions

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

    @OptionGroup var runs: RunCountOptions

    @Option(help: ArgumentHelp("Save results in this file as they arrive, and resume from it.", valueName: "file"))
    var resume: String?

    @OptionGroup(title: "Several hosts") var sharing: PartOptions

    @OptionGroup var output: OutputOptions<EveryFormat>

    func validate() throws {
        try chart.validate(values: values, paths: [model].compactMap(\.self))
        guard [model, file, chart.chart].count(where: { $0 != nil }) == 1 else {
            throw ValidationError("specify a model directory, an experiment file or --chart PATH")
        }
    }

    func run() throws { try answer(output) }

    func answer(_ output: OutputOptions<EveryFormat>) throws {
        let request = try request()
        let sweep = request.sweep
        InvariantFailure.install(
            context: "It happened in a sweep of \(request.scenario) of \(request.model) with seed \(sweep.seed).")
        if try request.runPartOrPrintJob(sharing, file: resume, runs) { return }
        let journal = try resume.map {
            try SweepJournal(path: $0, digest: request.digest, alternatives: sweep.alternatives.map(\.name))
        }
        Interruption.install()
        let runsPerAlternative = sweep.plan.fixedCount
        var bar = ProgressBar(
            total: runsPerAlternative.map { $0 * sweep.alternatives.count }, isWanted: !runs.progress.isQuiet)
        let result = try sweep.run(
            threads: runs.threadCount, journal: journal, shouldStop: { Interruption.isRequested },
            onProgress: { alternative, finishedRuns in
                bar.label = "alternative \(alternative + 1) of \(sweep.alternatives.count)"
                bar.show(finishedRuns, inPart: alternative, size: runsPerAlternative)
            })
        bar.clear()
        if !result.isComplete {
            let resumeHint = resume.map { "; repeat the command to continue from \($0)" } ?? ""
            let lastStarted = max(1, result.findings.count)
            Console.error("interrupted in alternative \(lastStarted) of \(sweep.alternatives.count)\(resumeHint)")
        }
        guard !result.findings.isEmpty else { throw ExitCode(Interruption.exitStatus) }
        let report = request.report(on: result)
        try output.emit(report.table) { format, stream in
            guard format == .csv else { return stream.write(JUnit.text(report.suites)) }
            for suite in report.suites { ExpectationStatus.printVerdicts(suite.verdicts, about: suite.name) }
            CSVWriter(output: stream).write(report.rows)
        }
        if !result.isComplete { throw ExitCode(Interruption.exitStatus) }
        try ExpectationStatus.check(report.suites.flatMap(\.verdicts))
    }

    /// Combines the command line with the experiment file, if there is one. --set and --expect are added to the file's
    /// lists, and the other options replace the file's values.
    private func request() throws -> SweepRequest {
        let files = InputFiles()
        // The experiment file is given with -f, or in place of the model.
        let experimentPath = file ?? model.flatMap { ExperimentFile.isOne($0, in: files) ? $0 : nil }
        let file = try experimentPath.map { try ExperimentFile.read($0, in: files) }
        let modelName = file.map(Self.model(of:)) ?? model
        let input = try ClusterInput(
            modelName.map { [ShippedModels.path($0)] + recordings.paths } ?? [],
            overrides: (file?.overrides ?? []) + overrides,
            demand: demand.file, chart: chart.source(values: values), deploying: chart.deploying(values: values),
            files: files,
            host: Terminal(isQuiet: runs.progress.isQuiet))
        let commandLineFactors = try Factor.read(vary, option: "--vary")
        let factors = commandLineFactors.isEmpty ? file?.factors ?? [] : commandLineFactors
        guard !factors.isEmpty else {
            throw ValidationError("--vary KEY=VALUES is missing: without it there is nothing to compare")
        }
        let statistics = try Expressions.statistics(statistic, option: "--statistic")
        return try SweepRequest(
            StudyOptions(
                demand.history.added(to: input), seed: runs.random.given ?? file?.seed ?? 1, threads: runs.threadCount),
            model: modelName ?? input.name, scenario: scenario ?? file?.scenario, factors: factors,
            statistics: statistics.isEmpty ? file?.statistics ?? [] : statistics,
            expectations: (file?.expectations ?? []) + Expressions.expectations(expect, option: "--expect"),
            plan: runs.plan(file), baseline: baseline ?? file?.baseline)
    }

    /// The model's path relative to the experiment file or, if nothing is there, the name of a shipped model.
    private static func model(of file: ExperimentFile) -> String {
        if FileManager.default.fileExists(atPath: file.model) { return file.model }
        return ShippedModels.contains(file.writtenModel) ? file.writtenModel : file.model
    }
}
