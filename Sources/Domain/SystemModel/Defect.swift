/// A fatal configuration error: the servers never form a cluster, or replicas never get any data.
package enum Defect: String, Sendable, CaseIterable {
    case noStart = "its servers never start: the container's command can't be executed"
    case daemon = "its servers run in the background (daemonize yes), so their containers exit at once"
    case oneAddress = "all its servers announce the same address, so at most one of them can be reached"
    case unreachableAddress = "its servers announce addresses that don't lead to them"
    case oneDirectory = "all its servers keep nodes.conf in one directory: the first locks it, and the others exit"
    case loopback = "its servers listen on 127.0.0.1 only, so no other pod can reach them"
    case protectedMode = "protected-mode yes without a password: its servers refuse connections from other pods"
    case refusedReplicas = "replicas have no password for their masters (masterauth), so they can't sync"

    /// Whether cluster creation can never complete.
    package var separatesServers: Bool { self != .refusedReplicas }
}
