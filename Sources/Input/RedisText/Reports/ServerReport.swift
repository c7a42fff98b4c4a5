import InputFields
package import RedisCluster
package import SavedText
package import SystemModel

/// One server's answers to INFO, CONFIG GET and CLUSTER NODES, as far as the model uses them. Pasted output of INFO or
/// CONFIG GET is a partial report.
package struct ServerReport: Sendable {
    package var id: NodeName?
    /// Such as `10.0.0.7:6379`.
    package var address: String?
    package var pod: String?
    /// Its own line of CLUSTER NODES, the only one that shows its slot migrations.
    package var node: ClusterView.Node?
    package var info: [String: String] = [:]
    /// The same fields from a few seconds before, which show the rates; empty if INFO was sent once.
    package private(set) var earlierInfo: [String: String] = [:]
    /// Values as CONFIG GET prints them, by the directives' current names. Nil if the command was refused or not sent.
    package var config: [String: String]?
    /// The CONFIG GET values of `TunableDirectives`, by their current names.
    package private(set) var tunables: [String: String] = [:]
    /// The answer to ACL USERS; empty if there is none.
    package var users: [String] = []
    /// The libraries in its CLIENT LIST. Nil if the command was refused or not sent.
    package var clients: ConnectedClients?
    /// `config` has only the values that differ from the model's redis.conf.
    package var listsDifferences = false
    /// Why the server could not be queried.
    package var error: String?
    package var location: InputLocation
    /// The report is a ServerReport document, so every server was meant to be queried.
    package internal(set) var isDocument = true
    package internal(set) var unusedReplies: [UnusedReply] = []

    package init() { location = .start(of: "") }

    package static let kind = "ServerReport"

    /// The fields of INFO that a report may hold, besides those of the keyspace (`db0`).
    package static let infoFields =
        [
            "redis_version", "valkey_version", "tcp_port", "role", "master_host", "master_port", "master_link_status",
            "master_link_down_since_seconds", "master_sync_in_progress", "loading", "aof_enabled",
            "aof_last_write_status", "min_slaves_good_slaves",
            "rdb_last_bgsave_status", "used_memory", "mem_not_counted_for_evict", "maxmemory", "maxmemory_policy",
        ] + workloadFields

    /// The fields from which the workload is measured, besides those of the commands (`cmdstat_get`).
    private static let workloadFields: [String] = [
        "run_id", "server_time_usec", "uptime_in_seconds", "cluster_enabled", "connected_clients", "connected_slaves",
        "used_memory_rss", "used_memory_startup", "used_memory_scripts", "mem_replication_backlog",
        "mem_clients_normal",
        "mem_clients_slaves", "mem_aof_buffer", "mem_cluster_links", "master_repl_offset",
        "rdb_changes_since_last_save",
        "evicted_keys", "expired_keys", "instantaneous_ops_per_sec", "instantaneous_input_kbps",
        "instantaneous_input_repl_kbps", "instantaneous_output_repl_kbps", "total_net_input_bytes",
        "total_net_output_bytes", "total_net_repl_input_bytes", "total_net_repl_output_bytes", "used_cpu_user",
        "used_cpu_sys", "latest_fork_usec", "rdb_last_bgsave_time_sec", "aof_last_rewrite_time_sec", "rdb_saves",
        "sync_full", "used_cpu_user_main_thread", "used_cpu_sys_main_thread", "total_commands_processed",
        "total_reads_processed", "eventloop_cycles", "eventloop_duration_sum", "eventloop_duration_cmd_sum",
        "maxclients", "cluster_connections", "rejected_connections", "errorstat_OOM", "total_system_memory",
        "keyspace_hits", "keyspace_misses", "io_threads_active", "mem_replica_full_sync_buffer", "rdb_last_cow_size",
        "aof_last_cow_size", "aof_delayed_fsync", "total_connections_received", "total_writes_processed",
        "pubsub_clients", "instantaneous_output_kbps", "aof_current_size", "used_memory_peak", "current_cow_peak",
    ]

    private static let commandFieldPrefixes = [
        "cmdstat_", "latency_percentiles_usec_", LatencyHistogramReply.fieldPrefix,
    ]
    private static let infoFieldSet: Set<String> = Set(infoFields)

    static func isAllowedInfoField(_ name: String) -> Bool {
        infoFieldSet.contains(name) || isNumbered(name, "db") || commandFieldPrefixes.contains(where: name.hasPrefix)
    }

    /// The directives that a report may hold: those that simulation or sizing uses. None is a secret.
    package static let directives = RedisDirective.all.filter {
        $0.use != .nothing && !$0.isHostSpecific && !$0.isSecret
    }

    /// The names to ask for. Some servers know a directive only by its older name.
    package static let directiveNames = directives.flatMap { [$0.name] + [$0.alias].compactMap(\.self) }

    /// A reply that lacks one of these directives does not cover all of `directiveNames`.
    private static let essentialDirectives = [
        "cluster-node-timeout", "cluster-require-full-coverage", "cluster-replica-validity-factor",
        "min-replicas-to-write", "appendonly",
    ]

    /// Keeps the allowed fields of INFO.
    package mutating func setInfo(_ fields: [(name: String, value: String)]) {
        for (name, value) in fields where Self.isAllowedInfoField(name) {
            info[name] = value
        }
    }

    /// Keeps the allowed directives.
    package mutating func setConfig(_ values: [(name: String, value: String)]) {
        var allowedValues: [String: String] = [:]
        for (name, value) in values where Self.directiveNames.contains(name) {
            allowedValues[RedisDirective.named(name)?.name ?? name] = value
        }
        config = allowedValues
        for (name, value) in values where TunableDirectives.names.contains(name) {
            tunables[TunableDirectives.currentName(of: name)] = value
        }
    }

    /// Whether a field is `db0`, `slave1` or the like.
    static func isNumbered(_ name: String, _ prefix: String) -> Bool {
        name.hasPrefix(prefix) && UInt(name.dropFirst(prefix.count)) != nil
    }

    /// `config` is assumed to be the server's whole configuration, because it has all `essentialDirectives`.
    package var hasWholeConfig: Bool { !listsDifferences && Self.essentialDirectives.allSatisfy { config?[$0] != nil } }

    /// Pasted output of CONFIG GET does not identify its server, so it applies to all servers.
    package var isForAllServers: Bool { !isDocument && config != nil }

    package var version: ServerVersion? {
        if let version = info["valkey_version"] { return ServerVersion(product: "valkey", version: version) }
        return info["redis_version"].flatMap { ServerVersion(product: "redis", version: $0) }
    }

    /// The directives that INFO reveals.
    package var directivesOfInfo: [String: String] {
        let valueByDirective = [
            "appendonly": info["aof_enabled"].map { $0 == "0" ? "no" : "yes" }, "maxmemory": info["maxmemory"],
            "maxmemory-policy": info["maxmemory_policy"],
        ]
        return valueByDirective.compactMapValues(\.self)
    }
}

// MARK: The document

extension ServerReport {
    /// Nil, with an error logged, if it is malformed.
    package init?(_ document: YAMLNode, _ log: DiagnosticLog) {
        guard let fields = Fields(document, "a \(Self.kind)", log) else { return nil }
        location = document.location
        FileHeader.check(fields, kind: Self.kind)
        address = fields.text("address")
        pod = fields.text("pod")
        error = fields.text("error")
        if let field = fields.take("node") {
            node = (try? ClusterView(parsing: field.text ?? ""))?.nodes.first
            if node == nil {
                log.error(
                    at: field.location, "\(field.displayName) as node", "one line of CLUSTER NODES is needed",
                    instead: "copy the line that is flagged myself, in quotes")
            }
        }
        id = readID(fields) ?? node?.id
        setInfo(Self.pairs(fields, "info") ?? [])
        for (name, value) in Self.pairs(fields, "earlierInfo") ?? [] where Self.isAllowedInfoField(name) {
            earlierInfo[name] = value
        }
        if let values = Self.pairs(fields, "config") {
            setConfig(values)
        } else if let values = Self.pairs(fields, "configDifferences") {
            setConfig(values)
            listsDifferences = true
        }
        users = (fields.text("users") ?? "").split(separator: " ").map(String.init)
        if let section = fields.section("clients", "the clients of a server") { clients = ConnectedClients(section) }
        fields.finish()
        guard id != nil || address != nil || pod != nil else {
            log.error(
                at: location, "a \(Self.kind) without a server", "it must say which server it describes",
                instead: "add id, address or pod")
            return nil
        }
    }

    private func readID(_ fields: Fields) -> NodeName? {
        guard let field = fields.take("id") else { return nil }
        if let id = field.text.flatMap({ NodeName($0) }) { return id }
        fields.log.error(
            at: field.location, "\(field.displayName) as id", "a node ID has 40 hex digits",
            instead: "copy it from CLUSTER MYID, in quotes")
        return nil
    }

    private static func pairs(_ fields: Fields, _ key: String) -> [(name: String, value: String)]? {
        guard let node = fields.take(key) else { return nil }
        guard let entries = node.entries, entries.allSatisfy({ $0.value.text != nil || $0.value.isNull }) else {
            fields.log.error(
                at: node.location, "\(node.displayName) as \(key)", "a mapping of names to single values is needed",
                instead: "write name: \"value\" lines under it")
            return nil
        }
        return entries.map { ($0.key, $0.value.text ?? "") }
    }

    /// The report as a YAML document, beginning with `---`. It omits `earlierInfo`, `tunables` and `users`.
    package var text: String {
        func quoted(_ text: String) -> String { Scalars.quoted(PrintableText.line(of: text)) }
        func mapping(_ key: String, _ values: [String: String]) -> [String] {
            let entries = values.sorted { $0.key < $1.key }.map { "  \($0.key): \(quoted($0.value))" }
            return entries.isEmpty ? ["\(key): {}"] : ["\(key):"] + entries
        }
        let scalars = [
            ("id", node == nil ? id?.text : nil), ("address", address), ("pod", pod), ("node", node?.text),
            ("error", error),
        ]
        var lines = ["---", "apiVersion: \(FileHeader.apiVersion)", "kind: \(Self.kind)"]
        lines += scalars.compactMap { key, value in value.map { "\(key): \(quoted($0))" } }
        if !info.isEmpty { lines += mapping("info", info) }
        if let config { lines += mapping(listsDifferences ? "configDifferences" : "config", config) }
        if let clients { lines += clients.reportLines }
        return lines.joined(separator: "\n") + "\n"
    }
}

// MARK: Pasted text

extension ServerReport {
    /// Output that was pasted with a server's replies, and that Rehearse does not read.
    package struct UnusedReply: Sendable {
        package let name: String
        package let location: InputLocation
    }

    /// The reports in pasted output of INFO, and of the other commands that `PastedReplies` reads. Empty for any other
    /// text.
    package static func pasted(info file: SourceFile) -> [ServerReport] { PastedReplies.reports(in: file) }

    /// - Parameter answer: output of CONFIG GET, converted to a redis.conf.
    package init(pastedConfig answer: SourceFile) {
        location = .start(of: answer.path)
        isDocument = false
        setConfig(
            answer.lines.compactMap { line in
                guard let words = RedisConfText.words(of: String(line))?.map(\.text), let name = words.first else {
                    return nil
                }
                return (name, words.dropFirst().joined(separator: " "))
            })
    }
}
