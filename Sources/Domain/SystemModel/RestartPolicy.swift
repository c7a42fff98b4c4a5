/// Whether Docker restarts a server without Kubernetes. The cases are ordered from the weakest to the strongest.
package enum RestartPolicy: Sendable, Comparable {
    case never
    /// After a crash, but not after a clean shutdown.
    case onFailure
    case always

    /// Docker's first back-off of 100 ms, and an estimated 400 ms to start the container, ns.
    private static let delay: Int64 = 500_000_000

    /// The time from a crash to the next start, ns; nil if the server stays down.
    package var delayAfterCrash: Int64? { self == .never ? nil : Self.delay }

    /// The time from a clean shutdown to the next start, ns; nil if the server stays down.
    package var delayAfterShutdown: Int64? { self == .always ? Self.delay : nil }
}

extension SystemModel {
    /// `never` for pods, which the kubelet restarts.
    package var restartPolicy: RestartPolicy {
        if case .processes(let processes) = deployment { processes.restartPolicy } else { .never }
    }
}
