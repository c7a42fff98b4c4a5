/// The fields that all studies share. A study answers one question with many simulations.
package struct StudySummary: Codable, Sendable {
    package var model: String
    package var engine: String
    package var seed: UInt64
    package var replications: Int
    /// The `--set` options.
    package var set: [String]
    /// The number of settings that are estimates.
    package var guesses: Int?
    /// False if interrupted. The results listed are still valid.
    package var complete: Bool
    package var answer: String
    package var notes: [String]

    package init(
        model: String, engine: String, seed: UInt64, replications: Int, set: [String], guesses: Int?, complete: Bool,
        answer: String, notes: [String]
    ) {
        self.model = model
        self.engine = engine
        self.seed = seed
        self.replications = replications
        self.set = set
        self.guesses = guesses
        self.complete = complete
        self.answer = answer
        self.notes = notes
    }
}
