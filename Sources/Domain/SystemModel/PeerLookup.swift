import Kubernetes

/// A start script that resolves the DNS names of the cluster's pods before it starts the server, as those of Bitnami's
/// cluster images do. A pod without an address has no name, so no other server can restart meanwhile.
package struct PeerLookup: Sendable, Equatable {
    /// The script's pause between two attempts, ns.
    package static let retryPeriod: Int64 = 5_000_000_000

    /// Pods whose names the script does not look up.
    package var unlistedPods: Set<String>
    /// The headless Service publishes Ready pods only.
    package var needsReadiness: Bool
    /// The script runs once for each pod, before the server's container and its probes begin.
    package var isInInitContainer = false

    package init(unlistedPods: Set<String> = [], needsReadiness: Bool = false) {
        self.unlistedPods = unlistedPods
        self.needsReadiness = needsReadiness
    }
}

/// The time that a pod's scripts sleep before they look up any name and start the server, ns.
package struct StartPause: Sendable, Equatable {
    /// Once for each pod.
    package var ofInitContainers: Int64 = 0
    /// At each start of the server's container.
    package var ofContainer: Int64 = 0

    package init() {}
}

extension KubernetesDeployment {
    /// The pods whose names must resolve before a server starts.
    package var awaitedPods: [Int] {
        guard let peerLookup else { return [] }
        return roster.seats.indices.filter { !peerLookup.unlistedPods.contains(roster.name(of: $0)) }
    }
}

extension SystemModel {
    /// The pods that keep all other servers from restarting, because their names don't resolve now.
    package var podsBlockingRestarts: [Int] {
        guard case .kubernetes(let kubernetes) = deployment, let placement = kubernetes.placement else { return [] }
        let needsReadiness = kubernetes.peerLookup?.needsReadiness == true
        return kubernetes.awaitedPods.filter { pod in
            servers[pod].health.value == .down && (placement[pod] == nil || needsReadiness)
        }
    }
}
