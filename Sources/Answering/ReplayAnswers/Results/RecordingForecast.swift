package import Documents

/// The forecast that the model makes for a recorded fault without the recording.
package struct RecordingForecast: Codable, Sendable {
    /// The time from a server's exit until Kubernetes has brought it back.
    package struct PodReturn: Codable, Sendable {
        /// True if the pod was replaced, and false if only its container was restarted.
        package let replaced: Bool
        /// The time that the recorder measured, in ms.
        package let measured: Double
        /// The true time may differ by this much, in ms.
        package let margin: Double
        /// False if the server was still away at the end.
        package let ended: Bool
        /// The time that the model expects, in ms.
        package let expected: ReplayedRecording.Prediction
        /// True if the measured time is more extreme than in all of 1,000 runs.
        package let ruledOut: Bool
    }

    /// The downtime, in ms; nil if the model has no forecast for these faults.
    package let downtime: ReplayedRecording.Prediction?
    /// The downtime of the shard that is down longest, in ms.
    package let downtimeOfWorstShard: ReplayedRecording.Prediction?
    /// The stages of the failover.
    package private(set) var stages: [ModelCheck.Stage] = []
    /// The restarts by Kubernetes that the recording shows.
    package private(set) var podReturns: [PodReturn] = []
    /// True if the model has learned timings from this recording. The other fields are then empty.
    package private(set) var learnedFromRecording: Bool = false
    /// The worker that `compare` saw drained or lost. The forecast is the one that it had made for that worker.
    @OmittedIfNil package private(set) var worker: String?
    /// The time after the fault at which a person may have ended the downtime, in ms. The rest is not judged.
    @OmittedIfNil package private(set) var judgedUntil: Double?
}
