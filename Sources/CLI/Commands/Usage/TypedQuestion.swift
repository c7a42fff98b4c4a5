import FoundationEssentials
import Glibc
import ModelFile
import Planning
import Requests
import Scenarios
import Survival

/// The positional arguments of an invalid command line, split into the cluster's files and the other words.
/// `CommandHint` builds its suggestion from them.
struct TypedQuestion {
    let files: [String]
    let words: [String]
    /// The options that mean the same to `run` and `what-if`.
    let options: [String]
    /// Nil if the cluster is invalid, or can't be read again.
    private let loaded: LoadedModel?

    private static let sharedOptions =
        [
            "--set", "--demand", "--chart", "--values", "--release", "--namespace", "--runs", "--seed",
        ] + DeclaredOption.all(of: HistoryOptions.self).map(\.name)

    /// Nil if no cluster is named.
    init?(_ typed: TypedArguments) {
        files = typed.positionals.filter(Self.isInput)
        words = typed.positionals.filter { !Self.isInput($0) }
        guard !files.isEmpty || typed["--chart"] != nil else { return nil }
        options = typed.options.filter { Self.sharedOptions.contains($0.name) }.flatMap(\.words)
        let paths = files.map(ShippedModels.path)
        let canReadAgain = typed["--chart"] == nil && paths.allSatisfy(Self.isFileOrFolder)
        loaded = canReadAgain ? try? ClusterInput(paths).read() : nil
    }

    static func isInput(_ word: String) -> Bool {
        word == "-" || FileManager.default.fileExists(atPath: ShippedModels.path(word))
    }

    /// False for a pipe.
    private static func isFileOrFolder(_ path: String) -> Bool {
        var status = stat()
        return path != "-" && stat(path, &status) == 0 && [S_IFREG, S_IFDIR].contains(status.st_mode & S_IFMT)
    }

    var scenarios: [String] { loaded?.scenarioNames ?? FaultKind.allCases.map(\.rawValue) }

    /// The scenario in which a master dies, if it is known.
    var defaultScenario: String? { loaded?.firstScenario }

    /// The `--set` value that gives the scenario this pod, worker, zone or choice.
    func setting(of scenario: String, to value: String) -> String? {
        let summary = loaded?.scenarioListing().summaries.first { $0.name == scenario }
        return summary?.parameters.first { $0.choices.contains(value) }.map { "scenario.\($0.name)=\(value)" }
    }

    /// The words without typos, if `what-if` understands them as an event of this cluster while `run` does not.
    var eventOfWhatIf: [String]? {
        guard let loaded, let question = try? WhatIfQuestion.parse(words, about: loaded) else { return nil }
        if words.count == 1, (try? loaded.scenario(named: words[0])) != nil { return nil }
        let isKnown: Bool = question.chains.joined().allSatisfy { $0.derived != nil || scenarios.contains($0.name) }
        return isKnown && !question.chains.isEmpty ? question.words : nil
    }

    /// The words as `what-if` takes them; nil unless they are changes or several events.
    func whatIfWords(_ words: [String]) -> [String]? {
        let steps = Proposal.Kind.allCases.map(\.traits.id)
        var result: [String] = []
        var hasEvent = false
        for word in words where word != "then" {
            if scenarios.contains(word) {
                if hasEvent { result.append("then") }
                hasEvent = true
            } else if !word.contains("="), !steps.contains(word) {
                return nil
            }
            result.append(word)
        }
        return result.allSatisfy(scenarios.contains) ? nil : result
    }

    /// Whether the words are one scenario and values for its own parameters, which `run` and `what-if` read alike.
    var isOneScenario: Bool {
        guard let summary = loaded?.scenarioListing().summaries.first(where: { $0.name == words.first }) else {
            return false
        }
        return words.dropFirst().allSatisfy { word in summary.parameters.contains { word.hasPrefix("\($0.name)=") } }
    }
}
