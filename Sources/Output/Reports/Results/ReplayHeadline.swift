import Results
import Wording

/// The measured time of a replay's main stage, beside its forecast. Several recordings are represented by medians.
struct ReplayHeadline {
    private let result: ReplayResult
    private let stage: ReplayResult.Stage
    /// In ms.
    private let measured: Double
    let forecast: ReplayedRecording.Prediction

    /// The main stage is the promotion, or else the last one reached. Nil if none was reached.
    init?(_ result: ReplayResult) {
        let reached = result.stages.filter { $0.reached > 0 }
        guard let stage = reached.first(where: { $0.stage == "promoted" }) ?? reached.last else { return nil }
        let timings = result.recordings.filter { $0.repeatable != false }.flatMap(\.stages)
            .filter { $0.stage == stage.stage }.map(\.timing)
        let observed = timings.compactMap(\.observed)
        // The figures must be those of the table, which shows either the one recording or the stage's medians.
        let stageMedian = result.recordings.count == 1 ? nil : stage.observedMedian
        guard let measured = stageMedian ?? observed.median else { return nil }
        self.result = result
        self.stage = stage
        self.measured = measured
        guard var forecast = timings.first?.predicted else { return nil }
        forecast.p5 = timings.compactMap(\.predicted.p5).median
        forecast.p50 = stage.predictedMedian ?? timings.compactMap(\.predicted.p50).median
        forecast.p95 = timings.compactMap(\.predicted.p95).median
        self.forecast = forecast
    }

    var subject: String {
        let name = stage.stage == "promoted" ? "promotion" : "\"\(stage.words ?? Amounts.phrase(for: stage.stage))\""
        return "\(result.recordings.count > 1 ? "median " : "")time to \(name)"
    }

    var measuredText: String { BriefTime(measured).text }

    /// "Time to promotion: measured 8.8 s, forecast 8.1 s (6.9 to 9.0)"
    var text: String {
        let check = result.modelCheck.map(ModelCheckText.init)
        let basis = check.flatMap { $0.differs ? " with \($0.replayedSettings)" : nil } ?? ""
        return "\(subject.capitalizedFirst): measured \(measuredText), forecast \(forecast.text)\(basis)"
    }

    /// The same stage in the model as it is written, if that differs from the cluster.
    var modelForecast: ReplayedRecording.Prediction? {
        result.modelCheck?.forecast?.first { $0.stage == stage.stage }?.predicted
    }

    /// A sentence on what the model's differences do to the forecast.
    static func effectOfDifferences(in result: ReplayResult) -> String {
        guard let headline = ReplayHeadline(result), let forecast = headline.modelForecast else {
            return "The recording has no failover with which the effect on the forecast can be simulated."
        }
        let measured = "\(headline.measuredText) was measured."
        guard forecast.p50 != nil else {
            return "As written, the model has no \(headline.subject) in any run; \(measured)"
        }
        let runs = forecast.share.flatMap { $0 < 0.95 ? " in \(Phrase.percent($0)) of runs" : nil } ?? ""
        return "As written, the model forecasts a \(headline.subject) of \(forecast.text)\(runs); \(measured)"
    }
}

/// A time in tenths of a second, or in whole ms if it is below a second.
private struct BriefTime {
    private let milliseconds: Double

    init(_ milliseconds: Double) { self.milliseconds = milliseconds }

    var text: String { number(milliseconds) + (milliseconds < 1000 ? " ms" : " s") }

    /// Another time in the unit of this one.
    func number(_ other: Double) -> String {
        milliseconds < 1000 ? Digits.fixed(other, 0) : Digits.fixed(other / 1000, 1)
    }
}

extension ReplayedRecording.Prediction {
    var medianText: String { p50.map { BriefTime($0).text } ?? "never" }

    /// The median, with the range from p5 to p95: "8.1 s (6.9 to 9.0)".
    var text: String {
        guard let p5, let p50, let p95 else { return "never" }
        let median = BriefTime(p50)
        return "\(median.text) (\(median.number(p5)) to \(median.number(p95)))"
    }
}

extension ReplayedRecording.Timing {
    /// The middle of the interval in which it happened, in ms; nil if it did not.
    var observed: Double? { before.map { $0 / 2 + (after ?? $0) / 2 } }
}

extension [Double] {
    var median: Double? {
        let ordered = sorted()
        return isEmpty ? nil : ordered[(count - 1) / 2] / 2 + ordered[count / 2] / 2
    }
}
