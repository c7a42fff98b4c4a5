import RedisCluster
import SystemModel

/// An input without any configuration, such as CLUSTER NODES alone, is simulated with the defaults. It can fail, but it
/// never survives.
extension ClusterState {
    /// Whether the input lacks the settings of a server that is a master, or could become one.
    package var lacksSettings: Bool {
        servers.indices.contains { servers[$0].conf.origin == .assumed && servers[$0].health.value == .ready }
    }

    /// A directive and a value with which the rules find a harm in a fault of this kind, although they find none with
    /// the defaults. Nil if no such setting is known.
    package func decisiveSetting(for kind: FaultKind) -> (directive: String, value: String)? {
        guard lacksSettings, model.shape.isReplicated else { return nil }
        let harmless: [Fault] = faults(of: kind).filter { likeliestHarm(of: $0) == nil }
        let candidates: [(directive: String, value: String)] =
            (1...max(1, model.shape.replicasPerMaster)).map { ("min-replicas-to-write", "\($0)") }
            + [("cluster-replica-no-failover", "yes")]
        return candidates.first { directive, value in
            var changed: SystemModel = model
            changed.setEverywhere(directive, to: value)
            let state = ClusterState(changed)
            return harmless.contains { state.likeliestHarm(of: $0) != nil }
        }
    }
}
