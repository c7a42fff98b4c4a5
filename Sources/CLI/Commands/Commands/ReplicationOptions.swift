import ArgumentParser
import Experiments
import ModelFile
import SystemModel

/// Options for the number of runs, and how they are executed.
struct ReplicationOptions: ParsableArguments {
    static let most = 10_000_000
    /// The default bounds on the number of runs for a precision goal.
    static let precise = (minimum: 200, maximum: 100_000)

    @Option(
        name: .runs, parsing: .unconditional,
        help: ArgumentHelp("The number of simulation runs, 1 to 10000000. (default: 1000)", valueName: "n"))
    var replications: Int?

    @Option(
        help: ArgumentHelp(
            "Add runs until a statistic has this precision, as in 'outage.anySlot p99 within 5%'.",
            valueName: "statistic within width"))
    var precision: String?

    @Option(
        name: [.customLong("min-runs"), .long], parsing: .unconditional,
        help: ArgumentHelp("With --precision, the minimum number of runs. (default: 200)", valueName: "n"))
    var minReplications: Int?

    @Option(
        name: [.customLong("max-runs"), .long], parsing: .unconditional,
        help: ArgumentHelp("With --precision, the maximum number of runs. (default: 100000)", valueName: "n"))
    var maxReplications: Int?

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: WorkerOptions

    @Flag(help: "Don't show progress.")
    var quiet = false

    func validate() throws {
        for (name, value) in [("runs", replications), ("min-runs", minReplications), ("max-runs", maxReplications)] {
            if let value, !(1...ReplicationOptions.most).contains(value) {
                throw ValidationError("--\(name) \(value) is out of range: use 1 to \(ReplicationOptions.most)")
            }
        }
        if precision != nil, replications != nil {
            throw ValidationError("--runs and --precision both set the number of runs: give only one of them")
        }
        if let minReplications, let maxReplications, minReplications > maxReplications {
            throw ValidationError("--min-runs \(minReplications) is above --max-runs")
        }
    }

    var workers: Int { threads.count }

    /// The number of runs: from the options, else from an experiment's file, else 1000.
    func plan(_ file: ExperimentFile? = nil) throws -> RunCountPlan {
        let option = try Expressions.precision(precision, option: "--precision")
        let goal = option ?? (replications == nil ? file?.precision : nil)
        guard let goal else {
            if minReplications ?? maxReplications != nil {
                throw ValidationError("--min-runs and --max-runs apply only with --precision")
            }
            return RunCountPlan(replications: replications ?? file?.replications ?? 1000)
        }
        let minimum = minReplications ?? file?.minimumReplications
        let usual = max(ReplicationOptions.precise.maximum, minimum ?? 0)
        let maximum = maxReplications ?? file?.maximumReplications ?? usual
        return RunCountPlan(
            minimum: min(minimum ?? ReplicationOptions.precise.minimum, maximum), maximum: maximum, goal: goal)
    }
}

extension RunCountPlan {
    /// The number of runs; nil if a precision goal may end them early.
    var fixedCount: Int? { goal == nil ? maximum : nil }

    /// The options that request this plan. They keep their earlier names, because `merge` compares them with those in
    /// parts from earlier releases.
    var arguments: [String] {
        guard let goal else { return ["--replications", "\(maximum)"] }
        return [
            "--precision", "\(goal)", "--min-replications", "\(minimum)", "--max-replications", "\(maximum)",
        ]
    }
}

extension NameSpecification {
    /// `--runs`, and its earlier name.
    static var runs: NameSpecification { [.customLong("runs"), .customLong("replications")] }
}
