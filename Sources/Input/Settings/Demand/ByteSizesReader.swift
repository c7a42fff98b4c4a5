import DiscreteEvent
import InputFields
import SavedText
import SystemModel

/// Reads a size in bytes, or a distribution of sizes: `100`, `{quantiles: {p50: 100B, p99: 4KiB}, source: ...}`,
/// `{lognormal: {p50: 100B, p99: 4KiB}}`, `{uniform: {min: 10B, max: 1KiB}}`, `{value: 100, source: ...}`.
package struct ByteSizesReader {
    struct Reading {
        var sizes: ByteSizes
        /// The origin of the numbers, if the file states one.
        var source: String?
    }

    /// The largest value that redis-server accepts: `proto-max-bulk-len`, 512 MiB.
    package static let largest = 536_870_912.0

    /// The setting's name, for error messages.
    let noun: String
    let log: DiagnosticLog

    func read(_ node: YAMLNode) -> Reading? {
        if node.entries == nil { return size(node).map { Reading(sizes: ByteSizes(constant: $0)) } }
        guard let fields = Fields(node, noun, log) else { return nil }
        let source = fields.text("source")
        let entry = fields.firstKey(among: ["value", "quantiles", "lognormal", "uniform"])
        fields.finish()
        guard let entry else {
            log.error(
                at: node.location, "\(noun) without a size", "it is required for sizing",
                instead: "write {value: 100, source: guess} or {quantiles: {p50: 100B, p99: 4KiB}}")
            return nil
        }
        if entry.key == "value" {
            return size(entry.value).map { Reading(sizes: ByteSizes(constant: $0), source: source) }
        }
        guard let arguments = arguments(of: entry) else { return nil }
        // A lognormal has no maximum, so only about one size in a million may exceed twice the limit.
        let tailQuantile: Double = 1 - 0x1p-20
        guard let form = form(entry.key, arguments), let distribution = try? Distribution(form),
            distribution.quantile(tailQuantile) <= Self.largest * 2
        else {
            log.error(
                at: entry.value.location, "\(noun): invalid arguments for \(entry.key)",
                "sizes must increase with the quantile, up to 512 MiB",
                instead: "write {quantiles: {p50: 100B, p99: 4KiB}}")
            return nil
        }
        let argumentsText = arguments.map { "\($0.name) \($0.text)" }.joined(separator: ", ")
        return Reading(sizes: ByteSizes(distribution, text: "\(entry.key)(\(argumentsText))"), source: source)
    }

    private struct Argument {
        var name: String
        var text: String
        var value: Double
    }

    private func arguments(of entry: YAMLNode.Entry) -> [Argument]? {
        guard let entries = entry.value.entries, !entries.isEmpty else {
            log.error(
                at: entry.value.location, "\(entry.value.displayName) as \(entry.key)", "it needs named sizes",
                instead: "write {p50: 100B, p99: 4KiB}")
            return nil
        }
        var arguments: [Argument] = []
        for entry in entries {
            guard let value = size(entry.value) else { return nil }
            arguments.append(Argument(name: entry.key, text: entry.value.text ?? "", value: value))
        }
        return arguments
    }

    private func form(_ kind: String, _ arguments: [Argument]) -> Distribution.Form? {
        func argument(_ name: String) -> Double? { arguments.first { $0.name == name }?.value }
        switch kind {
        case "quantiles":
            let points = arguments.compactMap { argument -> Distribution.Quantile? in
                guard argument.name.first == "p", let percent = Double(argument.name.dropFirst()) else { return nil }
                return Distribution.Quantile(p: percent / 100, value: argument.value)
            }
            return points.count == arguments.count ? .quantiles(points) : nil
        case "lognormal" where arguments.count == 2:
            guard let p50 = argument("p50"), let p99 = argument("p99") else { return nil }
            return .lognormal(p50: p50, p99: p99)
        case "uniform" where arguments.count == 2:
            guard let low = argument("min"), let high = argument("max") else { return nil }
            return .uniform(low: low, high: high)
        default: return nil
        }
    }

    private func size(_ node: YAMLNode) -> Double? {
        if let bytes = node.text.flatMap(UnitText.bytes), bytes <= Self.largest { return bytes }
        if let (asThousands, asDecimal) = node.text.flatMap(UnitText.thousandsOrDecimals) {
            log.error(
                at: node.location, "\(node.displayName) as \(noun)",
                "the point may be a thousands or a decimal separator",
                instead: "write \(asThousands) or \(asDecimal)")
            return nil
        }
        log.error(
            at: node.location, "\(node.displayName) as \(noun)", "a size of at most 512 MiB is needed",
            instead: "write a number of bytes, such as 100, 100B or 4KiB")
        return nil
    }
}
