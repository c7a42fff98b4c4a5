import Advice
import ArgumentParser
import Experiments
import ModelFile
import Quantities
import SystemModel
import Wording

/// Compares two models.
struct CompareModelsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare-models",
        abstract: "Compare two models and their simulated results.",
        discussion: """
            EXAMPLES
              rehearse compare-models models/six-processes my-cluster --scenario kill-master
              rehearse compare-models models/six-processes my-cluster --scenario kill-master -o json

            Both models use the same random numbers, so each difference (second minus first) is paired and has its own
            95 % confidence interval.
            """.reflowed)

    @Argument(help: "The first model's directory.")
    var first: String

    @Argument(help: "The second model's directory.")
    var second: String

    @Option(
        help: "The scenario to run. (default: every scenario that both models have)",
        completion: ModelCompletion.scenarios)
    var scenario: String?

    @Option(
        name: .customLong("set"),
        help: ArgumentHelp("Override a setting in both models, as in `run`. Repeatable.", valueName: "key=value"))
    var overrides: [String] = []

    @Option(help: "A statistic to compare, such as 'outage.anySlot p99'. Repeatable.")
    var statistic: [String] = []

    @OptionGroup var replication: ReplicationOptions

    @OptionGroup var output: OutputOptions<BasicFormats>

    func run() throws {
        let (one, other) = (try load(ShippedModels.path(first)), try load(ShippedModels.path(second)))
        let statistics = try Expressions.statistics(statistic, option: "--statistic")
        let plan = try replication.plan()
        let names = try scenarioNames(one, other)
        Interruption.install()
        var comparisons: [ModelComparison] = []
        for name in names where !Interruption.isRequested {
            if let comparison = try compare(name, one, other, statistics, plan) { comparisons.append(comparison) }
        }
        let report = ModelComparisonReport(
            first: first, second: second, differences: ModelDifference.all(one.loaded, other.loaded),
            comparisons: comparisons, seed: replication.random.seed,
            envelope: try envelope(one, other, statistics, plan))
        try output.emit(report.result)
        if comparisons.count < names.count || comparisons.contains(where: { !$0.result.isComplete }) {
            Console.error("interrupted: \(comparisons.count) of \(Phrase.count(names.count, "scenario")) compared")
            throw ExitCode(Interruption.exitStatus)
        }
    }

    /// A model with the options it was read with.
    private struct Side {
        let options: ModelOptions
        let loaded: LoadedModel
    }

    private func load(_ path: String) throws -> Side {
        let options = ModelOptions(words: [path], overrides: overrides)
        return Side(options: options, loaded: try options.loadForSimulation(forScenario: scenario))
    }

    private func envelope(
        _ one: Side, _ other: Side, _ statistics: [Statistic], _ plan: RunCountPlan
    ) throws -> ResultEnvelope {
        let names = try scenarioNames(one, other)
        // Both models' files, with paths relative to the working directory.
        let inputs = [one, other].flatMap { side in
            names.reduce(into: [InputFile]()) { files, name in
                for file in side.loaded.inputFiles(scenario: name).map({ $0.below(side.options.model) })
                where !files.contains(file) { files.append(file) }
            }
        }
        let others = other.loaded.assumptions.filter { !one.loaded.assumptions.contains($0) }
        let assumptions = one.loaded.assumptions + others
        var arguments = [first, second]
        if let scenario { arguments += ["--scenario", scenario] }
        for statistic in statistics { arguments += ["--statistic", "\(statistic)"] }
        arguments += plan.arguments + ["--seed", "\(replication.random.seed)"]
        return ResultEnvelope(
            "compare-models", arguments: arguments,
            inputs: inputs, settings: overrides,
            assumptions: Assumption.Kind.allCases.flatMap { kind in assumptions.filter { $0.kind == kind } },
            evidence: SimulatorLimitations.evidence(for: one.loaded.model))
    }

    private func scenarioNames(_ one: Side, _ other: Side) throws -> [String] {
        if let scenario { return [scenario] }
        let common = one.loaded.ownScenarioNames.filter { other.loaded.ownScenarioNames.contains($0) }
        return common.isEmpty ? [one.loaded.firstScenario] : common
    }

    /// One scenario for each model. Rolling restarts and drains are observed until they finish in both, as in `run`.
    private func scenarios(named name: String, _ sides: [Side]) throws -> [Scenario] {
        var scenarios = try sides.map { try $0.options.scenario(name, of: $0.loaded) }
        guard !sides.contains(where: { $0.loaded.setsHorizon(ofScenario: name) }) else { return scenarios }
        let horizons = zip(sides, scenarios).map { side, scenario in
            side.loaded.watched(scenario, seed: replication.random.seed, workers: replication.workers).horizon
        }
        for index in scenarios.indices { scenarios[index].horizon = horizons.max() ?? scenarios[index].horizon }
        return scenarios
    }

    /// Nil if nothing was run before an interruption.
    private func compare(
        _ name: String, _ one: Side, _ other: Side, _ statistics: [Statistic], _ plan: RunCountPlan
    ) throws -> ModelComparison? {
        let alternatives = try zip([one, other], scenarios(named: name, [one, other])).map { side, scenario in
            Alternative(
                name: side.options.model, values: [side.options.model], model: side.loaded.model, scenario: scenario)
        }
        InvariantFailure.install(
            context: "It happened in scenario \(name) of \(first) or \(second) with seed \(replication.random.seed).")
        let sweep = Sweep(
            alternatives: alternatives,
            statistics: statistics.isEmpty ? ComparedStatistics.usual(alternatives, grid: false) : statistics,
            plan: plan, seed: UInt64(replication.random.seed))
        var bar = ProgressBar(total: plan.fixedCount.map { 2 * $0 }, isWanted: !replication.quiet)
        bar.label = name
        let result = try sweep.run(
            workers: replication.workers, shouldStop: { Interruption.isRequested },
            onProgress: { bar.show($1, inPart: $0, size: plan.fixedCount) })
        bar.clear()
        guard result.findings.count == 2 else { return nil }
        return ModelComparison(
            scenario: name, question: alternatives[0].scenario.question,
            differences: ModelDifference.all(alternatives[0].scenario, alternatives[1].scenario), result: result)
    }
}
