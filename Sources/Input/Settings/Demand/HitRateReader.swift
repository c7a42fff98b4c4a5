import InputFields
import SavedText
import SystemModel

/// Reads `hitRate` of a workload, which `rehearse import` writes for a cache.
enum HitRateReader {
    private static let mostEntries: Int = 100
    private static let percentage: String = "a percentage such as 85%"
    private static let size: String = "the sum of the masters' maxmemory, such as 12GiB,"
    private static let advice: String = "measure the cache with rehearse import, or remove hitRate"

    static func read(_ spec: Fields, _ demand: inout Demand, _ log: DiagnosticLog) {
        guard let fields = spec.section("hitRate", "the hitRate section") else { return }
        defer { fields.finish() }
        require(["policy", "memory", "lookups", "measured"], in: fields)
        var reader = QuantityReader(fields, prefix: "hitRate.", log: log)
        var curve = HitRateCurve(
            policy: PrintableText.line(of: fields.text("policy") ?? ""),
            memory: reader.optional("memory", memory, size) ?? 1,
            lookups: reader.optional("lookups", UnitText.rate, "a number of lookups, such as 500/s,") ?? 0,
            measured: reader.optional("measured", UnitText.share, percentage) ?? 0,
            ceiling: reader.optional("ceiling", UnitText.share, percentage) ?? 1)
        curve.points = entries("forecast", in: fields, log).compactMap { point($0, log) }
        curve.notes = entries("notes", in: fields, log).compactMap { Scalars.text($0, "a note", log) }
            .map { PrintableText.line(of: $0) }
        let isAscending = zip(curve.points, curve.points.dropFirst()).allSatisfy { $0.memory < $1.memory }
        if !isAscending || curve.ceiling < curve.measured {
            log.error(
                at: fields.node.location, "a hitRate that contradicts itself",
                "the forecast must be in the order of rising memory, and the ceiling at least the measured hit rate",
                instead: advice)
        }
        demand.hitRate = curve
        demand.provenance.append(
            .init(
                path: "hitRate", value: QuantityUnit.share.text(curve.measured),
                source: fields.text("source") ?? QuantityReader.missingSource))
    }

    private static func point(_ node: YAMLNode, _ log: DiagnosticLog) -> HitRateCurve.Point? {
        guard let fields = Fields(node, "an entry of hitRate.forecast", log) else { return nil }
        defer { fields.finish() }
        require(["memory", "hitRate"], in: fields)
        var reader = QuantityReader(fields, prefix: "hitRate.forecast.", log: log)
        let memory = reader.optional("memory", memory, size)
        let hitRate = reader.optional("hitRate", UnitText.share, percentage)
        let low = reader.optional("low", UnitText.share, percentage)
        let high = reader.optional("high", UnitText.share, percentage)
        guard let memory, let hitRate else { return nil }
        let point = HitRateCurve.Point(memory: memory, hitRate: hitRate, low: low ?? hitRate, high: high ?? hitRate)
        if point.low > hitRate || point.high < hitRate {
            log.error(
                at: node.location, "a hitRate outside its range", "it must be between low and high", instead: advice)
        }
        return point
    }

    private static func require(_ keys: [String], in fields: Fields) {
        for key in keys { _ = fields.require(key, "a hit rate needs it", instead: advice) }
    }

    private static func entries(_ key: String, in fields: Fields, _ log: DiagnosticLog) -> [YAMLNode] {
        guard let node = fields.take(key) else { return [] }
        guard let elements = node.elements, elements.count <= mostEntries else {
            log.error(
                at: node.location, "\(node.displayName) as hitRate.\(key)",
                "a list of up to \(mostEntries) entries is needed", instead: advice)
            return []
        }
        return elements
    }

    private static func memory(_ text: String) -> Double? { UnitText.bytes(text).flatMap { $0 >= 1 ? $0 : nil } }
}
