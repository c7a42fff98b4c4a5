import ArgumentParser
import ClusterModel
import ModelFile
import SystemModel

/// Shows the timeline of one run.
struct TimelineCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "timeline",
        abstract: "Tell one replication as a story, with the CLUSTER NODES lines that changed and who saw them.",
        discussion: """
            EXAMPLES
              rehearse timeline models/two-nodes-six-pods --scenario delete-pod --seed 1
              rehearse timeline models/six-processes --scenario kill-master --replication 17
            """.flowing)

    @OptionGroup var system: ModelOptions

    @Option(help: "Which of the model's scenarios to tell.", completion: ModelCompletion.scenarios)
    var scenario: String?

    @OptionGroup var random: RandomOptions

    @Option(parsing: .unconditional, help: "Which replication of that seed, 0 to 9999999.")
    var replication = 0

    @OptionGroup var output: AnswerOptions<StoryFormats>

    func validate() throws {
        guard (0..<RunCommand.mostReplications).contains(replication) else {
            throw ValidationError("--replication \(replication) is not in 0..<\(RunCommand.mostReplications)")
        }
    }

    func run() throws {
        let loaded = try system.loadToAsk(scenario)
        let scenario = loaded.watched(
            try system.asked(scenario, of: loaded), seed: random.seed, workers: WorkerOptions.cores)
        InvariantFailure.install(
            context:
                "It happened in scenario \(scenario.name) of \(system.model), --seed \(random.seed) "
                + "--replication \(replication)."
        )
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: UInt64(random.seed))
        let arguments =
            system.paths + [
                "--scenario", scenario.name, "--seed", "\(random.seed)", "--replication", "\(replication)",
            ]
        let report = TimelineReport(
            model: loaded.model, scenario: scenario, seed: random.seed,
            scene: StoryScene(of: replication, in: simulation),
            envelope: ResultEnvelope(
                "timeline", arguments: arguments, loaded: loaded, scenario: scenario.name, settings: system.overrides))
        try output.give(report.result)
    }
}
