/// How long the kubelet waits before it starts a container again: 0, 10, 20, 40, 80, 160, 300, 300... s.
///
/// client-go util/flowcontrol/backoff.go with the kubelet's 10 s and 300 s. The wait counts from the container's exit.
/// There is no wait if the container ran for more than 10 minutes, and the doubling starts over if two starts are more
/// than 10 minutes apart.
package struct RestartBackOff: Sendable, Equatable {
    package static let initial: Int64 = 10_000_000_000
    package static let maximum: Int64 = 300_000_000_000
    /// The back-off resets after twice the maximum without a restart.
    package static let expiry = 2 * maximum

    /// The wait before the next restart, ns; nil before the first restart.
    private var backOff: Int64?
    private var lastStart: Int64 = 0
    /// When the last container ended; nil if this is the first.
    private var lastEnd: Int64?

    package init() {}

    /// The instant (ns) at which a container that ended at `end` starts again. Records that start.
    package mutating func restart(endedAt end: Int64) -> Int64 {
        lastEnd = end
        var start = end
        if let backOff, !hasExpired(at: end) { start = end &+ backOff }
        recordRestart(at: start)
        return start
    }

    /// The restart time of a container that the kubelet stopped itself, as after failed probes. The restart happens in
    /// the same sync, which sees only the previous container. So there is a wait only if that container exited too
    /// recently, and never after the first container (kuberuntime_manager.go: SyncPod, doBackOff).
    package mutating func restart(stoppedAt end: Int64) -> Int64 {
        guard let previousEnd = lastEnd else {
            lastEnd = end
            return end
        }
        if let backOff, !hasExpired(at: previousEnd), end &- previousEnd < backOff { return restart(endedAt: end) }
        lastEnd = end
        recordRestart(at: end)
        return end
    }

    /// Records the actual start, which may be later than the end of the back-off; the kubelet counts from it.
    package mutating func started(at time: Int64) { lastStart = time }

    private func hasExpired(at time: Int64) -> Bool { time &- lastStart > Self.expiry }

    private mutating func recordRestart(at start: Int64) {
        if let current = backOff, !hasExpired(at: start) {
            backOff = min(current * 2, Self.maximum)
        } else {
            backOff = Self.initial
        }
        lastStart = start
    }
}
