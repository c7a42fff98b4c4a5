import ClusterModel
package import Statistics

/// What a fault or a work leaves behind, over its replications.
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
    /// - Parameter isWell: whether an outcome counts as recovered.
    init?(_ outcomes: [Outcome], isWell: [Bool]) {
        func share(_ holds: (Outcome) -> Bool) -> Share? {
            Share(zip(outcomes, isWell).count { $1 && holds($0) }, of: outcomes.count)
        }
        guard let recovered = share({ _ in true }), let withoutReplica = share({ $0.missing.contains(.replica) }),
            let withoutPod = share({ $0.missing.contains(.pod) }),
            let withoutKeys = Share(outcomes.count { $0.missing.contains(.keys) }, of: outcomes.count)
        else { return nil }
        self.recovered = recovered
        self.withoutReplica = withoutReplica
        self.withoutPod = withoutPod
        self.withoutKeys = withoutKeys
    }
}
