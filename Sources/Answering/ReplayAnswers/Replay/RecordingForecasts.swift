import Documents
import Replay

/// Converts a model's forecast for a recording to the form in results, with times in ms.
extension RecordingForecast {
    /// - Parameter forecast: nil if the model has learned from the recording.
    init(_ forecast: ModelForecast?) {
        let stages: [ModelCheck.Stage]? = forecast?.runs.map { runs in
            Stage.allCases.map { ModelCheck.Stage(stage: $0.name, predicted: runs[$0].inResults) }
        }
        let podReturns: [PodReturn] = (forecast?.podReturns ?? []).map { pod in
            let margin: Int64 = (pod.measured.upperBound - pod.measured.lowerBound) / 2
            return PodReturn(
                replaced: pod.isReplacement, measured: (pod.measured.lowerBound + margin).inMilliseconds,
                margin: margin.inMilliseconds, ended: pod.hasEnded, expected: pod.expected.inResults,
                ruledOut: pod.objection != nil)
        }
        self.init(
            downtime: forecast?.runs?.downtime.inResults,
            downtimeOfWorstShard: forecast?.runs?.worstShardDowntime.inResults, stages: stages ?? [],
            podReturns: podReturns, learnedFromRecording: forecast == nil, worker: forecast?.worker,
            judgedUntil: forecast?.judgedUntil?.inMilliseconds)
    }
}
