import InputFields
import ModelSources
import RedisCluster
package import RedisText
import SavedText
import SystemModel
import Wording

/// The servers' replies from which a workload is measured, each with its server's place in the cluster that gave it.
/// That cluster may have fewer or more shards than the model.
package struct WorkloadReplies: Sendable {
    package struct Place: Sendable, Hashable {
        /// The server's number, with the masters first.
        package let server: Int
        package let isMaster: Bool
        /// The position of its shard in the order of the first slots; nil if the shard has no slots.
        package let shard: Int?
    }

    package struct Reply: Sendable {
        package let report: ServerReport
        /// Nil if the reply does not show its server.
        package let place: Place?

        /// Its server's pod or address.
        package var name: String? { (report.pod ?? report.address).map { PrintableText.line(of: $0) } }
    }

    package private(set) var replies: [Reply] = []
    /// The number of shards with slots.
    package private(set) var shardCount: Int
    /// A file states the workload. The replies then count only if they show that a limit is exceeded.
    package let supplementsFile: Bool
    /// The replies, or parts of them, that have no effect.
    private(set) var warnings: [Diagnostic] = []

    private typealias ToolField = ServerReport.ToolField

    /// A server with less memory may have no keys at all.
    private static let memoryOfData: Double = 32e6

    init(_ directory: ModelDirectory, model: SystemModel, isResized: Bool) {
        let listing = directory.listing
        let shape = listing?.shape ?? model.shape
        let state = listing?.initialState ?? model.initialState
        let lookup = ServerLookup(model, listed: [:], podAddresses: [:])
        supplementsFile = directory.demand != nil
        shardCount = (0..<shape.masters).count { state.part(ofMaster: $0) != nil }
        func place(_ report: ServerReport) -> Place? {
            let inModel = isResized ? nil : lookup.server(namedBy: report)
            if let number = listing.flatMap({ Self.member(namedBy: report, in: $0) }) {
                return Place(number, shape, state)
            }
            return inModel.map { Place($0, model.shape, model.initialState) }
        }
        // The reports of an import are as old as its workload file, which the user may have edited since.
        let reports = directory.reports.filter { report in
            !report.isForAllServers && !(supplementsFile && report.isDocument && report.earlierInfo.isEmpty)
        }
        for report in reports where report.info[ToolField.podMemory] == nil { add(report, at: place(report)) }
        let rows = reports.filter { $0.info[ToolField.podMemory] != nil }
        if model.kubernetes != nil {
            addPods(rows, named: (0..<model.shape.nodes).map { model.name(ofProcess: $0) }, place: place)
        } else {
            // A pasted table of pods may name the members of the listing.
            let names: [String?] = listing?.pods?.map { $0?.name } ?? []
            addPods(rows, named: names.compactMap(\.self)) { row in
                names.firstIndex(of: row.pod).map { Place($0, shape, state) }
            }
        }
        if isResized, listing == nil {
            let masters = Set(replies.filter { $0.report.isMaster == true }.map { $0.report.info["run_id"] })
            shardCount = max(3, masters.count)
        }
    }

    private static func member(namedBy report: ServerReport, in listing: ClusterListing) -> Int? {
        listing.members.firstIndex { member in
            if let id = report.id { return member.id == id }
            let hosts = [member.address.ip, member.address.hostname].compactMap(\.self)
            return hosts.contains { "\($0):\(member.address.port)" == report.address }
        }
    }

    private mutating func add(_ report: ServerReport, at place: Place?) {
        for unused in report.unusedReplies {
            warn(at: unused.location, "the output of \(unused.name) is not used", "Rehearse does not read it")
        }
        warnOfBigKeys(in: report)
        if !report.isDocument, report.error == nil, report.info.keys.allSatisfy({ $0 == "cluster_enabled" }) {
            guard report.unusedReplies.isEmpty else { return }
            warn(at: report.location, "this reply is not used", "it shows neither data nor load nor health")
        } else if !report.isLoading {
            replies.append(Reply(report: report, place: place))
        }
    }

    private mutating func warn(at location: InputLocation, _ what: String, _ why: String) {
        warnings.append(
            Diagnostic(at: location, what, why, instead: "pass INFO all of each server twice, a few seconds apart"))
    }

    /// Adds the rows of `kubectl top pods` that are about servers. Of a pod's containers, the largest is the server.
    private mutating func addPods(_ rows: [ServerReport], named pods: [String], place: (ServerReport) -> Place?) {
        func memory(_ row: ServerReport) -> Double { row.info[ToolField.podMemory].flatMap { Double($0) } ?? 0 }
        let count = replies.count
        for pod in pods {
            let rowsOfPod = rows.filter { $0.pod?.split(separator: " ").contains(pod[...]) == true }
            guard var row = rowsOfPod.max(by: { memory($0) < memory($1) }) else { continue }
            row.pod = pod
            replies.append(Reply(report: row, place: place(row)))
        }
        guard let first = rows.first else { return }
        for unused in first.unusedReplies {
            warn(at: unused.location, "the output of \(unused.name) is not used", "Rehearse does not read it")
        }
        if replies.count == count {
            warn(at: first.location, "the output of kubectl top is not used", "none of its pods is a known server")
        }
    }

    /// `--bigkeys` does not show whether a key is ever read or deleted as a whole.
    private mutating func warnOfBigKeys(in report: ServerReport) {
        for (name, value) in report.info.sorted(by: { $0.key < $1.key }) where name.hasPrefix(ToolField.biggestPrefix) {
            let parts = value.split(separator: "=")
            guard parts.count == 2, let size = Double(parts[1]), size >= (parts[0] == "bytes" ? 1e8 : 1e6) else {
                continue
            }
            let type = YAMLNode.shortened(String(name.dropFirst(ToolField.biggestPrefix.count)))
            warnings.append(
                Diagnostic(
                    at: report.location, "a \(type) of \(Phrase.amount(size)) \(parts[0])",
                    "a command that reads or deletes all of it blocks its server, and more shards don't divide it",
                    instead: "if clients send such a command, add it to slowCommands in demand.yaml"))
        }
    }

    /// Whether some server has data, or has had it until it was evicted.
    var showsData: Bool {
        replies.contains { reply in
            func amount(_ name: String) -> Double { reply.report.info[name].flatMap { Double($0) } ?? 0 }
            let keys = reply.report.keyCount("keys") + amount(ToolField.keys) + amount("evicted_keys")
            return keys > 0 || max(amount("used_memory"), amount(ToolField.podMemory)) >= Self.memoryOfData
        }
    }

    /// The warnings about replies that may matter for the sizes, but don't change them.
    func sizingWarnings(nodeTimeout: Double) -> [Diagnostic] {
        var warnings: [Diagnostic] = []
        var known: Set<String> = []
        let pasted = replies.map(\.report).filter { !$0.isDocument }
        if supplementsFile, let first = pasted.first {
            warnings.append(
                Diagnostic(
                    at: first.location, "these replies are used only if they show that a limit is exceeded",
                    "a workload file states the keys and the requests",
                    instead: "to size for the replies, leave that file out"))
        }
        for report in pasted {
            for (what, why) in report.doubts(nodeTimeout: nodeTimeout) where known.insert(what).inserted {
                warnings.append(
                    Diagnostic(
                        at: report.location, what, why,
                        instead: "pass INFO all of each server twice, each below a line such as # INFO of HOST:PORT"))
            }
        }
        return warnings
    }
}

extension ServerReport {
    /// Signs of trouble in the past, which prove nothing about now.
    fileprivate func doubts(nodeTimeout: Double) -> [(what: String, why: String)] {
        let reply = InfoReply(fields: info)
        var doubts: [(what: String, why: String)] = []
        let counters = [
            ("errorstat_OOM", reply.part("count", of: "errorstat_OOM"), "used_memory"),
            ("rejected_connections", reply.number("rejected_connections"), "connected_clients"),
        ]
        let isNameless = address == nil && info["run_id"] == nil
        for (name, count, gauge) in counters where (count ?? 0) > 0 && isNameless && info[gauge] == nil {
            doubts.append(("\(name) is not used", "the reply does not name its server, so a rise can't be seen"))
        }
        for name in info.keys.sorted() where name.hasPrefix("cmdstat_") {
            guard let mean = reply.part("usec_per_call", of: name), mean / 1e6 > nodeTimeout else { continue }
            let command = YAMLNode.shortened(name.dropFirst("cmdstat_".count).uppercased())
            let why = "each such call causes a failover, but only calls between two replies count as a limit"
            doubts.append(("\(command) has taken longer than the node timeout", why))
        }
        let prefixes = ["used_", "db", "connected_", "total_", "instantaneous_", "cmdstat_", "tool_", "redis_", "role"]
        let isUseful = info.keys.contains { name in prefixes.contains(where: name.hasPrefix) }
        if doubts.isEmpty, error == nil, !isUseful, info["errorstat_OOM"] == nil {
            doubts.append(("this reply is not used for the sizes", "it shows neither data nor load"))
        }
        return doubts
    }
}

extension WorkloadReplies.Place {
    fileprivate init(_ server: Int, _ shape: ClusterShape, _ state: InitialClusterState) {
        let master = shape.master(of: server)
        self.init(server: server, isMaster: master == nil, shard: state.part(ofMaster: master ?? server))
    }
}
