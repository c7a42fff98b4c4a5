/// A container's `livenessProbe` or `startupProbe`: whether the kubelet lets the container run on. The server model
/// decides the result.
package struct LivenessProbe: Sendable, Equatable {
    /// The condition under which an attempt succeeds.
    package enum Demand: String, Sendable {
        /// Nothing that the server does.
        case nothing
        /// A connection, which the kernel accepts on the server's behalf.
        case connection
        /// Any answer. To redis-cli, which ends with 0 for errors too, -LOADING is one.
        case answer
        /// An answer from a server that has loaded its dataset.
        case dataset
        /// The same, and a replica's link to its master must be up.
        case link
        /// The same, and the server's cluster_state must be ok.
        case state
    }

    package var initialDelaySeconds: Int
    package var periodSeconds: Int
    package var timeoutSeconds: Int
    /// Failures in a row after which the container is stopped.
    package var failureThreshold: Int
    /// How long the container has to end when this probe stops it; nil: as long as at the pod's end.
    package var terminationGraceSeconds: Int?
    package var demand: Demand
    /// It runs a command that has no timeout of its own.
    package var waitsForAnswer: Bool

    /// The defaults are those of the API, which takes 0 for what is left out.
    package init(
        initialDelaySeconds: Int = 0, periodSeconds: Int = 0, timeoutSeconds: Int = 0, failureThreshold: Int = 0,
        terminationGraceSeconds: Int? = nil, demand: Demand = .answer, waitsForAnswer: Bool = false
    ) {
        self.initialDelaySeconds = initialDelaySeconds
        self.periodSeconds = periodSeconds > 0 ? periodSeconds : 10
        self.timeoutSeconds = timeoutSeconds > 0 ? timeoutSeconds : 1
        self.failureThreshold = failureThreshold > 0 ? failureThreshold : 3
        self.terminationGraceSeconds = terminationGraceSeconds
        self.demand = demand
        self.waitsForAnswer = waitsForAnswer
    }

    /// ns
    package var initialDelay: Int64 { Int64(initialDelaySeconds) * 1_000_000_000 }
    package var period: Int64 { Int64(periodSeconds) * 1_000_000_000 }
    package var timeout: Int64 { Int64(timeoutSeconds) * 1_000_000_000 }

    /// The first tick of the probe's timer from `time` on, ns. It ticks once a period for as long as the pod lives,
    /// whatever becomes of its containers (pkg/kubelet/prober/worker.go: run).
    ///
    /// - Parameter phase: when it ticks in each period.
    package func tick(from time: Int64, phase: Int64) -> Int64 {
        let passed = (time - phase) % period
        return passed > 0 ? time + period - passed : time - passed
    }

    /// Whether no answer within the timeout is a failure. Before 1.20 the kubelet let commands run on, and took what
    /// they said in the end (ExecProbeTimeout).
    package func countsSilence(under version: KubernetesVersion) -> Bool { version != .v117 || !waitsForAnswer }

    /// For how long a server may be silent, at the least, until its container is stopped; s.
    package var patience: Double {
        // A try that lasts longer than the period puts the next one off.
        Double(failureThreshold - 1) * Double(max(periodSeconds, timeoutSeconds)) + Double(timeoutSeconds)
    }

    /// How long after its start a container may fail, at the least, until it is stopped; s.
    package var patienceAtStart: Double {
        Double(initialDelaySeconds) + Double(failureThreshold - 1) * Double(periodSeconds)
    }
}
