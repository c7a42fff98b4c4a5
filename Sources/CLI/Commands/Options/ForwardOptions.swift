import ArgumentParser
import RedisClient

/// `--port-forward`, and the options that it passes on to kubectl. Each command declares the namespace itself.
struct ForwardOptions: ParsableArguments {
    @Flag(help: "Find the servers' pods, and reach them through the API server. kubectl rehearse sets this.")
    var portForward = false

    @Option(help: ArgumentHelp("The kubeconfig context.", valueName: "name"))
    var context: String?

    @Option(help: ArgumentHelp("The kubeconfig file.", valueName: "file"))
    var kubeconfig: String?

    @Option(help: ArgumentHelp("The kubeconfig cluster.", valueName: "name"))
    var cluster: String?

    @Option(name: .customLong("as"), help: ArgumentHelp("The user to impersonate.", valueName: "name"))
    var asUser: String?

    @Option(help: ArgumentHelp("A group to impersonate. Repeatable.", valueName: "name"))
    var asGroup: [String] = []

    var kubectlOptions: [String] {
        let named = [("--kubeconfig", kubeconfig), ("--context", context), ("--cluster", cluster), ("--as", asUser)]
        var options: [String] = []
        for (name, value) in named { options.appendOption(name, value) }
        return options + asGroup.flatMap { ["--as-group", $0] }
    }

    func validate() throws {
        if !portForward, let option = kubectlOptions.first { throw ValidationError("\(option) needs --port-forward") }
    }

    /// Nil without `--port-forward`.
    func open(selector: String?, namespace: String?, _ connection: ConnectionOptions) throws -> ForwardedCluster? {
        guard portForward else { return nil }
        return try ForwardedCluster(self, selector: selector, namespace: namespace, connection: connection)
    }

    /// A command needs either addresses or port forwards.
    func validate(hasAddress: Bool, command: String) throws {
        if portForward, hasAddress {
            throw ValidationError("port forwards need no address: remove it, or select pods with --kubernetes SELECTOR")
        }
        guard !portForward, !hasAddress else { return }
        throw ValidationError("specify a server as <host:port>, or run kubectl rehearse \(command) -n NAMESPACE")
    }
}
