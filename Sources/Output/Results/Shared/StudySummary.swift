/// The fields that all studies share. A study answers one question with many simulations.
package struct StudySummary: Codable, Sendable {
    /// The name of the model.
    package var model: String
    /// The server and its version, such as `redis:7.0`.
    package var engine: String
    /// The random seed.
    package var seed: UInt64
    /// The number of runs for each fault.
    package var replications: Int
    /// The `--set` options.
    package var set: [String]
    /// The number of settings that are estimates.
    package var guesses: Int?
    /// False if interrupted. The results listed are still valid.
    package var complete: Bool
    /// The result in one line.
    package var answer: String
    /// Explanations of the answer.
    package var notes: [String]

    package init(
        model: String, engine: String, seed: UInt64, replications: Int, set: [String], guesses: Int? = nil,
        complete: Bool, answer: String, notes: [String]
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
