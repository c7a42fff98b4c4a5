/// The error with which a server rejects writes. For a replica it is the error that it would give as a master, except
/// NOREPLICAS. The raw values appear in recordings.
package enum WriteError: String, Sendable {
    case accepted = "none"
    case outOfMemory = "OOM"
    case cannotSave = "MISCONF"
    case tooFewReplicas = "NOREPLICAS"

    /// The name of its field in a status entry.
    package static let field = "write_error"
}
