package import ModelFile
import ModelSources
package import SavedText
import Settings
package import SystemModel

extension LoadedModel {
    /// Reads and validates one scenario against the model, with the `scenario.NAME=VALUE` among the overrides applied.
    package func scenario(named name: String, overrides texts: [String] = []) throws(ModelError) -> Scenario {
        let log = DiagnosticLog()
        let overrides = texts.filter { $0.trimmed.hasPrefix("scenario.") }.compactMap { Override($0, log: log) }
        guard let file = scenarioFiles.first(where: { $0.name == name }) else {
            // The manual's examples use this name, which only some models have a file for.
            if name == "delete-pod" { return try scenario(named: BuiltInScenarios.first(of: model), overrides: texts) }
            if let reason = unsuitableReason(name) { throw ModelError([reason]) }
            if name.contains("."), SourceFile.exists(name) {
                throw ModelError([
                    Diagnostic(
                        at: .start(of: name), "a file in place of a scenario's name", "only a name is accepted here",
                        instead: "put the file in the model's scenarios/ folder, and name it without its extension")
                ])
            }
            let suggestion = Suggestion.nearest(to: name, among: scenarioNames).map { "did you mean \"\($0)\"?" }
            throw ModelError([
                Diagnostic(
                    at: location, "no scenario or file named \"\(YAMLNode.shortened(name))\"",
                    "the scenarios are \(scenarioNames.joined(separator: ", "))",
                    instead: suggestion ?? "write one of these")
            ])
        }
        let scenario = ScenarioReader(model: model(of: file), log: log).read(file: file, overrides)?.scenario
        try log.throwIfFailed()
        guard let scenario else { throw ModelError(log.errors, omitted: log.omitted) }
        return scenario
    }

    /// Reads every scenario file. Returns the runnable scenarios, and the errors in the others.
    package func scenarioListing() -> (summaries: [ScenarioSummary], errors: [Diagnostic]) {
        var summaries: [ScenarioSummary] = []
        var errors: [Diagnostic] = []
        for file in scenarioFiles {
            let log = DiagnosticLog()
            if let reading = ScenarioReader(model: model(of: file), log: log).read(file: file, []) {
                summaries.append(reading.summary)
            }
            errors += log.errors
        }
        return (summaries, errors)
    }

    /// Whether the scenario's file sets its own observation time.
    package func setsHorizon(ofScenario name: String) -> Bool {
        guard let file = scenarioFiles.first(where: { $0.name == name }), let source = try? file.source.get(),
            let document = try? YAMLReader.documents(of: source).first
        else { return false }
        return document["spec"]?["until"] != nil
    }
}
