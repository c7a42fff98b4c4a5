import Answers
import ArgumentParser

/// Forecasts rolling restarts and drains.
struct MaintenanceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Forecast the downtime of rolling restarts and drains.",
        discussion: """
            EXAMPLES
              rehearse maintenance models/two-nodes-six-pods

            Shows the downtime in total, for the worst shard and per pod, with and without a preStop hook that sends
            CLUSTER FAILOVER to a replica and waits for it.

            Drains use the model's PodDisruptionBudget (PDB). If it has none, they run with and without a PDB with
            maxUnavailable 1. Like kubectl, a drain evicts all pods of a worker at once, and retries blocked evictions
            every 5 s.
            """.reflowed)

    @OptionGroup var options: StudyArguments<DetailedFormats>

    @OptionGroup var steps: StepOptions

    @OptionGroup var patch: PatchOptions

    func run() throws {
        let answer = try MaintenanceResult.answer(
            options.values(), goal: steps.goal(), isPatchWanted: patch.folder != nil)
        try patch.write(answer.patch)
        try options.finish(answer)
    }
}
