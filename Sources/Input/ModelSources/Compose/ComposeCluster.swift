import ContainerScripts
import InputFields
import Manifests
import RedisCluster
import RedisText
import SavedText
package import SystemModel

/// A docker-compose file whose services are the servers of a cluster, as is common in tutorials. It is read as bare
/// processes on one host.
///
/// `environment` translates the file into an environment.yaml, from which the model is read. The other properties give
/// the facts that such a document lacks, such as the restart policy.
package struct ComposeCluster {
    private let root: YAMLNode
    private let path: String
    /// The services that run cluster servers. Never empty.
    private let servers: [ComposeService]
    /// All services, including those that only create the cluster.
    private let services: [ComposeService]

    /// Whether a document is a compose file at all.
    static func isOne(_ document: YAMLNode) -> Bool {
        guard document["apiVersion"] == nil, document["kind"] == nil, let services = document["services"]?.entries
        else {
            return false
        }
        return services.contains { $0.value["image"] != nil || $0.value["build"] != nil || $0.value["command"] != nil }
    }

    /// Nil if none of the services is a cluster server.
    init?(_ root: YAMLNode, at path: String) {
        guard Self.isOne(root) else { return nil }
        self.root = root
        self.path = path
        let services = Self.services(root, at: path)
        self.services = services
        // `mode` is nil if the file does not show whether cluster mode is enabled.
        let candidates = services.filter(\.isServer).map { (service: $0, mode: $0.isInClusterMode) }
        let knownClusterServers = candidates.filter { $0.mode == true }.map(\.service)
        let hasCreationCommand =
            Self.replicasPerMaster(services) != nil || services.contains { $0.words.contains("--cluster") }
        servers = candidates.filter { service, isInClusterMode in
            if let isInClusterMode { return isInClusterMode }
            // The configuration is not visible, so anything that suggests a cluster is enough.
            if knownClusterServers.isEmpty { return hasCreationCommand || service.mentionsCluster }
            return knownClusterServers.contains { $0.image == service.image }
        }.map(\.service)
        guard !servers.isEmpty else { return nil }
    }

    private static func services(_ root: YAMLNode, at path: String) -> [ComposeService] {
        (root["services"]?.entries ?? []).map { ComposeService($0, in: root, at: path) }
    }

    /// Why a compose file without a cluster is refused.
    static func refusal(of root: YAMLNode, at path: String) -> Diagnostic {
        let services = services(root, at: path)
        let servers = services.filter(\.isServer)
        let topology = OtherTopology(suggestedBy: services.flatMap(\.texts))
        guard let first = servers.first else {
            return Diagnostic(
                at: root.location, "a docker-compose file without a cluster",
                "none of its services runs Redis or Valkey",
                instead:
                    "pass the file that defines the cluster's services, or pipe in the output of redis-cli "
                    + "cluster nodes"
            )
        }
        if topology == .standalone, let server = servers.first(where: { $0.isInClusterMode == nil }) {
            return Diagnostic(
                at: server.node.location, "a docker-compose file that shows no cluster",
                "the configuration of \(PrintableText.line(of: server.name)) is not next to it, and nothing else "
                    + "suggests cluster mode",
                instead: "put the mounted redis.conf next to it, or pipe in the output of redis-cli cluster nodes")
        }
        return topology.refusal(
            of: "service \(first.name)", servers: servers.reduce(0) { $0 + $1.count }, at: first.node.location,
            remedy: "add --cluster-enabled yes")
    }

    /// The weakest policy of all servers.
    package var restartPolicy: RestartPolicy { servers.map(\.restartPolicy).min() ?? .never }

    var hasMixedRestartPolicies: Bool { servers.contains { $0.restartPolicy != servers[0].restartPolicy } }

    private var replicasPerMaster: Int? { Self.replicasPerMaster(services) }

    /// Taken from the command that creates the cluster, in any of the services.
    private static func replicasPerMaster(_ services: [ComposeService]) -> Int? {
        for service in services {
            let words = service.words.flatMap { ShellText.split($0) }
            if let option = words.firstIndex(of: "--cluster-replicas"), option + 1 < words.count {
                return Int(words[option + 1].filter { $0.isNumber })
            }
            for name in ["REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"] {
                if let replicas = service.settings[name].flatMap({ Int($0) }), replicas >= 0 { return replicas }
            }
        }
        return nil
    }

    private func scalar(_ text: String) -> YAMLNode {
        YAMLNode(content: .scalar(text, .quoted), location: root.location)
    }

    private func mapping(_ entries: [(String, YAMLNode)]) -> YAMLNode {
        YAMLNode(
            content: .mapping(entries.map { key, value in .init(key: key, keyLocation: root.location, value: value) }),
            location: root.location)
    }

    /// The number of servers in the file. One service may run several.
    package var serverCount: Int { servers.reduce(0) { $0 + $1.count } }

    /// Differs from `serverCount` if the servers don't divide into shards of equal size.
    package var simulatedServerCount: Int { shape.masters * (1 + shape.replicasPerMaster) }

    private var shape: (masters: Int, replicasPerMaster: Int) {
        // Six servers are the fewest that allow a replica for each of three masters.
        let defaultReplicas = serverCount >= 6 ? 1 : 0
        let maxReplicas = 20
        let replicas = min(replicasPerMaster ?? defaultReplicas, maxReplicas)
        return (masters: max(1, serverCount / (1 + replicas)), replicasPerMaster: replicas)
    }

    /// The cluster as an environment.yaml document.
    var environment: YAMLNode {
        var cluster = [("masters", scalar("\(shape.masters)"))]
        cluster.append(("replicasPerMaster", scalar("\(shape.replicasPerMaster)")))
        var spec = [("cluster", mapping(cluster))]
        let image = ImageVersion(of: servers[0].image)
        if let product = image.product, let version = image.written {
            spec.append(("engine", scalar(ImageVersion.engine(product, version).engine.rawValue)))
        }
        let options = options(of: servers[0])
        if !options.isEmpty { spec.append(("redisConf", mapping(options.map { ($0.name, scalar($0.value)) }))) }
        return mapping([
            ("apiVersion", scalar(FileHeader.apiVersion)), ("kind", scalar("Environment")),
            ("metadata", mapping([("name", scalar(PathText.stem(of: path)))])), ("spec", mapping(spec)),
        ])
    }

    /// Reports a server whose options differ from the first server's, since a model has one configuration for all.
    /// A server that only lacks an option is left to `unreadConfiguration`.
    var difference: Diagnostic? {
        let firstOptions = options(of: servers[0])
        for server in servers.dropFirst() {
            let serverOptions = options(of: server)
            let differing = serverOptions.first { option in !firstOptions.contains { $0 == option } }
            guard let differing else { continue }
            let firstValue = firstOptions.first { $0.name == differing.name }?.value ?? "no such directive"
            return Diagnostic(
                at: server.node.location,
                "\(differing.name) \(differing.value) of \(PrintableText.line(of: server.name))",
                "\(PrintableText.line(of: servers[0].name)) has \(firstValue), and all servers are simulated with one "
                    + "configuration",
                instead: "use the same value for all services")
        }
        return nil
    }

    /// The options of a server's command, except those that are specific to each server.
    private func options(of server: ComposeService) -> [(name: String, value: String)] {
        guard let line = server.commandLine else { return [] }
        let lines = ServerCommandLine.lines(of: line.options, hasFile: line.file != nil, for: Engine.redis70.version)
        var directives: [(name: String, value: String)] = []
        for line in lines {
            guard let words = RedisConfText.words(of: line), words.count > 1,
                let directive = RedisDirective.named(words[0].text.lowercased()), directive.isSimulated,
                !directive.isHostSpecific
            else { continue }
            // The last occurrence of a directive wins.
            directives.removeAll { $0.name == directive.name }
            directives.append((directive.name, words.dropFirst().map(\.text).joined(separator: " ")))
        }
        return directives
    }

    /// Whether the file specifies how many of the servers are replicas.
    package var statesReplicas: Bool { replicasPerMaster != nil }

    /// The redis.conf beside the compose file that the first server has mounted.
    var configurationPath: String? { servers[0].configurationPath }

    /// Why the servers' configuration is not known; nil if the file and its mounts show all of it.
    package var unreadConfiguration: String? {
        let first = servers[0].configuration
        for server in servers {
            let name = PrintableText.line(of: server.name)
            guard let line = server.commandLine else {
                return "\(path) does not show how \(name) starts its server"
            }
            let configuration = server.configuration
            if let file = line.file, configuration == nil {
                return "\(YAMLNode.shortened(file)) of \(name) is not next to \(path)"
            }
            let hasSameFile =
                if let first, let configuration {
                    first.difference(configuration) == nil
                } else {
                    first == nil && configuration == nil
                }
            guard hasSameFile, options(of: server).count == options(of: servers[0]).count else {
                return "\(name) is configured differently from \(PrintableText.line(of: servers[0].name))"
            }
        }
        return nil
    }
}
