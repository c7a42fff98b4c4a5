import ArgumentParser
import Recording
import Replay
import Wording

/// Compares recordings with the simulation.
struct ReplayCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Say whether recorded clusters and the simulation agree: what was done, what followed, and when.",
        discussion: """
            Each recording's topology, configuration and faults are simulated many times, with the latencies of a
            model's environment, and observed in the same way as the recorder did.

            EXIT STATUS
              0    they agree
              2    they disagree
              3    there is too little data to say
            """.flowing)

    static let disagreement: Int32 = 2
    static let tooLittleData: Int32 = 3
    static let defaultModel = "models/six-processes"

    @Argument(
        help: ArgumentHelp(
            """
            Recordings, or directories of them (*.jsonl). A last argument that is a model's directory says which \
            environment applies; otherwise that of \(ReplayCommand.defaultModel) does, or defaults where there is none.
            """,
            valueName: "recording"))
    var paths: [String]

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            """
            Change the model: a directive of redis.conf or engine, which then wins over what the recording says, or \
            environment.PATH. Repeatable.
            """,
            valueName: "key=value"))
    var overrides: [String] = []

    @Option(
        help: ArgumentHelp(
            """
            Simulations per recording, 100 to 1000000. The default is 1000, which is enough to judge a single \
            recording, or 200 if there are five or more.
            """))
    var replications: Int?

    @OptionGroup var random: RandomOptions

    @OptionGroup var workers: WorkerOptions

    @Flag(help: "No progress bar.")
    var quiet = false

    @OptionGroup var output: AnswerOptions<AnswerFormats>

    func validate() throws {
        if let replications, !(100...1_000_000).contains(replications) {
            throw ValidationError("--replications \(replications) is not in 100...1000000")
        }
    }

    func run() throws {
        var inputs = try ReplayInputs(paths, overrides: overrides)
        InvariantFailure.install(context: "It happened in a replay with --seed \(random.seed).")
        Interruption.install()
        let options = ReplayOptions(
            replications: replications ?? Judgement.sufficientReplications(recordings: inputs.recordings.count),
            seed: UInt64(random.seed), jobs: workers.count, shouldStop: { Interruption.isRequested })
        var isReadable = false
        let replays = try replay(&inputs, options, &isReadable)
        if replays.isEmpty {
            // A recording that starts too late is valid input, but has too little data.
            let status = isReadable ? ReplayCommand.tooLittleData : Rehearse.wrongInput
            throw ExitCode(Interruption.isRequested ? Interruption.exitStatus : status)
        }
        let unreadable = Interruption.isRequested ? 0 : inputs.recordings.count - replays.count
        let comparison = ReplayComparison(replays.map(\.replay), options)
        let report = ReplayReport(
            comparison: comparison, paths: replays.map(\.path), inputs: inputs, options: options,
            unreadable: unreadable, scene: replays.count == 1 ? replays[0].scene : nil)
        try output.give(report.result)
        if Interruption.isRequested {
            let count = Phrase.count(inputs.recordings.count, "recording")
            Console.error("interrupted: the answer is about \(replays.count) of \(count)")
            throw ExitCode(Interruption.exitStatus)
        }
        throw ExitCode(comparison.judgement.verdict.exitStatus)
    }

    /// Replays the recordings, and reports those that can't be read or replayed. An interrupted replay is left out.
    private func replay(
        _ inputs: inout ReplayInputs, _ options: ReplayOptions, _ isReadable: inout Bool
    ) throws -> [(path: String, replay: RecordingReplay, scene: RecordedScene?)] {
        var replays: [(path: String, replay: RecordingReplay, scene: RecordedScene?)] = []
        var bar = ProgressBar(total: inputs.recordings.count, isWanted: !quiet)
        defer { bar.clear() }
        for (number, path) in inputs.recordings.enumerated() where !Interruption.isRequested {
            bar.show(number)
            do {
                let recording = try inputs.read(path)
                isReadable = true
                let replay = try RecordingReplay(
                    recording, base: inputs.model, held: inputs.held, options: options, number: number)
                // Only a single recording gets a playable story; many would take hours to watch.
                let scene = inputs.recordings.count == 1 ? RecordedScene(recording, replay) : nil
                if !Interruption.isRequested { replays.append((path, replay, scene)) }
            } catch let error as RecordingError {
                bar.clear()
                Console.error(error.diagnostic)
            } catch let error as ReplayError where !Interruption.isRequested {
                bar.clear()
                Console.error("\(path): \(error.description)")
            } catch is ReplayError {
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
        return "\(file):\(line):1: \(what): this is not a line of a recording; name a file that rehearse record or "
            + "rehearse lab wrote (`rehearse man recordings` has its format)"
    }
}

extension ReplayVerdict {
    var exitStatus: Int32 {
        switch self {
        case .agrees: 0
        case .disagrees: ReplayCommand.disagreement
        case .tooLittleData: ReplayCommand.tooLittleData
        }
    }
}
