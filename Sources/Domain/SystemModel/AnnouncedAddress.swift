/// The address under which a server is known to the others.
package enum AnnouncedAddress: Sendable, Equatable {
    /// The pod's address: peers take it from its connections, or it is announced at each start.
    case podAddress
    /// That of the worker on which it runs, whose port leads to it.
    case workerAddress
    /// A stable address for the pod's name, such as that of a per-pod Service; nil if only the pods know it.
    case fixed(String?)
}
