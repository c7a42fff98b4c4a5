import ArgumentParser
import ClusterModel
import ModelFile
import SystemModel

/// Shows the timeline of one run.
struct TimelineCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "timeline",
        abstract: "Show one run of a scenario step by step.",
        discussion: """
            EXAMPLES
              rehearse timeline models/two-nodes-six-pods --scenario delete-pod --seed 1
              rehearse timeline models/six-processes --scenario kill-master --replication 17

            Shows each CLUSTER NODES line that changed, and the servers that saw the change.
            """.reflowed)

    @OptionGroup var system: ModelOptions

    @Option(help: "The scenario to show.", completion: ModelCompletion.scenarios)
    var scenario: String?

    @OptionGroup var random: RandomOptions

    @Option(
        name: [.customLong("run"), .long], parsing: .unconditional,
        help: ArgumentHelp("The number of the run to show, 0 to 9999999.", valueName: "n"))
    var replication = 0

    @OptionGroup var output: OutputOptions<StoryFormats>

    func validate() throws {
        guard (0..<RunCommand.maxRuns).contains(replication) else {
            throw ValidationError(
                "--run \(replication) is out of range: use 0 to \(RunCommand.maxRuns - 1)")
        }
    }

    func run() throws {
        let loaded = try system.loadForScenario(scenario)
        let scenario = loaded.watched(
            try system.asked(scenario, of: loaded), seed: random.seed, workers: WorkerOptions.cores)
        InvariantFailure.install(
            context:
                "It happened in scenario \(scenario.name) of \(system.model), --seed \(random.seed) "
                + "--run \(replication)."
        )
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: UInt64(random.seed))
        let arguments =
            system.paths + [
                "--scenario", scenario.name, "--seed", "\(random.seed)", "--run", "\(replication)",
            ]
        let report = TimelineReport(
            model: loaded.model, scenario: scenario, seed: random.seed,
            scene: StoryScene(of: replication, in: simulation),
            envelope: ResultEnvelope(
                "timeline", arguments: arguments, loaded: loaded, scenario: scenario.name, settings: system.overrides))
        try output.emit(report.result)
    }
}
