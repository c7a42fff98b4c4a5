/// An action on a cluster, by its name in a recording's notes.
package enum RecordedAction: String, Sendable, CaseIterable {
    case kill, terminate, freeze, cut, loseVolume
    /// Some of the targets' packets are dropped. The note's `mode` says which.
    case dropPackets
    /// The actions that end a fault.
    case start, thaw, heal
    /// Operator commands.
    case failover, replicate, forget, reset, meet, moveSlots

    /// Nil for an unknown word.
    package init?(word: String) {
        // `lose-volume` is the name of the built-in scenario.
        self.init(rawValue: word == "lose-volume" ? "loseVolume" : word)
    }

    /// Whether the action ends a fault that an earlier one began.
    package var endsFault: Bool { [.start, .thaw, .heal].contains(self) }
}

extension Note {
    /// Nil if the note has no action, or an unknown one.
    package var recordedAction: RecordedAction? { action.flatMap(RecordedAction.init(word:)) }
}
