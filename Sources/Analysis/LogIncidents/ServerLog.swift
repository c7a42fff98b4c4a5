package import LogLines

/// The recognised lines of one server, from all its processes and files. Times are in ms since 1970.
package struct ServerLog {
    package var name: String
    package var id: String?
    /// Whether the name is that of a pod or a container.
    var isNameUnique: Bool
    package var entries: [LogEntry]
    /// The period that each piece of the log covers.
    package var periods: [ClosedRange<Int>]
    /// The log mixes the lines of several servers, without naming the server of each.
    var isMixed: Bool = false

    package var lastTime: Int { periods.map(\.upperBound).max() ?? 0 }

    func covers(_ start: Int, _ end: Int) -> Bool { periods.contains { $0.contains(start) && $0.contains(end) } }

    func entries(from start: Int, to end: Int = .max - 1) -> ArraySlice<LogEntry> { entries.during(start, end) }

    /// The role in its last line before that time. A server calls itself a master until it has finished starting.
    package func role(before time: Int) -> LogLine.Role? {
        guard let last = entries.during(.min, time - 1).last, !isMixed else { return nil }
        switch last.kind {
        case .started, .port, .newID, .loadedID, .ready, .ownAddress: return nil
        case .follows: return .replica
        case .electionWon, .takenOver: return .master
        default: return last.role
        }
    }
}

extension ServerLog {
    private struct LineKey: Hashable {
        let time: Int
        let message: LogMessage
    }

    /// Joins the pieces that belong to the same server. `files` has the name of each file.
    static func all(in logs: [ProcessLog], files: [String]) -> [ServerLog] {
        func place(_ log: ProcessLog) -> String { "\(log.source.file) \(log.source.label)" }
        let places: [String: [ProcessLog]] = Dictionary(grouping: logs, by: place)
        let merged: [String: Bool] = places.mapValues(hasSeveralServers)
        var servers: [ServerLog] = []
        var byKey: [String: Int] = [:]
        var byLine: [Int: [LineKey: Int]] = [:]
        for log in logs where !log.entries.isEmpty || merged[place(log)] == false {
            let source: ProcessLog.Source = log.source
            let isMerged: Bool = merged[place(log)] == true
            let piece = ServerLog(log, file: files[source.file], isMerged: isMerged)
            var keys: [String] = [piece.id].compactMap(\.self)
            if piece.isNameUnique { keys.append("name \(piece.name)") }
            if !isMerged { keys.append("file \(stem(of: files[source.file])) \(source.label)") }
            if !isMerged, source.label.isEmpty { keys.append("name \(piece.name)") }
            let lines: [LineKey] = log.entries.filter { !$0.isRepetitive }.map {
                .init(time: $0.time, message: $0.message)
            }
            let owners: [Int?] = lines.map { byLine[source.pid]?[$0] }
            // Files overlap if one begins or ends with lines of the other. In containers, PIDs are no evidence.
            let length: Int = source.pid > 100 ? 1 : 4
            let overlapping: [Int] = [owners.prefix(length), owners.suffix(length)].compactMap { edge in
                edge.count == length && Set(edge).count == 1 ? edge.first ?? nil : nil
            }
            let known: Int? = keys.compactMap { byKey[$0] }.first ?? overlapping.first { servers[$0].mayBe(piece) }
            if let known { servers[known].append(piece) } else { servers.append(piece) }
            for key in keys { byKey[key] = known ?? servers.count - 1 }
            for line in lines { byLine[source.pid, default: [:]][line] = known ?? servers.count - 1 }
        }
        for index in servers.indices { servers[index].finish(as: index) }
        return servers
    }

    private static func hasSeveralServers(_ logs: [ProcessLog]) -> Bool {
        // Some images run a whole cluster in one container.
        if logs[0].source.isLabelUnique {
            return zip(logs, logs.dropFirst()).contains {
                $0.source.pid != $1.source.pid && ($0.first..<$0.last).contains($1.first)
            }
        }
        let loaded: [String] = logs.flatMap(\.entries).filter { $0.kind == .loadedID }.compactMap(\.message.node)
        return Set(loaded).count > 1 || zip(logs, logs.dropFirst()).contains { $1.first < $0.last }
    }

    /// `cache-0` for `cache-0.log`, `cache-0.log.1` and `cache-0.previous.log`.
    private static func stem(of file: String) -> String {
        let ends: [String.Index] = [".log", ".txt", ".previous", "-previous"].compactMap {
            file.firstRange(of: $0)?.lowerBound
        }
        return String(file[..<(ends.min() ?? file.endIndex)])
    }

    private init(_ log: ProcessLog, file: String, isMerged: Bool) {
        let source: ProcessLog.Source = log.source
        let states: [LogMessage.Kind] = log.entries.map(\.kind).filter { $0 == .stateOk || $0 == .stateFail }
        self.init(
            name: Self.stem(of: source.label.isEmpty ? file : source.label),
            isNameUnique: source.isLabelUnique && !isMerged,
            entries: log.entries, periods: [log.first...log.last])
        isMixed = !isNameUnique && zip(states, states.dropFirst()).count { $0 == $1 && $0 == .stateFail } > 1
        // A name such as redis.log says nothing about the server.
        if source.label.isEmpty, name != "<stdin>", !name.contains(where: \.isNumber) { name = "the server of \(file)" }
        id = entries.last { $0.kind == .newID || $0.kind == .loadedID }?.message.node
        guard isMerged || name == "<stdin>", !isNameUnique else { return }
        name = source.pid > 100 ? "PID \(source.pid)" : "the server of \(file):\(log.firstLine)"
        if let id { name = "node \(id.prefix(8))" }
    }

    private func mayBe(_ other: ServerLog) -> Bool {
        !differ(id, other.id) && !(isNameUnique && other.isNameUnique && name != other.name)
    }

    private mutating func append(_ piece: ServerLog) {
        if piece.isNameUnique { (name, isNameUnique) = (piece.name, true) }
        id = piece.id ?? id
        isMixed = isMixed || piece.isMixed
        entries += piece.entries
        periods += piece.periods
    }

    private mutating func finish(as index: Int) {
        if isMixed {
            (name, id) = ("a server", nil)
            entries.removeAll { [.started, .newID, .loadedID, .ownAddress, .follows, .slowDisk].contains($0.kind) }
        }
        var known: Set<LineKey> = []
        entries = entries.filter { known.insert(LineKey(time: $0.time, message: $0.message)).inserted }
        entries.sort { $0.time < $1.time }
        for position in entries.indices { entries[position].server = index }
    }
}

/// Whether both are known, and are not the same.
func differ<Value: Equatable>(_ one: Value?, _ other: Value?) -> Bool { one != nil && other != nil && one != other }
