import Wording

/// The parts that all results share: how to reproduce them, their assumptions and their validation.
///
/// Each page copies these fields from its result, and calls `fill` to add them to its report.
package struct Envelope {
    package var version: String?
    package var platform: ResultHeader.Platform?
    package var roles: RoleSource?
    var isPlacementAssumed = false
    package var command: String?
    package var seed: UInt64?
    /// The number of runs.
    package var replications: Int?
    package var engine: String?
    /// The `--set` options.
    package var settings: [String] = []
    /// The number of estimated settings, if the result states it.
    package var estimateCount: Int?
    /// The recommended change, if any.
    package var change: AdvisedChange?
    package var provenance: ResultProvenance?

    package init(
        version: String? = nil, platform: ResultHeader.Platform? = nil, roles: RoleSource? = nil,
        isPlacementAssumed: Bool = false, command: String? = nil, seed: UInt64? = nil,
        replications: Int? = nil, engine: String? = nil, settings: [String] = [], estimateCount: Int? = nil,
        change: AdvisedChange? = nil, provenance: ResultProvenance? = nil
    ) {
        self.version = version
        self.platform = platform
        self.roles = roles
        self.isPlacementAssumed = isPlacementAssumed
        self.command = command
        self.seed = seed
        self.replications = replications
        self.engine = engine
        self.settings = settings
        self.estimateCount = estimateCount
        self.change = change
        self.provenance = provenance
    }

    /// Fills in the parts that the result has. Other parts stay empty.
    package func fill(_ report: inout Report) {
        report.notice = notices
        report.placementNote = placementNote
        report.settingsLine = command.flatMap(SettingsLine.text(command:))
        report.reproduction = reproduction
        report.assumptions = assumptions
        report.notModelled = provenance?.notModelled ?? []
        report.validation = validation
        if let change = change.map(BestChangeText.init) {
            report.answer.append(change.sentence)
            report.change = change.blocks
        }
    }

    package var placementNote: String? { isPlacementAssumed ? Envelope.exampleNote : nil }

    package var notices: [Report.Block] { outageNotice + assumedRolesNotice + learnedNotice }

    package var learnedNotice: [Report.Block] { Self.learned(in: provenance?.assumptions).map { .paragraph($0) } }

    /// The sentence on the timings that recordings have supplied, if there is one.
    package static func learned(in assumptions: [ResultProvenance.Assumption]?) -> [String] {
        (assumptions ?? []).filter { $0.subject == "recordings" }.prefix(1).map(\.value)
    }

    /// Reports slots that have no working master now.
    private var outageNotice: [Report.Block] { roles?.outage.map { [.paragraph($0)] } ?? [] }

    /// The roles that were assumed because the input has none, and the command that reads the real ones.
    private var assumedRolesNotice: [Report.Block] {
        guard let roles, let notice = roles.notice, let command = roles.command else { return [] }
        let condition: String = roles.survivedOnlyIf?.value.map { " \($0)" } ?? ""
        return [.paragraph("\(notice)\(condition) To use the real roles:"), .code([command])]
    }

    /// The number of estimated values, and where they are listed; nil if there are none.
    package var guesses: String? {
        let count = estimateCount ?? assumptions.count(where: \.isGuess)
        guard count > 0 else { return nil }
        // Scenario parameters don't change the model.
        let settings = settings.filter { !$0.hasPrefix("scenario.") }
        let setOptions = settings.map { " --set \(Phrase.shellQuoted($0))" }.joined()
        let listing =
            path.map { path in
                ": rehearse check \(path) --verbose\(setOptions)\(PipedModel.explanation(of: path))"
            } ?? ""
        return "\(Phrase.count(count, "input")) \(count == 1 ? "is an estimate" : "are estimates")\(listing)"
    }

    package static let exampleNote: String = "The input has no placement, so this is one example."

    /// The options that are part of the input, and so belong to `path`.
    private static let inputOptions = ["--chart", "--values", "--release", "--namespace", "--demand"]

    /// The model's files, as the command names them before its options, quoted for a shell.
    package var path: String? {
        guard let command else { return nil }
        // Split the command at spaces outside single quotes, and keep the quotes.
        var words = [""]
        var isQuoted = false
        for character in command {
            if character == "'" { isQuoted.toggle() }
            if character == " ", !isQuoted { words.append("") } else { words[words.count - 1].append(character) }
        }
        // The first two words are `rehearse` and the subcommand.
        let files = words.dropFirst(2).prefix { !$0.hasPrefix("--") || Self.inputOptions.contains($0) }
        return files.isEmpty ? nil : files.map(PipedModel.named).joined(separator: " ")
    }

    /// Whether the servers are pods.
    var isKubernetes: Bool {
        if let platform { return platform == .kubernetes }
        // Older results have no `platform`, but only a Kubernetes model has manifests among its inputs.
        return inputPaths.contains { $0.hasPrefix("kubernetes/") }
    }

    private var inputPaths: [String] {
        provenance?.inputs.files.map(\.path) ?? []
    }

    private var reproduction: [Report.Fact] {
        var facts: [Report.Fact] = []
        if let command { facts.append(Report.Fact("Command", command, isCode: true)) }
        if let seed { facts.append(Report.Fact("Seed", "\(seed)")) }
        if let replications { facts.append(Report.Fact("Runs", Amounts.grouped(Double(replications)))) }
        if let version { facts.append(Report.Fact("Version", "rehearse \(version)")) }
        if let engine { facts.append(Report.Fact("Servers", engine)) }
        if let digest = provenance?.inputs.digest {
            facts.append(Report.Fact("Input digest", digest, isCode: true))
        }
        if !settings.isEmpty {
            facts.append(Report.Fact("Settings", settings.map { "--set \($0)" }.joined(separator: " "), isCode: true))
        }
        if !inputPaths.isEmpty { facts.append(Report.Fact("Inputs", FileList(paths: inputPaths).displayName)) }
        return facts
    }

    private var assumptions: [Report.Assumption] {
        let all = (provenance?.assumptions ?? []).map { assumption in
            Report.Assumption(
                assumption.subject, assumption.value, source: assumption.source,
                isGuess: assumption.kind == .guess, isDecision: assumption.kind == .reader)
        }
        // Choices made while reading the input come first, because a wrong one is more likely to reverse the answer
        // than a wrong number is.
        return all.filter(\.isDecision) + all.filter { !$0.isDecision }
    }

    private var validation: [String] {
        guard let validation = provenance?.validation else { return ["Not validated against your cluster."] }
        return [validation.status.capitalizedFirst + "."] + validation.evidence
    }
}

extension Envelope {
    package init(
        _ header: ResultHeader, _ provenance: ResultProvenance?, seed: UInt64? = nil, replications: Int? = nil,
        engine: String? = nil, settings: [String] = [], advice: ChangeAdvice? = nil
    ) {
        self.init(
            version: header.version, platform: header.platform, roles: header.roles,
            isPlacementAssumed: header.placementAssumed, command: provenance?.command,
            seed: seed, replications: replications, engine: engine, settings: settings, change: advice?.change,
            provenance: provenance)
    }
}
