/// The paths in Bitnami's images of Redis Cluster and Valkey Cluster.
package enum BitnamiLayout: String, CaseIterable, Sendable {
    case redis, valkey

    /// The script that starts the server.
    package var runScript: String { "/opt/bitnami/scripts/\(rawValue)-cluster/run.sh" }
    /// The file that the server reads.
    package var configuration: String { "/opt/bitnami/\(rawValue)/etc/\(rawValue).conf" }
    /// The default file from which the configuration is generated.
    package var defaultConfiguration: String { "/opt/bitnami/\(rawValue)/etc/\(rawValue)-default.conf" }
    /// A file here replaces the configuration, and most variables are then ignored.
    package var replacement: String { "/opt/bitnami/\(rawValue)/mounted-etc/\(rawValue).conf" }
    /// A file here is included at the end of the configuration.
    package var overrides: String { "/opt/bitnami/\(rawValue)/mounted-etc/overrides.conf" }
    package var dataDirectory: String { "/bitnami/\(rawValue)/data" }

    /// Adds the product's prefix to a variable name: `REDIS_NODES` for `NODES`.
    package func variable(_ name: String) -> String { "\(rawValue.uppercased())_\(name)" }
}
