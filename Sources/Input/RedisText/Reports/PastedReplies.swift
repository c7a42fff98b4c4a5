import RedisCluster
package import SavedText

/// Splits pasted text into reports: any sections of INFO, LATENCY HISTOGRAM, MEMORY STATS, and the output of
/// `redis-cli --cluster check`, `--bigkeys`, `--memkeys` and `kubectl top pods`. All become fields like those of INFO.
/// A field that appears again begins the next server's report.
struct PastedReplies {
    private var reports: [ServerReport] = []
    /// The text has a line that no other kind of input has.
    private var isRecognized = false
    private let path: String
    private var lineNumber = 0
    /// The address in the latest heading or prompt, until a report takes it.
    private var pendingAddress: String?
    /// The last report is complete, because it came from one line of a table.
    private var isClosed = false
    /// The words of lines that are not fields, by the index of the report that they follow.
    private var otherWords: [Int: [String]] = [:]
    /// The indices of the reports with the heading of the keyspace section, which is empty without keys.
    private var withKeyspace: Set<Int> = []
    private var memoryStats = MemoryStatsReply()
    private var unused: [ServerReport.UnusedReply] = []
    /// The `myself` line of each reply to CLUSTER NODES in the text, and the number of reports before it.
    private var ownLines: [(id: NodeName, earlierReports: Int)] = []

    private static let addressHeading = "# INFO of "
    /// These fields identify INFO even with a space after the colon.
    private static let distinctiveFields: Set<String> = [
        "redis_version", "master_link_status", "connected_slaves", "used_memory", "rdb_last_bgsave_status",
    ]
    /// Fields from which `completed` derives missing ones.
    private static let substitutes: Set<String> = [
        "used_memory_human", "used_memory_rss_human", "maxmemory_human", "total_system_memory_human",
        "mem_fragmentation_bytes", "mem_fragmentation_ratio",
    ]

    /// The messages that redis-cli prints in place of a reply.
    private static let failures = ["ERR max number of clients", "NOAUTH ", "Could not connect to "]

    /// Empty for any other text.
    static func reports(in file: SourceFile) -> [ServerReport] {
        guard !file.lines.contains(where: { $0.hasPrefix("kind:") || $0.hasPrefix("apiVersion:") }) else { return [] }
        if file.text.hasPrefix("{"), TextBytes.has("\"apiVersion\":", in: file.text) { return [] }
        var replies = PastedReplies(path: file.path)
        let hasMemoryStats = TextBytes.has("total.allocated", in: file.text)
        for line in file.lines {
            replies.lineNumber += 1
            // Other files may be very long.
            if !replies.isRecognized, replies.lineNumber > 5000 { return [] }
            replies.read(Self.plain(line), hasMemoryStats: hasMemoryStats)
        }
        return replies.finished
    }

    private init(path: String) { self.path = path }

    /// The line without colours, and without the marks of a quotation.
    fileprivate static func plain(_ line: Substring) -> String {
        let uncoloured = line.contains("\u{1B}") ? line.replacing(/\x{1B}\[[0-9;]*[a-zA-Z]/, with: "") : line
        return uncoloured.drop { $0 == ">" || $0.isWhitespace }.trimmed
    }

    private var location: InputLocation { .file(path, line: lineNumber, column: 1) }

    private mutating func read(_ wholeLine: String, hasMemoryStats: Bool) {
        let line = withoutAddress(wholeLine)
        if line == "# Keyspace" {
            withKeyspace.insert(currentReport(beginsAnother: withKeyspace.contains(reports.count - 1)))
        }
        if readField(line) { return }
        let words = line.split(whereSeparator: \.isWhitespace)
        if words.count > 2, words[2].hasPrefix("myself,"), let id = NodeName(String(words[0])) {
            ownLines.append((id, reports.count))
        } else if let row = ToolOutput.row(words) {
            pendingAddress = row.address
            isClosed = true
            row.fields.forEach { set($0.name, $0.value) }
            reports[reports.count - 1].pod = row.pod
            isClosed = true
            isRecognized = true
        } else if let field = ToolOutput.keyStatistic(words) {
            set(field.name, field.value)
            isRecognized = true
        } else if Self.failures.contains(where: line.contains) {
            let index = currentReport(beginsAnother: true)
            reports[index].error = line
            isClosed = true
        } else if let name = ToolOutput.unusedReply(words, hasMemoryStats: hasMemoryStats) {
            if line == "cluster_state:fail" { set("cluster_state", "fail") }
            // Valkey 9 has these lines in its INFO.
            if name == "CLUSTER INFO", reports.last?.info["valkey_version"] != nil { return }
            // The others are refused with a hint of their own if nothing else is in their file.
            if name.hasPrefix("SLOWLOG") || name.hasSuffix("DOCTOR") {
                isRecognized = true
                if reports.isEmpty { _ = currentReport(beginsAnother: false) }
            }
            if !unused.contains(where: { $0.name == name }) { unused.append(.init(name: name, location: location)) }
        } else {
            otherWords[reports.count - 1, default: []] += LatencyHistogramReply.words(inLine: line[...])
            for field in hasMemoryStats ? memoryStats.fields(inLine: line) : [] {
                set(field.name, field.value)
                isRecognized = true
            }
        }
    }

    /// Notes the server that a heading, a prompt of redis-cli or a line of `--cluster call` names, and returns the rest
    /// of the line.
    private mutating func withoutAddress(_ line: String) -> String {
        if line.hasPrefix(Self.addressHeading) {
            pendingAddress = line.dropFirst(Self.addressHeading.count).trimmed
            return ""
        }
        let word = line.prefix { !$0.isWhitespace }
        guard word.last == ">" || word.last == ":", ToolOutput.isAddress(word.dropLast()) else { return line }
        let address = String(word.dropLast())
        // Every pod has this prompt.
        if !["127.0.0.1:6379", "localhost:6379"].contains(address) { pendingAddress = address }
        return word.last == ":" ? line.dropFirst(word.count).trimmed : ""
    }

    /// Reads a line of INFO; false for any other line.
    private mutating func readField(_ line: String) -> Bool {
        guard let colon = line.firstIndex(of: ":") else { return false }
        let name = line[..<colon].trimmed
        let value = line[line.index(after: colon)...]
        let isKept =
            ServerReport.isAllowedInfoField(name) || ServerReport.isNumbered(name, "slave")
            || Self.substitutes.contains(name)
        let isOfOtherSection = name.hasPrefix("errorstat_") || (name == "module" && value.hasPrefix("name="))
        guard isKept || isOfOtherSection else { return false }
        // Neither YAML nor redis.conf has such a line.
        let isTypical = value.prefix { !$0.isWhitespace }.contains("=") || value.first?.isNumber == true
        let isDirective = name == "maxmemory" || name == "maxclients"
        if Self.distinctiveFields.contains(name) || (isTypical && !isDirective) { isRecognized = true }
        if isKept { set(name, value.trimmed) } else if reports.isEmpty { _ = currentReport(beginsAnother: false) }
        return true
    }

    private mutating func set(_ name: String, _ value: String) {
        let index = currentReport(beginsAnother: reports.last?.info[name] != nil)
        reports[index].info[name] = value
    }

    /// The index of the report that the current line belongs to.
    private mutating func currentReport(beginsAnother: Bool) -> Int {
        guard reports.isEmpty || beginsAnother || isClosed || pendingAddress != nil else { return reports.count - 1 }
        var report = ServerReport()
        report.address = pendingAddress
        report.isDocument = false
        report.location = reports.isEmpty ? .start(of: path) : location
        reports.append(report)
        pendingAddress = nil
        isClosed = false
        return reports.count - 1
    }

    private var finished: [ServerReport] {
        guard isRecognized, !reports.isEmpty else { return [] }
        var finished = reports
        for index in finished.indices {
            finished[index].setInfo(LatencyHistogramReply.fields(ofWords: otherWords[index] ?? []))
            finished[index].info = Self.completed(finished[index].info)
            if withKeyspace.contains(index), finished[index].keyCount("keys") == 0 {
                finished[index].info["db0"] = "keys=0,expires=0"
            }
        }
        for (index, id) in idsOfReports where finished[index].address == nil { finished[index].id = id }
        finished[0].unusedReplies = unused
        return finished
    }

    /// In a dump, each server's INFO follows its CLUSTER NODES, which identifies it. A single reply to CLUSTER NODES
    /// says nothing about the INFO below it.
    private var idsOfReports: [(index: Int, id: NodeName)] {
        guard ownLines.count > 1, ownLines[0].earlierReports == 0 else { return [] }
        let ends: [Int] = ownLines.dropFirst().map(\.earlierReports) + [reports.count]
        let pairs = zip(ownLines, ends).filter { line, end in end == line.earlierReports + 1 }
        // Otherwise all replies to CLUSTER NODES may come first.
        return pairs.count > 1 ? pairs.map { line, _ in (line.earlierReports, line.id) } : []
    }

    /// The fields, with exact sizes in place of rounded ones such as `used_memory_human:7.9G`.
    private static func completed(_ fields: [String: String]) -> [String: String] {
        var fields = fields
        func fill(_ name: String, _ bytes: Double?) {
            guard fields[name] == nil, let bytes, (0...1e18).contains(bytes) else { return }
            fields[name] = "\(Int(bytes))"
        }
        for name in ["used_memory", "used_memory_rss", "maxmemory", "total_system_memory"] {
            fill(name, fields["\(name)_human"].flatMap { ToolOutput.bytes($0[...]) })
        }
        if let used = fields["used_memory"].flatMap({ Double($0) }) {
            fill("used_memory_rss", fields["mem_fragmentation_bytes"].flatMap { Double($0) }.map { used + $0 })
            fill("used_memory_rss", fields["mem_fragmentation_ratio"].flatMap { Double($0) }.map { used * $0 })
        }
        return fields.filter { !substitutes.contains($0.key) }
    }
}

extension ServerReport {
    /// The report of a text that has only the output of CLUSTER INFO, and perhaps prompts; nil for any other text.
    package init?(pastedClusterInfo file: SourceFile) {
        guard TextBytes.has("cluster_state:", in: file.text),
            !["kind:", "--cluster create", "redis-trib"].contains(where: { TextBytes.has($0, in: file.text) })
        else { return nil }
        let lines: [String] = file.lines.map(PastedReplies.plain)
        guard let index = lines.firstIndex(where: { $0.hasPrefix("cluster_state:") }) else { return nil }
        self.init()
        isDocument = false
        location = .file(file.path, line: index + 1, column: 1)
        if lines.contains("cluster_state:fail") {
            info["cluster_state"] = "fail"
        } else {
            unusedReplies = [UnusedReply(name: "CLUSTER INFO", location: location)]
        }
    }
}

/// Reads the reply to MEMORY STATS, as redis-cli prints it to a terminal, to a file or as JSON.
private struct MemoryStatsReply {
    /// The field whose value is the next word.
    private var pendingField: String?

    private static let infoFields: [Substring: String] = [
        "total.allocated": "used_memory", "startup.allocated": "used_memory_startup",
        "replication.backlog": "mem_replication_backlog", "clients.slaves": "mem_clients_slaves",
        "clients.normal": "mem_clients_normal", "cluster.links": "mem_cluster_links", "aof.buffer": "mem_aof_buffer",
        "lua.caches": "used_memory_scripts", "keys.count": ServerReport.ToolField.keys,
        "fragmentation": "mem_fragmentation_ratio", "fragmentation.bytes": "mem_fragmentation_bytes",
    ]

    mutating func fields(inLine line: String) -> [(name: String, value: String)] {
        var fields: [(name: String, value: String)] = []
        for word in line.split(whereSeparator: { $0.isWhitespace || "\",:{}[]".contains($0) })
        where !word.hasSuffix(")") && !word.hasSuffix("#") && word != "=>" {
            if let pendingField, Double(word) != nil { fields.append((pendingField, String(word))) }
            pendingField = Self.infoFields[word]
        }
        return fields
    }
}
