package import SavedText

/// The result of `check`: how the files were read, and the findings.
package struct CheckReport: Sendable {
    /// One statement about the model, with its source location if there is one.
    package struct Line: Sendable, Equatable {
        package var subject: String
        package var text: String
        package var location: InputLocation?

        package init(_ subject: String, _ text: String, at location: InputLocation? = nil) {
            self.subject = subject
            self.text = text
            self.location = location
        }
    }

    package var model: String
    package var understood: [Line]
    /// The assumptions made for values that the files don't specify.
    package var assumed: [Line]
    /// The numbers of the environment that are estimates.
    package var guessed: [Line]
    package var ignored: [IgnoredField]
    package var findings: [Finding]
    /// The scenarios that can be run, with their questions and parameters.
    package var scenarios: [ScenarioSummary]
    /// The errors in scenario files. The model itself has none, or there would be no report.
    package var scenarioErrors: [Diagnostic]

    package init(
        model: String, understood: [Line], assumed: [Line], guessed: [Line], ignored: [IgnoredField],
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
            (self.name, self.type, self.value) = (name, type, value)
            (self.choices, self.description) = (choices, description)
        }
    }

    package var name: String
    package var question: String
    package var parameters: [Parameter]

    package init(name: String, question: String, parameters: [Parameter]) {
        (self.name, self.question, self.parameters) = (name, question, parameters)
    }
}
