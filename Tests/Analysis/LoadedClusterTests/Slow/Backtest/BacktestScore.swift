import Capacity
import Foundation
import SystemModel

@testable import LoadedClusterTests

/// Compares the verdicts of the product's forecast with the known futures of histories.
struct BacktestScore {
    enum Verdict {
        case passes, unknown, order

        init(_ forecast: SeriesForecast, limit: Double, days: Int) {
            // As in `HistoryOutlook`, the range counts only for a series that grows.
            let highest: Double =
                forecast.monthlyGrowth ?? 0 > 0
                ? forecast.range(afterDays: Double(days)).upperBound : forecast.highestPeak(afterDays: Double(days))
            if forecast.peak(afterDays: Double(days)) > limit {
                self = .order
            } else if forecast.monthlyGrowth == nil || highest > limit {
                self = .unknown
            } else {
                self = .passes
            }
        }
    }

    struct Rate {
        private(set) var hits: Int = 0
        private(set) var count: Int = 0

        var fraction: Double { Double(hits) / Double(max(1, count)) }
        var text: String { count == 0 ? "-" : String(format: "%.1f %%", 100 * fraction) }

        mutating func add(_ isHit: Bool) {
            count += 1
            if isHit { hits += 1 }
        }
    }

    /// Passes, among the limits that were reached.
    private(set) var missed = Rate()
    /// Orders, among the limits that were not.
    private(set) var needless = Rate()
    /// Passes, among the limits of histories that stay within 5 % of their record; by the limit's multiple.
    private(set) var flat: [Double: Rate] = [:]
    private(set) var unknown = Rate()
    private(set) var held = Rate()
    /// Verdicts that differ from that of the day before.
    private(set) var flips = Rate()
    private var widths: [Double] = []

    /// The limits, as multiples of the highest recorded peak.
    static let limits: [Double] = [1.1, 1.25, 1.5, 2]
    static let heading: String = """
        | histories | forecasts | missed limits | needless orders | UNKNOWN | range held | its width | flips | flat |
        |---|---|---|---|---|---|---|---|---|
        """

    /// The forecasts of two consecutive days, and what followed.
    struct Trial {
        let today: SeriesForecast
        let yesterday: SeriesForecast
        let future: [Double]

        init?(_ peaks: [Double], recorded: Int) {
            let days: [LoadHistory.Day] = peaks.prefix(recorded).enumerated().map { day, peak in
                LoadHistory.Day(date: CivilDate(days: 20_000 + day), figures: [.memory: .init(peak: peak)])
            }
            guard let all = DailySeries(.memory, in: days), let older = DailySeries(.memory, in: days.dropLast())
            else { return nil }
            (today, yesterday) = (SeriesForecast(all), SeriesForecast(older))
            future = Array(peaks.dropFirst(recorded))
        }
    }

    init(_ trials: [Trial], days: Int) {
        for trial in trials where trial.future.count >= days {
            let truth: Double = trial.future.prefix(days).max() ?? 0
            let range: ClosedRange<Double> = trial.today.range(afterDays: Double(days))
            held.add(range.contains(truth))
            widths.append(range.upperBound / range.lowerBound)
            let record: Double = trial.today.series.highest.peak
            for multiple in Self.limits {
                let limit: Double = multiple * record
                let verdict = Verdict(trial.today, limit: limit, days: days)
                if truth <= 1.05 * record { flat[multiple, default: Rate()].add(verdict == .passes) }
                if truth > limit { missed.add(verdict == .passes) } else { needless.add(verdict == .order) }
                unknown.add(verdict == .unknown)
                flips.add(verdict != Verdict(trial.yesterday, limit: limit, days: days))
            }
        }
    }

    func row(_ name: String) -> String {
        let width: String = widths.isEmpty ? "-" : String(format: "%.2f", widths.sorted()[widths.count / 2])
        let cells: [String] = [name, "\(held.count)", missed.text, needless.text, unknown.text, held.text, width]
        let passes: String = Self.limits.map { flat[$0]?.text ?? "-" }.joined(separator: ", ")
        return "| \((cells + [flips.text, passes]).joined(separator: " | ")) |"
    }

    static func trials(of family: HistoryFamily, seeds: Range<Int>) -> [Trial] {
        seeds.compactMap { seed in
            // Nothing can tell a season from a trend in less than a year.
            let recorded: Int = family == .seasons ? 397 : [90, 397, 180, 60][seed / 2 % 4]
            return Trial(family.peaks(seed: seed, recorded: recorded, future: 365), recorded: recorded)
        }
    }

    /// A trial from every fifth day of each CSV file. A row has a day and its peak, and no day may be missing.
    static func trials(inFolder folder: String, recorded: Int) throws -> [Trial] {
        try FileManager.default.contentsOfDirectory(atPath: folder).sorted().filter { $0.hasSuffix(".csv") }
            .flatMap { name -> [Trial] in
                let text = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
                let peaks: [Double] = text.split(whereSeparator: \.isNewline).compactMap { row in
                    row.split(separator: ",").dropFirst().first.flatMap { Double($0) }
                }
                return stride(from: 0, to: peaks.count - recorded, by: 5).compactMap {
                    Trial(Array(peaks[$0...]), recorded: recorded)
                }
            }
    }

    /// A Markdown table for all families, and for the series in a folder.
    static func report(seeds: Range<Int>, folder: String?) throws -> String {
        let byFamily: [[Trial]] = HistoryFamily.allCases.map { trials(of: $0, seeds: seeds) }
        var rows: [String] = zip(HistoryFamily.allCases, byFamily).map { Self($1, days: 365).row($0.rawValue) }
        rows += [90, 365].map { Self(byFamily.flatMap(\.self), days: $0).row("all families, \($0) days ahead") }
        if let folder {
            for recorded in [90, 397] {
                let real: [Trial] = try trials(inFolder: folder, recorded: recorded)
                rows += [90, 365].map { Self(real, days: $0).row("\(recorded) days of the series, \($0) ahead") }
            }
        }
        return ([heading] + rows).joined(separator: "\n")
    }
}
