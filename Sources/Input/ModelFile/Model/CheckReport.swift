package import InputFields
package import SavedText

/// The result of `check`: how the files were read, and the findings.
package struct CheckReport: Sendable {
    package var model: String
    package var understood: [ModelStatement]
    /// The assumptions made for values that the files don't specify.
    package var assumed: [ModelStatement]
    /// The numbers of the environment that are estimates.
    package var guessed: [ModelStatement]
    package var ignored: [IgnoredField]
    package var findings: [Finding]
    /// The scenarios that can be run, with their questions and parameters.
    package var scenarios: [ScenarioSummary]
    /// The errors in scenario files. The model itself has none, or there would be no report.
    package var scenarioErrors: [Diagnostic]

    package init(
        model: String, understood: [ModelStatement], assumed: [ModelStatement], guessed: [ModelStatement],
        ignored: [IgnoredField],
        findings: [Finding], scenarios: [ScenarioSummary], scenarioErrors: [Diagnostic]
    ) {
        self.model = model
        self.understood = understood
        self.assumed = assumed
        self.guessed = guessed
        self.ignored = ignored
        self.findings = findings
        self.scenarios = scenarios
        self.scenarioErrors = scenarioErrors
    }
}

/// A scenario as listings show it.
package struct ScenarioSummary: Sendable, Equatable {
    package struct Parameter: Sendable, Equatable {
        package var name: String
        package var type: String
        /// The default.
        package var value: String
        /// The allowed values, if they can be listed.
        package var choices: [String]
        package var description: String

        package init(name: String, type: String, value: String, choices: [String], description: String) {
            self.name = name
            self.type = type
            self.value = value
            self.choices = choices
            self.description = description
        }
    }

    package var name: String
    package var question: String
    package var parameters: [Parameter]

    package init(name: String, question: String, parameters: [Parameter]) {
        self.name = name
        self.question = question
        self.parameters = parameters
    }
}
