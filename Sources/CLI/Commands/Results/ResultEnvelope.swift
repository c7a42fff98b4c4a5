import ModelFile
import RedisCluster
import Reports
import SystemModel
import Wording

/// What each result says about itself beside its answer, so that a report can be made of the result alone: how to
/// reproduce it, its assumptions, its limits and its validation.
struct ResultEnvelope {
    typealias Entry = (key: String, value: Document)

    /// `run` of `rehearse.run/v1`.
    let name: String
    /// As a shell takes it; without what only changes the form of the answer.
    let command: String
    /// As they were read.
    let inputs: [InputFile]
    /// The `--set` options.
    let settings: [String]
    /// Guesses first.
    let assumptions: [Assumption]
    let notModelled: [String]
    let evidence: [String]
    /// The roles and their source.
    private var roles: Entry?
    /// Pods, or processes on hosts.
    private var platform: Entry?
    /// The unverified condition under which the advice was simulated.
    private var advisedOnlyIf: String?

    /// - Parameter arguments: what reaches the result, in a fixed order; `--set` options are added.
    init(
        _ name: String, arguments: [String], inputs: [InputFile], settings: [String], assumptions: [Assumption],
        notModelled: [String] = ModelBounds.notModelled, evidence: [String]
    ) {
        self.name = name
        command = ResultEnvelope.command(name, arguments, settings)
        self.inputs = inputs
        self.settings = settings
        self.assumptions = assumptions
        self.notModelled = notModelled
        self.evidence = evidence
    }

    /// What repeats a result, as a shell takes it.
    static func command(_ name: String, _ arguments: [String], _ settings: [String]) -> String {
        (["rehearse", name] + arguments + settings.flatMap { ["--set", $0] }).map(Phrase.shellQuoted)
            .joined(separator: " ")
    }

    /// What answers the next question about the same model.
    static func next(_ name: String, _ paths: [String], _ settings: [String]) -> String {
        command(name, paths.map(PipedModel.named), settings)
    }

    /// The envelope for simulations of one model.
    ///
    /// - Parameter scenario: the one whose file was read, if one was.
    init(_ name: String, arguments: [String], loaded: LoadedModel, scenario: String?, settings: [String]) {
        self.init(
            name, arguments: arguments, inputs: loaded.inputFiles(scenario: scenario), settings: settings,
            assumptions: loaded.assumptions, evidence: ModelBounds.evidence(for: loaded.model))
        tell(of: loaded, arguments)
    }

    /// Records the platform and the source of the roles.
    mutating func tell(of loaded: LoadedModel, _ arguments: [String]) {
        let isKubernetes = if case .kubernetes = loaded.model.deployment { true } else { false }
        platform = ("platform", .text(isKubernetes ? "kubernetes" : "processes"))
        roles = RoleNotice(name, loaded, arguments: arguments, settings: settings).entry
        advisedOnlyIf = RoleDoubtWords.adviceHoldsOnlyIf(loaded.model)
    }

    /// The whole result: format and version first, then what is the command's own, then the rest of the envelope.
    func document(_ entries: [Entry]) -> Document {
        let head: [Entry] =
            [("format", .text("rehearse.\(name)/v1")), ("version", .text(Rehearse.version))]
            + [platform, roles].compactMap(\.self)
        let validation = Document.object([
            ("status", .text("not validated against your cluster")), ("evidence", .texts(evidence)),
        ])
        let foot: [Entry] = [
            ("command", .text(command)), ("inputs", inputsDocument),
            ("assumptions", .list(assumptions.map(ResultEnvelope.document))), ("notModelled", .texts(notModelled)),
            ("validation", validation),
        ]
        return .object(head + entries.flatMap(settled) + foot)
    }

    /// Programs act on `bestChange`, so a change that helps only under an unverified condition gets another key.
    private func settled(_ entry: Entry) -> [Entry] {
        guard let advisedOnlyIf, entry.key == "bestChange", case .object(let change) = entry.value else {
            return [entry]
        }
        return [
            ("bestChange", .null), ("conditionalChange", .object([("onlyIf", .text(advisedOnlyIf))] + change)),
        ]
    }

    private var inputsDocument: Document {
        let files = inputs.map { file in
            Document.object([("path", .text(file.path)), ("sha256", .text(file.sha256))])
        }
        return .object([
            ("digest", .text("\(InputDigest(inputs, settings: settings))")), ("files", .list(files)),
        ])
    }

    private static func document(_ assumption: Assumption) -> Document {
        .object([
            ("subject", .text(assumption.subject)), ("value", .text(assumption.value)),
            ("source", .text(assumption.source)), ("kind", .text(assumption.kind.rawValue)),
        ])
    }
}
