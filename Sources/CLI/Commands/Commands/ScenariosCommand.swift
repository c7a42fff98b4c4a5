import ArgumentParser
import ClusterAnswers
import Documents
import SavedText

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

    @OptionGroup var progress: QuietOption

    @OptionGroup var output: OutputOptions<DetailedFormats>

    func run() throws {
        let (result, errors) = try ScenariosResult.answer(system.input())
        try output.emit(result)
        guard errors.isEmpty else { throw ModelError(errors) }
    }
}
