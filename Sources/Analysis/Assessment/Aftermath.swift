package import ClusterModel
package import Statistics

/// The state after a fault or maintenance, over its runs.
package struct Aftermath: Sendable {
    /// Every slot is served again, and the maintenance, if any, has finished.
    package let recovered: Share
    /// Recovered, but some master has no replica to take over in the next fault.
    package let withoutReplica: Share
    /// Recovered, but some pod has no node or is still bound to a lost one.
    package let withoutPod: Share
    /// No server has the keys of some shard any more, whether or not the cluster recovered.
    package let withoutKeys: Share

    /// Nil for no outcomes.
    ///
    /// - Parameters:
    ///   - hasRecovered: whether an outcome counts as recovered.
    ///   - isFinal: whether a run went on long enough to show what stays missing; by default all did.
    package init?(_ outcomes: [Outcome], hasRecovered: [Bool], isFinal: [Bool]? = nil) {
        let final = outcomes.indices.filter { isFinal?[$0] ?? true }
        let judged = final.isEmpty ? Array(outcomes.indices) : final
        func share(_ holds: (Outcome) -> Bool) -> Share? {
            Share(judged.count { hasRecovered[$0] && holds(outcomes[$0]) }, of: judged.count)
        }
        guard let recovered = Share(hasRecovered.count(where: \.self), of: outcomes.count),
            let withoutReplica = share({ $0.missing.contains(.replica) }),
            let withoutPod = share({ $0.missing.contains(.pod) }),
            let withoutKeys = Share(outcomes.count { $0.missing.contains(.keys) }, of: outcomes.count)
        else { return nil }
        self.recovered = recovered
        self.withoutReplica = withoutReplica
        self.withoutPod = withoutPod
        self.withoutKeys = withoutKeys
    }
}
