/// A fatal configuration error: the servers never form a cluster, or replicas never get any data.
package enum Defect: String, Sendable, CaseIterable {
    case noStart = "its servers never start: what their container runs can't be executed"
    case daemon = "its servers go to the background (daemonize yes), and their containers end at once"
    case oneAddress = "all its servers announce the same address, where the others find one of them at most"
    case unreachableAddress = "its servers announce addresses from which nothing leads to them"
    case oneDirectory = "all its servers keep nodes.conf in one directory: the first locks it, and the others exit"
    case loopback = "its servers listen on 127.0.0.1 only, where no other pod reaches them"
    case protectedMode = "protected-mode yes without a password: its servers refuse whoever is not in their own pod"
    case refusedReplicas = "replicas have no password for their masters (masterauth), which refuse them"

    /// Whether cluster creation can never complete.
    package var separatesServers: Bool { self != .refusedReplicas }
}
