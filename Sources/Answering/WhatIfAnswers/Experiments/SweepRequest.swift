import Assessment
import ClusterAnswers
import Documents
package import Experiments
import InputFields
import ModelFile
import Quantities
package import Requests
package import Scenarios
import Studies
package import SystemModel

/// A sweep runs one scenario for each combination of some settings. A `Factor` is one varied setting (`--vary`), and an
/// `Alternative` is one combination. The initializer reads the model of every alternative. The sweep can then run in
/// this process, or be split into parts that run elsewhere.
package struct SweepRequest {
    /// The model argument as the user typed it. It is not resolved to a path, which may differ on other hosts.
    package let model: String
    /// The options that add files to the model.
    package let modelOptions: [String]
    /// The name of the loaded model, for display.
    let modelName: String
    let engine: String
    package let scenario: String
    let question: String
    let overrides: [String]
    let factors: [Factor]
    /// The first alternative's model.
    let loaded: LoadedModel
    package let sweep: Sweep
    /// A digest of everything that the results depend on.
    package let digest: String

    /// - Parameters:
    ///   - model: the name as given.
    ///   - baseline: the alternative to compare the others with; nil for the first.
    package init(
        _ options: StudyOptions, model: String, scenario scenarioName: String?, factors: [Factor],
        statistics requestedStatistics: [Statistic],
        expectations: [ForecastExpectation], plan: RunCountPlan, baseline: String?
    ) throws {
        self.model = model
        overrides = options.input.overrides
        self.factors = factors
        var (alternatives, firstModel, digest) = try SweepRequest.alternatives(
            options.input, scenario: scenarioName, factors)
        loaded = firstModel
        modelOptions = options.input.paths.dropFirst() + options.input.flags
        if let horizon = SweepRequest.horizon(of: alternatives, firstModel, options.effort()) {
            for index in alternatives.indices { alternatives[index].scenario.horizon = horizon }
            digest.add(line: "watched for \(horizon) ns")
        }
        scenario = alternatives[0].scenario.name
        question = alternatives[0].scenario.question
        modelName = alternatives[0].model.name
        engine = alternatives[0].model.engine.rawValue
        sweep = Sweep(
            alternatives: alternatives,
            statistics: requestedStatistics.isEmpty
                ? ComparedStatistics.usual(alternatives, grid: factors.count > 1) : requestedStatistics,
            expectations: expectations, plan: plan, seed: UInt64(options.seed),
            baseline: try SweepRequest.baseline(baseline, alternatives))
        self.digest = SweepRequest.digest(digest, sweep)
    }

    package func report(on result: SweepResult) -> SweepReport { SweepReport(request: self, result: result) }

    /// An explanation of a varied key whose name is not clear by itself.
    func meaning(of key: String) -> String? {
        if key == "environment.load" { return "writes per second to each master" }
        guard key.hasPrefix("scenario.") else { return nil }
        let name = key.dropFirst("scenario.".count)
        let summary = loaded.scenarioListing().summaries.first { $0.name == scenario }
        return summary?.parameters.first { $0.name == name }?.description
    }

    /// The time to simulate so that every alternative's rolling restart or drain finishes, in ns. Nil if the scenario
    /// sets its own horizon, or if the default one is long enough.
    private static func horizon(
        of alternatives: [Alternative], _ loaded: LoadedModel, _ effort: Effort
    ) -> Int64? {
        guard !loaded.setsHorizon(ofScenario: alternatives[0].scenario.name) else { return nil }
        let needed = alternatives.map { MaintenanceDuration.withFullHorizon($0.scenario, $0.model, effort).horizon }
        guard let longest = needed.max(), longest > alternatives[0].scenario.horizon else { return nil }
        return longest
    }

    /// Reads one model for each combination of the factors' values.
    private static func alternatives(
        _ base: ClusterInput, scenario: String?, _ factors: [Factor]
    ) throws -> (alternatives: [Alternative], first: LoadedModel, digest: InputDigest) {
        var alternatives: [Alternative] = []
        var firstModel: LoadedModel?
        var digest = InputDigest()
        var reporter = WarningReporter(host: base.host)
        for values in Grid.combinations(of: factors.map(\.values)) {
            let settings = zip(factors, values).map { factor, value in "\(factor.key)=\(value)" }
            let input = base.replacing(overrides: base.overrides + settings)
            let loaded = try reporter.readForSimulation(input, scenario: scenario)
            let resolvedScenario = try input.scenario(scenario, of: loaded)
            if firstModel == nil {
                firstModel = loaded
                digest = InputDigest(loaded.inputFiles(scenario: resolvedScenario.name), settings: [])
            }
            for setting in input.overrides { digest.add(line: "set \(setting)") }
            alternatives.append(
                Alternative(
                    name: settings.joined(separator: ", "), values: values, model: loaded.model,
                    scenario: resolvedScenario))
        }
        guard let firstModel else { throw UsageError("--vary KEY=VALUES has no values: there is nothing to compare") }
        return (alternatives, firstModel, digest)
    }

    /// The equivalent command line, whether the settings came from options or from a file.
    var arguments: [String] {
        var arguments = [model] + modelOptions + ["--scenario", scenario]
        for factor in factors { arguments += ["--vary", "\(factor.key)=\(factor.values.joined(separator: ","))"] }
        for statistic in sweep.statistics { arguments += ["--statistic", "\(statistic)"] }
        for expectation in sweep.expectations { arguments += ["--expect", "\(expectation)"] }
        arguments += ["--baseline", sweep.alternatives[sweep.baseline].name]
        return arguments + sweep.plan.arguments + ["--seed", "\(sweep.seed)"]
    }

    /// The command line with the settings, and without the program's name.
    package var command: [String] { ["sweep"] + arguments + overrides.flatMap { ["--set", $0] } }

    var envelope: ResultEnvelope {
        ResultEnvelope("sweep", arguments: arguments, loaded: loaded, scenario: scenario, settings: overrides)
    }

    /// The index of the named alternative, ignoring spaces; 0 if no name is given.
    private static func baseline(_ name: String?, _ alternatives: [Alternative]) throws -> Int {
        guard let name else { return 0 }
        func withoutSpaces(_ text: String) -> String { text.filter { $0 != " " } }
        if let index = alternatives.firstIndex(where: { withoutSpaces($0.name) == withoutSpaces(name) }) {
            return index
        }
        let maxListed = 20
        var names = alternatives.prefix(maxListed).map { "'\($0.name)'" }.joined(separator: ", ")
        if alternatives.count > maxListed { names += ", ..." }
        throw UsageError("--baseline '\(name)' is not one of the alternatives \(names)")
    }

    private static func digest(_ inputs: InputDigest, _ sweep: Sweep) -> String {
        var digest = inputs
        digest.add(line: ResultHeader.currentVersion)
        digest.add(line: "seed \(sweep.seed), from \(sweep.plan.minimum) to \(sweep.plan.maximum)")
        if let goal = sweep.plan.goal { digest.add(line: "\(goal)") }
        return "\(digest)"
    }
}

/// The statistics that are compared by default.
enum ComparedStatistics {
    /// `grid` is true if several settings vary. That gives large tables, so only two statistics are used.
    static func usual(_ alternatives: [Alternative], grid: Bool) -> [Statistic] {
        let probabilityOf = { (quantity: Quantity) in Statistic.probability(RunEvent(quantity, .holds(true))) }
        if grid { return [.quantile(.anySlotUnserved, 0.99), probabilityOf(.promoted)] }
        var statistics: [Statistic] = [
            probabilityOf(.promoted), probabilityOf(.recovered), .quantile(.anySlotUnserved, 0.5),
            .quantile(.anySlotUnserved, 0.99),
        ]
        let hasWrites = alternatives.contains { $0.model.environment.load > 0 }
        if hasWrites { statistics.append(.mean(.figure(.writesLost))) }
        return statistics + [.mean(.figure(.elections)), .mean(.figure(.falseFailovers))]
    }
}
