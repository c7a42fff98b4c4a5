/// What redis-cli needs, in a server's own container, to connect and authenticate.
package struct ServerLogin: Sendable, Equatable {
    /// Where the password is. The password itself is never kept.
    package enum Password: Sendable, Equatable {
        case variable(String)
        /// `requirepass` in the configuration file at this path.
        case configuration(String)
    }

    package var password: Password?
    /// `tls-port`, where the server has no other port.
    package var tlsPort: Int?
    /// `--tls`, and the certificates that go with it; empty without TLS.
    package var tlsOptions: [String] = []

    package init() {}
}
