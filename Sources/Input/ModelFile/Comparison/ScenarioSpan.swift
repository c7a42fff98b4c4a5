import SavedText
import SystemModel

extension LoadedModel {
    /// Whether the scenario's file sets its own observation time.
    package func setsHorizon(ofScenario name: String) -> Bool {
        guard let file = scenarioFiles.first(where: { $0.name == name }), let source = try? file.source.get(),
            let document = try? YAMLReader.documents(of: source).first
        else { return false }
        return document["spec"]?["until"] != nil
    }
}
