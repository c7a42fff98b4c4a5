import Documents
import HelmCharts
import SavedText
import Wording

/// Command lines of Rehearse, for the user to copy.
package enum CommandText {
    /// The shell command that reproduces a result.
    package static func of(_ name: String, _ arguments: [String], _ settings: [String]) -> String {
        // A Helm chart is one argument that holds `--chart` and its options, and these are already quoted.
        (["rehearse", name] + arguments + settings.flatMap { ["--set", $0] })
            .map { ChartSource.isWord($0) ? $0 : Phrase.shellQuoted($0) }.joined(separator: " ")
    }

    /// The command for a follow-up question about the same model. Input from a pipe gets a placeholder as its name.
    package static func followUp(_ name: String, _ arguments: [String], _ settings: [String]) -> String {
        suggestion(name, arguments.map(PipedModel.named), settings)
    }

    /// A command that the user has not typed, so it must replace nothing. It writes no report, which would replace any
    /// file of that name by the time it is run, and its other output gets an unused path.
    package static func suggestion(_ name: String, _ arguments: [String], _ settings: [String]) -> String {
        let pathOptions: [String] = ["--patch"] + (commandsThatSaveOutput.contains(name) ? ["-o", "--output"] : [])
        var kept: [String] = []
        var rest: ArraySlice<String> = arguments[...]
        while let word = rest.popFirst() {
            if word == "--report" {
                _ = rest.popFirst()
            } else if pathOptions.contains(word), let path = rest.popFirst() {
                // The last of repeated options counts.
                if !rest.contains(word) { kept += [word, UnusedPath.like(path)] }
            } else if !["--no-figures", "--force"].contains(word) {
                kept.append(word)
            }
        }
        return of(name, kept, settings)
    }

    /// Elsewhere, `-o` is a format.
    private static let commandsThatSaveOutput: Set<String> = ["compare", "import", "lab", "record", "report", "watch"]
}
