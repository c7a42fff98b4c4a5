/// The options that redis-cli needs to connect and authenticate inside a server's container.
package struct ServerLogin: Sendable, Equatable {
    /// Where the password is. The password itself is never kept.
    package enum Password: Sendable, Equatable {
        case variable(String)
        /// A file that holds only the password, at this path.
        case file(String)
        /// `requirepass` in the configuration file at this path.
        case configuration(String)
        /// The user's rule in the ACL file or configuration file at this path.
        case rule(String)
    }

    /// A TLS port that the servers open in addition to their plain port.
    package struct SecondPort: Sendable, Equatable {
        package var port: Int
        /// `--tls`, and the certificates that go with it.
        package var options: [String]
        /// `tls-replication`: INFO replication lists replicas with this port.
        package var carriesReplication: Bool
        /// `tls-cluster`: the cluster bus port is derived from this port.
        package var carriesBus: Bool

        package init(port: Int, options: [String], carriesReplication: Bool, carriesBus: Bool) {
            self.port = port
            self.options = options
            self.carriesReplication = carriesReplication
            self.carriesBus = carriesBus
        }
    }

    package var password: Password?
    /// The ACL user; nil for the default user.
    package var user: String?
    /// `tls-port`, if the server has no other port.
    package var tlsPort: Int?
    /// `--tls`, and the certificates that go with it; empty if the server has a plain port.
    package var tlsOptions: [String] = []
    package var secondPort: SecondPort?
    /// `cluster-port`, which CLUSTER MEET must name if it is set.
    package var clusterPort: Int?
    /// Why a script in the container would not know how to log in, as a clause; nil if it would.
    package var obstacle: String?
    /// The commands that this login can't be relied on to run, such as `cluster|failover`, each with the reason.
    package var unavailableCommands: [String: String] = [:]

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
        /// NetworkPolicies would keep the failback job from reaching the servers, or from leaving its own pod.
        package var needsIngressRule = false
        package var needsEgressRule = false
        /// OpenShift gives each pod a user ID from its namespace's range, and refuses others.
        package var isOnOpenShift = false

        package init() {}
    }

    package init() {}
}

extension ServerLogin {
    /// Why a script in the server's container could not run these commands; nil if it could.
    package func obstacle(toRunning commands: [String]) -> String? {
        guard !commands.isEmpty else { return nil }
        return obstacle ?? commands.lazy.compactMap { unavailableCommands[$0] }.first
    }
}
