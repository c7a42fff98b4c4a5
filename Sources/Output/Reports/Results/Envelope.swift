import Wording

/// What every result has in common: how to reproduce it, its assumptions and its validation.
struct Envelope {
    let root: ResultValue

    /// Fills in what the result says; results of commands without some of it leave that part empty.
    func fill(_ report: inout Report) {
        report.notice = outage + notice
        report.reproduction = reproduction
        report.assumptions = assumptions
        report.notModelled = root["notModelled"]?.texts ?? []
        report.validation = validation
        if let change = BestChangeWords(in: root) {
            report.answer.append(change.sentence)
            report.change = change.blocks
        }
    }

    /// Slots that have no working master now, unless the answer itself says so.
    private var outage: [Report.Block] {
        guard let outage = root[path: "roles.outage"]?.text, root["answer"]?.text?.contains(outage) != true else {
            return []
        }
        return [.paragraph(outage)]
    }

    /// The roles that were assumed because the input has none, and the command that reads the real ones.
    private var notice: [Report.Block] {
        guard let roles = root["roles"], let notice = roles["notice"]?.text, let command = roles["command"]?.text else {
            return []
        }
        // Some answers say nothing else.
        let isAnswer = roles["survivedOnlyIf"]?.text.map { root["answer"]?.text?.contains($0) ?? false } ?? false
        let condition = isAnswer ? "" : roles["survivedOnlyIf"]?.text.map { " \($0)" } ?? ""
        return [.paragraph("\(notice)\(condition) To use the real roles:"), .code([command])]
    }

    /// The number of guessed values, and where they are listed; nil if there are none.
    var guesses: String? {
        let counted = root.list("assumptions").count { $0["kind"]?.text == "guess" }
        let count = root["guesses"]?.integer ?? counted
        guard count > 0 else { return nil }
        // Scenario parameters don't change the model.
        let settings = (root["set"]?.texts ?? []).filter { !$0.hasPrefix("scenario.") }
        let words = settings.map { " --set \(Phrase.shellQuoted($0))" }.joined()
        let listing = path.map { ": rehearse check \($0) --verbose\(words)\(PipedModel.explanation(of: $0))" } ?? ""
        return "\(Phrase.count(count, "number")) behind this \(count == 1 ? "is a guess" : "are guesses")\(listing)"
    }

    /// The model's files, as the command names them before its options: as a shell takes them.
    var path: String? {
        guard let command = root["command"]?.text else { return nil }
        var words = [""]
        var isQuoted = false
        for character in command {
            if character == "'" { isQuoted.toggle() }
            if character == " ", !isQuoted { words.append("") } else { words[words.count - 1].append(character) }
        }
        let files = words.dropFirst(2).prefix { !$0.hasPrefix("--") }
        return files.isEmpty ? nil : files.map(PipedModel.named).joined(separator: " ")
    }

    /// Only models on Kubernetes have manifests.
    var isKubernetes: Bool {
        // Older results lack this field.
        if let platform = root["platform"]?.text { return platform == "kubernetes" }
        return root.list("inputs.files").contains { $0["path"]?.text?.hasPrefix("kubernetes/") == true }
    }

    private var reproduction: [Report.Fact] {
        var facts: [Report.Fact] = []
        if let command = root["command"]?.text { facts.append(Report.Fact("Command", command, isCode: true)) }
        if let seed = root["seed"]?.scalar { facts.append(Report.Fact("Seed", seed)) }
        if let count = root["replications"]?.number {
            facts.append(Report.Fact("Replications", Amounts.grouped(count)))
        }
        if let version = root["version"]?.text { facts.append(Report.Fact("Version", "rehearse \(version)")) }
        if let engine = root["engine"]?.text { facts.append(Report.Fact("Servers", engine)) }
        if let digest = (root[path: "inputs.digest"] ?? root["digest"])?.text {
            facts.append(Report.Fact("Digest of the inputs", digest, isCode: true))
        }
        if let settings = root["set"]?.texts, !settings.isEmpty {
            facts.append(Report.Fact("Settings", settings.map { "--set \($0)" }.joined(separator: " "), isCode: true))
        }
        let files = root[path: "inputs.files"]?.elements.compactMap { $0["path"]?.text } ?? []
        if !files.isEmpty { facts.append(Report.Fact("Inputs", FileList(paths: files).spoken)) }
        return facts
    }

    private var assumptions: [Report.Assumption] {
        let all = root.list("assumptions").compactMap { assumption -> Report.Assumption? in
            guard let subject = assumption["subject"]?.text else { return nil }
            let kind = assumption["kind"]?.text
            return Report.Assumption(
                subject, assumption["value"]?.scalar ?? "", source: assumption["source"]?.text ?? "",
                isGuess: kind == "guess", isDecision: kind == "reader")
        }
        // Decisions first: one wrong decision can reverse an answer, one wrong number seldom does.
        return all.filter(\.isDecision) + all.filter { !$0.isDecision }
    }

    private var validation: [String] {
        guard let validation = root["validation"] else { return ["Not validated against your cluster."] }
        let status = validation["status"]?.text.map { [$0.prefix(1).uppercased() + $0.dropFirst() + "."] } ?? []
        return status + (validation["evidence"]?.texts ?? [])
    }
}
