/// A sentence of a brief answer.
package struct AnswerNote: Codable, Sendable, Equatable {
    /// The labelled parts of an answer, in the order of the screen.
    package enum Part: String, CaseIterable, Codable, Sendable {
        case why, now, fix, year, capacity, plan, but, assumed
    }

    package var part: Part
    /// One or more sentences; empty for a command that belongs to the previous note.
    package var text: String
    /// A command that belongs to the text.
    @OmittedIfNil package var command: String?
    /// True if it is no harm and no main cause, so that a long answer leaves it to `-o wide`.
    @OmittedIfEmpty package var isRoutine: Bool = false

    package init(_ part: Part, _ text: String, command: String? = nil) {
        self.part = part
        self.text = text
        self.command = command
    }

    package var routine: Self {
        var note: Self = self
        note.isRoutine = true
        return note
    }

    /// The same note after a lead that says where it applies.
    package func about(_ subject: String) -> Self {
        var note: Self = self
        note.text = "\(subject): \(text)"
        return note
    }
}

extension [String?] {
    /// One note for each text.
    package func notes(_ part: AnswerNote.Part) -> [AnswerNote] { compactMap(\.self).map { AnswerNote(part, $0) } }
}

extension [String] {
    package func notes(_ part: AnswerNote.Part) -> [AnswerNote] { map { AnswerNote(part, $0) } }
}
