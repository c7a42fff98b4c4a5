import ArgumentParser
import ModelFile
import Results
import SavedText
import SystemModel

/// Lists the scenarios of a model.
struct ScenariosCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scenarios", abstract: "List a model's scenarios and their parameters.",
        discussion: """
            EXAMPLES
              rehearse scenarios models/two-nodes-six-pods

            Each parameter is shown with its default, in the form that `rehearse run` accepts, and its allowed values.
            """.reflowed)

    @OptionGroup var system: ModelOptions

    @OptionGroup var output: OutputOptions<StoryFormats>

    func run() throws {
        let loaded = try system.load()
        let (scenarios, errors) = loaded.scenarioListing()
        try output.emit(
            ScenariosResult(
                format: ScenariosResult.format, version: Rehearse.version, model: loaded.model.name,
                scenarios: scenarios.map(\.inResults), scenarioErrors: errors.map(\.description),
                command: system.command("scenarios")))
        guard errors.isEmpty else { throw ModelError(errors) }
    }
}
