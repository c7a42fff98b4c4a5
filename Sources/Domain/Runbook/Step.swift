package import Rollouts

/// One step of a fix, in two forms: lines to read and paste, and steps for `rehearse apply`.
package struct Step: Sendable, Equatable {
    /// How the step relates to the changed manifests of its fix.
    package enum Role: Sendable, Equatable {
        case ordinary
        /// It adds pods. If an operator owns the pods, a change of its resource replaces this step.
        case scaling
        /// The later steps need the changed files, so these are applied here.
        case applyingFiles
        /// It is based on a prediction of where a rollout puts the pods. `apply` chooses the masters and replicas by
        /// the real placement instead.
        case afterRollout
    }

    /// Shell commands and comments for the user.
    package var shown: [String]
    /// The equivalent steps for `rehearse apply`.
    package var planned: [RolloutStep]
    package var role: Role

    package init(shown: [String] = [], planned: [RolloutStep] = [], role: Role = .ordinary) {
        self.shown = shown
        self.planned = planned
        self.role = role
    }

    init(_ step: RolloutStep, shown: String...) { self.init(shown: shown, planned: [step]) }

    package static let applyingFiles = Step(role: .applyingFiles)

    /// Something that only a person can do. `apply` waits for it.
    ///
    /// - Parameter details: lines to show with it, such as YAML.
    package static func manual(_ text: String, details: [String] = []) -> Step {
        Step(shown: [comment(text)] + details, planned: [.manual(text: oneLine(text), details: details.map(oneLine))])
    }

    /// A manual step that `apply` skips if the worker is Ready already.
    package static func addWorker(_ name: String, _ text: String) -> Step {
        Step(.addWorkers(names: [name], text: oneLine(text)), shown: comment(text))
    }

    /// Information. `apply` prints it and goes on.
    package static func note(_ text: String) -> Step { Step(.note(text: oneLine(text)), shown: comment(text)) }

    /// A hint for people who paste the commands. `apply` does this itself.
    package static func hint(_ text: String) -> Step { Step(shown: [comment(text)]) }

    package func `as`(_ role: Role) -> Step { Step(shown: shown, planned: planned, role: role) }

    package static func comment(_ text: String) -> String { "# \(oneLine(text))" }

    /// A line break in a name would end a comment, and other control characters would reach the terminal.
    private static func oneLine(_ text: String) -> String {
        String(
            String.UnicodeScalarView(text.unicodeScalars.map { $0.properties.generalCategory == .control ? " " : $0 }))
    }
}
