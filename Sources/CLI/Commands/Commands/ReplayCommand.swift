import ArgumentParser
import ClusterAnswers
import Documents
import Recording
import Replay
import ReplayAnswers
import Wording

/// Compares recordings with the simulation.
struct ReplayCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Explain incidents from logs, or check recordings.",
        discussion: """
            EXAMPLES
              # Explain an incident from saved logs, or from those of the pods
              rehearse replay *.log cluster.yaml nodes.txt
              kubectl rehearse replay -n NAMESPACE --since 12h
              # Compare a recording with the simulation
              rehearse replay kill.jsonl

            Simulates each recording's topology, configuration and faults many times, with the latencies from a model's
            environment. The simulation is observed in the same way as the real cluster, and the events and their timing
            are compared. If the model differs from the recorded cluster, the differences are listed first.

            Given the servers' logs, it lists their incidents and explains the worst. CLUSTER NODES, a dump and kubectl
            get events add names, causes and the best fix. See rehearse man compare.

            EXIT STATUS
              0    the recordings match the simulation
              2    they do not match, or --fail-on drift finds a difference
              3    there is too little data to decide, or the downtime was just outside its range
            """.reflowed)

    /// The exit status if the recordings do not match the simulation.
    static let disagreement: Int32 = 2
    /// The exit status if the recordings are not enough to decide.
    static let tooLittleData: Int32 = 3
    static let defaultModel = "models/six-processes"

    @Argument(
        help: ArgumentHelp(
            """
            Logs (- is standard input), recordings (*.jsonl), or directories of them. \
            Add a model directory as the last argument to use its \
            environment, and to check it against the cluster. \
            (default: \(ReplayCommand.defaultModel) if it exists, otherwise built-in estimates)
            """,
            valueName: "recording"))
    var paths: [String]

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            """
            Override a setting: a redis.conf directive, engine or environment.PATH. This takes precedence over the \
            recording. Repeatable.
            """,
            valueName: "key=value"))
    var overrides: [String] = []

    @Option(
        name: .runs,
        help: ArgumentHelp(
            """
            Runs per recording, 100 to 1000000. A single recording needs no more than 1000. (default: 1000, or 200 \
            for 5 or more recordings)
            """, valueName: "n"))
    var runCount: Int?

    @OptionGroup var gate: DriftGateOption

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: ThreadOptions

    @OptionGroup var progress: QuietOption

    @OptionGroup var output: OutputOptions<DetailedFormats>

    func validate() throws {
        if let runCount, !(100...1_000_000).contains(runCount) {
            throw ValidationError("--runs \(runCount) is out of range: use 100 to 1000000")
        }
    }

    func run() throws {
        let terminal = Terminal(isQuiet: progress.isQuiet)
        if let logs = try LogArguments.request(paths, overrides: overrides, host: terminal) {
            return try explain(logs, in: terminal)
        }
        var inputs = try ReplayInputs(paths, overrides: overrides)
        if gate.condition != nil, inputs.drift == nil {
            throw ValidationError("--fail-on drift needs a model: add its directory after the recordings")
        }
        InvariantFailure.install(context: "It happened in a replay with --seed \(random.seed).")
        Interruption.install()
        let options = ReplayOptions(
            runCount: runCount ?? Judgement.sufficientRuns(recordings: inputs.recordings.count),
            seed: UInt64(random.seed), jobs: threads.count, shouldStop: { Interruption.isRequested })
        var anyWasReadable = false
        let replays = try replay(&inputs, options, &anyWasReadable)
        if replays.isEmpty {
            // A recording that starts too late is valid input, but has too little data.
            let status = anyWasReadable ? ReplayCommand.tooLittleData : Rehearse.invalidInput
            throw ExitCode(Interruption.isRequested ? Interruption.exitStatus : status)
        }
        let unreadable = Interruption.isRequested ? 0 : inputs.recordings.count - replays.count
        let comparison = ReplayComparison(replays.map(\.replay), options)
        let report = ReplayReport(
            comparison: comparison, paths: replays.map(\.path), inputs: inputs, options: options,
            unreadable: unreadable, scene: replays.count == 1 ? replays[0].scene : nil,
            failsOnDrift: gate.condition != nil)
        let result: ReplayResult = report.result
        try output.emit(result)
        if Interruption.isRequested {
            let count = Phrase.count(inputs.recordings.count, "recording")
            Console.error("interrupted: the result covers \(replays.count) of \(count)")
            throw ExitCode(Interruption.exitStatus)
        }
        try gate.finish(result)
    }

    private func explain(_ logs: LogRequest, in terminal: Terminal) throws {
        if gate.condition != nil, logs.cluster == nil {
            throw ValidationError("--fail-on drift needs a model: add it after the logs")
        }
        terminal.willSimulate(context: "It happened in a replay of logs with --seed \(random.seed).")
        let options = ReplayOptions(
            runCount: runCount ?? Judgement.sufficientRuns(recordings: 1), seed: UInt64(random.seed),
            jobs: threads.count, shouldStop: { Interruption.isRequested })
        let result: ReplayResult = try logs.answer(options, failsOnDrift: gate.condition != nil)
        try output.emit(result)
        if Interruption.isRequested { throw ExitCode(Interruption.exitStatus) }
        try gate.finish(result)
    }

    /// `scene` is the animation for the report; nil if there are several recordings.
    private typealias ReplayedFile = (path: String, replay: RecordingReplay, scene: RecordedScene?)

    /// Replays the recordings, and reports those that can't be read or replayed. An interrupted replay is left out.
    ///
    /// - Parameter anyWasReadable: set to true if any file is a valid recording, even one that can't be replayed.
    private func replay(
        _ inputs: inout ReplayInputs, _ options: ReplayOptions, _ anyWasReadable: inout Bool
    ) throws -> [ReplayedFile] {
        var replays: [ReplayedFile] = []
        var bar = ProgressBar(total: inputs.recordings.count, isWanted: !progress.isQuiet)
        defer { bar.clear() }
        for (number, path) in inputs.recordings.enumerated() where !Interruption.isRequested {
            bar.show(number)
            do {
                let recording = try inputs.read(path)
                anyWasReadable = true
                let replay = try RecordingReplay(
                    recording, base: inputs.model, held: inputs.held, options: options, number: number)
                try inputs.drift?.add(recording, replay, options)
                // Only a single recording gets an animation; many would take hours to watch.
                let scene = inputs.recordings.count == 1 ? RecordedScene(recording, replay) : nil
                if !Interruption.isRequested { replays.append((path, replay, scene)) }
            } catch let error as RecordingError {
                bar.clear()
                Console.error(error.diagnostic)
            } catch let error as ReplayError where !Interruption.isRequested {
                bar.clear()
                Console.error("\(path): \(error.description)")
            } catch is ReplayError {
                // Ctrl-C cut this replay short, so its error is not reported.
                break
            }
        }
        return replays
    }
}

extension RecordingError {
    /// Each line is one JSON object, so the error refers to the whole line.
    fileprivate var diagnostic: String {
        guard let line else { return description }
        return "\(file):\(line):1: \(what): this is not a line of a recording; use a file from rehearse record or "
            + "rehearse lab (see `rehearse man formats` for the format)"
    }
}

extension ReplayResult.Verdict {
    var exitStatus: Int32 {
        switch self {
        case .agrees: 0
        case .disagrees: ReplayCommand.disagreement
        case .tooLittleData: ReplayCommand.tooLittleData
        }
    }
}
