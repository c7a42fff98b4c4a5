import RedisCluster
import RedisText
import SystemModel

/// A redis.conf with the value that most live servers have, for each directive that simulation or sizing uses.
struct MajorityConfiguration {
    private(set) var lines: [String] = []
    /// Describes values that can't be used as they are.
    private(set) var remarks: [String] = []
    /// The source of the values.
    let source: String
    private let engine: Engine

    /// The values in `lines`, by directive.
    private var common: [String: String] = [:]

    /// The INFO field to use for each directive if CONFIG GET is refused.
    private static let infoFallbacks = [
        "appendonly": "aof_enabled", "hz": "configured_hz", "maxmemory": "maxmemory",
        "maxmemory-policy": "maxmemory_policy", "repl-backlog-size": "repl_backlog_size",
    ]

    init(_ servers: [ServerReading], engine: Engine) {
        self.engine = engine
        let serversWithConfig = servers.filter { !$0.configuration.isEmpty }
        source = serversWithConfig.isEmpty ? "INFO" : "CONFIG GET"
        for directive in ServerReport.directives {
            let values: [String]
            if serversWithConfig.isEmpty {
                values = servers.compactMap { Self.info(directive, $0) }
            } else {
                values = serversWithConfig.compactMap { server in
                    server.configuration[directive.name] ?? directive.alias.flatMap { server.configuration[$0] }
                }
            }
            if let value = values.commonest { add(directive, value) }
        }
        if let threads = servers.compactMap(\.ioThreads).min() { lines.append("io-threads \(threads)") }
        if serversWithConfig.isEmpty {
            remarks.append(
                "CONFIG GET is refused: cluster-node-timeout and other settings that INFO omits are unknown; pass the "
                    + "servers' redis.conf after the model directory")
        }
    }

    /// A server's values that differ from those in `lines`.
    func differences(in values: [String: String]) -> [String: String] { values.filter { common[$0.key] != $0.value } }

    private static func info(_ directive: RedisDirective, _ server: ServerReading) -> String? {
        guard let value = infoFallbacks[directive.name].flatMap({ server.after[$0] }) else { return nil }
        guard directive.name == "appendonly" else { return value }
        return value == "0" ? "no" : "yes"
    }

    private mutating func add(_ directive: RedisDirective, _ value: String) {
        guard let name = directive.names(knownTo: engine.version).first else { return }
        let words = value.split(separator: " ").map(String.init)
        guard directive.accepted(value, by: engine) != nil else {
            remarks.append("\(name) \(value) can't be simulated and is omitted")
            return
        }
        common[directive.name] = value
        guard !words.isEmpty else { return lines.append("\(name) \"\"") }
        // CONFIG GET joins several rules, as in `save 3600 1 300 100`. Only one rule per line works in every version.
        let wordsPerLine = ["save": 2, "client-output-buffer-limit": 4][name] ?? words.count
        for start in stride(from: 0, to: words.count, by: wordsPerLine) {
            lines.append(([name] + words[start..<min(start + wordsPerLine, words.count)]).joined(separator: " "))
        }
    }
}
