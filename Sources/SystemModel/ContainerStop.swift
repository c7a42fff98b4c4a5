/// What stands between the kubelet's decision to stop a container and the end of its server.
package struct ContainerStop: Sendable, Equatable {
    /// One thing that a preStop hook does.
    package enum HookStep: Sendable, Equatable {
        /// CLUSTER FAILOVER, sent to a replica of the pod's master.
        case failover(FailoverMode)
        /// CLUSTER FAILOVER, sent to the pod's own server: a master refuses it, and a replica takes its master's role
        /// moments before it is stopped.
        case failoverOfItself(FailoverMode)
        /// Until the replica that was asked has taken over, or the server needs what is left of the grace period.
        case awaitTakeover
        /// In ns; `afterFailover` lets only those sleep that have asked a replica.
        case sleep(Int64, afterFailover: Bool)
    }

    /// The preStop hook. SIGTERM follows its end.
    package var hook: [HookStep]
    /// False where SIGTERM ends with a shell: it is the container's first process, has no handler, and the kernel
    /// spares the first process of a namespace the default action (signal.c, sig_task_ignored).
    package var signalReachesServer: Bool
    /// False where something else keeps the container alive: of a server that ends by itself the kubelet hears nothing.
    package var endsWithServer: Bool

    package init(hook: [HookStep] = [], signalReachesServer: Bool = true, endsWithServer: Bool = true) {
        self.hook = hook
        self.signalReachesServer = signalReachesServer
        self.endsWithServer = endsWithServer
    }

    /// A hook that sends CLUSTER FAILOVER to a replica in sync and waits for it.
    package static let handover: [HookStep] = [.failover(.plain), .awaitTakeover]

    /// How long the hook sleeps at most, ns.
    package var longestSleep: Int64 {
        hook.reduce(0) { sum, action in
            if case .sleep(let time, _) = action { sum + time } else { sum }
        }
    }
}
