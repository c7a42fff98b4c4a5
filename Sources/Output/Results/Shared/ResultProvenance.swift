/// The last fields of a result: how to reproduce it, its assumptions, its limits and its validation.
package struct ResultProvenance: FieldGroup {
    package static let requiredKey = "command"
    package struct Inputs: Codable, Sendable {
        package var digest: String
        package var files: [File]

        package init(digest: String, files: [File]) {
            self.digest = digest
            self.files = files
        }
    }

    package struct File: Codable, Sendable {
        package var path: String
        package var sha256: String

        package init(path: String, sha256: String) {
            self.path = path
            self.sha256 = sha256
        }
    }

    package struct Assumption: Codable, Sendable {
        package enum Kind: String, Codable, Sendable {
            case guess, `default`, stated
            /// A choice that a reader made because the files don't specify it.
            case reader
            /// A value from `--set`.
            case set
        }

        package var subject: String
        package var value: String
        package var source: String
        package var kind: Kind

        package init(subject: String, value: String, source: String, kind: Kind) {
            self.subject = subject
            self.value = value
            self.source = source
            self.kind = kind
        }
    }

    package struct Validation: Codable, Sendable {
        package var status: String
        package var evidence: [String]

        package init(status: String, evidence: [String]) {
            self.status = status
            self.evidence = evidence
        }
    }

    package var command: String
    package var inputs: Inputs
    package var assumptions: [Assumption]
    package var notModelled: [String]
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
