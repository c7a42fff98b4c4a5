import Kubernetes
package import SystemModel
import Wording

/// Builds shell commands that reach a model's servers: through kubectl, or at their addresses.
///
/// A `server` parameter is the server's number in the model. Every name is quoted for the shell.
package struct ServerShell: Sendable {
    let model: SystemModel
    /// Nil if the servers run without Kubernetes.
    let deployment: KubernetesDeployment?
    package let cli: RedisCLI
    /// The options that choose the cluster, such as `--context`.
    package var kubectlOptions: [String] = []

    package init(_ model: SystemModel) {
        self.model = model
        cli = RedisCLI(model)
        deployment = if case .kubernetes(let deployment) = model.deployment { deployment } else { nil }
    }

    func name(of server: Int) -> String { model.name(ofProcess: server) }

    /// redis-cli on a server.
    ///
    /// - Parameter arguments: the Redis command, already quoted for the user's shell.
    package func redis(_ server: Int, _ arguments: String, for purpose: RedisCLI.Purpose = .client) -> String {
        guard deployment != nil else {
            let (host, port) = endpoint(of: server) ?? (placeholder(for: server), "\(cli.port())")
            return "\(RedisCLI.at(host: host, port: port, client: cli.program)) \(arguments)"
        }
        return exec(server, "\(cli.inContainer(for: purpose)) \(arguments)")
    }

    func exec(_ server: Int, _ command: String) -> String {
        kubectl("exec", "\(Phrase.shellQuoted(target(server)))\(containerOption(of: server)) -- \(command)")
    }

    var kubectl: String { (["kubectl"] + kubectlOptions.map(Phrase.shellQuoted)).joined(separator: " ") }

    package func kubectl(_ verb: String, _ arguments: String) -> String {
        let namespace = deployment?.roster.namespace ?? "default"
        let namespaceOption = namespace == "default" ? "" : " -n \(Phrase.shellQuoted(namespace))"
        return "\(kubectl) \(verb)\(namespaceOption) \(arguments)"
    }

    /// A server's pod as kubectl exec takes it.
    package func target(_ server: Int) -> String {
        let isDeployment = deployment?.roster.set(of: server).controller == .deployment
        return (isDeployment ? "deploy/" : "") + name(of: server)
    }

    /// ` -c NAME` for kubectl exec; empty if the server is in the pod's first container, which is kubectl's default.
    func containerOption(of server: Int) -> String {
        guard let deployment else { return "" }
        let name = deployment.container(of: server).name
        let firstContainer = deployment.roster.set(of: server).template.spec.containers.first
        return name.isEmpty || firstContainer?.name == name ? "" : " -c \(Phrase.shellQuoted(name))"
    }

    // MARK: Addresses

    /// The address of a server without Kubernetes, if CLUSTER NODES gave it.
    func endpoint(of server: Int) -> (host: String, port: String)? {
        let name = name(of: server)
        guard deployment == nil, let colon = name.lastIndex(of: ":") else { return nil }
        return (String(name[..<colon]), String(name[name.index(after: colon)...]))
    }

    private func placeholder(for server: Int) -> String {
        "ADDRESS-OF-\(name(of: server).uppercased().split(separator: " ").joined(separator: "-"))"
    }

    /// A shell word for a server's host. A pod's address changes, so the shell looks it up.
    func host(of server: Int) -> String {
        guard deployment != nil else {
            return Phrase.shellQuoted(endpoint(of: server)?.host ?? placeholder(for: server))
        }
        let lookup =
            target(server).hasPrefix("deploy/")
            ? exec(server, "hostname -i")
            : kubectl("get pod", "\(Phrase.shellQuoted(name(of: server))) -o jsonpath='{.status.podIP}'")
        return "\"$(\(lookup))\""
    }

    /// The port to name in CLUSTER MEET: the client port from which the server derives the port of its cluster bus.
    func busPort(of server: Int) -> String {
        endpoint(of: server).map { Phrase.shellQuoted($0.port) } ?? "\(cli.port(for: .bus))"
    }

    /// A shell word for HOST:PORT, as `redis-cli --cluster` takes it.
    func address(of server: Int) -> String { "\(host(of: server)):\(busPort(of: server))" }

    /// HOST:PORT of a server without Kubernetes as plain text, or a placeholder.
    package func plainAddress(of server: Int) -> String {
        endpoint(of: server) == nil ? "\(placeholder(for: server)):\(cli.port())" : name(of: server)
    }

    /// A shell word that asks the server for its node ID, because the ID in the files may belong to another cluster.
    func id(of server: Int) -> String { "\"$(\(redis(server, "CLUSTER MYID")))\"" }

    // MARK: Passwords

    /// A note to print before these commands; empty if they need no password or already pass it.
    ///
    /// A model can't rule out a password: it may come from a Secret, an ACL file or CONFIG SET.
    package func passwordHint(for commands: [String]) -> [String] {
        guard commands.contains(where: { $0.contains(cli.program) }) else { return [] }
        guard let deployment else {
            return ["# if the servers have a password: \(cli.program) reads it from the variable REDISCLI_AUTH"]
        }
        let hasAuthVariable = deployment.containers.allSatisfy { $0.variables.contains { $0.name == "REDISCLI_AUTH" } }
        guard !hasAuthVariable, deployment.login.password == nil else { return [] }
        return ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH"]
    }
}
