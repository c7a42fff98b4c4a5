import InputFields
package import RedisCluster
import SavedText
package import SystemModel

/// Counts the connections in CLIENT LIST. packaging/kubectl-rehearse applies the same rules in awk.
extension ConnectedClients {
    /// The maximum number of library versions that are listed. Connections of further ones count as unidentified.
    static let maxLibraries: Int = 50
    private static let maxNameLength: Int = 32
    private static let maxVersionLength: Int = 16
    /// The connection names of tools that are not applications.
    private static let toolNames: Set<Substring> = ["redis_exporter", "rehearse-apply"]

    /// Nil if the text lists no connection, as when the server refuses the command.
    ///
    /// Connections from loopback count too. Those of a probe look the same as those that a mesh sidecar or a TLS proxy
    /// forwards for an application.
    package init?(clientList text: String) {
        let lines = text.split(whereSeparator: \.isNewline).filter { $0.hasPrefix("id=") }
        guard !lines.isEmpty else { return nil }
        self.init(libraries: [], unidentified: 0, unaskedServers: 0)
        var hasSeenOwnConnection = false
        for line in lines {
            let words = line.split(separator: " ")
            func field(_ prefix: String) -> Substring {
                words.first { $0.hasPrefix(prefix) }?.dropFirst(prefix.count) ?? ""
            }
            // The flags of a replica's link, a master's link and a monitor.
            let isInternal = field("flags=").contains { $0 == "S" || $0 == "M" || $0 == "O" }
            if isInternal || Self.toolNames.contains(field("name=")) { continue }
            // Skip the connection that sent CLIENT LIST. Before Redis 7 its cmd field lacks the subcommand.
            let command = field("cmd=")
            if !hasSeenOwnConnection, command == "client|list" || command == "client" {
                hasSeenOwnConnection = true
                continue
            }
            add(1, name: String(field("lib-name=")), version: String(field("lib-ver=")))
        }
    }

    /// Applications can report any text, so only the library's leading name and version number are kept.
    fileprivate mutating func add(_ connections: Int, name: String, version: String) {
        let lowered: String = name.lowercased()
        let nameStart: Substring = lowered.prefix { $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) }
        let versionStart: Substring = version.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
        var versionNumber: Substring = versionStart.prefix(Self.maxVersionLength)
        while versionNumber.last == "." { versionNumber = versionNumber.dropLast() }
        let library = Library(
            name: String(nameStart.prefix(Self.maxNameLength)), version: String(versionNumber), connections: connections
        )
        if let index = libraries.firstIndex(where: { $0.name == library.name && $0.version == library.version }) {
            libraries[index].connections += connections
        } else if library.name.isEmpty || libraries.count >= Self.maxLibraries {
            unidentified += connections
        } else {
            libraries.append(library)
            libraries.sort { ($0.name, $0.version) < ($1.name, $1.version) }
        }
    }
}

// MARK: In a ServerReport

extension ConnectedClients {
    private static let connectionCounts: ClosedRange<Int> = 0...100_000_000

    init(_ fields: Fields) {
        self.init(libraries: [], unidentified: 0, unaskedServers: 0)
        unidentified = fields.count("unidentified", in: Self.connectionCounts) ?? 0
        let list = fields.take("libraries")
        if let list, list.elements == nil {
            fields.log.error(
                at: list.location, "\(list.displayName) as libraries", "a list is needed",
                instead: "write libraries: [{name: jedis, version: \"7.5.3\", connections: 8}]")
        }
        for element in list?.elements ?? [] {
            guard let library = Fields(element, "a client library", fields.log) else { continue }
            let connections = library.count("connections", in: 1...Self.connectionCounts.upperBound) ?? 1
            add(connections, name: library.text("name") ?? "", version: library.text("version") ?? "")
            library.finish()
        }
        fields.finish()
    }

    /// The YAML lines of a report's `clients` field.
    var reportLines: [String] {
        var lines: [String] = ["clients:", "  unidentified: \(unidentified)"]
        if !libraries.isEmpty { lines.append("  libraries:") }
        for library in libraries {
            let version = library.version.isEmpty ? "" : ", version: \"\(library.version)\""
            lines.append("    - {name: \"\(library.name)\"\(version), connections: \(library.connections)}")
        }
        return lines
    }

    /// The sum over all servers; nil if no report has a list.
    package init?(of reports: [ServerReport], members: [ClusterView.Node]) {
        var reportsWithList: [ServerReport] = []
        for report in reports where report.clients != nil && !reportsWithList.contains(where: report.isOfSameServer) {
            reportsWithList.append(report)
        }
        guard !reportsWithList.isEmpty else { return nil }
        self.init(libraries: [], unidentified: 0, unaskedServers: 0)
        for list in reportsWithList.compactMap(\.clients) {
            unidentified += list.unidentified
            for library in list.libraries { add(library.connections, name: library.name, version: library.version) }
        }
        let answeredIDs: [NodeName] = reportsWithList.compactMap(\.id)
        let reportsWithoutID: Int = reportsWithList.count - answeredIDs.count
        let unansweredMembers = members.filter { !answeredIDs.contains($0.id) }
        let reportsWithoutList = reports.filter { $0.isDocument && !reportsWithList.contains(where: $0.isOfSameServer) }
        // Both are lower bounds. Each report without an ID accounts for one of the unmatched members.
        unaskedServers = max(unansweredMembers.count - reportsWithoutID, reportsWithoutList.count)
    }
}

extension ServerReport {
    fileprivate func isOfSameServer(as other: ServerReport) -> Bool {
        if let id, let otherID = other.id { return id == otherID }
        if let pod, let otherPod = other.pod { return pod == otherPod }
        return address != nil && address == other.address
    }
}
