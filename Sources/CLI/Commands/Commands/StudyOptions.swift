import Advice
import ArgumentParser
import Assessment
import Foundation
import ModelFile
import Reports
import Results
import Statistics
import SystemModel
import Wording

typealias StudyOptions = StudyArguments<DetailedFormats>

/// For the commands that can be a gate.
typealias GateStudyOptions = StudyArguments<GateFormats>

/// The options of every command that answers one question with many simulations.
struct StudyArguments<Formats: OutputFormats>: ParsableArguments {
    static var maxRuns: Int { 1_000_000 }

    @OptionGroup var system: ModelOptions

    @Option(
        name: .runs,
        help: ArgumentHelp(
            "The number of runs of each event, 1 to 1000000. By default 100; overview, advise and maintenance use "
                + "fewer for more than 24 servers, or once a result is precise enough.",
            valueName: "n"))
    private var wantedReplications: Int?

    /// The default for the cluster's size.
    private var defaultRuns: Int?

    var replications: Int {
        get { wantedReplications ?? defaultRuns ?? SampleSize.usual }
        set { wantedReplications = newValue }
    }

    /// The user has chosen the number of runs.
    var hasRequestedRuns: Bool { wantedReplications != nil }

    @OptionGroup var random: RandomOptions

    @OptionGroup var workers: WorkerOptions

    @OptionGroup var output: OutputOptions<Formats>

    @Flag(help: "Don't show progress.")
    var quiet = false

    func validate() throws {
        guard (1...StudyOptions.maxRuns).contains(replications) else {
            throw ValidationError("--runs \(replications) is out of range: use 1 to \(StudyOptions.maxRuns)")
        }
    }

    /// The same options, with the default number of runs for a cluster of this size.
    func withDefaultRuns(to model: SystemModel) -> Self {
        var options = self
        options.defaultRuns = SampleSize(model).replications
        return options
    }

    /// Runs a study with a progress bar, which is removed however the study ends.
    ///
    /// - Parameter total: the number of runs; nil if it depends on their results.
    func study<Study>(total: Int?, _ study: (Effort) throws -> Study) rethrows -> Study {
        Interruption.install()
        InvariantFailure.install(context: "It happened with \(system.model) and --seed \(random.seed).")
        StudyProgress.begin(total: total, isWanted: !quiet)
        defer { StudyProgress.clear() }
        return try study(
            Effort(
                replications: replications, isFixed: wantedReplications != nil, seed: UInt64(random.seed),
                workers: workers.count,
                shouldStop: { Interruption.isRequested }, onProgress: { StudyProgress.show(runs: $0) }))
    }

    /// The envelope of a study's result.
    ///
    /// - Parameters:
    ///   - name: the name of the command and of its result format.
    ///   - arguments: this command's own arguments that affect the result.
    ///   - scenario: the scenario whose file was read, if any.
    func envelope(
        _ name: String, _ loaded: LoadedModel, arguments: [String] = [], scenario: String? = nil
    ) -> ResultEnvelope {
        let common = ["--runs", "\(replications)", "--seed", "\(random.seed)"]
        return ResultEnvelope(
            name, arguments: system.paths + arguments + common, loaded: loaded, scenario: scenario,
            settings: system.overrides)
    }

    /// - Parameter notes: explanations of the study's terms and numbers.
    func summary(_ loaded: LoadedModel, answer: String, notes: [String], isComplete: Bool) -> StudySummary {
        StudySummary(
            model: loaded.model.name, engine: loaded.model.engine.rawValue, seed: UInt64(random.seed),
            replications: replications, set: system.overrides, guesses: loaded.guessed.count, complete: isComplete,
            answer: answer, notes: notes)
    }

    /// Writes the result, and exits with the status that matches how the study ended.
    func finish(_ result: some Reportable, _ end: StudyEnd) throws {
        try output.emit(result)

        switch end {
        case .complete: return
        case .interrupted:
            Console.error("interrupted: the answer covers only what was simulated so far")
            throw ExitCode(Interruption.exitStatus)
        case .partlyAnswered:
            Console.error("some simulations gave no result: the answer covers only the others")
            throw ExitCode(ExpectationStatus.undecided)
        }
    }
}

/// How a study ended.
enum StudyEnd {
    case complete
    /// Interrupted by Ctrl-C. The results so far are valid.
    case interrupted
    /// Everything was simulated, but some results don't answer the question.
    case partlyAnswered

    init(isComplete: Bool) {
        self = isComplete ? .complete : Interruption.isRequested ? .interrupted : .partlyAnswered
    }
}
