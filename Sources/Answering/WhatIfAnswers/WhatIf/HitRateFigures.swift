import Capacity
import ClusterAnswers
import Documents
import SystemModel
import Wording

/// The rows of `what-if` about a cache's hit rate and misses.
struct HitRateFigures {
    private typealias Figure = DiffResult.Figure

    /// Nil without a measurement of this side's eviction policy.
    private let forecast: HitRateForecast?
    private let curve: HitRateCurve?
    /// The properties of the data that a measurement depends on.
    private let data: [Double?]

    init(_ model: CapacityModel?) {
        forecast = model?.hitRate()
        let demand = model?.demand.atNormalLoad ?? Demand()
        curve = demand.hitRate
        data =
            [demand.keys.value.rounded(), demand.expiring, demand.lifetime, demand.server.bytesPerKey]
            + demand.values.map { $0.elements * $0.size.mean }
    }

    /// Empty unless today's hit rate is known.
    func figures(with other: HitRateFigures) -> [DiffResult.Figure] {
        guard let before = forecast else { return [] }
        let after = data == other.data ? other.forecast : nil
        let direction = after.flatMap { Self.direction(from: before, to: $0) }
        func figure(_ id: String, _ words: String, _ cell: (HitRateForecast) -> Figure.Cell) -> Figure {
            let today = cell(before)
            let alternative = after.map(cell) ?? .init(text: "unknown")
            return Figure(
                id: id, kind: .load, words: words, before: today, after: alternative,
                differs: today.text != alternative.text, verdict: direction)
        }
        return [
            figure("hitRate", "hit rate", hitRateCell),
            figure("misses", "miss rate at the measured traffic", missesCell),
        ]
    }

    /// Nil unless the misses change by more than 5 %. Without an estimate, less memory counts as worse, and more
    /// memory as undecided.
    private static func direction(from before: HitRateForecast, to after: HitRateForecast)
        -> DiffResult.Change.Direction?
    {
        guard let missesBefore = before.missesPerSecond, let missesAfter = after.missesPerSecond else {
            return after != before && after.range.upperBound <= before.range.lowerBound ? .worse : nil
        }
        guard max(missesBefore, missesAfter) > 1.05 * min(missesBefore, missesAfter) else { return nil }
        return missesAfter > missesBefore ? .worse : .better
    }

    private func isRough(_ forecast: HitRateForecast) -> Bool {
        curve.map { HitRateText.isRough(forecast, of: $0) } ?? false
    }

    private func hitRateCell(_ forecast: HitRateForecast) -> Figure.Cell {
        let range = HitRateText.range(of: forecast)
        guard let hitRate = forecast.hitRate else { return .init(text: range) }
        let isExact = forecast.range.upperBound - forecast.range.lowerBound < 0.001
        var text = Phrase.percent(hitRate)
        if !isExact { text = isRough(forecast) ? "\(range), perhaps \(text)" : "about \(text) (\(range))" }
        return .init(text: text, value: hitRate.rounded(decimals: 4))
    }

    private func missesCell(_ forecast: HitRateForecast) -> Figure.Cell {
        func text(_ misses: Double) -> String { "\(Phrase.estimate(misses >= 10 ? misses.rounded() : misses))/s" }
        guard let misses = forecast.missesPerSecond else {
            return .init(text: "at least \(text((1 - forecast.range.upperBound) * (curve?.lookups ?? 0)))")
        }
        return .init(text: (isRough(forecast) ? "perhaps " : "") + text(misses), value: misses.rounded(decimals: 1))
    }
}
