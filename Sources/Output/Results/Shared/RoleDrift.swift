/// A worker or zone whose loss becomes fatal after an event.
package struct RoleDrift: Codable, Sendable {
    /// `lose-worker` or `lose-zone`.
    package var loss: String
    /// Nil if it differs between runs.
    package var place: String?
    /// The runs in which that happens, and those in which the failback job, if any, does not undo it.
    package var share: ShareValue
    package var lasting: ShareValue
    /// A clause, such as "afterwards node3 has 2 of 3 masters".
    package var words: String

    package init(loss: String, place: String?, share: ShareValue, lasting: ShareValue, words: String) {
        self.loss = loss
        self.place = place
        self.share = share
        self.lasting = lasting
        self.words = words
    }
}
