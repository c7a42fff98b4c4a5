import ClusterAnswers
import Documents
import ModelFile
package import Recording
import RedisCluster
package import Replay
package import Requests
package import SystemModel

/// Collects the differences between the user's model and the recorded clusters.
package struct DriftSurvey {
    private let input: ClusterInput
    private let model: SystemModel
    private var drifts: [ModelDrift] = []
    private var forecast: StageForecast?
    private var forecaster: FaultForecaster?
    /// For each replayed recording; nil if the model has learned from it.
    private(set) var forecasts: [ModelForecast?] = []

    package init(_ input: ClusterInput, model: SystemModel) {
        self.input = input
        self.model = model
    }

    package mutating func add(_ recording: Recording) throws(ReplayError) {
        drifts.append(try ModelDrift(of: model, from: recording))
    }

    /// Adds a recording and the model's forecast for it. The first one that differs from the model is also replayed
    /// with the model's settings.
    package mutating func add(_ recording: Recording, _ replay: RecordingReplay, _ options: ReplayOptions)
        throws(ReplayError)
    {
        try add(recording)
        let forecaster: FaultForecaster = forecaster ?? FaultForecaster(model, options: options)
        self.forecaster = forecaster
        let isLearned: Bool = LearnedTimings.areIn(model, from: recording.fingerprint)
        forecasts.append(isLearned ? nil : ModelForecast(of: recording, replay, by: forecaster))
        guard forecast == nil, drifts.last?.differences.isEmpty == false else { return }
        forecast = replay.forecast(asWrittenIn: model, options: options)
    }

    package var check: ModelCheck { check(held: []) }

    /// - Parameter held: the keys of the `--set` options.
    func check(held: Set<String>) -> ModelCheck {
        let drift = ModelDrift(merging: drifts)
        let stages = forecast.map { forecast in
            Stage.allCases.map { ModelCheck.Stage(stage: $0.name, predicted: forecast[$0].inResults) }
        }
        // `--set` overrides a recording's engine and directives, but never its numbers of shards and replicas.
        let overridden: Set<String> = held.filter { $0 == "engine" || RedisDirective.named($0) != nil }
        return ModelCheck(
            differences: drift.differences.map { .init(setting: $0.setting, model: $0.model, cluster: $0.cluster) },
            unknown: drift.unknown, suggested: acceptedOverrides(for: drift),
            overridden: overridden.intersection(drift.differences.map(\.setting)).sorted(), forecast: stages)
    }

    /// Only options with which the model can be read are suggested. Some models can't be resized, for example.
    private func acceptedOverrides(for drift: ModelDrift) -> [String] {
        func isAccepted(_ overrides: [String]) -> Bool {
            (try? input.replacing(overrides: input.overrides + overrides).read()) != nil
        }
        let inAllRecordings = drift.differences.filter { one in drifts.allSatisfy { $0.differences.contains(one) } }
        let all = inAllRecordings.compactMap(\.override)
        if all.isEmpty || isAccepted(all) { return all }
        return all.reduce(into: []) { accepted, next in
            if isAccepted(accepted + [next]) { accepted.append(next) }
        }
    }
}
