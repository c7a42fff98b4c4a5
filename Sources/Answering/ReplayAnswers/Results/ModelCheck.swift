import Documents

/// The user's model, compared with the recorded cluster. Placement, storage and latencies are not compared.
package struct ModelCheck: Codable, Sendable {
    package struct Difference: Codable, Sendable {
        /// The setting's key, as in `--set`.
        package let setting: String
        /// The model's value.
        package let model: String
        /// The cluster's value.
        package let cluster: String
    }

    package struct Stage: Codable, Sendable {
        /// The stage's name.
        package let stage: String
        /// The forecast, in ms after the fault.
        package let predicted: ReplayedRecording.Prediction
    }

    /// The settings in which the model differs from the cluster.
    package let differences: [Difference]
    /// The settings that could not be confirmed for every server.
    package let unknown: [String]
    /// The values for `--set` that remove differences, as KEY=VALUE.
    package let suggested: [String]
    /// The differing settings that the replay takes from `--set`. It takes the others from the recording.
    package let overridden: [String]
    /// The forecast of the model as it is written, for the first recording that differs from it; nil if none does, or
    /// if its faults can't be repeated in the model.
    package let forecast: [Stage]?
}
