package import ClusterAnswers
import Documents
package import Replay
import Statistics

/// Recordings compared with their simulation, as JSON and YAML. Described in docs/schemas; names and units are a
/// stable interface.
package struct ReplayReport {
    /// The facts that `compare` adds to its one recording.
    package struct Drill {
        let forecast: ModelForecast
        /// Whether that forecast was shown before the fault, so that it counts in the verdict.
        let wasShown: Bool
        /// The cluster's name, if the model was imported from it.
        let importedFrom: String?

        package init(forecast: ModelForecast, wasShown: Bool, importedFrom: String?) {
            self.forecast = forecast
            self.wasShown = wasShown
            self.importedFrom = importedFrom
        }
    }

    let comparison: ReplayComparison
    /// The path of each recording.
    let paths: [String]
    let inputs: ReplayInputs
    let options: ReplayOptions
    /// Recordings that could not be read or replayed.
    let unreadable: Int
    /// The story and picture, if there is only one recording.
    let scene: RecordedScene?
    /// Whether `--fail-on drift` was given.
    let failsOnDrift: Bool
    let drill: Drill?

    package init(
        comparison: ReplayComparison, paths: [String], inputs: ReplayInputs, options: ReplayOptions, unreadable: Int,
        scene: RecordedScene?, failsOnDrift: Bool, drill: Drill? = nil
    ) {
        self.comparison = comparison
        self.paths = paths
        self.inputs = inputs
        self.options = options
        self.unreadable = unreadable
        self.scene = scene
        self.failsOnDrift = failsOnDrift
        self.drill = drill
    }

    package var result: ReplayResult {
        let agreement = comparison.agreement
        let numbers = ["--runs", "\(options.runCount)", "--seed", "\(options.seed)"]
        let envelope = ResultEnvelope(
            "replay", arguments: inputs.arguments + numbers, inputs: inputs.files, settings: inputs.overrides,
            assumptions: inputs.assumptions, evidence: SimulatorLimitations.evidence(for: inputs.model))
        // Nil without a model. An element is nil if the model has learned from that recording.
        let forecasts: [ModelForecast?]? = drill.map { [$0.forecast] } ?? inputs.drift?.forecasts
        let objections: [String]? = forecasts.map { ModelForecast.objections(to: $0.compactMap(\.self)) }
        let recordings: [ReplayedRecording] = comparison.replays.enumerated().map { index, replay in
            ReplayedRecording(path: paths[index], replay, forecast: forecasts.map { RecordingForecast($0[index]) })
        }
        let (verdict, reasons, replayVerdict) = judgement(objections: objections ?? [])
        let environment: String =
            drill?.importedFrom.map { "imported from \($0)" } ?? inputs.modelPath ?? "built-in defaults"
        let check: ModelCheck? = inputs.drift?.check(held: inputs.held)
        let gate: DriftGate? = check.map {
            DriftGate(
                check: $0, cluster: environment, isComplete: comparison.isComplete && unreadable == 0,
                objection: objections?.first,
                hasLearned: recordings.contains { $0.forecast?.learnedFromRecording == true })
        }
        return ReplayResult(
            header: envelope.header, verdict: verdict.inResults, reasons: reasons, forecastRuledOut: objections,
            replayVerdict: replayVerdict?.inResults,
            pointsTo: comparison.explanation.map { .init(ifOnly: $0.clause, gain: $0.gain.finite(decimals: 3)) },
            environment: environment, seed: UInt64(options.seed), replications: options.runCount,
            complete: comparison.isComplete, unreadable: unreadable, recordings: recordings,
            stages: agreement.stages.map(stage), transitions: agreement.kinds.map(kind),
            bands: agreement.bands.map(band), scene: scene?.timeline, modelCheck: check,
            gate: failsOnDrift ? gate?.result : nil, provenance: envelope.provenance)
    }

    /// The verdict of the replay, unless a drill overrules it. `ofReplay` is set if the forecast has done so.
    private func judgement(objections: [String])
        -> (verdict: ReplayVerdict, reasons: [String], ofReplay: ReplayVerdict?)
    {
        let replay: Judgement = comparison.judgement
        if drill?.wasShown == true, !objections.isEmpty {
            return (.disagrees, objections + (replay.verdict == .agrees ? [] : replay.reasons), replay.verdict)
        }
        if drill != nil, replay.verdict == .agrees, !comparison.replays.allSatisfy(\.downtime.isComplete) {
            return (.tooLittleData, ["the recorder lost a master, so the forecast can't be judged"], nil)
        }
        return (replay.verdict, replay.reasons, nil)
    }

    private func stage(_ stage: Agreement.StageAgreement) -> ReplayResult.Stage {
        ReplayResult.Stage(
            stage: stage.stage.name, words: stage.stage.phrase, reached: stage.reached,
            expected: stage.expected.finite(decimals: 3), occurrenceProbability: stage.occurrence.finite(decimals: 6),
            compared: stage.compared, distance: stage.distance?.finite(decimals: 6),
            limit: stage.limit?.finite(decimals: 6),
            pValue: stage.pValue?.finite(decimals: 6), error: stage.error.map(error),
            observedMedian: stage.observedMedian?.inMilliseconds, predictedMedian: stage.predictedMedian?.inMilliseconds
        )
    }

    private func kind(_ kind: Agreement.KindAgreement) -> ReplayResult.TransitionKind {
        ReplayResult.TransitionKind(
            kind: kind.kind.name, words: kind.kind.phrase, count: kind.transitions,
            distance: kind.distance.finite(decimals: 6),
            limit: kind.limit.finite(decimals: 6), error: kind.error.map(error), bands: kind.bands.map(band))
    }

    private func band(_ band: Agreement.Band) -> ReplayResult.Band {
        ReplayResult.Band(
            nominal: band.nominal.rounded(decimals: 3), covered: band.covered.value.finite(decimals: 6),
            interval: Bounds(band.covered.wilson()), count: band.covered.trials,
            worth: band.covered.effectiveTrials.finite(decimals: 1))
    }

    private func error(_ estimate: Estimate) -> ReplayResult.TimingError {
        ReplayResult.TimingError(
            median: estimate.value.inMilliseconds, interval: Bounds(nanoseconds: estimate.interval))
    }
}

extension ReplayVerdict {
    var inResults: ReplayResult.Verdict {
        switch self {
        case .agrees: .agrees
        case .disagrees: .disagrees
        case .tooLittleData: .tooLittleData
        }
    }
}
