package import Experiments
import InputFields
import ModelFile
import Patching
package import Requests
package import Results
import Scenarios
package import SystemModel
import Wording

/// Runs two models with the same random numbers.
package struct ModelComparisonRequest {
    private let options: StudyOptions
    private let first: String
    private let second: String
    private let scenario: String?

    /// - Parameters:
    ///   - options: its input has a path for each model.
    ///   - names: the two models as the user named them.
    ///   - scenario: nil for every scenario that both models have.
    package init(_ options: StudyOptions, names: (String, String), scenario: String?) {
        self.options = options
        self.scenario = scenario
        (first, second) = names
    }

    package func answer(statistics: [Statistic], plan: RunCountPlan) throws -> Answer<ModelComparisonResult> {
        let one = try load(options.input.paths[0])
        let other = try load(options.input.paths[1])
        let names = try scenarioNames(one, other)
        options.host.willSimulate(context: "It happened with \(first) or \(second) and seed \(options.seed).")
        var comparisons: [ModelComparison] = []
        for name in names where !options.host.isInterrupted {
            if let comparison = try compare(name, one, other, statistics, plan) { comparisons.append(comparison) }
        }
        let report = ModelComparisonReport(
            first: first, second: second, differences: ModelDifference.all(one.loaded, other.loaded),
            comparisons: comparisons, seed: options.seed, envelope: try envelope(one, other, statistics, plan))
        let isComplete = comparisons.count == names.count && comparisons.allSatisfy(\.result.isComplete)
        if !isComplete {
            options.host.report(
                "interrupted: \(comparisons.count) of \(Phrase.count(names.count, "scenario")) compared")
        }
        return Answer(result: report.result, isComplete: isComplete)
    }

    /// A model with the input that it was read from.
    private struct Side {
        let input: ClusterInput
        let loaded: LoadedModel
        /// The files of these scenarios, each once, with paths relative to the working directory.
        func inputFiles(scenarios: [String]) -> [InputFile] {
            var files: [InputFile] = []
            for name in scenarios {
                for file in loaded.inputFiles(scenario: name) {
                    let located = file.path == input.demand ? file : file.below(input.name)
                    if !files.contains(located) { files.append(located) }
                }
            }
            return files
        }
    }

    private func load(_ path: String) throws -> Side {
        let input = options.input.replacing(paths: [path])
        return Side(input: input, loaded: try input.loadForSimulation(scenario: scenario))
    }

    private func envelope(
        _ one: Side, _ other: Side, _ statistics: [Statistic], _ plan: RunCountPlan
    ) throws -> ResultEnvelope {
        let names = try scenarioNames(one, other)
        let inputs = one.inputFiles(scenarios: names) + other.inputFiles(scenarios: names)
        let others = other.loaded.assumptions.filter { !one.loaded.assumptions.contains($0) }
        let assumptions = one.loaded.assumptions + others
        var arguments = [first, second] + options.input.demandOption
        if let scenario { arguments += ["--scenario", scenario] }
        for statistic in statistics { arguments += ["--statistic", "\(statistic)"] }
        arguments += plan.arguments + ["--seed", "\(options.seed)"]
        return ResultEnvelope(
            "compare-models", arguments: arguments,
            inputs: inputs, settings: options.input.overrides,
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
        var scenarios = try sides.map { try $0.input.scenario(name, of: $0.loaded) }
        guard !sides.contains(where: { $0.loaded.setsHorizon(ofScenario: name) }) else { return scenarios }
        let horizons = zip(sides, scenarios).map { side, scenario in
            options.withFullHorizon(scenario, of: side.loaded).horizon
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
                name: side.input.name, values: [side.input.name], model: side.loaded.model, scenario: scenario)
        }
        let sweep = Sweep(
            alternatives: alternatives,
            statistics: statistics.isEmpty ? ComparedStatistics.usual(alternatives, grid: false) : statistics,
            plan: plan, seed: UInt64(options.seed))
        var bar = options.host.progress(total: plan.fixedCount.map { 2 * $0 }, unit: "run")
        bar?.label = name
        let result = try sweep.run(
            threads: options.threads, shouldStop: options.shouldStop,
            onProgress: { alternative, runs in bar?.show(runs, inPart: alternative, size: plan.fixedCount) })
        bar?.clear()
        guard result.findings.count == 2 else { return nil }
        return ModelComparison(
            scenario: name, question: alternatives[0].scenario.question,
            differences: ModelDifference.all(alternatives[0].scenario, alternatives[1].scenario), result: result)
    }
}
