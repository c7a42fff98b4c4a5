import Results
import Wording

/// A choice that was made for the user.
struct AssumedClause: Equatable {
    let text: String
    /// It only describes the question, and is no guess that could change the verdict.
    let isRoutine: Bool

    init(_ text: String, isRoutine: Bool = false) {
        self.text = text
        self.isRoutine = isRoutine
    }

    var note: AnswerNote {
        let note = AnswerNote(.assumed, Phrase.sentence(text))
        return isRoutine ? note.routine : note
    }
}
