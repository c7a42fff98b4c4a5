/// The findings on a model, and how its files were interpreted.
package struct CheckResult: CommandResult {
    package static let format = "rehearse.check/v1"

    package struct Finding: Codable, Sendable {
        package enum Severity: String, CaseIterable, Codable, Sendable { case problem, warning, note }

        package enum Scope: String, Codable, Sendable {
            case thisModel = "this model"
            case mostClusters = "most clusters"
        }

        package var severity: Severity
        package var object: String
        package var finding: String
        package var headline: String?
        package var advice: String
        package var scope: Scope?

        package init(
            severity: Severity, object: String, finding: String, headline: String?, advice: String, scope: Scope?
        ) {
            self.severity = severity
            self.object = object
            self.finding = finding
            self.headline = headline
            self.advice = advice
            self.scope = scope
        }
    }

    package struct Line: Codable, Sendable {
        package var subject: String
        package var text: String
        /// `FILE:LINE:COLUMN`.
        @OmittedIfNil package var place: String?

        package init(subject: String, text: String, place: String? = nil) {
            self.subject = subject
            self.text = text
            self.place = place
        }
    }

    package struct IgnoredField: Codable, Sendable {
        package var field: String
        package var count: Int
        /// The place of the first occurrence.
        package var first: String

        package init(field: String, count: Int, first: String) {
            self.field = field
            self.count = count
            self.first = first
        }
    }

    @Inline package var header: ResultHeader
    package var model: String
    package var findings: [Finding]
    package var understood: [Line]
    package var assumed: [Line]
    package var guessed: [Line]
    package var ignored: [IgnoredField]
    package var scenarios: [ScenariosResult.Scenario]
    package var scenarioErrors: [String]
    package var command: String?
    @OmittedIfNil package var gate: OverviewResult.Gate?

    package init(
        header: ResultHeader, model: String, findings: [Finding], understood: [Line], assumed: [Line], guessed: [Line],
        ignored: [IgnoredField], scenarios: [ScenariosResult.Scenario], scenarioErrors: [String], command: String?
    ) {
        self.header = header
        self.model = model
        self.findings = findings
        self.understood = understood
        self.assumed = assumed
        self.guessed = guessed
        self.ignored = ignored
        self.scenarios = scenarios
        self.scenarioErrors = scenarioErrors
        self.command = command
    }
}
