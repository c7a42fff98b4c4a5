import Advice
import Assessment
import Capacity
import Dataset
import Findings
import ModelFile
import SavedText
import Survival
package import SystemModel

/// Finds out whether a cluster is large enough, and which sizes it needs.
package struct CapacityRequest {
    /// The time to size for, in months from now.
    package var months = 0.0
    package var isGate = false
    /// Measures a live cluster, and lays its figures over the stated workload.
    package var measure: ((Demand) throws -> (demand: Demand, directives: [String]))?
    /// The options that choose the workload, for the command that reproduces the result.
    package var arguments: [String] = []
    private let options: StudyOptions

    package init(_ options: StudyOptions) { self.options = options }

    private var input: ClusterInput { options.input }

    /// The conditions are those of the gate, even if none is requested.
    package func answer() throws -> (answer: Answer<CapacityResult>, conditions: [OverviewResult.Condition]) {
        let (loaded, wanted) = try inputs()
        input.host.willSimulate(context: "It happened in capacity of \(input.name) with --seed \(options.seed).")
        let model = CapacityModel(
            loaded.model, directives: try loaded.sizingDirectives(), volumeBytes: loaded.dataVolumeBytes, demand: wanted
        )
        let plan = CapacityPlan(
            model, seed: UInt64(options.seed), runCount: options.runCount, shouldStop: options.shouldStop)
        let sizing = Sizing(model, limits: plan.limitsByDate, months: months)
        if sizing == nil {
            input.host.report("warning: no sizes: the workload is empty or needs more than 1,000 shards")
        }
        let report = CapacityReport(
            plan: plan, months: months, sizing: sizing, modelPath: input.arguments, overrides: input.overrides,
            arguments: input.arguments + arguments + ["--runs", "\(options.runCount)", "--seed", "\(options.seed)"],
            inputs: loaded.inputFiles(scenario: nil), loaded: loaded,
            breakingPoints: loaded.isTooLargeToSimulate ? [] : breakingPoints(of: loaded.model))
        var result = report.result
        (result.breakingPoints, result.notes) = (report.eventLimits, report.notes)
        result.cures = CapacityCures(report)?.all
        if input.host.isInterrupted { result.interrupted = true }
        let conditions = report.headline.conditions
        if isGate { result.gate = .init(conditions) }
        let patch = PlannedPatch(
            fixes: [report.resizing?.proposal].compactMap(\.self), reader: input.patchReader(of: loaded), input: input,
            preview: .init(command: "capacity", options: arguments))
        return (Answer(result: result, patch: patch, isComplete: !input.host.isInterrupted), conditions)
    }

    /// Empty if the command is interrupted.
    private func breakingPoints(of model: SystemModel) -> [BreakingPoint] {
        let effort = options.effort(runs: SampleSize(model).comparisons, isFixed: false)
        var study = OverviewStudy(Assessment(ClusterState(model), effort))
        try? study.simulate(study.kindsWithBreakingPoint)
        try? study.findBreakingPoints()
        return study.breakingPoints
    }

    /// The model and the workload, which comes from the named file, the model's own file, or a live cluster. A live
    /// cluster's directives are treated as part of the model. The user's settings override both.
    private func inputs() throws -> (LoadedModel, Demand) {
        let ofDemand = DemandReader.split(input.overrides).demand
        var forSizing = input.forReader
        forSizing.isForSizing = true
        // Read the model first, so that typos are reported before a live cluster is queried.
        let loaded = try ModelReader.read(forSizing).withDataset
        reportWarnings(of: loaded)
        let stated = try loaded.demand(changedBy: ofDemand)
        func inputs(_ demand: Demand, observed: [String] = []) throws -> (LoadedModel, Demand) {
            forSizing.observed = observed
            return (try ModelReader.read(forSizing).replacingDemand(by: demand).withDataset, demand)
        }
        if let measure {
            let live = try measure(stated ?? DemandReader.read(overrides: ofDemand))
            return try inputs(live.demand, observed: live.directives)
        }
        if let stated { return try inputs(stated) }
        // A key count is enough: the rest is estimated, and the estimates are shown.
        if !ofDemand.isEmpty {
            let demand = try DemandReader.read(overrides: ofDemand)
            if demand.keys.value > 0 { return try inputs(demand) }
        }
        throw ModelError([
            Diagnostic(
                at: loaded.demandPlace, "no workload", "the number of keys, reads and writes is not set",
                instead: "add --set demand.keys=2M, pass a file with --demand, or measure a live cluster with "
                    + "--from HOST:PORT")
        ])
    }

    private func reportWarnings(of loaded: LoadedModel) {
        let waiting = UnschedulablePods.warnings(of: loaded.model, path: input.forReader.location)
        for warning in loaded.warnings + waiting { input.host.report("warning: \(warning)") }
    }
}
