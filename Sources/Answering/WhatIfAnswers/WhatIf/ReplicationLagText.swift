import Assessment
import ClusterModel
import ModelFile
import RedisCluster
import Requests
import SystemModel
import Wording

/// The consequences of replication lag that the downtime does not show.
struct ReplicationLagText {
    private let model: SystemModel
    /// In ns.
    private let lag: Double

    /// Nil if no replica lags in the scenario.
    init?(_ scenario: Scenario, in model: SystemModel) {
        let lags: [Int64] = scenario.timeline.compactMap { step in
            if case .lagReplicas(_, let lag, _) = step.action { lag } else { nil }
        }
        guard let lag = lags.max(), lag > 0 else { return nil }
        self.model = model
        self.lag = Double(lag)
    }

    var sentences: [String] {
        let shards: [ShardLoad] = (0..<model.shape.masters).map(model.load(ofShard:))
        let writes: Double = model.environment.load * lag / 1e9
        let waits: Bool = model.environment.clientsWait
        let exposure: String =
            waits
            ? "Each WAIT takes \(Phrase.setting(lag)), and a failover loses the writes that it has not confirmed yet."
            : "A failover loses the shard's last \(Phrase.setting(lag)) of data (about "
                + "\(Phrase.count(Int(min(writes, 1e15).rounded()), "write")))."
        if shards.contains(where: { writes * $0.relativeWrites * $0.bytesPerWrite > $0.unreadLimit }) {
            return [
                "\(exposure) That exceeds client-output-buffer-limit, so the master disconnects its replicas, and they "
                    + "must resync."
            ]
        }
        let manualFailoverTimeout: Double = 5e9
        let handover: String =
            lag < manualFailoverTimeout ? "" : " CLUSTER FAILOVER, as in a preStop hook, times out after 5 s."
        return [
            exposure + handover,
            "A lagging replica can still be promoted, and min-replicas-max-lag refuses no writes: Redis counts the "
                + "time since the last contact, not the missing data."
                + (waits ? "" : " Use WAIT for writes that must not be lost."),
        ]
    }
}

extension WhatIfSide {
    /// The sentences on the lag of each chain, without repetitions.
    func lagNotes(with results: Results) -> [String] {
        var notes: [String] = []
        for case .success(.scenario(let scenario, let model)) in simulations {
            notes += ReplicationLagText(scenario, in: model)?.sentences.filter { !notes.contains($0) } ?? []
        }
        let hasFailover: Bool = results.events.values.contains { $0.result.runs.contains(where: \.outcome.promoted) }
        guard !notes.isEmpty, !hasFailover else { return notes }
        let event: String = loaded.model.kubernetes == nil ? "kill-master" : "lose-pod"
        return notes + ["No replica is promoted here. For a master that stays down, combine the lag with \(event)."]
    }
}
