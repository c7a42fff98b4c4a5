import Alternatives
import ArgumentParser
import FoundationEssentials
import ModelFile
import Requests
import Scenarios
import SystemModel

/// Shell completions that depend on a model. Each gets all words typed so far.
enum ModelCompletion {
    /// Completes files and, after a model, its scenarios.
    static let words = CompletionKind.custom { typed, _, prefix in
        let found = files(prefix) + ShippedModels.names
        return found + (model(in: typed)?.scenarioNames ?? []) + (typed.contains("what-if") ? whatIfWords : [])
    }

    private static var whatIfWords: [String] {
        let choices = Word.all.flatMap { word in word.choices.map { "\(word.name)=\($0)" } }
        let names = Word.all.filter(\.choices.isEmpty).map(\.name) + ["for", "after", "node", "zone", "pod", "count"]
        return names.map { "\($0)=" } + choices + WhatIfQuestion.bareWords
    }

    static let scenarios = CompletionKind.custom { typed, _, _ in model(in: typed)?.scenarioNames ?? [] }

    /// Keys of `--set`, up to the equals sign.
    static let settings = CompletionKind.custom { typed, _, _ in
        let keys =
            SettingName.known
            + parameters(typed, model(in: typed)).map { "scenario.\($0)" }
        return keys.map { "\($0)=" }
    }

    /// The parameters of the typed scenario, or of the default one.
    private static func parameters(_ typed: [String], _ loaded: LoadedModel?) -> [String] {
        guard let loaded else { return [] }
        let name = typed.last { loaded.scenarioNames.contains($0) } ?? loaded.firstScenario
        return (try? loaded.scenario(named: name))?.parameters.map(\.name) ?? []
    }

    /// Reads the model from the file arguments after the command's name.
    private static func model(in typed: [String]) -> LoadedModel? {
        // The word after an option is its value, such as the file of a report.
        let arguments = typed.indices.dropFirst(2).filter { !typed[$0 - 1].hasPrefix("-") }.map { typed[$0] }
        var paths = arguments.map(ShippedModels.path).filter { FileManager.default.fileExists(atPath: $0) }
        if paths.isEmpty, typed.dropFirst().first == "lab" { paths = [ShippedModels.path(LabCommand.standardModel)] }
        return paths.isEmpty ? nil : try? ClusterInput(paths).read()
    }

    private static func files(_ prefix: String) -> [String] {
        let folder = prefix.lastIndex(of: "/").map { String(prefix[...$0]) } ?? ""
        let names = try? FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)
        return (names ?? []).filter { !$0.hasPrefix(".") }.sorted().map { folder + $0 }
    }
}
