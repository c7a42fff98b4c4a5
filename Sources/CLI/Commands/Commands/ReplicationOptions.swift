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
        parsing: .unconditional,
        help: "How many independent repetitions, 1 to 10000000; 1000 if neither this nor --precision is given.")
    var replications: Int?

    @Option(
        help: ArgumentHelp(
            "Repeat until a statistic has this precision, as in 'outage.anySlot p99 within 5%'.",
            valueName: "statistic within width"))
    var precision: String?

    @Option(
        parsing: .unconditional,
        help: "With --precision: the minimum and initial number of repetitions, 200 if not given.")
    var minReplications: Int?

    @Option(parsing: .unconditional, help: "With --precision: the largest number of repetitions, 100000 if not given.")
    var maxReplications: Int?

    @OptionGroup var random: RandomOptions

    @OptionGroup var threads: WorkerOptions

    @Flag(help: "No progress bar.")
    var quiet = false

    func validate() throws {
        for (name, value) in [
            ("replications", replications), ("min-replications", minReplications),
            ("max-replications", maxReplications),
        ] {
            if let value, !(1...ReplicationOptions.most).contains(value) {
                throw ValidationError("--\(name) \(value) is not in 1...\(ReplicationOptions.most)")
            }
        }
        if precision != nil, replications != nil {
            throw ValidationError("--replications is fixed and --precision is not: give one of them")
        }
        if let minReplications, let maxReplications, minReplications > maxReplications {
            throw ValidationError("--min-replications \(minReplications) is above --max-replications")
        }
    }

    var workers: Int { threads.count }

    /// The number of runs: from the options, else from an experiment's file, else 1000.
    func plan(_ file: ExperimentFile? = nil) throws -> RunCountPlan {
        let option = try Expressions.precision(precision, option: "--precision")
        let goal = option ?? (replications == nil ? file?.precision : nil)
        guard let goal else {
            if minReplications ?? maxReplications != nil {
                throw ValidationError("--min-replications and --max-replications need a --precision to bound")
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
    /// The options that request this plan.
    var arguments: [String] {
        guard let goal else { return ["--replications", "\(maximum)"] }
        return [
            "--precision", "\(goal)", "--min-replications", "\(minimum)", "--max-replications", "\(maximum)",
        ]
    }
}
