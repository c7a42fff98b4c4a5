/// A container's `livenessProbe` or `startupProbe`: whether the kubelet keeps the container running. The simulated
/// Redis server decides the result of each attempt.
package struct LivenessProbe: Sendable, Equatable {
    /// The condition under which an attempt succeeds.
    package enum Requirement: String, Sendable {
        /// The probe does not depend on the server.
        case nothing
        /// A connection, which the kernel accepts on the server's behalf.
        case connection
        /// Any reply, including -LOADING, because redis-cli exits with 0 for error replies too.
        case answer
        /// An answer from a server that has loaded its dataset.
        case dataset
        /// Like `dataset`, and a replica's link to its master must be up.
        case link
        /// The dataset is loaded, and the server's cluster_state is ok.
        case state
    }

    package var initialDelaySeconds: Int
    package var periodSeconds: Int
    package var timeoutSeconds: Int
    /// Failures in a row after which the container is stopped.
    package var failureThreshold: Int
    /// The grace period when this probe stops the container; nil uses the pod's grace period.
    package var terminationGraceSeconds: Int?
    package var requirement: Requirement
    /// The probe runs a command that has no timeout of its own.
    package var waitsForAnswer: Bool

    /// The defaults are those of the API, which treats 0 as unset.
    package init(
        initialDelaySeconds: Int = 0, periodSeconds: Int = 0, timeoutSeconds: Int = 0, failureThreshold: Int = 0,
        terminationGraceSeconds: Int? = nil, requirement: Requirement = .answer, waitsForAnswer: Bool = false
    ) {
        self.initialDelaySeconds = initialDelaySeconds
        self.periodSeconds = periodSeconds > 0 ? periodSeconds : 10
        self.timeoutSeconds = timeoutSeconds > 0 ? timeoutSeconds : 1
        self.failureThreshold = failureThreshold > 0 ? failureThreshold : 3
        self.terminationGraceSeconds = terminationGraceSeconds
        self.requirement = requirement
        self.waitsForAnswer = waitsForAnswer
    }

    /// In ns.
    package var initialDelay: Int64 { Int64(initialDelaySeconds) * 1_000_000_000 }
    package var period: Int64 { Int64(periodSeconds) * 1_000_000_000 }
    package var timeout: Int64 { Int64(timeoutSeconds) * 1_000_000_000 }

    /// The first tick of the probe's timer at or after `time`, ns. The timer ticks once a period for the life of the
    /// pod, even across container restarts (pkg/kubelet/prober/worker.go: run).
    ///
    /// - Parameter phase: the offset of the tick within each period.
    package func tick(from time: Int64, phase: Int64) -> Int64 {
        // The remainder is negative before the first tick, and 0 exactly at a tick.
        let passed = (time - phase) % period
        return passed > 0 ? time + period - passed : time - passed
    }

    /// Whether a timeout counts as a failure. Before 1.20, the kubelet let exec probes run past the timeout and used
    /// their eventual result (ExecProbeTimeout).
    package func failsOnTimeout(under version: KubernetesVersion) -> Bool { version != .v117 || !waitsForAnswer }

    /// The minimum time that a server can be unresponsive before its container is stopped, in seconds.
    package var failureWindow: Double {
        // An attempt that lasts longer than the period delays the next one.
        Double(failureThreshold - 1) * Double(max(periodSeconds, timeoutSeconds)) + Double(timeoutSeconds)
    }

    /// The minimum time from a container's start until failed probes stop it, in seconds.
    package var startupWindow: Double {
        Double(initialDelaySeconds) + Double(failureThreshold - 1) * Double(periodSeconds)
    }
}
