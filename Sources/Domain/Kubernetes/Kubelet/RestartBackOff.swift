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

    private var backOff: Int64?
    private var lastStart: Int64 = 0
    /// When the last container ended; nil if this is the first.
    private var lastEnd: Int64?

    package init() {}

    /// The instant (ns) at which a container that ended at `end` starts again. Records that start.
    package mutating func restart(endedAt end: Int64) -> Int64 {
        lastEnd = end
        guard let current = backOff else {
            record(Self.initial, end)
            return end
        }
        let start = end &- lastStart > Self.expiry ? end : end &+ current
        let isForgotten = start &- lastStart > Self.expiry
        record(isForgotten ? Self.initial : min(current * 2, Self.maximum), start)
        return start
    }

    /// The restart time of a container that the kubelet stopped itself, as after failed probes. The restart happens in
    /// the same sync, which sees only the previous container. So there is a wait only if that container exited too
    /// recently, and never after the first container (kuberuntime_manager.go: SyncPod, doBackOff).
    package mutating func restart(stoppedAt end: Int64) -> Int64 {
        guard let before = lastEnd else {
            lastEnd = end
            return end
        }
        let isForgotten = before &- lastStart > Self.expiry
        if let current = backOff, !isForgotten, end &- before < current { return restart(endedAt: end) }
        lastEnd = end
        let next = backOff.map { end &- lastStart > Self.expiry ? Self.initial : min($0 * 2, Self.maximum) }
        record(next ?? Self.initial, end)
        return end
    }

    /// Records the actual start, which may be later than the end of the back-off; the kubelet counts from it.
    package mutating func started(at time: Int64) { lastStart = time }

    private mutating func record(_ next: Int64, _ start: Int64) {
        backOff = next
        lastStart = start
    }
}
