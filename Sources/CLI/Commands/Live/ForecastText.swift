import Replay
import Reports
import SystemModel
import Wording

/// The forecast of `compare` in words: before the fault, beside each stage, and against the replay's forecast.
struct ForecastText: Sendable {
    let forecast: LiveForecast

    init(_ forecast: LiveForecast) { self.forecast = forecast }

    /// A time in ns, as the first column of a live line.
    static func time(_ nanoseconds: Int64) -> String { "\(Digits.fixed(Double(max(0, nanoseconds)) / 1e9, 3)) s" }

    private static func median(_ prediction: Prediction) -> String {
        guard let median = prediction.quantile(0.5) else { return "never" }
        let runs = prediction.share < 0.95 ? " in \(Phrase.percent(prediction.share)) of runs" : ""
        return Phrase.duration(Double(median)) + runs
    }

    func table(width: Int) -> [String] {
        func row(_ name: String, _ prediction: Prediction) -> [String] {
            let times = [0.05, 0.5, 0.95].map { prediction.quantile($0).map { Phrase.duration(Double($0)) } ?? "-" }
            return [name] + times + [Phrase.percent(prediction.share)]
        }
        // Stages that occur in less than 5 % of the runs are left out.
        var rows = Stage.allCases.filter { forecast[$0].share >= 0.05 }.map { row($0.phrase, forecast[$0]) }
        let downtime = forecast.downtime
        if downtime.share > 0 { rows.append(row("write downtime", downtime)) }
        let header = ["forecast, \(Phrase.count(forecast.runCount, "run"))", "p5", "p50", "p95", "happens in"]
        let lines = rows.isEmpty ? [] : Report.Table(header: header, rows: rows).lines(width: width)
        guard downtime.share < 1 else { return lines }
        let horizon = Phrase.setting(Double(forecast.scenario.horizon))
        return lines + ["In \(Phrase.percent(1 - downtime.share)) of runs, writes don't resume within \(horizon)."]
    }

    /// - Parameter isComparable: false if the forecast is for another fault, or counts from another moment.
    func line(for reached: LiveComparison.Reached, isComparable: Bool) -> String {
        // The stage was reached between two polls, so take their midpoint.
        let line = "\(Self.time(reached.after + (reached.before - reached.after) / 2))  \(reached.stage.phrase)"
        guard isComparable else { return line }
        let prediction = forecast[reached.stage]
        let times = [0.5, 0.05, 0.95].compactMap(prediction.quantile).map { Phrase.duration(Double($0)) }
        guard !times.isEmpty else { return "\(line): never in the forecast" }
        return "\(line): forecast \(times[0]) (\(times[1]) to \(times[2]))"
    }

    /// The effect of a model's differences from the cluster.
    func effect(asWritten other: LiveForecast) -> [String] {
        let likely = Stage.allCases.filter { max(forecast[$0].share, other[$0].share) >= 0.5 }
        let stage = likely.contains(.promoted) ? .promoted : likely.last
        let (before, after) = stage.map { (other[$0], forecast[$0]) } ?? (other.downtime, forecast.downtime)
        let subject = stage.map { "\"\($0.phrase)\"" } ?? "the write downtime"
        return [
            "These options change the forecast for \(subject) from \(Self.median(before)) to \(Self.median(after)).",
            "The forecast below is for the cluster's values.",
        ]
    }

    /// Explains why the result's forecast is not the one before the fault; nil if nothing can be compared.
    ///
    /// - Parameter isPlanned: whether the recorded faults are those of the scenario.
    func difference(from replay: RecordingReplay, isPlanned: Bool) -> String? {
        let steps = replay.scenario.steps
        guard replay.isRepeatable, let first = steps.first else { return nil }
        guard isPlanned else {
            return "The forecast before the fault was for \(forecast.scenario.name). This result simulates the fault "
                + "that was recorded instead."
        }
        let isPromoted = replay.stages.contains { $0.stage == .promoted && $0.wasReached }
        let promotion = isPromoted ? "\(Self.median(forecast[.promoted])) to the promotion, and " : ""
        let reason: String
        if first.action.kind == .order, forecast[.failed].share >= 0.5 {
            reason =
                "The model has no handover before the server stops. This result includes the one that was recorded."
        } else if first.action.kind == .order {
            reason =
                "It counted from your command, which a recording can't show. This result counts from the estimated "
                + "start of the handover."
        } else {
            var facts = ["the server that was hit"]
            if replay.isConditionedOnPings { facts.append("the times of the last pings") }
            if steps.count > 1 { facts.append("the time of each step") }
            if steps.contains(where: { $0.action.duration != nil }) { facts.append("the time of the return") }
            reason = "That was for the scenario in general. This result takes \(Phrase.list(facts)) from the recording."
        }
        let downtime = forecast.downtime.share > 0 ? "\(Self.median(forecast.downtime)) of downtime" : "no recovery"
        return "Before the fault, \(Phrase.count(forecast.runCount, "run")) forecast \(promotion)\(downtime). \(reason)"
    }
}
