import Documents
import Recording
import RedisCluster
import Replay
import SystemModel

/// Converts the comparison of one recording with its simulation to the form in results, with times in ms.
extension ReplayedRecording {
    init(path: String, _ replay: RecordingReplay, forecast: RecordingForecast?) {
        let reconstruction = replay.reconstruction
        let model = reconstruction.model
        let scenario = replay.scenario
        let timeoutSource: TimeoutSource =
            switch reconstruction.nodeTimeoutSource {
            case .told: .told
            case .set: .set
            case .reckoned: .reckoned
            case .assumed: .assumed
            }
        let violation = replay.violation.map {
            Violation(time: $0.time.inMilliseconds, seen: $0.seen, expected: $0.expected)
        }
        let unpredicted = replay.firstUnpredicted.map { first in
            Unpredicted(time: first.seen.before.inMilliseconds, seen: replay.sentence(first.seen.viewChange))
        }
        self.init(
            path: path, engine: model.engine.rawValue, masters: model.shape.masters,
            nodes: reconstruction.names.map(\.text),
            nodeTimeout: Int(model.conf.nodeTimeout), nodeTimeoutSource: timeoutSource,
            noted: !replay.scenario.isInferred,
            done: replay.actionDescriptions, victims: replay.victims.map { reconstruction.names[$0].text },
            caveats: reconstruction.caveats + scenario.timingCaveats + scenario.gaps + scenario.obstacles,
            repeatable: replay.isRepeatable, networkFault: scenario.networkFault?.kind.rawValue,
            downtime: Self.downtime(of: replay), forecast: forecast, usesRecordedReturn: replay.usesRecordedReturn,
            pingsKnown: replay.isConditionedOnPings,
            horizon: replay.horizon.inMilliseconds,
            lateness: replay.lateness.inMilliseconds, replications: replay.predictions.runCount,
            violation: violation,
            unpredicted: unpredicted,
            typed: replay.typedNotes.map { Note(time: ($0.at * 1000).inMilliseconds, text: $0.text) },
            timingSurprise: replay.timingSurprise.finite(decimals: 6),
            occurrenceSurprise: replay.occurrenceSurprise.finite(decimals: 6),
            missing: replay.missing.map(replay.sentence),
            stages: replay.likelyStages.map(Self.stage),
            transitions: replay.findings.map { Self.transition($0, of: replay) })
    }

    private static func downtime(of replay: RecordingReplay) -> Downtime {
        let measured = replay.downtime
        return Downtime(
            measured: measured.total.inMilliseconds, margin: measured.margin.inMilliseconds, ended: measured.isOver,
            observed: measured.isComplete, predicted: replay.isRepeatable ? replay.predictedDowntime.inResults : nil,
            predictedForWorstShard: replay.isRepeatable ? replay.predictedWorstShardDowntime.inResults : nil)
    }

    private static func stage(_ stage: RecordingReplay.ComparedStage) -> Stage {
        let timing = Timing(
            after: stage.after?.inMilliseconds, before: stage.before?.inMilliseconds,
            rank: stage.rank?.finite(decimals: 6),
            predicted: stage.prediction.inResults)
        return Stage(stage: stage.stage.name, words: stage.stage.phrase, timing: timing)
    }

    private static func transition(_ finding: RecordingReplay.ComparedViewChange, of replay: RecordingReplay)
        -> Transition
    {
        let viewChange = finding.seen.viewChange
        let names = replay.reconstruction.names
        let timing = Timing(
            after: finding.seen.after.inMilliseconds, before: finding.seen.before.inMilliseconds,
            rank: finding.rank?.finite(decimals: 6), predicted: finding.prediction.inResults)
        return Transition(
            kind: viewChange.kind.name, observer: names[viewChange.observer].text,
            subject: names[viewChange.subject].text,
            occurrence: viewChange.occurrence, timing: timing)
    }
}

extension Prediction {
    var inResults: ReplayedRecording.Prediction {
        ReplayedRecording.Prediction(
            share: share.finite(decimals: 6), p5: quantile(0.05)?.inMilliseconds, p50: quantile(0.5)?.inMilliseconds,
            p95: quantile(0.95)?.inMilliseconds)
    }
}
