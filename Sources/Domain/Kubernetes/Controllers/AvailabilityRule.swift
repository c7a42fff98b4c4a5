/// When a controller notices that a pod has been Ready for `minReadySeconds`. All times are in ns.
///
/// Before 1.36, each pass of the StatefulSet controller that sees an unavailable pod queues another pass after
/// `minReadySeconds`, and the queue keeps only the earliest one (stateful_set.go, syncStatefulSet). A pod that becomes
/// Ready between two such passes therefore waits for up to twice as long.
package struct AvailabilityRule: Sendable, Equatable {
    private static let second: Int64 = 1_000_000_000

    /// How long a pod must be Ready before the controller goes on; 0 if the release ignores the field for this set.
    package let minimum: Int64
    /// The controller only checks periodically, as described above.
    private let polls: Bool

    package init(_ set: StatefulSet, release: KubernetesRelease) {
        let isStatefulSet = set.controller != .deployment
        let isParallel = set.podManagementPolicy == .parallel
        let isHonored = release.hasMinReadySecondsInSets && (!isParallel || release.honorsMinReadySecondsInParallel)
        minimum = isHonored || !isStatefulSet ? Int64(set.minReadySeconds) * Self.second : 0
        polls = isStatefulSet && release.pollsForAvailability
    }

    /// The longest time from Ready until the controller goes on.
    package var longestWait: Int64 { polls ? 2 * minimum : minimum }

    /// The time of the controller pass that is queued when a pod becomes Ready; nil if none is queued.
    package func check(afterReadyAt time: Int64) -> Int64? {
        guard minimum > 0 else { return nil }
        return time + minimum + (polls ? Self.second : 0)
    }

    /// The time of the follow-up pass that a controller pass queues; nil if none is queued.
    ///
    /// - Parameter readySince: for each pod that is not available, when it became Ready; nil if it is not Ready.
    package func check(afterPassAt time: Int64, readySince: [Int64?]) -> Int64? {
        guard minimum > 0, !readySince.isEmpty else { return nil }
        if polls { return time + minimum }
        let earliestReady = readySince.compactMap(\.self).min()
        return earliestReady.map { $0 + minimum }
    }
}
