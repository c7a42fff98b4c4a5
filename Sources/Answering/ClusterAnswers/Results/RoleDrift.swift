package import Documents

/// A worker or zone whose loss becomes fatal after an event. It is omitted if that happens in less than 20 % of the
/// runs, and a failback job always repairs it.
package struct RoleDrift: Codable, Sendable {
    /// `lose-worker` or `lose-zone`.
    package let loss: String
    /// The worker or zone; nil if it differs between runs.
    package let place: String?
    /// The runs in which the loss becomes fatal.
    package let share: ShareValue
    /// The runs in which it becomes fatal, and no failback job undoes that.
    package let lasting: ShareValue
    /// A clause, such as "afterwards node3 has 2 of 3 masters".
    package let words: String
}
