package import InputFields
import RedisCluster
package import SavedText

/// The pods in pasted output of `kubectl get pods -o wide`, which shows the worker of each address in CLUSTER NODES.
///
/// Rows are recognised by their values, because `grep` removes the header and a chat program the alignment. All other
/// lines, such as prompts, are skipped.
package struct PodTable {
    package struct Row: Equatable {
        package let name: String
        /// In canonical form; nil if the pod has none.
        package let address: String?
        package let worker: String?
        /// For example `CrashLoopBackOff`; nil if the pod is running and ready.
        package let trouble: String?

        /// The name without its last part, which the pods of one StatefulSet or Deployment share.
        package var owner: Substring { name[..<(name.lastIndex(of: "-") ?? name.endIndex)] }
        /// A pod that has ended keeps its address in the table, although another pod may have it by now.
        var hasEnded: Bool { ["Completed", "Succeeded", "Failed", "Evicted"].contains(trouble) }
    }

    package private(set) var rows: [Row] = []
    package let location: InputLocation

    /// Nil if the text has no row with an address and a worker.
    package init?(_ file: SourceFile) {
        guard file.text.first != "{" else { return nil }
        var header: [Substring] = []
        var firstLine: Int?
        for (index, line) in file.lines.enumerated() {
            let cells: [Substring] = line.split { $0.isWhitespace || "|,;\"`>".contains($0) }
            if cells.contains("IP"), cells.contains("NODE") { header = cells }
            guard let row = Self.wideRow(cells) ?? Self.customRow(cells, under: header) else { continue }
            rows.append(row)
            firstLine = firstLine ?? index + 1
        }
        guard let firstLine, rows.contains(where: { $0.address != nil && $0.worker != nil }) else { return nil }
        location = .file(file.path, line: firstLine, column: 1)
    }

    /// Adds the rows of another table, such as that of another namespace.
    package mutating func append(_ other: PodTable) { rows += other.rows.filter { !rows.contains($0) } }

    /// `[NAMESPACE] NAME READY STATUS RESTARTS [(3d ago)] AGE IP NODE ...`
    private static func wideRow(_ cells: [Substring]) -> Row? {
        func counts(_ cell: Substring) -> [Int] { cell.split(separator: "/").map { Int($0) ?? -1 } }
        guard let ready = cells.dropFirst().firstIndex(where: { counts($0).count == 2 && !counts($0).contains(-1) }),
            cells.count > ready + 5, Int(cells[ready + 2]) != nil,
            let address = cells[(ready + 3)...].dropLast().firstIndex(where: {
                isNone($0) || IPAddress(String($0)) != nil
            })
        else { return nil }
        let status = String(cells[ready + 1])
        let isReady: Bool = Set(counts(cells[ready])).count == 1
        let trouble: String? = status == "Running" ? (isReady ? nil : "not ready") : status
        return row(cells[ready - 1], cells[address], cells[address + 1], trouble: trouble)
    }

    /// A row of `-o custom-columns`, whose header names the columns NAME, IP and NODE.
    private static func customRow(_ cells: [Substring], under header: [Substring]) -> Row? {
        func cell(_ column: Substring) -> Substring? { header.firstIndex(of: column).map { cells[$0] } }
        guard cells.count == header.count, let name = cell("NAME") ?? cell("POD"), let address = cell("IP"),
            let worker = cell("NODE"), IPAddress(String(address)) != nil
        else { return nil }
        return row(name, address, worker, trouble: cell("STATUS").flatMap { $0 == "Running" ? nil : String($0) })
    }

    private static func row(_ name: Substring, _ address: Substring, _ worker: Substring, trouble: String?) -> Row {
        Row(
            name: PrintableText.line(of: String(name.hasPrefix("pod/") ? name.dropFirst(4) : name)),
            address: isNone(address) ? nil : IPAddress.canonical(String(address)),
            worker: isNone(worker) ? nil : worker.lowercased(), trouble: trouble.map { PrintableText.line(of: $0) })
    }

    /// `<none>`, whose last character counts as a separator.
    private static func isNone(_ cell: Substring) -> Bool { cell == "<none" }

    /// The pod of each server, by its host name or else its address; nil if no pod fits, or pods on several workers.
    func pods(of servers: [ClusterView.Node]) -> [Row?] {
        let running: [Row] = rows.filter { $0.worker != nil && !$0.hasEnded }
        var pods: [Row?] = servers.map { server in
            let names = [server.address.hostname ?? "", server.address.ip].map { $0.prefix { $0 != "." } }
            var matches: [Row] = running.filter { names.contains($0.name[...]) }
            let address: String = IPAddress.canonical(server.address.ip)
            if matches.count != 1 { matches = running.filter { $0.address == address } }
            guard Set(matches.map(\.worker)).count == 1 else { return nil }
            // Pods on the host's network share an address, so the row says nothing about this server's health.
            return matches.first { $0.trouble == nil } ?? matches.first
        }
        // The server that printed CLUSTER NODES may list an old address for itself, or none.
        guard let observer = servers.firstIndex(where: { $0.flags.has(.myself) }) else { return pods }
        let peers: [Row] = pods.indices.filter { $0 != observer }.compactMap { pods[$0] }
        let siblings: [Row] = running.filter { row in !peers.contains(row) && peers.contains { $0.owner == row.owner } }
        let hasOwnAddresses: Bool = Set(peers.map(\.address)).count == servers.count - 1
        guard siblings.count == 1, hasOwnAddresses else { return pods }
        // With a StatefulSet for each shard or pod, the observer's own pod need not be a sibling.
        let hasOneOwner: Bool = Set(peers.map(\.owner)).count == 1
        if pods[observer] == nil || hasOneOwner { pods[observer] = siblings[0] }
        return pods
    }
}

extension ClusterListing {
    /// Puts each server on the worker of its pod. If a running server has no pod, it only adds a warning.
    package mutating func place(by table: PodTable, notes: inout Notes) {
        let found: [PodTable.Row?] = table.pods(of: members)
        // A server that has failed may have no pod any more, and its worker does not matter.
        let missing: [Int] = members.indices.filter { found[$0] == nil && !members[$0].flags.has([.fail, .noAddress]) }
        guard missing.isEmpty else {
            let others: String = missing.count > 1 ? " and \(missing.count - 1) more" : ""
            return notes.warn(
                at: table.location, "the table of pods is not used",
                "it does not show the worker of \(names[missing[0]])\(others) in CLUSTER NODES",
                instead: "save both at the same time, with all the servers' pods: kubectl get pods -o wide -n NAMESPACE"
            )
        }
        pods = found
        for (member, pod) in found.enumerated() { hosts[member] = pod?.worker ?? hosts[member] }
    }
}
