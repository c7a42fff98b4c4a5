import Alternatives
import Capacity
import Findings
import InputFields
package import ModelFile
import ModelSources
package import SavedText
import Scenarios
import Survival
import SystemModel

/// Reads models, and reports their warnings: each one once, however many alternatives share it.
package struct WarningReporter {
    private let host: any StudyHost
    private var reported: Set<String> = []

    /// The other versions of the cluster in a comparison; an option has an effect if it has one on any of them. While
    /// they are not known, warnings about options are held back.
    package var otherVersions: [LoadedModel]? = []

    package init(host: any StudyHost) { self.host = host }

    mutating func read(_ input: ClusterInput) throws -> LoadedModel {
        let loaded = try input.read()
        let replaced = "note: the manifests replace \(loaded.replacedObjects.joined(separator: ", ")) of the dump"
        if !loaded.replacedObjects.isEmpty, reported.insert(replaced).inserted { host.report(replaced) }
        warn(loaded.warnings)
        if let draft = try input.draft() { explain(draft, giving: loaded) }
        return loaded
    }

    /// Reports the assumptions behind shorthands such as `--set workers=3`, and the pods that they leave Pending.
    private mutating func explain(_ draft: InputDraft, giving loaded: LoadedModel) {
        var lines: [String] = []
        if !draft.assumptions.isEmpty {
            lines.append("note: --set assumes: \(draft.assumptions.joined(separator: "; "))")
        }
        if draft.changesObjects, let pending = PendingPods(in: loaded.model, comparedWith: draft.today.model) {
            lines.append("warning: with --set, \(pending.reason)")
        }
        for line in lines where reported.insert(line).inserted { host.report(line) }
    }

    /// Reads a model for a command that simulates it, and also warns about pods that never start.
    package mutating func readForSimulation(
        _ input: ClusterInput, scenario: String? = nil
    ) throws -> LoadedModel {
        var loaded = try read(input).withLayout(forScenario: scenario)
        try loaded.refuseIfTooLarge()
        let needsWrites: Bool? = scenario.flatMap { name in
            FaultKind(rawValue: name)?.needsWrites ?? (try? loaded.scenario(named: name))?.needsWrites
        }
        if needsWrites == true { loaded = loaded.withWrites }
        warn(loaded.warnings)
        warn(UnschedulablePods.warnings(of: loaded.model, path: input.forReader.location))
        if !input.overrides.isEmpty { warnOfProblems(of: loaded, in: input) }
        return loaded
    }

    /// Warns about `check` problems that only the settings introduce, because they can make results look better.
    private mutating func warnOfProblems(of loaded: LoadedModel, in input: ClusterInput) {
        guard let plain = try? input.replacing(overrides: []).read() else { return }
        for finding in loaded.newProblems(since: plain) {
            let text = "warning: with --set, \(finding.object): \(finding.sentence); \(finding.advice)"
            if reported.insert(text).inserted { host.report(text) }
        }
    }

    package mutating func warn(_ warnings: [Diagnostic]) {
        for warning in warnings where !(warning.isAdvisory && host.isBrief) {
            if case .option = warning.location, otherVersions?.allSatisfy({ $0.warnings.contains(warning) }) != true {
                continue
            }
            if reported.insert("\(warning)").inserted { host.report("warning: \(warning)") }
        }
    }
}

extension LoadedModel {
    package var isTooLargeToSimulate: Bool { demand.flatMap { WorkloadModel(model)?.isTooLargeToSimulate($0) } == true }

    func refuseIfTooLarge() throws(ModelError) {
        guard isTooLargeToSimulate else { return }
        throw ModelError([
            Diagnostic(
                at: demandLocation, "a shard that takes more than \(WorkloadModel.maxHours) hours to copy and load",
                "that is the limit of the simulation",
                instead:
                    "check the keys and the speeds of the workload, or find the number of shards with rehearse capacity"
            )
        ])
    }
}
