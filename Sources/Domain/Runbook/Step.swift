import Wording

/// One step of a fix, in two forms: lines to read and paste, and lines of commands.sh, which check each result.
package struct Step: Sendable, Equatable {
    package enum Role: Sendable, Equatable {
        case ordinary
        /// It adds pods. If an operator owns the pods, a change of its resource replaces this step.
        case scaling
        /// The later steps need the changed files, so these are applied here.
        case applyingFiles
        /// It assumes the places that a rollout gives the pods. The script chooses its commands by the real places.
        case afterRollout
    }

    /// A value that the script asks for before it first needs it.
    package struct Question: Sendable, Equatable {
        let variable: String
        let prompt: String

        package init(variable: String, prompt: String) { (self.variable, self.prompt) = (variable, prompt) }
    }

    package var shown: [String]
    /// Calls of the functions in Scripts/steps.sh, or other shell lines.
    package var script: [String]
    package var questions: [Question]
    package var role: Role

    package init(shown: [String] = [], script: [String] = [], questions: [Question] = [], role: Role = .ordinary) {
        (self.shown, self.script, self.questions, self.role) = (shown, script, questions, role)
    }

    package static let applyingFiles = Step(role: .applyingFiles)

    /// Something that only a person can do. The script waits for it.
    ///
    /// - Parameter details: lines to show with it, such as YAML.
    package static func manual(_ text: String, details: [String] = []) -> Step {
        let words = ([oneLine(text)] + details.map(oneLine)).map(Phrase.shellQuoted)
        return Step(shown: [comment(text)] + details, script: ["manual \(words.joined(separator: " \\\n    "))"])
    }

    /// Information. The script prints it and goes on.
    package static func note(_ text: String) -> Step {
        Step(shown: [comment(text)], script: ["say \(Phrase.shellQuoted(oneLine(text)))"])
    }

    /// A hint for people who paste the commands. The script does this itself.
    package static func hint(_ text: String) -> Step { Step(shown: [comment(text)]) }

    package func `as`(_ role: Role) -> Step {
        Step(shown: shown, script: script, questions: questions, role: role)
    }

    package static func comment(_ text: String) -> String { "# \(oneLine(text))" }

    /// A line break in a name would end a comment, and other control characters would reach the terminal.
    private static func oneLine(_ text: String) -> String {
        String(
            String.UnicodeScalarView(text.unicodeScalars.map { $0.properties.generalCategory == .control ? " " : $0 }))
    }
}
