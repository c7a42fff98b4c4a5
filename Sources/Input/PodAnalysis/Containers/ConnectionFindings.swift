import ContainerScripts
import InputFields
import Kubernetes
import RedisCluster
import RedisText
import SystemModel

/// Configuration mistakes that keep servers in different pods from talking to each other.
struct ConnectionFindings {
    private let pods: PodConfigurationReader
    /// Whether the configuration that was read is the one that the servers use.
    private let isConfigKnown: Bool

    init(_ pods: PodConfigurationReader, isConfigKnown: Bool) {
        self.pods = pods
        self.isConfigKnown = isConfigKnown
    }

    var all: [Finding] {
        guard pods.set.replicas > 0, isConfigKnown else { return [] }
        // Only the first mistake is reported, because it hides the others.
        guard let finding = daemon ?? loopback ?? protected else { return [] }
        return [finding]
    }

    private var access: LoginReader { LoginReader(pods) }

    private var object: String { "\(pods.set.controller.rawValue.lowercased())/\(pods.set.name)" }

    /// The container ends with its first process.
    private var daemon: Finding? {
        guard arguments(of: "daemonize")?.first?.lowercased() == "yes", pods.start.pid1Shell == nil else { return nil }
        return Finding(
            .daemon, .problem, object,
            "daemonize yes: the server forks into the background, so the container's first process exits and the "
                + "container stops",
            advice: "write daemonize no", causing: .daemon)
    }

    private func arguments(of name: String) -> [String]? { pods.conf.others.last { $0.name == name }?.arguments }

    /// The cluster bus listens on the same addresses as the client port.
    private var loopback: Finding? {
        let loopbackAddresses = ["127.0.0.1", "::1", "localhost"]
        // A leading "-" marks an address as optional.
        guard let addresses = arguments(of: "bind"), !addresses.isEmpty,
            addresses.allSatisfy({ loopbackAddresses.contains($0.hasPrefix("-") ? String($0.dropFirst()) : $0) })
        else { return nil }
        return Finding(
            .loopback, .problem, object,
            "bind \(addresses.joined(separator: " ")): other pods can't reach its servers, so they never form a "
                + "cluster",
            advice: "write bind 0.0.0.0, or delete the line", causing: .loopback)
    }

    /// Servers refuse remote commands (networking.c, clientAcceptHandler); old versions that are bound to an address do
    /// not. Official images turn it off by default.
    private var protected: Finding? {
        guard arguments(of: "protected-mode")?.first?.lowercased() == "yes", !access.asksForPassword, !access.isUnknown
        else { return nil }
        let server = ContainerServer(of: pods.container, in: pods.finder.manifests)
        if !server.engine.engine.rules.protectsBoundServers, arguments(of: "bind") != nil { return nil }
        return Finding(
            .protectedMode, .problem, object,
            "protected-mode yes without a password: its servers refuse clients outside their own pod, so the cluster "
                + "can't be created",
            advice: "set requirepass and masterauth; use protected-mode no only if nothing else can reach the pods",
            causing: .protectedMode)
    }

}
