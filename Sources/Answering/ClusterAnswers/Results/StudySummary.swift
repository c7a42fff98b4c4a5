/// The fields that all studies share. A study answers one question with many simulations.
package struct StudySummary: Codable, Sendable {
    /// The name of the model.
    package let model: String
    /// The server and its version, such as `redis:7.0`.
    package let engine: String
    /// The random seed.
    package let seed: UInt64
    /// The number of runs for each fault.
    package let replications: Int
    /// The `--set` options.
    package let set: [String]
    /// The number of settings that are estimates.
    package let guesses: Int?
    /// False if interrupted. The results listed are still valid.
    package let complete: Bool
    /// The result in one line.
    package let answer: String
    /// Explanations of the answer.
    package let notes: [String]
}
