import RedisCluster
import RedisText
import SystemModel

extension WorkloadMeasurement {
    /// Measures saved reports. Of several INFO replies with the same `run_id`, the first and the last give the rates.
    init(_ reports: [ServerReport], of model: SystemModel) {
        // The reports of each server process. A report without a `run_id` counts as a server of its own.
        var series: [[ServerReport]] = []
        var indexByRunID: [String: Int] = [:]
        for report in reports where !report.info.isEmpty && report.info["loading"] != "1" {
            let runID = report.info["run_id"]
            if let runID, let index = indexByRunID[runID] {
                series[index].append(report)
            } else {
                if let runID { indexByRunID[runID] = series.count }
                series.append([report])
            }
        }
        let shardCount = (0..<model.shape.masters).count { model.initialState.part(ofMaster: $0) != nil }
        var samples = series.compactMap(ServerSample.init)
        for index in samples.indices {
            samples[index].syncsEveryWrite = model.conf.appendOnly && model.conf.appendFsync == .always
        }
        self.init(
            samples, shardCount: shardCount, version: model.engine.version,
            source: "INFO of the servers")
        isBrief = true
    }
}

extension ServerSample {
    /// Nil for a server that holds no shard, and for pasted sections that don't show the keys.
    fileprivate init?(_ reports: [ServerReport]) {
        let replies = reports.flatMap { [$0.earlierInfo, $0.info] }.filter { !$0.isEmpty }.map(InfoReply.init(fields:))
        func uptime(_ reply: InfoReply) -> Double { reply.amount("uptime_in_seconds") ?? 0 }
        let ordered = replies.sorted { uptime($0) < uptime($1) }
        guard let first = ordered.first, let last = ordered.last, let report = reports.last else { return nil }
        self.init(before: first, after: last, isMaster: last["role"] == "master")
        firstSlot = report.node?.slots.map(\.lowerBound).min()
        let isEmptyShard = isMaster && report.isDocument && report.node?.slots.isEmpty != true
        guard keyCount > 0 || isEmptyShard else { return nil }
    }
}
