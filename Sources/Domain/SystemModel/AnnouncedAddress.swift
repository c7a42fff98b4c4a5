/// The address under which a server is known to the others.
package enum AnnouncedAddress: Sendable, Equatable {
    /// The pod's address: peers take it from its connections, or it is announced at each start.
    case podAddress
    /// The address of the server's worker, which forwards a port to the server.
    case workerAddress
    /// A stable address for the pod's name, such as that of a per-pod Service; nil if only the pods know it.
    case fixed(String?)
    /// The pod's DNS name under a headless Service. Peers resolve it again for each connection.
    case podName(needsReadiness: Bool)
}
