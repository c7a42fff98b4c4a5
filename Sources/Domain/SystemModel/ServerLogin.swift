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

    /// The entries of `env`, `envFrom`, `volumeMounts` and `volumes` that another pod needs to connect in the same way.
    /// They only refer to Secrets and ConfigMaps, and hold no secret.
    package var client = ClientSpec()

    package struct ClientSpec: Sendable, Equatable {
        package var env: [Fragment] = []
        package var envFrom: [Fragment] = []
        package var volumeMounts: [Fragment] = []
        package var volumes: [Fragment] = []
        package var imagePullSecrets: [Fragment] = []
        /// The servers have a password or certificates that these entries don't provide.
        package var lacksPassword = false
        package var lacksCertificates = false

        package init() {}
    }

    package init() {}
}
