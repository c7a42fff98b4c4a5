import Documents
import Replay
import SystemModel
import Wording

/// The forecast of `compare` in words: before the fault, and beside each stage.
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

    /// "8.10 s (6.90 to 8.90 s)"
    var downtime: String {
        let prediction: Prediction = forecast.downtime
        guard let low = prediction.quantile(0.05), let high = prediction.quantile(0.95) else { return "until you act" }
        return "\(Self.median(prediction)) (\(Phrase.interval(low: Double(low), high: Double(high))))"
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
}
