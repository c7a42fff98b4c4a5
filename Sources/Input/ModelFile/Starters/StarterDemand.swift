import DiscreteEvent
import InputFields
import Settings
package import SystemModel
import Wording

/// Writes a demand.yaml from measured numbers rather than targets.
package enum StarterDemand {
    /// - Parameters:
    ///   - demand: the measured workload, whose `asOf` is the time of measurement.
    ///   - base: the initial workload. Values that still come from it are left for the reader to fill in.
    package static func text(of demand: Demand, unlike base: Demand, name: String, heading: [String]) -> String {
        var lines = StarterEnvironment.header(heading, kind: "Demand", name: name)
        if let day = demand.asOf { lines.append("  asOf: \(day)") }
        let stated = demand.provenance.filter { !base.provenance.contains($0) }
        for setting in stated where !setting.path.contains(".") {
            let source = Scalars.quoted(setting.source)
            switch setting.path {
            case "keySize": lines.append("  keySize: \(sizes(demand.keySize, source))")
            case "values": lines += ["  values:"] + demand.values.map { "    - \(value($0, source))" }
            case "shards":
                lines += ["  # Relative to the average shard, in the order of their first slots.", "  shards:"]
                lines += demand.shards.map { "    - \(shard($0))" }
            case "hitRate": lines += demand.hitRate.map { Self.lines(of: $0, source) } ?? []
            case "slowCommands":
                lines += ["  slowCommands:"] + demand.slowCommands.map { "    - \(command($0, source))" }
            default: lines.append("  \(setting.path): {value: \(setting.value), source: \(source)}")
            }
        }
        let serverSettings = stated.filter { $0.path.hasPrefix(serverPrefix) }.map { setting in
            "    \(setting.path.dropFirst(serverPrefix.count)): {value: \(setting.value), "
                + "source: \(Scalars.quoted(setting.source))}"
        }
        if !serverSettings.isEmpty { lines += ["  server:"] + serverSettings }
        lines += demand.observed.lines
        return lines.joined(separator: "\n") + "\n"
    }

    /// The path prefix of the server settings.
    private static let serverPrefix = "server."

    private static func value(_ value: Demand.ValueClass, _ source: String) -> String {
        let isPlain = value.kind == .string
        let elements = isPlain ? "" : "elements: \(QuantityUnit.plain.text(value.elements)), "
        let field = value.kind == .hash ? "fieldSize: \(sizes(value.fieldSize, source)), " : ""
        let share = "{value: \(QuantityUnit.share.text(value.share)), source: \(source)}"
        return "{type: \(value.kind.rawValue), share: \(share), \(elements)\(field)size: \(sizes(value.size, source))}"
    }

    private static func shard(_ shard: Demand.Shard) -> String {
        let factors = [
            ("memory", shard.memory), ("snapshot", shard.snapshot), ("writes", shard.writes), ("reads", shard.reads),
        ]
        return "{" + factors.map { "\($0): \(QuantityUnit.plain.text($1))" }.joined(separator: ", ") + "}"
    }

    private static func command(_ command: Demand.SlowCommand, _ source: String) -> String {
        "{name: \(Scalars.quoted(command.name)), "
            + "share: {value: \(Digits.fixed(command.share * 100, 6))%, source: \(source)}, "
            + "time: {value: \(QuantityUnit.seconds.text(command.time)), source: \(source)}}"
    }

    /// Measured sizes are either quantiles or a constant.
    private static func sizes(_ sizes: ByteSizes, _ source: String) -> String {
        func bytes(_ value: Double) -> String { "\(Int(min(value, ByteSizesReader.largest).rounded()))" }
        guard case .quantiles(let points) = sizes.distribution.form else {
            return "{value: \(bytes(sizes.mean)), source: \(source)}"
        }
        let levels = points.map { "p\(QuantityUnit.plain.text($0.p * 100)): \(bytes($0.value))" }
        return "{quantiles: {\(levels.joined(separator: ", "))}, source: \(source)}"
    }
}
