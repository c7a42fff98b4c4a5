/// PromQL for the metrics of redis_exporter. Each expression gives one series for a server, however often it is scraped
/// and whichever addresses it has had.
struct MetricExpressions {
    /// Label matchers, without braces.
    let selector: String
    /// The label that identifies a server.
    let label: String
    /// The seconds over which a rate is averaged. They span at least two scrapes.
    var rateWindow: Int = 300

    /// The seconds between two rates, when looking for the peak.
    var peakStep: Int { rateWindow * 2 / 5 }
    /// The same for the mean. Thirteen minutes don't keep step with a job that runs at fixed minutes.
    var meanStep: Int { max(780, peakStep) }

    func series(_ name: String, _ matchers: String = "") -> String { "redis_\(name){\(selector)\(matchers)}" }

    private func windowed(_ function: String, _ name: String, _ matchers: String = "") -> String {
        "\(function)(\(series(name, matchers))[\(rateWindow)s])"
    }

    func gauge(_ name: String, _ function: String, over range: String) -> String {
        let values = "\(function)(\(series(name))[\(range)])"
        return "max by (\(label)) (\(name == "db_keys" ? "sum without (db) (\(values))" : values))"
    }

    func rate(_ names: String...) -> String {
        "max by (\(label)) (\(names.map { windowed("rate", $0) }.joined(separator: " + ")))"
    }

    /// Valkey's active time leaves out the polling for I/O threads.
    var mainThread: String {
        "\(rate("active_time_main_thread_seconds_total")) > 0 or "
            + rate("cpu_user_main_thread_seconds_total", "cpu_sys_main_thread_seconds_total")
    }

    /// Modules name their commands with a prefix and a verb, as in JSON.SET or BF.MADD.
    private static let moduleWrites: String =
        "(?i:[a-z_]+[.](m?set|(m|sug)?add(nx)?|(arr)?insert(nx)?|(arr|str)?append|(arr)?(pop|trim)|(sug)?del|delete"
        + "|(num)?(incr|decr|mult)by|merge|toggle|clear|forget|create|reserve|reset|update))"

    /// Other commands that are unknown count as reads.
    var reads: String {
        let others = CommandNames.writes.union(CommandNames.others).sorted().joined(separator: "|")
        return commands(
            ",cmd!~\"(\(others)|\(Self.moduleWrites)|flushall|flushdb|migrate|restore-asking|memory)([|].*)?\"")
    }

    var writes: String {
        commands(",cmd=~\"\(CommandNames.writes.sorted().joined(separator: "|"))|\(Self.moduleWrites)\"")
    }

    private func commands(_ matcher: String) -> String {
        "max by (\(label)) (sum without (cmd) (\(windowed("rate", "commands_total", matcher))))"
    }

    /// A full resync lifts a replica's offset from 0 to the master's, and a restart can lower it. Neither is a write.
    var streamBytes: String {
        "max by (\(label)) (\(windowed("rate", "master_repl_offset"))"
            + " and \(windowed("min_over_time", "connected_slaves")) > 0"
            + " and \(windowed("resets", "master_repl_offset")) == 0)"
    }

    private func samples(of name: String) -> String { "sum by (\(label)) (\(windowed("count_over_time", name)))" }

    /// A series for each server that has samples in the window.
    var scraped: String { samples(of: "memory_used_bytes") }

    /// The servers that were replicas in every sample of the window. The role in `redis_instance_info` is of no use
    /// here: a pod's own label `role` replaces it.
    private var replicas: String { "(\(samples(of: "slave_info")) >= \(scraped))" }

    // Each role has a query of its own. A label for it would need `or`, and VictoriaMetrics then gives a server one
    // role for the whole time.
    func onMasters(_ values: String) -> String { "\(values) unless on (\(label)) \(replicas)" }

    func onReplicas(_ values: String) -> String { "\(values) and on (\(label)) \(replicas)" }
}
