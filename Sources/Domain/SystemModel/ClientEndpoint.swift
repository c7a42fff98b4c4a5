/// The address that a server gives to clients for itself, in CLUSTER SLOTS and CLUSTER NODES.
package enum ClientEndpoint: Sendable, Equatable {
    /// The address in its nodes.conf, which is that of an earlier pod after a restart.
    case savedAddress
    /// An address at which it can be reached now.
    case currentAddress
    /// Its pod's DNS name. After a restart, caches lead to the old address for a while.
    case hostname
}
