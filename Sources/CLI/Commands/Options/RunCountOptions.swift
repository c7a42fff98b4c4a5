import ArgumentParser
import Experiments
import Scenarios

/// Options for the number of runs, and how they are executed.
struct RunCountOptions: ParsableArguments {
    static let runLimit = 10_000_000
    /// The default bounds on the number of runs for a precision goal.
    static let precise = (minimum: 200, maximum: 100_000)

    @Option(
        name: .runs, parsing: .unconditional,
        help: ArgumentHelp(
            "The number of runs, 1 to 10000000. (default: 1000, or fewer for a large cluster or long packet loss)",
            valueName: "n"))
    var runCount: Int?

    @Option(
        help: ArgumentHelp(
            "Add runs until a statistic has this precision, as in 'outage.anySlot p99 within 5%'.",
            valueName: "statistic within width"))
    var precision: String?

    @Option(
        name: [.customLong("min-runs"), .customLong("min-replications")], parsing: .unconditional,
        help: ArgumentHelp("With --precision, the minimum number of runs. (default: 200)", valueName: "n"))
    var minRuns: Int?

    @Option(
        name: [.customLong("max-runs"), .customLong("max-replications")], parsing: .unconditional,
        help: ArgumentHelp("With --precision, the maximum number of runs. (default: 100000)", valueName: "n"))
    var maxRuns: Int?

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: ThreadOptions

    @OptionGroup var progress: QuietOption

    func validate() throws {
        for (name, value) in [("runs", runCount), ("min-runs", minRuns), ("max-runs", maxRuns)] {
            if let value, !(1...RunCountOptions.runLimit).contains(value) {
                throw ValidationError("--\(name) \(value) is out of range: use 1 to \(RunCountOptions.runLimit)")
            }
        }
        if precision != nil, runCount != nil {
            throw ValidationError("--runs and --precision both set the number of runs: give only one of them")
        }
        if let minRuns, let maxRuns, minRuns > maxRuns {
            throw ValidationError("--min-runs \(minRuns) is above --max-runs")
        }
    }

    var threadCount: Int { threads.count }

    /// The number of runs: from the options, else from an experiment's file, else 1000.
    func plan(_ file: ExperimentFile? = nil) throws -> RunCountPlan {
        let option = try Expressions.precision(precision, option: "--precision")
        let goal = option ?? (runCount == nil ? file?.precision : nil)
        guard let goal else {
            if minRuns != nil || maxRuns != nil {
                throw ValidationError("--min-runs and --max-runs apply only with --precision")
            }
            return RunCountPlan(runCount: runCount ?? file?.runCount ?? 1000)
        }
        let minimum = minRuns ?? file?.minimumRuns
        let defaultMaximum = max(RunCountOptions.precise.maximum, minimum ?? 0)
        let maximum = maxRuns ?? file?.maximumRuns ?? defaultMaximum
        return RunCountPlan(
            minimum: min(minimum ?? RunCountOptions.precise.minimum, maximum), maximum: maximum, goal: goal)
    }
}

extension NameSpecification {
    /// `--runs`, and its earlier name.
    static var runs: NameSpecification { [.customLong("runs"), .customLong("replications")] }
}
