import ContainerScripts

/// The settings that the start scripts of common images derive from a container's variables. Used if nothing else gives
/// the servers' configuration.
enum ImageConventions {
    struct Setting: Equatable {
        var directive: String
        var value: String
        /// The variable that the setting comes from, with its value.
        var variable: String
    }

    /// Settings that the mounted configuration overrides, in the images of the OT-Container-Kit operator
    /// (entrypoint.sh, redis_mode_setup and persistence_setup).
    static func defaults(_ variables: ContainerVariables) -> [Setting] {
        var settings: [Setting] = []
        if variables["SETUP_MODE"] == "cluster" {
            let directives: [(name: String, value: String)] = [
                ("cluster-enabled", "yes"), ("cluster-node-timeout", "5000"), ("cluster-require-full-coverage", "no"),
                ("cluster-migration-barrier", "1"),
            ]
            settings += directives.map { Setting(directive: $0.name, value: $0.value, variable: "SETUP_MODE=cluster") }
            let folder = variables["NODE_CONF_DIR"] ?? "/node-conf"
            settings.append(
                Setting(
                    directive: "cluster-config-file", value: "\(folder)/nodes.conf", variable: "SETUP_MODE=cluster"))
        }
        if variables["PERSISTENCE_ENABLED"] == "true" {
            let directives: [(name: String, value: String)] = [
                ("save", "900 1 300 10 60 10000"), ("appendonly", "yes"), ("dir", variables["DATA_DIR"] ?? "/data"),
            ]
            settings += directives.map {
                Setting(directive: $0.name, value: $0.value, variable: "PERSISTENCE_ENABLED=true")
            }
        }
        return settings
    }

    /// Settings that override the configuration, in Bitnami's images (libredis.sh, redis_configure_default).
    static func overrides(_ variables: ContainerVariables) -> [Setting] {
        ["REDIS", "VALKEY"].flatMap { product -> [Setting] in
            func setting(_ name: String, _ directive: String, _ value: (String) -> String?) -> Setting? {
                let variable = "\(product)_\(name)"
                guard let text = variables[variable], let value = value(text) else { return nil }
                return Setting(directive: directive, value: value, variable: "\(variable)=\(text)")
            }
            return [
                setting("AOF_ENABLED", "appendonly") { $0.isEmpty ? nil : $0 },
                setting("PORT_NUMBER", "port") { $0.isEmpty ? nil : $0 },
                setting("RDB_POLICY_DISABLED", "save") { isYes($0) ? "" : nil },
                // The variable writes `save 900 1 300 10` as `900#1 300#10`.
                setting("RDB_POLICY", "save") { $0.isEmpty ? nil : $0.map { $0 == "#" ? " " : String($0) }.joined() },
            ].compactMap { $0 } + tls(product, variables)
        }
    }

    /// Bitnami's is_boolean_yes.
    static func isYes(_ text: String?) -> Bool { ["1", "yes", "true"].contains(text?.lowercased() ?? "") }

    /// The directives that `REDIS_TLS_ENABLED` turns on (redis_configure_default, redis_cluster_override_conf).
    private static func tls(_ product: String, _ variables: ContainerVariables) -> [Setting] {
        func value(_ name: String) -> String? { variables["\(product)_\(name)"].flatMap { $0.isEmpty ? nil : $0 } }
        guard let enabled = value("TLS_ENABLED"), isYes(enabled) else { return [] }
        let port = value("TLS_PORT_NUMBER") ?? value("TLS_PORT") ?? "6379"
        // If both ports have their default, TLS replaces the plain port.
        let isOnlyPort = port == "6379" && (value("PORT_NUMBER") ?? "6379") == "6379"
        let authority = value("TLS_CA_FILE")
        let directives: [(name: String, value: String?)] = [
            ("port", isOnlyPort ? "0" : nil), ("tls-port", port), ("tls-cert-file", value("TLS_CERT_FILE")),
            ("tls-key-file", value("TLS_KEY_FILE")), ("tls-ca-cert-file", authority),
            ("tls-ca-cert-dir", authority == nil ? value("TLS_CA_DIR") : nil),
            ("tls-dh-params-file", value("TLS_DH_PARAMS_FILE")),
            ("tls-auth-clients", value("TLS_AUTH_CLIENTS") ?? "yes"), ("tls-cluster", "yes"),
            ("tls-replication", "yes"),
        ]
        return directives.compactMap { name, value in
            value.map { Setting(directive: name, value: $0, variable: "\(product)_TLS_ENABLED=\(enabled)") }
        }
    }
}
