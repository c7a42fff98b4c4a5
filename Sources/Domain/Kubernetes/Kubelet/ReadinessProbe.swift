/// A container's `readinessProbe`, as far as it decides when a pod is Ready. The server model decides the result.
package struct ReadinessProbe: Sendable, Equatable {
    package var initialDelaySeconds: Int
    package var periodSeconds: Int
    /// Successes in a row that make the pod Ready.
    package var successThreshold: Int
    /// The probe also requires that a replica's link to its master is up.
    package var waitsForLink = false
    /// The probe does not require that link while the replica's master is flagged PFAIL or FAIL.
    package var passesWithoutMaster = false
    /// The probe also requires that the server's cluster_state is ok.
    package var waitsForState = false

    /// The probe ignores the server's reply. It checks only the connection, or redis-cli's exit status, which is 0 for
    /// error replies too.
    package var passesWhileLoading = false

    /// The defaults are those of the API.
    package init(initialDelaySeconds: Int = 0, periodSeconds: Int = 10, successThreshold: Int = 1) {
        self.initialDelaySeconds = initialDelaySeconds
        self.periodSeconds = periodSeconds > 0 ? periodSeconds : 10
        self.successThreshold = max(1, successThreshold)
    }

    /// The interval between attempts, ns.
    package var period: Int64 { Int64(periodSeconds) * 1_000_000_000 }

    /// The time from the container's start to the first probe, ns (pkg/kubelet/prober, worker.go: run and doProbe).
    ///
    /// Probes run once a period, and those within the initial delay are skipped. v1.17 starts at a random phase. The
    /// current release probes as soon as the kubelet sees the container running, which it checks every second
    /// (prober_manager.go: UpdatePodStatus; pkg/kubelet/pleg).
    ///
    /// - Parameter phase: a random number from 0 to 1.
    package func firstProbeDelay(_ version: KubernetesVersion, phase: Double) -> Int64 {
        let first = Int64(phase * Double(version == .v117 ? period : 1_000_000_000))
        let delay = Int64(initialDelaySeconds) * 1_000_000_000
        guard delay > first else { return first }
        return first + (delay - first + period - 1) / period * period
    }
}
