/// A way to servers whose own addresses can't be reached. TLS still checks the names of the server.
package protocol Tunnel: Sendable {
    /// The local address that leads to a server.
    ///
    /// - Throws: `.refused` if the server is known not to run, and `.unreachable` if the tunnel can't be opened.
    func entrance(to server: ServerAddress) async throws(RedisError) -> ServerAddress

    /// After a lost connection: whether the tunnel has failed, rather than the server behind it.
    func hasBroken(to server: ServerAddress) async -> Bool

    /// Makes the next connection use a new tunnel.
    func discard(to server: ServerAddress)
}
