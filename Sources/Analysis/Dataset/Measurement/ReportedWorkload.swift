import ModelFile
import RedisCluster
import RedisText
import SystemModel

extension WorkloadMeasurement {
    /// Measures saved replies. Of several replies of one server, the first and the last give the rates.
    init(_ saved: WorkloadReplies, of model: SystemModel, directives: SizingDirectives) {
        let series = ReplySeries.all(saved.replies.filter { !$0.report.info.isEmpty })
        // The working set of a pod includes its page cache, so it gives the size of the data only if nothing else does.
        let estimatesData = !series.contains { $0.has("used_memory") }
        var samples = series.map { $0.sample(estimatesData: estimatesData, directives) }
        for index in samples.indices {
            samples[index].syncsEveryWrite = model.conf.appendOnly && model.conf.appendFsync == .always
        }
        let masters = samples.count(where: \.isMaster)
        let coverage = (1..<max(1, saved.shardCount)).contains(masters) ? "; shards without one count as average" : ""
        self.init(
            samples, shardCount: saved.shardCount, version: model.engine.version,
            source: "INFO of the servers\(coverage)", directives: directives)
        isBrief = true
        replicasPerShard = (0..<model.shape.masters).map { model.shape.replicas(of: $0).count }.max() ?? 1
        let failures = saved.replies.filter { $0.report.error != nil }
        // Any shard without a reply may be the fullest. A replica stands in for its master.
        let seen = max(masters, Set(samples.filter(\.showsData).compactMap(\.firstSlot)).count)
        missesShards =
            (masters < saved.shardCount && !failures.isEmpty) || (1..<max(1, saved.shardCount)).contains(seen)
        fullServers = failures.filter { $0.report.error?.contains(Self.tooManyClients) == true }
            .map { $0.name ?? "" }
    }
}

/// The replies of one server.
private struct ReplySeries {
    private typealias ToolField = ServerReport.ToolField

    /// Replies without a common field are sections of one reading.
    private var readings: [[String: String]] = []
    private var place: WorkloadReplies.Place?
    private var name: String?
    private var isSlotless = false
    /// The replies have all sections, so a server without a line for a database has no keys.
    private var isComplete = false

    /// The prefixes of the fields that are not counters, so that an earlier value can replace a missing one.
    private static let gauges = ["used_memory", "mem_", "max", "role", "connected_", "tool_", "total_system_memory"]

    static func all(_ replies: [WorkloadReplies.Reply]) -> [ReplySeries] {
        var series: [ReplySeries] = []
        for reply in replies {
            if let index = series.firstIndex(where: { $0.isOfSameServer(reply) }) {
                series[index].add(reply)
            } else {
                series.append(ReplySeries(reply))
            }
        }
        var merged = series.filter { $0.name != nil }.sorted { ($0.keys ?? 0) > ($1.keys ?? 0) }
        for unnamed in series where unnamed.name == nil {
            // Sections that were saved apart belong together. If in doubt, they are those of the fullest server.
            let candidates = merged.indices.filter { merged[$0].isCompleted(by: unnamed) }
            guard let index = candidates.first else {
                merged.append(unnamed)
                continue
            }
            let section = merged[index].readings[0]
            merged[index].readings = unnamed.readings.map { $0.merging(section) { own, _ in own } }
        }
        return merged
    }

    private init(_ reply: WorkloadReplies.Reply) { add(reply) }

    private func value(_ name: String) -> String? { readings.reversed().lazy.compactMap { $0[name] }.first }

    func has(_ name: String) -> Bool { value(name) != nil }

    private var keys: Double? {
        let databases = InfoReply(fields: readings.last ?? [:]).databases
        return databases.isEmpty ? value(ToolField.keys).flatMap { Double($0) } : databases.reduce(0) { $0 + $1.keys }
    }

    private func isOfSameServer(_ reply: WorkloadReplies.Reply) -> Bool {
        if let runID = value("run_id"), let other = reply.report.info["run_id"], runID == other { return true }
        if let place, let other = reply.place { return place == other }
        // An address that is not a member's may be that of a Service.
        guard !has("run_id") || reply.report.info["run_id"] == nil else { return false }
        return name != nil && name == reply.name
    }

    private func isCompleted(by other: ReplySeries) -> Bool {
        guard readings.count == 1, !has(ToolField.podMemory), place?.isMaster != false,
            name == nil || other.value("role") != "slave", !other.readings[0].keys.contains(where: has)
        else { return false }
        guard let keys, let otherKeys = other.keys else { return true }
        return abs(keys - otherKeys) <= keys / 20
    }

    private mutating func add(_ reply: WorkloadReplies.Reply) {
        let report = reply.report
        place = place ?? reply.place
        name = name ?? reply.name
        isSlotless = isSlotless || report.node?.slots.isEmpty == true
        isComplete = isComplete || report.isDocument
        for fields in [report.earlierInfo, report.info] where !fields.isEmpty {
            if let last = readings.last, !fields.keys.contains(where: { last[$0] != nil }) {
                readings[readings.count - 1].merge(fields) { own, _ in own }
            } else {
                readings.append(fields)
            }
        }
    }

    /// The first reading, and the last one with the gauges that only others have.
    private var ends: (first: [String: String], last: [String: String]) {
        func uptime(_ fields: [String: String]) -> Double { fields["uptime_in_seconds"].flatMap { Double($0) } ?? 0 }
        let isOneRun = readings.allSatisfy { $0["run_id"] == readings[0]["run_id"] && uptime($0) > 0 }
        let ordered = isOneRun ? readings.sorted { uptime($0) < uptime($1) } : readings
        var last = ordered[ordered.count - 1]
        let lacksData = last["used_memory"] == nil
        for fields in ordered.reversed() {
            for (name, value) in fields where last[name] == nil {
                let isKeyCount = lacksData && name.hasPrefix("db")
                if isKeyCount || Self.gauges.contains(where: name.hasPrefix) { last[name] = value }
            }
        }
        return (ordered[0], last)
    }

    func sample(estimatesData: Bool, _ directives: SizingDirectives) -> ServerSample {
        var (first, last) = ends
        if InfoReply(fields: last).databases.isEmpty, let keys = last[ToolField.keys] { last["db0"] = "keys=\(keys)" }
        var isEstimated = false
        if last["used_memory_rss"] == nil, let workingSet = last[ToolField.podMemory].flatMap({ Double($0) }) {
            last["used_memory_rss"] = "\(workingSet)"
            isEstimated = estimatesData
            // The estimate must not be the reason why a server seems full.
            let room = directives.maxMemory > 0 ? 0.8 * directives.maxMemory : .infinity
            if estimatesData { last["used_memory"] = "\(min(room, 0.9 * workingSet / Demand.Server().fragmentation))" }
        }
        if readings.count == 1 { first = last }
        let isMaster = last["role"].map { $0 == "master" } ?? place?.isMaster ?? (last["master_link_status"] == nil)
        let hasSlots = !isSlotless && (place == nil || place?.shard != nil)
        var sample = ServerSample(
            before: InfoReply(fields: first), after: InfoReply(fields: last), isMaster: isMaster && hasSlots)
        sample.name = name ?? ""
        sample.firstSlot = place?.shard
        sample.listsAllKeys = isComplete
        sample.isMemoryEstimated = isEstimated
        return sample
    }
}
