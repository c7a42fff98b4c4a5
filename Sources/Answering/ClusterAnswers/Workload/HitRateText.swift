package import Capacity
import Documents
package import SystemModel
import Wording

/// A cache's hit rate with half, the same and twice its memory.
package struct HitRateText {
    private let curve: HitRateCurve
    private let maxMemory: Double
    private let isAsMeasured: Bool
    /// Whether the workload grows, or the user has changed it.
    private let hasOtherWorkload: Bool
    private let half: HitRateForecast
    private let same: HitRateForecast
    private let twice: HitRateForecast

    /// Nil without a measurement of the servers' policy.
    init?(_ model: CapacityModel) {
        guard let curve = model.demand.hitRate, let half = model.hitRate(atMemory: 0.5), let same = model.hitRate(),
            let twice = model.hitRate(atMemory: 2)
        else { return nil }
        self.curve = curve
        self.half = half
        self.same = same
        self.twice = twice
        maxMemory = model.directives.maxMemory
        isAsMeasured = abs(maxMemory * Double(model.shardShares.count) / curve.memory - 1) < 0.001
        hasOtherWorkload =
            model.demand.grows || ["keys", "reads", "writes"].contains { model.demand.origin(of: $0) == .option }
    }

    /// The sentence for a cache without a hit rate.
    static func whyUnknown(_ model: CapacityModel) -> String {
        guard let curve = model.demand.hitRate else {
            return "The hit rate was not measured. For a forecast, run capacity --from HOST:PORT while clients are "
                + "active."
        }
        return "The hit rate is unknown with this policy, because it was measured with \(curve.policy)."
    }

    var summary: HitRateSummary {
        let sizes = [(0.5, half), (1, same), (2, twice)].map { factor, forecast in
            HitRateSummary.Size(
                factor: factor, maxmemory: (factor * maxMemory).rounded(),
                hitRate: forecast.hitRate?.rounded(decimals: 4), low: forecast.range.lowerBound.rounded(decimals: 4),
                high: forecast.range.upperBound.rounded(decimals: 4),
                missesPerSecond: forecast.missesPerSecond?.rounded(decimals: 1))
        }
        return HitRateSummary(
            measured: curve.measured.rounded(decimals: 4), lookupsPerSecond: curve.lookups.rounded(decimals: 1),
            ceiling: curve.ceiling.rounded(decimals: 4), sizes: sizes, sentences: sentences)
    }

    private var sentences: [String] {
        let measured = Self.withMisses(curve.measured, (1 - curve.measured) * curve.lookups)
        var sentences = ["The measured hit rate is \(measured)."]
        if !isAsMeasured { sentences.append(sentence("With this cluster's memory", same, factor: 1)) }
        if curve.points.isEmpty, curve.ceiling - curve.measured >= 0.001 {
            sentences.append("More memory can raise it to at most \(Phrase.percent(curve.ceiling)).")
        } else {
            if !curve.points.isEmpty { sentences.append(sentence("With half the memory", half, factor: 0.5)) }
            sentences.append(sentence("With twice the memory", twice, factor: 2))
        }
        if hasOtherWorkload { sentences.append("These hit rates apply only to the measured keys and traffic.") }
        return sentences + curve.notes
    }

    private func sentence(_ condition: String, _ forecast: HitRateForecast, factor: Double) -> String {
        let start = "\(condition) (maxmemory \(KubernetesUnits.bytes(factor * maxMemory))), it"
        guard let hitRate = forecast.hitRate, let misses = forecast.missesPerSecond else {
            return "\(start) would be \(Self.range(of: forecast))."
        }
        if forecast.range.upperBound - forecast.range.lowerBound < 0.001, abs(hitRate - curve.measured) < 0.001 {
            return "\(start) would stay the same."
        }
        let estimate = Self.withMisses(hitRate, misses)
        let range = Self.range(of: forecast)
        if Self.isRough(forecast, of: curve) {
            return "\(start) would be \(range). The trend suggests \(estimate), but that is a rough estimate."
        }
        return "\(start) would be about \(estimate). The range is \(range)."
    }

    private static func withMisses(_ hitRate: Double, _ misses: Double) -> String {
        "\(Phrase.percent(hitRate)), with \(Phrase.estimate(misses >= 10 ? misses.rounded() : misses)) misses a second"
    }

    /// With more memory than was measured, the range reaches the ceiling, and only the range is reliable.
    package static func isRough(_ forecast: HitRateForecast, of curve: HitRateCurve) -> Bool {
        forecast.range.upperBound > curve.measured + 0.001 && forecast.range.upperBound >= curve.ceiling - 0.001
    }

    package static func range(of forecast: HitRateForecast) -> String {
        guard forecast.range.lowerBound > 0 else { return "at most \(Phrase.percent(forecast.range.upperBound))" }
        return Phrase.percentInterval(low: forecast.range.lowerBound, high: forecast.range.upperBound)
    }
}
