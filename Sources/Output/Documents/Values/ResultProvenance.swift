/// The last fields of a result: how to reproduce it, its assumptions, its limits and its validation.
package struct ResultProvenance: FieldGroup {
    package static let requiredKey = "command"
    package struct Inputs: Codable, Sendable {
        /// The SHA-256 of the output of `sha256sum` for the files in the model's directory, followed by a line `set
        /// KEY=VALUE` for each `--set`.
        package var digest: String
        /// The files with their checksums.
        package var files: [File]

        package init(digest: String, files: [File]) {
            self.digest = digest
            self.files = files
        }
    }

    package struct File: Codable, Sendable {
        /// The file's path.
        package var path: String
        /// The SHA-256 of its contents.
        package var sha256: String

        package init(path: String, sha256: String) {
            self.path = path
            self.sha256 = sha256
        }
    }

    package struct Assumption: Codable, Sendable {
        package enum Kind: String, CaseIterable, Codable, Sendable {
            case guess, `default`, stated
            /// A choice that a reader made because the files don't specify it.
            case reader
            /// A value from `--set`.
            case set
        }

        /// The setting or object that it is about.
        package var subject: String
        /// The value that was used.
        package var value: String
        /// The source of the value.
        package var source: String
        /// `guess` (an estimate), `default` (not in the files), `reader` (ambiguous in the files), `set` (by `--set`)
        /// or `stated` (with a source).
        package var kind: Kind

        package init(subject: String, value: String, source: String, kind: Kind) {
            self.subject = subject
            self.value = value
            self.source = source
            self.kind = kind
        }
    }

    package struct Validation: Codable, Sendable {
        /// The extent to which this result is validated, as text.
        package var status: String
        /// The results of tests against real systems.
        package var evidence: [String]

        package init(status: String, evidence: [String]) {
            self.status = status
            self.evidence = evidence
        }
    }

    /// The command that reproduces the result.
    package var command: String
    /// The files that were read.
    package var inputs: Inputs
    /// The assumptions, sorted by `kind`.
    package var assumptions: [Assumption]
    /// The limitations of the simulation.
    package var notModelled: [String]
    /// The comparisons of the simulation with real systems.
    package var validation: Validation

    package init(
        command: String, inputs: Inputs, assumptions: [Assumption], notModelled: [String], validation: Validation
    ) {
        self.command = command
        self.inputs = inputs
        self.assumptions = assumptions
        self.notModelled = notModelled
        self.validation = validation
    }
}
