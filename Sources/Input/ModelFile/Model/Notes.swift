import SavedText

/// The warnings and assumptions that reading produces besides the model. Each reader is passed the notes and adds its
/// own.
struct Notes {
    /// The assumptions made for values that the files don't specify.
    var assumed: [CheckReport.Line] = []
    /// The fields that the model doesn't read.
    var ignored: [IgnoredField] = []
    /// Input that is valid but may not do what the user expects.
    var warnings: [Diagnostic] = []
    /// Findings that need information which the model does not keep.
    var findings: [Finding] = []
    /// Items that reach the servers and are not understood.
    var unread: [UnreadInput] = []

    mutating func assume(_ subject: String, _ text: String, at location: InputLocation? = nil) {
        assumed.append(CheckReport.Line(subject, text, at: location))
    }

    mutating func warn(at location: InputLocation, _ what: String, _ why: String, instead: String) {
        warnings.append(Diagnostic(at: location, what, why, instead: instead))
    }

    static func += (notes: inout Notes, others: Notes) {
        notes.assumed += others.assumed
        notes.ignored += others.ignored
        notes.warnings += others.warnings
        notes.findings += others.findings
        notes.unread += others.unread
    }
}
