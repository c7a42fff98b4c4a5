import Documents
import Wording

/// Divides the difference between the forecast and the measurement between Kubernetes and the servers.
struct ForecastGap {
    let result: ReplayResult

    private var forecasts: [RecordingForecast] { result.recordings.compactMap(\.forecast) }
    private var podReturns: [RecordingForecast.PodReturn] { forecasts.flatMap(\.podReturns) }

    /// Without their full stops.
    var sentences: [String] {
        var sentences: [String] = []
        let learned: Int = forecasts.count(where: \.learnedFromRecording)
        if learned > 0 {
            let subject: String = result.recordings.count == 1 ? "this recording" : "\(learned) of these recordings"
            sentences.append("The model's pod timings were learned from \(subject), which can't validate them")
        }
        let pods: [String] = [true, false].compactMap(platform)
        guard result.recordings.contains(where: { $0.usesRecordedReturn && $0.repeatable != false }) else {
            return sentences + pods
        }
        let untested: String = "The replay takes each server's return from its recording, and does not test that time"
        return sentences + (pods.isEmpty ? [untested] : pods) + [servers].compactMap(\.self)
    }

    /// "The pod was back after 1.2 s, and the model expects 6.0 to 17.0 s"
    private func platform(ofReplacements replaced: Bool) -> String? {
        let returns = podReturns.filter { $0.replaced == replaced }
        guard let measured = returns.map(\.measured).median, let margin = returns.map(\.margin).median else {
            return nil
        }
        let noun: String = replaced ? "pod" : "container"
        let subject: String = returns.count == 1 ? "The \(noun)" : "The median \(noun)"
        let state: String = returns.count(where: \.ended) * 2 > returns.count ? "back" : "not back"
        let time: String = DowntimeHeadline.text(measured, margin: margin, hasEnded: true)
        return "\(subject) was \(state) after \(time), and the model expects \(returns[0].expected.rangeText)"
    }

    private var servers: String? {
        guard let headline = DowntimeHeadline(result), headline.forecast != nil, let replayed = headline.replayed else {
            return nil
        }
        let product: String = result.recordings.allSatisfy { $0.engine.hasPrefix("valkey") } ? "Valkey" : "Redis"
        let figure: String = "from the server's stop on, the replay has \(replayed.text) of downtime"
        return switch result.replayVerdict ?? result.verdict {
        case .agrees: "Given that, \(product) behaved as simulated: \(figure)"
        case .disagrees: "Even given that, \(product) did not behave as simulated: \(figure)"
        case .tooLittleData: "There is too little data to judge \(product): \(figure)"
        }
    }

    /// Nil unless a timing of Kubernetes is ruled out.
    var advice: String? {
        guard result.isForecastRuledOut, podReturns.contains(where: \.ruledOut) else { return nil }
        return "To use the recorded timings, name the recording beside the model in any command"
    }
}

extension ReplayResult {
    var isForecastRuledOut: Bool { forecastRuledOut?.isEmpty == false }

    /// The reasons for the verdict, after any that rule out the forecast.
    var leadingReasons: [String] {
        guard let objections = forecastRuledOut, !objections.isEmpty else { return reasons }
        return verdict == .agrees ? objections : objections + reasons.filter { !objections.contains($0) }
    }
}
