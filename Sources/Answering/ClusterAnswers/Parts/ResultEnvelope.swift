package import Documents
package import InputFields
package import ModelFile
import Requests
import Scenarios
import SystemModel

/// The metadata that lets a report be built from a result alone: how to reproduce it, its assumptions, its limitations
/// and its validation.
package struct ResultEnvelope {
    /// The name in the format identifier: `run` in `rehearse.run/v1`.
    let name: String
    /// The shell command, without options that only affect formatting.
    let command: String
    /// The input files as they were read.
    let inputs: [InputFile]
    /// The `--set` options.
    let settings: [String]
    /// Estimates come first.
    let assumptions: [Assumption]
    /// The limitations of the simulator.
    let notModelled: [String]
    /// Sentences that describe how the simulator was validated.
    let evidence: [String]
    /// Whether the servers' roles were observed or assumed; nil without a cluster.
    private let roles: RoleSource?
    /// Pods, or processes on hosts.
    private let platform: ResultHeader.Platform?
    private let isPlacementAssumed: Bool
    /// The unverified condition under which the advice was simulated.
    private let advisedOnlyIf: String?

    /// - Parameters:
    ///   - arguments: the arguments that affect the result, in a fixed order. `--set` options are appended.
    ///   - loaded: the cluster whose platform, roles and placement the header describes.
    package init(
        _ name: String, arguments: [String], inputs: [InputFile], settings: [String], assumptions: [Assumption],
        notModelled: [String] = SimulatorLimitations.notModelled, evidence: [String], loaded: LoadedModel? = nil
    ) {
        self.name = name
        command = CommandText.of(name, arguments, settings)
        self.inputs = inputs
        self.settings = settings
        self.assumptions = assumptions
        self.notModelled = notModelled
        self.evidence = evidence
        platform = loaded.map { $0.model.kubernetes == nil ? .processes : .kubernetes }
        isPlacementAssumed = loaded?.isPlacementAssumed ?? false
        let notice: RoleNotice? = loaded.map { RoleNotice(name, $0, arguments: arguments, settings: settings) }
        roles = notice?.source
        advisedOnlyIf = notice?.condition.forAdvice
    }

    /// The envelope for simulations of one model.
    ///
    /// - Parameter scenario: the scenario whose file was read, if any.
    package init(_ name: String, arguments: [String], loaded: LoadedModel, scenario: String?, settings: [String]) {
        self.init(
            name, arguments: arguments, inputs: loaded.inputFiles(scenario: scenario), settings: settings,
            assumptions: loaded.assumptions, evidence: SimulatorLimitations.evidence(for: loaded.model), loaded: loaded)
    }

    package var header: ResultHeader { header(format: "rehearse.\(name)/v1") }

    package func header(format: String) -> ResultHeader {
        ResultHeader(
            format: format, version: ResultHeader.currentVersion, platform: platform, roles: roles,
            placementAssumed: isPlacementAssumed)
    }

    package var provenance: ResultProvenance {
        let files = inputs.map { ResultProvenance.File(path: $0.path, sha256: $0.sha256) }
        return ResultProvenance(
            command: command, inputs: .init(digest: "\(InputDigest(inputs, settings: settings))", files: files),
            assumptions: assumptions.map { .init($0) }, notModelled: notModelled,
            validation: .init(status: "not validated against your cluster", evidence: evidence))
    }

    /// Programs act on `bestChange`, so a change that helps only under an unverified condition gets another key.
    package func advice(_ change: AdvisedChange?) -> ChangeAdvice {
        guard let advisedOnlyIf, var change else { return ChangeAdvice(bestChange: change) }
        change.onlyIf = advisedOnlyIf
        return ChangeAdvice(bestChange: nil, conditionalChange: change)
    }
}

extension LoadedModel {
    /// Whether Rehearse has chosen the servers' workers, hosts or zones, because the files don't show them.
    fileprivate var isPlacementAssumed: Bool {
        if spread != nil, case .processes(let deployment) = model.deployment, deployment.hosts.count > 1 { return true }
        // CLUSTER NODES shows the real addresses. It is only assumed that each of them is a host.
        if model.evidence.placement == .assumed { return model.evidence.roles.source != .observed }
        return model.evidence.placement == .unknown
    }
}

/// Inside the extension below, `Assumption` would refer to the extended type.
private typealias ModelAssumption = Assumption

extension ResultProvenance.Assumption {
    fileprivate init(_ assumption: ModelAssumption) {
        let kind: Kind =
            switch assumption.kind {
            case .guess: .guess
            case .default: .default
            case .reader: .reader
            case .set: .set
            case .stated: .stated
            }
        self.init(subject: assumption.subject, value: assumption.value, source: assumption.source, kind: kind)
    }
}

extension StudyOptions {
    /// The envelope of a study's result.
    ///
    /// - Parameters:
    ///   - name: the name of the command and of its result format.
    ///   - arguments: this command's own arguments that affect the result.
    ///   - scenario: the scenario whose file was read, if any.
    func envelope(
        _ name: String, _ loaded: LoadedModel, arguments: [String] = [], scenario: String? = nil
    ) -> ResultEnvelope {
        let common = ["--runs", "\(runCount)", "--seed", "\(seed)"]
        return ResultEnvelope(
            name, arguments: input.arguments + arguments + common, loaded: loaded, scenario: scenario,
            settings: input.overrides)
    }

    /// - Parameter notes: explanations of the study's terms and numbers.
    func summary(_ loaded: LoadedModel, answer: String, notes: [String], runs: Int? = nil, isComplete: Bool)
        -> StudySummary
    {
        StudySummary(
            model: loaded.model.name, engine: loaded.model.engine.rawValue, seed: UInt64(seed),
            replications: runs ?? runCount, set: input.overrides, guesses: loaded.guessed.count, complete: isComplete,
            answer: answer, notes: notes)
    }
}
