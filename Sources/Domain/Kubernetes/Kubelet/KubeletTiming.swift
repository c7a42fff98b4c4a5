package import Randomness

/// The timing of a kubelet's periodic work and retries. Times are ns.
package struct KubeletTiming: Sendable, Equatable {
    /// Whether terminated pods are removed only at the kubelet's next periodic status sync (status_manager.go,
    /// syncPeriod). Since 1.27 they are removed at once.
    package var removesAtStatusSync: Bool
    /// Since 1.35, a pod whose container is in back-off is synced again when the back-off ends (pod_workers.go,
    /// completeWork; kubernetes/kubernetes#133066). Before, it was synced every 10 to 15 s regardless of the back-off.
    package var syncsAtBackOffEnd: Bool

    /// The interval between status syncs.
    package static let round: Int64 = 10_000_000_000

    private static let second = 1_000_000_000.0
    /// The wait before a pod whose sync failed is synced again.
    private static let backOffPeriod = 10 * second
    /// The upper bound on any wait.
    private static let syncFrequency = 60 * second

    package init(of release: KubernetesRelease) {
        removesAtStatusSync = !release.removesPodsPromptly
        syncsAtBackOffEnd = release >= KubernetesRelease(major: 1, minor: 35)
    }

    /// For use when the release is unknown.
    package init(_ version: KubernetesVersion) {
        self.init(of: KubernetesRelease(major: 1, minor: version == .v117 ? 17 : 35))
    }

    /// When the kubelet notices the end of a back-off that it first saw at `time` and that ends at `end`. Each retry
    /// has up to 50 % jitter, plus up to a second because due pods are collected once a second.
    package func noticeTime(from time: Int64, until end: Int64, _ rng: inout RandomStream) -> Int64 {
        var now = time
        while now < end {
            let wait = syncsAtBackOffEnd ? min(Double(end - now), Self.syncFrequency) : Self.backOffPeriod
            now += Int64(wait * (1 + rng.uniform() / 2) + rng.uniform() * Self.second)
        }
        return now
    }

    /// How long after a network partition of `partitionDuration` the kubelet receives pod updates again. Its watch is
    /// retried
    /// after 0.8 s, doubling up to 30 s, with up to 100 % jitter (client-go, reflector.go). A partitioned kubelet's
    /// connection breaks when its health checks fail.
    package static func watchReconnectDelay(after partitionDuration: Int64, _ rng: inout RandomStream) -> Int64 {
        var nextAttempt = connectionTimeout
        var wait = 0.8 * second
        while nextAttempt < partitionDuration {
            nextAttempt += Int64(wait * (1 + rng.uniform()))
            wait = min(2 * wait, 30 * second)
        }
        return partitionDuration > connectionTimeout ? nextAttempt - partitionDuration : 0
    }

    /// 30 s without traffic, and 15 s without an answer to a ping (apimachinery, net/http.go).
    private static let connectionTimeout: Int64 = 45_000_000_000
}
