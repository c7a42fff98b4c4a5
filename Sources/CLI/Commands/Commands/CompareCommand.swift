import Answers
import ArgumentParser
import FoundationEssentials
import LiveCluster
import ModelFile
import Recording
import RedisClient
import RedisCluster
import Replay
import Requests
import Results
import SavedText
import SceneCapture
import SystemModel
import Wording

/// Compares a live cluster with a forecast in real time.
///
/// It prints the drift (the differences between the model and the live cluster), simulates the scenario, records the
/// cluster while the user injects the fault, and compares that recording with the simulation.
struct CompareCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Compare a fault on a live cluster with its forecast.",
        discussion: """
            EXAMPLES
              rehearse compare 10.0.0.7:6379
              rehearse compare 10.0.0.7:6379 my-cluster --scenario freeze-master --report live.html

            Prints a forecast and the command that injects the fault, and records the cluster. You run that command in
            another terminal: Rehearse sends only read-only commands. The recording ends when the scenario's last fault
            has happened and the cluster has recovered, or at the scenario's horizon, which counts from the first sign
            of a fault. If there is no such sign, as with light packet loss, end it with Ctrl-C. The result shows each
            stage next to its forecast, as in `rehearse replay`.

            Without a model, one is imported into memory. With a model, the servers' settings replace those that it
            only assumes, and its other differences from the cluster are listed first.

            EXIT STATUS
              0    the recording matches the simulation
              2    it does not match, or --fail-on drift finds a difference
              3    there is too little data to decide
              69   no server responds
            """.reflowed)

    @Argument(help: ArgumentHelp("Any server of the cluster. (default port: 6379)", valueName: "host:port"))
    var node: ServerAddress

    @OptionGroup var system: OptionalModel

    @Option(
        help: "The scenario that you will inject. (default: kill-master, or delete-master for pods)",
        completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(name: .shortAndLong, help: ArgumentHelp("The file to record to.", valueName: "file"))
    var output = "compare.jsonl"

    @Flag(help: "Overwrite an existing file.")
    var force = false

    @OptionGroup var polling: PollingOptions

    @Option(name: .runs, help: ArgumentHelp("Number of runs, 1000 to 1000000.", valueName: "n"))
    var runCount = 1000

    @OptionGroup var gate: DriftGateOption

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: ThreadOptions

    @OptionGroup var progress: QuietOption

    @OptionGroup var connection: ConnectionArguments

    @OptionGroup var reporting: ReportOptions

    func validate() throws {
        guard (1000...1_000_000).contains(runCount) else {
            throw ValidationError("--runs \(runCount) is out of range: use 1000 to 1000000")
        }
        try system.chartOptions.validate(values: system.values)
        if gate.condition != nil, !hasModel {
            throw ValidationError("--fail-on drift needs a model: add it after HOST:PORT")
        }
        if system.demand.history.source != nil, !hasModel {
            throw ValidationError("--history needs a model: add it after HOST:PORT")
        }
    }

    /// A single word that names no file is a scenario, unless `--scenario` names one.
    private var words: PositionalArguments {
        PositionalArguments(system.words, ifNone: scenario == nil ? "" : nil)
    }

    private var paths: [String] { words.paths.filter { !$0.isEmpty } }

    private var hasModel: Bool { !paths.allSatisfy(Self.isScenarioFile) || system.chartOptions.chart != nil }

    private static func isScenarioFile(_ path: String) -> Bool {
        guard path != "-", !SourceFile.isPiped(path), let file = try? SourceFile.read(path) else { return false }
        let kinds = file.lines.filter { $0.hasPrefix("kind:") }
        return !kinds.isEmpty && kinds.allSatisfy { $0.contains("Scenario") }
    }

    func run() throws {
        // Check that the files can be written before the user injects a fault.
        let writer = try reporting.writer()
        let connection = try connection.options()
        do {
            let (model, nodeTimeout) = try readModel(connection)
            let scenario = try model.scenario(named: words.scenario(or: scenario))
            let differences = model.lines(width: Console.width)
            CompareSession.print(differences.isEmpty ? [] : differences + [""])
            let forecast = try forecast(scenario, with: model)
            let interval = polling.interval.nanoseconds
            let initial = CompareProgress(
                scenario, model: model.loaded.model, forecast: forecast, interval: interval, nodeTimeout: nodeTimeout,
                client: self.connection.client, width: Console.width)
            let session = CompareSession(
                node: node, interval: interval, connection: connection,
                destination: LiveRecorder.Destination(path: output, mode: force ? .replace : .create))
            let progress = try AsynchronousWork.run { try await session.run(initial) }
            // Ctrl-C may have ended the recording. This resets `isRequested`, so that the replay can run.
            Interruption.install()
            try replayAndReport(model, ForecastText(forecast), progress, writer)
        } catch let error as RecordingError {
            Console.error(error.description)
            throw ExitCode(ResultStream.writeFailure)
        } catch let error as ReplayError {
            Console.error("\(output): \(error.description)")
            throw ExitCode(Interruption.isRequested ? Interruption.exitStatus : ReplayCommand.tooLittleData)
        }
    }

    private var options: ReplayOptions {
        ReplayOptions(
            runCount: runCount, seed: UInt64(random.seed), jobs: threads.count, shouldStop: { Interruption.isRequested }
        )
    }

    private func refuseExistingOutput() throws {
        guard !force, FileManager.default.fileExists(atPath: output) else { return }
        Console.error("\(output): exists already; --force replaces it, and -o FILE records to another file")
        throw ExitCode(ResultStream.writeFailure)
    }

    /// The model, and the servers' node timeout in ms. Errors in the model's files come before any connection.
    private func readModel(_ connection: ConnectionOptions) throws -> (ComparedModel, nodeTimeout: Int64) {
        let input = hasModel ? try system.options.inputBesideScenario() : nil
        let written = try input?.read()
        let replies = try ComparedModel.firstReplies(of: node, connection)
        try refuseExistingOutput()
        let cluster: SystemModel
        do {
            cluster = try Reconstruction(replies, base: ReplayInputs([], at: [], written, nil, []).model).model
        } catch {
            Console.error("\(node): the cluster is not ready for a fault: \(error.description)")
            throw ExitCode(ReplayCommand.tooLittleData)
        }
        let model =
            if let input, let written {
                try ComparedModel(input, written, replies: replies, keepsAssumptions: gate.condition != nil)
            } else {
                try ComparedModel(
                    importing: node, connection, scenarioFiles: paths, overrides: system.overrides,
                    demand: system.demand.file)
            }
        return (model, cluster.conf.nodeTimeout)
    }

    /// Forecasts the scenario with the cluster's settings, and prints the effect of the model's differences.
    private func forecast(_ scenario: Scenario, with model: ComparedModel) throws -> LiveForecast {
        Interruption.install()
        if !progress.isQuiet { Console.error("simulating \(scenario.name), then recording") }
        let interval = polling.interval.nanoseconds
        // The user is waiting. A large cluster gets fewer runs here, and all of them in the replay.
        func forecast(_ model: SystemModel, _ scenario: Scenario, within time: Duration) -> LiveForecast {
            let start = ContinuousClock.now
            return LiveForecast(
                model: model, scenario: scenario, polling: Polling(views: interval, states: interval), options: options
            ) { finished in finished > 0 && start.duration(to: .now) > (finished < 50 ? time * 2 : time) }
        }
        let corrected = model.withClusterSettings(scenario)
        let result = forecast(
            corrected?.model ?? model.loaded.model, corrected?.scenario ?? scenario, within: .milliseconds(1500))
        let asWritten = corrected.map { _ in forecast(model.loaded.model, scenario, within: .milliseconds(500)) }
        // Don't start recording against an incomplete forecast.
        if Interruption.isRequested { throw ExitCode(Interruption.exitStatus) }
        if let asWritten { CompareSession.print(ForecastText(result).effect(asWritten: asWritten) + [""]) }
        return result
    }

    /// Compares the finished recording with the simulation, prints the result, and exits with its status.
    private func replayAndReport(
        _ model: ComparedModel, _ forecast: ForecastText, _ live: CompareProgress, _ writer: ReportWriter?
    ) throws {
        if !progress.isQuiet, live.hasSeenFault {
            Console.error("simulating the recorded fault \(Phrase.count(runCount, "time"))")
        }
        var options = options
        // Without a fault there is nothing to forecast, so don't keep the user waiting.
        if !live.hasSeenFault { options.runCount = 100 }
        var inputs = ReplayInputs(
            [output], at: [output], model.loaded, hasModel ? system.options.model : nil, model.input.absoluteOverrides)
        inputs.drift = model.survey
        let recording = try inputs.read(output)
        let replay = try RecordingReplay(recording, base: inputs.model, held: inputs.held, options: options)
        try inputs.drift?.add(recording, replay, options)
        let comparison = ReplayComparison([replay], options)
        let report = ReplayReport(
            comparison: comparison, paths: [output], inputs: inputs, options: options, unreadable: 0,
            scene: RecordedScene(recording, replay))
        var result = gate.applied(to: report.result)
        if !hasModel { result.environment = "imported from \(node)" }
        CompareSession.print([""])
        OutputFormat.table.print(result)
        if let difference = forecast.difference(from: replay, isPlanned: live.isPlanned) {
            CompareSession.print([""] + Phrase.wrapped(difference, width: Console.width))
        }
        try writer?.write(result)
        if Interruption.isRequested { throw ExitCode(Interruption.exitStatus) }
        try gate.finish(result, comparison.judgement.verdict)
    }
}
