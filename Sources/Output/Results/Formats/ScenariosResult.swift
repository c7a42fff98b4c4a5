/// The scenarios of a model, with their parameters.
package struct ScenariosResult: CommandResult {
    package static let format = "rehearse.scenarios/v1"

    package struct Parameter: Codable, Sendable {
        package enum Kind: String, CaseIterable, Codable, Sendable {
            case duration, count, choice, boolean, pod, node, zone, rack, process, percent, target
        }

        /// The parameter's name.
        package var name: String
        /// The kind of value that it takes.
        package var type: Kind
        /// The default value.
        package var value: String
        /// The values to choose from.
        package var choices: [String]
        /// The parameter's meaning.
        package var description: String

        package init(name: String, type: Kind, value: String, choices: [String], description: String) {
            self.name = name
            self.type = type
            self.value = value
            self.choices = choices
            self.description = description
        }
    }

    package struct Scenario: Codable, Sendable {
        /// The name for `--scenario`.
        package var name: String
        /// The question that the scenario answers.
        package var question: String
        /// The parameters that `--set scenario.NAME=VALUE` changes.
        package var parameters: [Parameter]

        package init(name: String, question: String, parameters: [Parameter]) {
            self.name = name
            self.question = question
            self.parameters = parameters
        }
    }

    /// The name and version of the format.
    package var format: String
    /// The version of Rehearse that wrote the result.
    package var version: String?
    /// The name of the model.
    package var model: String
    /// The scenarios that the model can run.
    package var scenarios: [Scenario]
    /// The errors in scenario files that can't be read.
    package var scenarioErrors: [String]?
    /// The command that reproduces the result.
    package var command: String?

    package init(
        format: String, version: String? = nil, model: String, scenarios: [Scenario], scenarioErrors: [String]? = nil,
        command: String? = nil
    ) {
        self.format = format
        self.version = version
        self.model = model
        self.scenarios = scenarios
        self.scenarioErrors = scenarioErrors
        self.command = command
    }
}
