/// The control plane's reaction to a node that stops reporting. All times in ns.
///
/// From pkg/controller/nodelifecycle and the kubelet's defaults.
package struct NodeLifecycle: Sendable, Equatable {
    package static let second: Int64 = 1_000_000_000

    /// The interval between the controller's checks of all nodes.
    package var monitorPeriod = 5 * second
    /// A lease that was last renewed longer ago than this makes the node Unknown.
    package var monitorGrace: Int64
    /// The not-ready and unreachable toleration that admission adds to pods that don't have their own.
    package var defaultToleration = 300 * second
    private let taintsInSamePass: Bool

    package init(release: KubernetesRelease) {
        monitorGrace = release.nodeMonitorGraceSeconds * Self.second
        taintsInSamePass = release.taintsInSamePass
    }

    /// The time of the monitor pass that finds the node unresponsive. Passes run at `monitorPhase` + k × the period.
    ///
    /// In that pass all pods of the node become not ready and leave Endpoints, and the NoSchedule taint is set.
    package func unknownAt(lastRenewal: Int64, monitorPhase: Int64) -> Int64 {
        let due = lastRenewal &+ monitorGrace &+ 1
        guard monitorPeriod > 0 else { return due }
        let since = due &- monitorPhase
        // Rounds up to a whole number of periods.
        let passes = since <= 0 ? 0 : (since &- 1) / monitorPeriod &+ 1
        return monitorPhase &+ passes &* monitorPeriod
    }

    /// When the NoExecute taint is queued. It is applied as soon as the zone's rate limiter has a token.
    package func taintQueuedAt(unknownAt: Int64) -> Int64 { taintsInSamePass ? unknownAt : unknownAt &+ monitorPeriod }

    /// How long after the taint the pod is deleted: the shortest toleration that matches; nil if it is never deleted.
    package func toleration(of pod: PodSpec, to taint: Taint) -> Int64? {
        let matching = pod.tolerations.filter { $0.tolerates(taint) }
        guard !matching.isEmpty else {
            let hasDefault = taint.key == Self.unreachable.key || taint.key == Self.notReady.key
            return hasDefault ? defaultToleration : 0
        }
        return matching.compactMap(\.seconds).map { Int64(clamping: max($0, 0)).multipliedClamping(by: Self.second) }
            .min()
    }

    package static let unreachable = Taint(key: "node.kubernetes.io/unreachable", effect: .noExecute)
    package static let notReady = Taint(key: "node.kubernetes.io/not-ready", effect: .noExecute)
}

extension Int64 {
    fileprivate func multipliedClamping(by other: Int64) -> Int64 {
        let (product, overflow) = multipliedReportingOverflow(by: other)
        return overflow ? .max : product
    }
}

/// Rate-limits evictions of a zone's nodes: the first starts at once, then one every 1/rate.
///
/// client-go flowcontrol's token bucket with burst 1.
package struct EvictionLimiter: Sendable, Equatable {
    private var freeAt: Int64 = .min

    package init() {}

    /// When a node that is queued at `time` (ns) has its taint applied; nil while the rate is 0. Takes the token.
    package mutating func admit(at time: Int64, perSecond rate: Double) -> Int64? {
        guard rate > 0 else { return nil }
        let admitted = max(time, freeAt)
        // The cap keeps the interval within Int64.
        freeAt = admitted &+ Int64(min(1e9 / rate, 9e18))
        return admitted
    }
}

/// Every zone has a limiter of its own (node_lifecycle_controller.go, addPodEvictorForNewZone).
package struct EvictionLimiters: Sendable, Equatable {
    private var byZone: [Zone.Key?: EvictionLimiter] = [:]

    package init() {}

    /// When a node that is queued at `time` (ns) has its taint applied; nil while its zone's rate is 0.
    package mutating func admit(_ node: KubernetesNode, at time: Int64, under disruption: NodeDisruption) -> Int64? {
        byZone[Zone.key(of: node), default: EvictionLimiter()]
            .admit(at: time, perSecond: disruption.evictionsPerSecond(around: node))
    }
}
