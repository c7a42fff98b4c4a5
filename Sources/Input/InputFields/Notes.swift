package import SavedText

/// The warnings and assumptions that reading produces besides the model. Each reader is passed the notes and adds its
/// own.
package struct Notes {
    /// The assumptions made for values that the files don't specify.
    package var assumed: [ModelStatement]
    /// The fields that the model doesn't read.
    package var ignored: [IgnoredField]
    /// Input that is valid but may not do what the user expects.
    package var warnings: [Diagnostic]
    /// Findings that need information which the model does not keep.
    package var findings: [Finding]
    /// Items that reach the servers and are not understood.
    package var unread: [UnreadInput]

    package init(
        assumed: [ModelStatement] = [], ignored: [IgnoredField] = [], warnings: [Diagnostic] = [],
        findings: [Finding] = [], unread: [UnreadInput] = []
    ) {
        self.assumed = assumed
        self.ignored = ignored
        self.warnings = warnings
        self.findings = findings
        self.unread = unread
    }

    package mutating func assume(_ subject: String, _ text: String, at location: InputLocation? = nil) {
        assumed.append(ModelStatement(subject, text, at: location))
    }

    package mutating func warn(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        warnings.append(Diagnostic(at: location, what, why, instead: instead))
    }

    /// Adds a warning that leaves no verdict in doubt.
    package mutating func advise(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        warnings.append(Diagnostic(at: location, what, why, instead: instead).advisory)
    }

    package static func += (notes: inout Notes, others: Notes) {
        notes.assumed += others.assumed
        notes.ignored += others.ignored
        notes.warnings += others.warnings
        notes.findings += others.findings
        notes.unread += others.unread
    }
}

/// One statement about the model, with its source location if there is one.
package struct ModelStatement: Sendable, Equatable {
    package var subject: String
    package var text: String
    package var location: InputLocation?

    package init(_ subject: String, _ text: String, at location: InputLocation? = nil) {
        self.subject = subject
        self.text = text
        self.location = location
    }
}

/// A field, or a whole kind of object, that the model doesn't read.
package struct IgnoredField: Sendable, Equatable {
    /// For example, `Pod.spec.containers[].securityContext`.
    package var path: String
    package var count: Int
    package var first: InputLocation

    package init(path: String, count: Int, first: InputLocation) {
        self.path = path
        self.count = count
        self.first = first
    }
}
