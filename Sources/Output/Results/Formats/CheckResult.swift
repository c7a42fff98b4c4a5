// The JSON of `rehearse check`. The model is the cluster as Rehearse has read it from the input files. A finding is a
// weakness in it, and a `Line` is one fact that was read, assumed or estimated. An `@Inline` property has its fields
// directly in the enclosing JSON object.

/// The findings on a model, and how its files were interpreted.
package struct CheckResult: CommandResult {
    package static let format = "rehearse.check/v1"

    package struct Finding: Codable, Sendable {
        package enum Severity: String, CaseIterable, Codable, Sendable { case problem, warning, note }

        package enum Scope: String, CaseIterable, Codable, Sendable {
            case thisModel = "this model"
            case mostClusters = "most clusters"
        }

        /// The finding's severity.
        package var severity: Severity
        /// The object that it is about, such as `node/node1`.
        package var object: String
        /// The full text.
        package var finding: String
        /// A short form of the text.
        package var headline: String?
        /// The recommended fix.
        package var advice: String
        /// Whether the finding is specific to this model.
        package var scope: Scope?

        package init(
            severity: Severity, object: String, finding: String, headline: String? = nil, advice: String,
            scope: Scope? = nil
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
        /// The setting or object that it is about.
        package var subject: String
        /// The value or interpretation.
        package var text: String
        /// The position in the input, as `FILE:LINE:COLUMN`.
        @OmittedIfNil package var place: String?

        package init(subject: String, text: String, place: String? = nil) {
            self.subject = subject
            self.text = text
            self.place = place
        }
    }

    package struct IgnoredField: Codable, Sendable {
        /// The field's name.
        package var field: String
        /// The number of occurrences.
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
    /// The name of the model.
    package var model: String
    /// The problems, warnings and notes. Placements of new pods are not tried if the number of pods squared, times the
    /// number of workers, exceeds 20 million (450 pods on 100 workers); a warning then says so.
    package var findings: [Finding]
    /// The facts that were read from the files.
    package var understood: [Line]
    /// The assumptions about facts that the files don't state.
    package var assumed: [Line]
    /// The settings that are estimates.
    package var guessed: [Line]
    /// The fields of the input that were ignored.
    package var ignored: [IgnoredField]
    /// The scenarios that the model can run.
    package var scenarios: [ScenariosResult.Scenario]
    /// The errors in scenario files that can't be read.
    package var scenarioErrors: [String]
    /// The command that reproduces the result.
    package var command: String?
    /// The result of `--fail-on problem` or `warning`. A condition's `id` is the rule of a finding, `unknown` if the
    /// input may hide one, or the severity if there is neither.
    @OmittedIfNil package var gate: OverviewResult.Gate?

    package init(
        header: ResultHeader, model: String, findings: [Finding], understood: [Line], assumed: [Line], guessed: [Line],
        ignored: [IgnoredField], scenarios: [ScenariosResult.Scenario], scenarioErrors: [String],
        command: String? = nil, gate: OverviewResult.Gate? = nil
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
        self.gate = gate
    }
}
