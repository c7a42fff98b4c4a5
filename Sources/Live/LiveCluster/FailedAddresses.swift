package import RedisClient
package import RedisCluster

/// The addresses that must not get the password: a member flags their server FAIL, and none reaches it. Pod addresses
/// are reused, so any program may listen there by now.
package struct FailedAddresses: Sendable {
    private var addresses: Set<ServerAddress> = []

    /// - Parameter staleViews: those of loading servers, which have no links yet, and so reach nobody.
    package init(in views: [ClusterView], staleViews: [ClusterView] = []) {
        let flagged: [ClusterView.Node] = (views + staleViews).flatMap { $0.nodes.filter { $0.flags.has(.fail) } }
        addresses = Set(flagged.compactMap(ServerAddress.init(of:)))
        guard !addresses.isEmpty else { return }
        for view in views { addresses.subtract(view.nodes.filter(\.isReached).compactMap(ServerAddress.init(of:))) }
    }

    package func contains(_ address: ServerAddress) -> Bool { addresses.contains(address) }

    package static let reason: String = "it is flagged FAIL, so the password is not sent to its address"
}

extension ClusterView.Node {
    /// Whether this peer has answered the observer's last ping. A master that returns keeps its FAIL flag for up to two
    /// node timeouts, and `connected` alone is also true of a link that is still being made.
    var isReached: Bool { isConnected && pingSent == 0 && !flags.has([.myself, .handshake, .noAddress]) }
}

extension RedisConnection {
    /// Checks without the password that a Redis server listens at an address.
    package static func probe(_ address: ServerAddress, options: ConnectionOptions) async throws(RedisError) {
        var anonymous: ConnectionOptions = options
        anonymous.credentials = nil
        do { try await connect(to: address, options: anonymous).close() } catch {
            guard case .auth = error else { throw error }
        }
    }
}

extension ConnectionOptions {
    /// Whether a connection sends a password to whatever listens at an address. A tunnel leads to a pod by its name.
    package var sendsPasswordByAddress: Bool { credentials != nil && tunnel == nil }
}
