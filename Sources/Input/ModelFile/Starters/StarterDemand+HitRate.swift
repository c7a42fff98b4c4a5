import InputFields
import SystemModel

extension StarterDemand {
    /// The section `hitRate`.
    ///
    /// - Parameter source: the source of the measurement, in quotes.
    static func lines(of curve: HitRateCurve, _ source: String) -> [String] {
        func percent(_ fraction: Double) -> String { QuantityUnit.share.text(fraction) }
        func bytes(_ memory: Double) -> String { QuantityUnit.plain.text(min(memory, 1e15).rounded()) }
        var lines = [
            "  # Memory is the sum of the masters' maxmemory.",
            "  hitRate:",
            "    source: \(source)",
            "    policy: \(Scalars.quoted(curve.policy))",
            "    memory: \(bytes(curve.memory))",
            "    lookups: \(QuantityUnit.plain.text(curve.lookups))/s",
            "    measured: \(percent(curve.measured))",
            "    ceiling: \(percent(curve.ceiling))",
        ]
        if !curve.points.isEmpty { lines.append("    forecast:") }
        for point in curve.points {
            lines.append(
                "      - {memory: \(bytes(point.memory)), hitRate: \(percent(point.hitRate)), "
                    + "low: \(percent(point.low)), high: \(percent(point.high))}")
        }
        if !curve.notes.isEmpty { lines += ["    notes:"] + curve.notes.map { "      - \(Scalars.quoted($0))" } }
        return lines
    }
}
