import RedisCluster

/// The redis.conf of a lab's servers: the model's directives, and those that a lab needs.
struct ServerDirectives {
    /// In the order written.
    private(set) var lines: [(name: String, value: String)] = []

    /// Directives set per server, and `save`, for which the model only knows whether it is enabled.
    private static let notCopied = ["cluster-enabled", "port", "dir", "save"]

    /// The model's directives that the server knows, according to CONFIG GET. The lab uses its own port and directory
    /// instead of the model's.
    init(_ conf: RedisConf, knownTo isKnown: (String) -> Bool) {
        lines = conf.texts.filter { !Self.notCopied.contains($0.name) && isKnown($0.name) }
        if !conf.savePoints { lines.append(("save", "")) }
    }

    /// Adds the directives that a lab server needs.
    mutating func place(at address: String, port: Int, directory: String, logLevel: String, bindsSource: Bool) {
        lines += [
            ("cluster-enabled", "yes"), ("bind", address), ("port", String(port)), ("dir", directory),
            ("protected-mode", "no"), ("daemonize", "no"), ("logfile", ""), ("loglevel", logLevel),
        ]
        // Redis 6.2 uses the first `bind` address for outgoing links; later versions have a separate directive. Without
        // it, links would come from 127.0.0.1, and peers would treat that as the node's address.
        if bindsSource { lines.append(("bind-source-addr", address)) }
    }

    /// As command line options.
    var arguments: [String] { lines.flatMap { ["--\($0.name)", $0.value] } }
}
