/// The user's model, compared with the recorded cluster. Placement, storage and latencies are not compared.
package struct ModelCheck: Codable, Sendable {
    package struct Difference: Codable, Sendable {
        /// The setting's key, as in `--set`.
        package var setting: String
        /// The model's value.
        package var model: String
        /// The cluster's value.
        package var cluster: String

        package init(setting: String, model: String, cluster: String) {
            self.setting = setting
            self.model = model
            self.cluster = cluster
        }
    }

    package struct Stage: Codable, Sendable {
        /// The stage's name.
        package var stage: String
        /// The forecast, in ms after the fault.
        package var predicted: ReplayedRecording.Prediction

        package init(stage: String, predicted: ReplayedRecording.Prediction) {
            self.stage = stage
            self.predicted = predicted
        }
    }

    /// The settings in which the model differs from the cluster.
    package var differences: [Difference]
    /// The settings that could not be confirmed for every server.
    package var unknown: [String]
    /// The values for `--set` that remove differences, as KEY=VALUE.
    package var suggested: [String]
    /// The differing settings that the replay takes from `--set`. It takes the others from the recording.
    package var overridden: [String]
    /// The forecast of the model as it is written, for the first recording that differs from it; nil if none does, or
    /// if its faults can't be repeated in the model.
    package var forecast: [Stage]?

    package init(
        differences: [Difference], unknown: [String], suggested: [String], overridden: [String],
        forecast: [Stage]? = nil
    ) {
        self.differences = differences
        self.unknown = unknown
        self.suggested = suggested
        self.overridden = overridden
        self.forecast = forecast
    }
}
