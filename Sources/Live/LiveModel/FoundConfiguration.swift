import LiveCapacity
import RedisClient
import RedisCluster
import SystemModel

/// The redis.conf of live servers, of the directives that a rehearsal or its sizing depends on. No secret is among
/// them, nor asked for.
struct FoundConfiguration {
    private(set) var lines: [String] = []
    /// Describes values that can't be used as they are.
    private(set) var remarks: [String] = []
    /// The source of the values.
    let source: String
    private let engine: Engine

    private static let directives = RedisDirective.all.filter { directive in
        directive.use != .nothing && !directive.isOfPlace && !directive.isSecret
    }

    /// To be asked for one by one; servers know some of them by their older names only.
    static let names = directives.flatMap { [$0.name] + [$0.alias].compactMap { $0 } }

    /// The INFO field to use for each directive if CONFIG GET is refused.
    private static let toldByInfo = [
        "appendonly": "aof_enabled", "hz": "configured_hz", "maxmemory": "maxmemory",
        "maxmemory-policy": "maxmemory_policy", "repl-backlog-size": "repl_backlog_size",
    ]

    init(_ servers: [ServerReading], engine: Engine) {
        self.engine = engine
        let telling = servers.filter { !$0.configuration.isEmpty }
        source = telling.isEmpty ? "INFO" : "CONFIG GET"
        for directive in Self.directives {
            let values =
                telling.isEmpty
                ? servers.compactMap { Self.info(directive, $0) }
                : telling.compactMap { server in
                    server.configuration[directive.name] ?? directive.alias.flatMap { server.configuration[$0] }
                }
            guard let value = values.first else { continue }
            if let other = values.first(where: { $0 != value }) {
                remarks.append("\(directive.name) is \(value) on one server and \(other) on another; \(value) is taken")
            }
            add(directive, value)
        }
        if telling.isEmpty {
            remarks.append(
                "CONFIG GET is refused: cluster-node-timeout and all else that INFO omits is assumed to be the "
                    + "default of \(engine.rawValue); put what differs into redis.conf")
        }
    }

    private static func info(_ directive: RedisDirective, _ server: ServerReading) -> String? {
        guard let value = toldByInfo[directive.name].flatMap({ server.after[$0] }) else { return nil }
        return directive.name == "appendonly" ? (value == "0" ? "no" : "yes") : value
    }

    private mutating func add(_ directive: RedisDirective, _ value: String) {
        guard let name = directive.names(knownTo: engine.version).first else { return }
        let words = value.split(separator: " ").map(String.init)
        var conf = engine.defaults
        guard let text = try? directive.value(of: words.isEmpty ? [""] : words, for: engine.version),
            !directive.isFollowed || directive.take(&conf, text)
        else {
            remarks.append("\(name) \(value) can't be followed and is left out")
            return
        }
        guard !words.isEmpty else { return lines.append("\(name) \"\"") }
        // All versions accept one group of this size per line.
        let size = ["save": 2, "client-output-buffer-limit": 4][name] ?? words.count
        for start in stride(from: 0, to: words.count, by: size) {
            lines.append(([name] + words[start..<min(start + size, words.count)]).joined(separator: " "))
        }
    }
}
