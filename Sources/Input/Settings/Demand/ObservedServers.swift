import InputFields
import SavedText
package import SystemModel

/// Reads and writes `observed` and `unmeasured` of a workload file.
extension Demand.Observed {
    private typealias Server = Demand.ObservedServer

    private static var sizes: [(key: String, path: WritableKeyPath<Server, Double>)] {
        [
            ("dataMemory", \.dataMemory), ("usedMemory", \.usedMemory), ("clientMemory", \.clientMemory),
            ("linkMemory", \.linkMemory), ("scriptMemory", \.scriptMemory), ("otherMemory", \.otherMemory),
            ("bufferMemory", \.bufferMemory), ("residentMemory", \.residentMemory), ("excessMemory", \.excessMemory),
            ("peakMemory", \.peakMemory), ("peakUsedMemory", \.peakUsedMemory), ("copiedMemory", \.copiedMemory),
            ("burstBytes", \.burstBytes), ("hostMemory", \.hostMemory), ("maxmemory", \.maxMemory),
        ]
    }

    private static var numbers: [(key: String, path: WritableKeyPath<Server, Double>)] {
        [
            ("maxclients", \.maxClients), ("connections", \.connections), ("requests", \.requests),
            ("cores", \.cores), ("otherCores", \.otherCores), ("forkSeconds", \.forkSeconds),
        ]
    }

    private static var flags: [(key: String, path: WritableKeyPath<Server, Bool>)] {
        [
            ("refusesWrites", \.refusesWrites), ("refusesClients", \.refusesClients), ("evicts", \.evicts),
            ("delaysFsyncs", \.delaysFsyncs),
        ]
    }

    private static let maxServers: Int = 2000

    init(_ spec: Fields, _ log: DiagnosticLog) {
        self.init()
        let gapNames = Demand.Gap.allCases.map(\.rawValue).joined(separator: ", ")
        for element in Self.list("unmeasured", in: spec, log) {
            guard let gap = element.text.flatMap(Demand.Gap.init) else {
                log.error(
                    at: element.location, "\(element.displayName) in unmeasured", "it must be one of \(gapNames)",
                    instead: "correct it, or remove it")
                continue
            }
            gaps.append(gap)
        }
        servers = Self.list("observed", in: spec, log).enumerated().compactMap { index, element in
            Fields(element, "an entry of observed", log).map { Self.server($0, prefix: "observed[\(index)].", log) }
        }
    }

    private static func list(_ key: String, in spec: Fields, _ log: DiagnosticLog) -> [YAMLNode] {
        guard let node = spec.take(key), !node.isNull, node.text != "none" else { return [] }
        guard let elements = node.elements, elements.count <= maxServers else {
            log.error(
                at: node.location, "\(node.displayName) as \(key)", "a list of up to \(maxServers) entries is needed",
                instead: "write none, or measure the cluster again with rehearse import")
            return []
        }
        return elements
    }

    private static func server(_ fields: Fields, prefix: String, _ log: DiagnosticLog) -> Server {
        var reader = QuantityReader(fields, prefix: prefix, log: log)
        var server = Server()
        server.name = PrintableText.line(of: fields.text("server") ?? "")
        server.command = PrintableText.line(of: fields.text("command") ?? "")
        server.shard = reader.optional("shard", UnitText.number, "a shard's position, from 0,").map { Int($0) }
        server.isMaster = !reader.flag("replica", standard: false, origin: "default")
        for (key, path) in sizes { server[keyPath: path] = reader.optional(key, UnitText.bytes, "a size") ?? 0 }
        for (key, path) in numbers { server[keyPath: path] = reader.optional(key, UnitText.number, "a number") ?? 0 }
        for (key, path) in flags { server[keyPath: path] = reader.flag(key, standard: false, origin: "default") }
        fields.finish()
        return server
    }

    /// The lines for `spec` of a workload file.
    package var lines: [String] {
        var lines: [String] = []
        if !gaps.isEmpty {
            lines.append("  # The measurement lacks these. Remove an entry once you have stated its numbers.")
            lines.append("  unmeasured: [\(gaps.map(\.rawValue).joined(separator: ", "))]")
        }
        guard !servers.isEmpty else { return lines }
        lines += ["  # Lower bounds for single servers. Remove an entry once its cause is fixed.", "  observed:"]
        return lines + servers.map { "    - {\(Self.entries(of: $0).joined(separator: ", "))}" }
    }

    private static func entries(of server: Server) -> [String] {
        var entries = ["server: \(Scalars.quoted(server.name))"]
        if let shard = server.shard { entries.append("shard: \(shard)") }
        if !server.isMaster { entries.append("replica: true") }
        for (key, path) in sizes where server[keyPath: path] > 0 {
            entries.append("\(key): \(Int(min(1e15, server[keyPath: path].rounded(.up))))")
        }
        for (key, path) in numbers where server[keyPath: path] > 0 {
            entries.append("\(key): \(QuantityUnit.plain.text(min(1e12, server[keyPath: path])))")
        }
        if !server.command.isEmpty { entries.append("command: \(Scalars.quoted(server.command))") }
        return entries + flags.filter { server[keyPath: $0.path] }.map { "\($0.key): true" }
    }
}
