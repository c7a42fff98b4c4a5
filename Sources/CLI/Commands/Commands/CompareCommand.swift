import Answers
import ArgumentParser
import FoundationEssentials
import LiveCluster
import ModelFile
import Recording
import RedisClient
import Replay
import Requests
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
            Lists the differences between the model and the cluster, and their effect on the forecast. Then it
            prints the command that injects the scenario's first fault, and records the cluster. You decide whether to
            run that command: Rehearse sends only read-only commands. Recording stops at the scenario's horizon, counted
            from the fault, or on Ctrl-C. Each stage is then shown next to its forecast, as in `rehearse replay`.

            EXIT STATUS
              0    the recording matches the simulation
              2    it does not match, or --fail-on drift finds a difference
              3    there is too little data to decide
              69   no server responds
            """.reflowed)

    @Argument(help: ArgumentHelp("Any server of the cluster. (default port: 6379)", valueName: "host:port"))
    var node: ServerAddress

    @OptionGroup var system: ModelOptions

    @Option(help: "The scenario that you will inject.", completion: ModelCompletion.scenarios)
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
    }

    func run() throws {
        // Check that the report can be written before the user injects a fault.
        let writer = try reporting.writer()
        let input = try system.input()
        let loaded = try input.loadForSimulation()
        let scenario = try input.scenario(scenario, of: loaded)
        let connection = try connection.options()
        let survey = DriftSurvey(input, model: loaded.model)
        let preview = try DriftPreview(survey, of: node, connection)
        preview.printDifferences()
        Interruption.install()
        let options = ReplayOptions(
            runCount: runCount, seed: UInt64(random.seed), jobs: threads.count,
            shouldStop: { Interruption.isRequested })
        if !progress.isQuiet {
            Console.error("simulating \(scenario.name) \(Phrase.count(runCount, "time")), then recording")
        }
        let interval = polling.interval.nanoseconds
        let polls = Polling(views: interval, states: interval)
        let forecast = StageForecast(model: loaded.model, scenario: scenario, polling: polls, options: options)
        // The closure repeats the forecast with the overrides that make the model match the live cluster.
        preview.printEffect(on: forecast) { overrides in
            let corrected = input.replacing(overrides: input.overrides + overrides)
            let loaded = try corrected.read()
            let scenario = try corrected.scenario(self.scenario, of: loaded)
            return StageForecast(model: loaded.model, scenario: scenario, polling: polls, options: options)
        }
        // Don't start recording against an incomplete forecast.
        if Interruption.isRequested { throw ExitCode(Interruption.exitStatus) }
        let session = CompareSession(
            node: node, model: loaded.model, scenario: scenario, forecast: forecast, interval: interval,
            connection: connection, client: self.connection.client, output: output, replaces: force)
        let fileExisted = FileManager.default.fileExists(atPath: output)
        do {
            try AsynchronousWork.run { try await session.run() }
        } catch let error as RecordingError {
            Console.error("\(error.description)\(fileExisted && !force ? "; --force replaces it" : "")")
            throw ExitCode(ResultStream.writeFailure)
        }
        // Ctrl-C may have ended the recording. Reinstalling the handler resets `isRequested`, so the replay can run.
        Interruption.install()
        try replayAndReport(loaded, input.absoluteOverrides, survey, options, writer)
    }

    /// Compares the finished recording with the simulation, prints the result, and exits with its status.
    private func replayAndReport(
        _ loaded: LoadedModel, _ overrides: [String], _ survey: DriftSurvey, _ options: ReplayOptions,
        _ writer: ReportWriter?
    )
        throws
    {
        var inputs = ReplayInputs([output], at: [output], loaded, system.model, overrides)
        inputs.drift = survey
        do {
            let recording = try inputs.read(output)
            let replay = try RecordingReplay(recording, base: inputs.model, held: inputs.held, options: options)
            try inputs.drift?.add(recording, replay, options)
            let comparison = ReplayComparison([replay], options)
            let report = ReplayReport(
                comparison: comparison, paths: [output], inputs: inputs, options: options, unreadable: 0,
                scene: RecordedScene(recording, replay))
            let stream = ResultStream()
            stream.line()
            stream.flush()
            let result = gate.applied(to: report.result)
            OutputFormat.table.print(result)
            try writer?.write(result)
            if Interruption.isRequested { throw ExitCode(Interruption.exitStatus) }
            try gate.finish(result, comparison.judgement.verdict)
        } catch let error as ReplayError {
            Console.error("\(output): \(error.description)")
            throw ExitCode(Interruption.isRequested ? Interruption.exitStatus : ReplayCommand.tooLittleData)
        }
    }
}
