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
        // A run that ended early may lack a replica or pod that would still have come back. Such runs count only if
        // there are no others.
        let finalRuns = outcomes.indices.filter { isFinal?[$0] ?? true }
        let countedRuns = finalRuns.isEmpty ? Array(outcomes.indices) : finalRuns
        func recoveredFraction(_ holds: (Outcome) -> Bool) -> Share? {
            Share(countedRuns.count { hasRecovered[$0] && holds(outcomes[$0]) }, of: countedRuns.count)
        }
        guard let recovered = Share(hasRecovered.count(where: \.self), of: outcomes.count),
            let withoutReplica = recoveredFraction({ $0.missing.contains(.replica) }),
            let withoutPod = recoveredFraction({ $0.missing.contains(.pod) }),
            let withoutKeys = Share(outcomes.count { $0.missing.contains(.keys) }, of: outcomes.count)
        else { return nil }
        self.recovered = recovered
        self.withoutReplica = withoutReplica
        self.withoutPod = withoutPod
        self.withoutKeys = withoutKeys
    }
}
