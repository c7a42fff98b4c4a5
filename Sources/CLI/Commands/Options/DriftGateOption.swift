import ArgumentParser
import Documents
import ReplayAnswers

/// `--fail-on drift`, for the commands that compare a model with a real cluster.
struct DriftGateOption: ParsableArguments {
    enum Condition: String, ExpressibleByArgument, CaseIterable { case drift }

    @Option(
        name: .customLong("fail-on"),
        help: ArgumentHelp(
            "Exit with status 2 if the model differs from the cluster, and 3 if the recording does not show that.",
            valueName: "condition"))
    var condition: Condition?

    /// Ends the command with the worse of the verdict and the gate.
    func finish(_ result: ReplayResult) throws {
        let conditions = result.gate?.conditions ?? []
        for condition in conditions {
            Console.error("--fail-on drift: \(condition.verdict.rawValue): \(condition.found)")
        }
        if result.verdict != .disagrees { try ExpectationStatus.check(conditions) }
        throw ExitCode(result.verdict.exitStatus)
    }
}
