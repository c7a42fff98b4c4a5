import ArgumentParser
import ClusterAnswers
import Documents
import Requests

/// The options of every command that answers one question with many simulations.
struct StudyArguments<Formats: OutputFormats>: ParsableArguments {
    static var maxRuns: Int { 1_000_000 }

    @OptionGroup var system: ModelOptions

    @Option(
        name: .runs,
        help: ArgumentHelp(
            "The number of runs of each event, 1 to 1000000. By default 100; the overview uses "
                + "fewer for more than 24 servers, or once a result is precise enough.",
            valueName: "n"))
    var requestedRuns: Int?

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: ThreadOptions

    @OptionGroup var output: OutputOptions<Formats>

    @OptionGroup var progress: QuietOption

    func validate() throws {
        if let runs = requestedRuns, !(1...Self.maxRuns).contains(runs) {
            throw ValidationError("--runs \(runs) is out of range: use 1 to \(Self.maxRuns)")
        }
    }

    /// The options as a plain value.
    ///
    /// - Parameter input: the cluster, if the command finds it in the arguments itself.
    func values(for input: ClusterInput? = nil) throws -> StudyOptions {
        StudyOptions(
            try input ?? system.input(isQuiet: progress.isQuiet), runs: requestedRuns, seed: random.seed,
            threads: threads.count)
    }

    /// Writes the result, and exits with the status that matches how the study ended.
    func finish(_ answer: Answer<some Reportable>) throws {
        try output.emit(answer.result)
        guard !answer.isComplete else { return }
        if Interruption.isRequested {
            Console.error("interrupted: the answer covers only what was simulated so far")
            throw ExitCode(Interruption.exitStatus)
        }
        Console.error("some simulations gave no result: the answer covers only the others")
        throw ExitCode(ExpectationStatus.undecided)
    }
}
