/// The scenarios of a model, with their parameters.
package struct ScenariosResult: CommandResult {
    package static let format = "rehearse.scenarios/v1"

    package struct Parameter: Codable, Sendable {
        package enum Kind: String, Codable, Sendable {
            case duration, count, choice, boolean, pod, node, zone, rack, process
        }

        package var name: String
        package var type: Kind
        package var value: String
        package var choices: [String]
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
        package var name: String
        package var question: String
        package var parameters: [Parameter]

        package init(name: String, question: String, parameters: [Parameter]) {
            self.name = name
            self.question = question
            self.parameters = parameters
        }
    }

    package var format: String
    package var version: String?
    package var model: String
    package var scenarios: [Scenario]
    package var scenarioErrors: [String]?
    package var command: String?

    package init(
        format: String, version: String?, model: String, scenarios: [Scenario], scenarioErrors: [String]?,
        command: String?
    ) {
        self.format = format
        self.version = version
        self.model = model
        self.scenarios = scenarios
        self.scenarioErrors = scenarioErrors
        self.command = command
    }
}
