import ArgumentParser
import RedisClient

/// `--port-forward`, and the options that it passes on to kubectl. Each command declares the namespace itself.
struct ForwardOptions: ParsableArguments {
    @Flag(help: "Find the servers' pods, and reach them through the API server. kubectl rehearse sets this.")
    var portForward = false

    @OptionGroup var target: KubeconfigOptions

    var kubectlOptions: [String] { target.arguments }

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
