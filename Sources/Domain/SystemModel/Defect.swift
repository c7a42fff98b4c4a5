/// A fatal configuration error: the servers never form a cluster, or replicas never get any data.
package enum Defect: String, Sendable, CaseIterable {
    case noStart = "its servers never start"
    case daemon = "its servers run in the background (daemonize yes), so their containers exit at once"
    case oneAddress = "all its servers announce the same address, so at most one of them can be reached"
    case unreachableAddress = "its servers announce addresses that don't lead to them"
    case oneDirectory = "its servers keep nodes.conf in one directory: the first locks it, and the others exit"
    case loopback = "its servers listen on 127.0.0.1 only, so no other pod can reach them"
    case protectedMode = "protected-mode yes without a password: its servers refuse connections from other pods"
    case refusedConfiguration = "its servers refuse their configuration, and exit"
    case closedPort = "its servers can't connect to each other"
    case failingProbe = "a probe can never pass, so the kubelet stops every server again and again"
    case neverReady = "its pods must be Ready before the cluster is created, and they never are"
    case noCreation = "the command that creates the cluster can't succeed"
    case refusedReplicas = "replicas can't connect or log in to their masters, so they can't sync"

    /// Whether cluster creation can never complete.
    package var separatesServers: Bool { self != .refusedReplicas }
}
