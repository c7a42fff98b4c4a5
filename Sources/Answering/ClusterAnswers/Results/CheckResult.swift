package import Documents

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
        package let severity: Severity
        /// The object that it is about, such as `node/node1`.
        package let object: String
        /// The full text.
        package let finding: String
        /// A short form of the text.
        package let headline: String?
        /// The recommended fix.
        package let advice: String
        /// Whether the finding is specific to this model.
        package let scope: Scope?
    }

    package struct Line: Codable, Sendable {
        /// The setting or object that it is about.
        package let subject: String
        /// The value or interpretation.
        package let text: String
        /// The position in the input, as `FILE:LINE:COLUMN`.
        @OmittedIfNil package private(set) var place: String?
    }

    package struct IgnoredField: Codable, Sendable {
        /// The field's name.
        package let field: String
        /// The number of occurrences.
        package let count: Int
        /// The place of the first occurrence.
        package let first: String
    }

    @Inline package private(set) var header: ResultHeader
    /// The name of the model.
    package let model: String
    /// The problems, warnings and notes. Placements of new pods are not tried if the number of pods squared, times the
    /// number of workers, exceeds 20 million (450 pods on 100 workers); a warning then says so.
    package let findings: [Finding]
    /// The facts that were read from the files.
    package let understood: [Line]
    /// The assumptions about facts that the files don't state.
    package let assumed: [Line]
    /// The settings that are estimates.
    package let guessed: [Line]
    /// The fields of the input that were ignored.
    package let ignored: [IgnoredField]
    /// The scenarios that the model can run.
    package let scenarios: [ScenariosResult.Scenario]
    /// The errors in scenario files that can't be read.
    package let scenarioErrors: [String]
    /// The command that reproduces the result.
    package let command: String?
    /// The result of `--fail-on problem` or `warning`. A condition's `id` is the rule of a finding, `unknown` if the
    /// input may hide one, or the severity if there is neither.
    @OmittedIfNil package private(set) var gate: GateResult?
}
