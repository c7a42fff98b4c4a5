import Results
import Wording

/// The measured time of a replay's main stage, beside its forecast. Several recordings are represented by medians.
struct ReplayHeadline {
    private let result: ReplayResult
    private let stage: ReplayResult.Stage
    /// In ms.
    private let measured: Double
    let forecast: ReplayedRecording.Prediction

    /// The main stage is the promotion, or else the last one reached. Nil if none was reached at a known time.
    init?(_ result: ReplayResult) {
        let reached = result.stages.filter { $0.reached > 0 }
        guard let stage = reached.first(where: { $0.stage == "promoted" }) ?? reached.last else { return nil }
        let timings = result.recordings.filter { $0.repeatable != false }.flatMap(\.stages)
            .filter { $0.stage == stage.stage }.map(\.timing)
        // The time since a command that the recorder did not see is mostly an estimate.
        guard !timings.allSatisfy(\.isImprecise) else { return nil }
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
        "\(subject.capitalizedFirst): measured \(measuredText), forecast \(forecast.text)\(result.basisOfForecast)"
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

/// The measured downtime of a replay, beside its forecast. Several recordings are represented by medians.
struct DowntimeHeadline {
    let subject: String
    let measuredText: String
    /// Nil if no recording can be replayed.
    let forecast: ReplayedRecording.Prediction?
    /// The rest of the sentence.
    private let remark: String

    /// Nil for a result that was saved without downtimes.
    init?(_ result: ReplayResult) {
        let all = result.recordings.compactMap(\.downtime)
        let compared = all.filter { $0.predicted != nil }
        let downtimes = compared.isEmpty ? all : compared
        guard let measured = downtimes.map(\.measured).median, let margin = downtimes.map(\.margin).median else {
            return nil
        }
        subject = downtimes.count > 1 ? "median downtime" : "downtime"
        let hasEnded = downtimes.count(where: \.ended) * 2 > downtimes.count
        measuredText = Self.text(measured, margin: margin, hasEnded: hasEnded)
        let forecasts = compared.compactMap(\.predicted)
        if var forecast = forecasts.first {
            forecast.p5 = forecasts.compactMap(\.p5).median
            forecast.p50 = forecasts.compactMap(\.p50).median
            forecast.p95 = forecasts.compactMap(\.p95).median
            self.forecast = forecast
            remark = ", forecast \(forecast.text)\(result.basisOfForecast)"
        } else {
            forecast = nil
            let hasNetworkFault = result.recordings.contains { $0.networkFault != nil }
            remark = hasNetworkFault ? " by the recorder; clients elsewhere may have had more" : ", without a forecast"
        }
    }

    /// A range if polling leaves more than 0.25 s open.
    static func text(_ measured: Double, margin: Double, hasEnded: Bool) -> String {
        guard hasEnded else { return "at least \(BriefTime(measured).text)" }
        guard margin > 250 else { return BriefTime(measured).text }
        let longest = BriefTime(measured + margin)
        return "\(longest.number(max(0, measured - margin))) to \(longest.text)"
    }

    /// "Downtime: measured 8.8 s, forecast 8.1 s (6.9 to 9.0)"
    var text: String { "\(subject.capitalizedFirst): measured \(measuredText)\(remark)" }
}

extension ReplayResult {
    /// Names the settings behind the forecast, if they are not those of the user's model.
    fileprivate var basisOfForecast: String {
        guard let check = modelCheck.map(ModelCheckText.init), check.differs else { return "" }
        return " with \(check.replayedSettings)"
    }

    /// Some recording shows a network fault that can't be replayed, and no other one disagrees.
    var isUndecidedByNetworkFault: Bool { verdict == .tooLittleData && recordings.contains { $0.networkFault != nil } }
}

/// A time in tenths of a second, or in whole ms if it is below a second.
struct BriefTime {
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

    /// The interval is wider than 0.1 s, and than half of the time itself.
    var isImprecise: Bool {
        guard let after, let before else { return false }
        return before - after > max(100, before / 2)
    }
}

extension [Double] {
    var median: Double? {
        let ordered = sorted()
        return isEmpty ? nil : ordered[(count - 1) / 2] / 2 + ordered[count / 2] / 2
    }
}
