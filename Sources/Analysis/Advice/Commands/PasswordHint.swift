import Assessment
import Kubernetes
import RedisCluster
import SystemModel

/// Without the password, redis-cli prints NOAUTH and exits with 0 as if it had succeeded. A model can't rule out a
/// password: it may come from a Secret, an ACL file or CONFIG SET.
enum PasswordHint {
    /// A note to print before these commands; empty if they need no password or already pass it.
    static func lines(for commands: [String], _ model: SystemModel) -> [String] {
        guard commands.contains(where: { $0.contains("redis-cli") }) else { return [] }
        guard case .kubernetes(let deployment) = model.deployment else {
            return ["# if the servers have a password: redis-cli reads it from the variable REDISCLI_AUTH"]
        }
        let isSet = deployment.containers.allSatisfy { $0.variables.contains { $0.name == "REDISCLI_AUTH" } }
        return isSet || deployment.login.password != nil
            ? []
            : [
                "# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH"
            ]
    }
}

extension ServerLogin {
    /// For a shell in the servers' container: gives redis-cli the password. It has no single quotes.
    var export: String? {
        switch password {
        case nil, .variable("REDISCLI_AUTH"): nil
        case .variable(let name): "export REDISCLI_AUTH=\"$\(name)\""
        // xargs takes the quotes off.
        case .configuration(let path):
            "export REDISCLI_AUTH=\"$(sed -n \"s/^ *requirepass  *//p\" \(path) | tail -n 1 | xargs printf %s)\""
        }
    }
}

extension SystemModel {
    var login: ServerLogin { StandardFaults(self).deployment?.login ?? ServerLogin() }

    /// The port that clients connect to.
    var clientPort: Int { login.tlsPort ?? conf.port }

    /// What redis-cli needs for any of the servers, each word followed by a blank.
    var clientOptions: String {
        (login.tlsOptions + (clientPort == 6379 ? [] : ["-p", "\(clientPort)"])).map { "\($0) " }.joined()
    }
}
