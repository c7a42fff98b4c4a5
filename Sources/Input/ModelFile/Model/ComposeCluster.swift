import ContainerScripts
import RedisCluster
import SavedText
import SystemModel

/// A docker-compose file whose services are the servers of a cluster, as tutorials have them: read as bare processes on
/// one host.
struct ComposeCluster {
    private let root: YAMLNode
    private let path: String
    private let servers: [Service]
    private let others: [Service]

    private struct Service {
        var name: String
        var node: YAMLNode
        /// What it runs: the entry point, and its command.
        var words: [String]
        var image: String
        var count: Int
        var settings: [String: String]
    }

    /// Whether a document is a compose file at all.
    static func isOne(_ document: YAMLNode) -> Bool {
        guard document["apiVersion"] == nil, document["kind"] == nil, let services = document["services"]?.entries
        else {
            return false
        }
        return services.contains { $0.value["image"] != nil || $0.value["build"] != nil || $0.value["command"] != nil }
    }

    /// Nil if none of its services is a server of a cluster.
    init?(_ root: YAMLNode, at path: String) {
        guard Self.isOne(root) else { return nil }
        (self.root, self.path) = (root, path)
        let services = (root["services"]?.entries ?? []).map(Self.service)
        servers = services.filter(Self.isServer)
        others = services
        guard !servers.isEmpty, servers.contains(where: { isOfCluster($0) }) else { return nil }
    }

    private static func service(_ entry: YAMLNode.Entry) -> Service {
        func words(_ node: YAMLNode?) -> [String] {
            node?.elements?.compactMap(\.text) ?? ShellText.split(node?.text ?? "")
        }
        let node = entry.value
        let replicas = node["deploy"]?["replicas"] ?? node["scale"]
        var settings: [String: String] = [:]
        for variable in node["environment"]?.entries ?? [] { settings[variable.key] = variable.value.text ?? "" }
        for text in node["environment"]?.elements?.compactMap(\.text) ?? [] {
            let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
            if parts.count == 2 { settings[parts[0]] = parts[1] }
        }
        return Service(
            name: entry.key, node: node, words: words(node["entrypoint"]) + words(node["command"]),
            image: node["image"]?.text ?? "",
            count: min(max(1, replicas?.text.flatMap { Int($0) } ?? 1), ModelLimits.processes), settings: settings)
    }

    private static func isServer(_ service: Service) -> Bool {
        let text = service.words.joined(separator: " ")
        if text.contains("redis-server") || text.contains("valkey-server") { return true }
        return ImageVersion(of: service.image).product != nil && !text.contains("-cli") && !text.contains("sentinel")
            && !service.image.contains("sentinel") && !service.image.contains("exporter")
            && !service.image.contains("insight")
    }

    private func isOfCluster(_ service: Service) -> Bool {
        service.words.contains { $0.contains("cluster-enabled") } || service.image.contains("cluster")
            || replicasPerMaster != nil
    }

    /// From the command that creates the cluster, in any of the services.
    private var replicasPerMaster: Int? {
        for service in others {
            let words = service.words.flatMap { ShellText.split($0) }
            if let option = words.firstIndex(of: "--cluster-replicas"), option + 1 < words.count {
                return Int(words[option + 1].filter { $0.isNumber })
            }
            for name in ["REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"] {
                if let replicas = service.settings[name].flatMap({ Int($0) }) { return replicas }
            }
        }
        return nil
    }

    private func text(_ text: String) -> YAMLNode { YAMLNode(content: .scalar(text, .quoted), place: root.place) }

    private func mapping(_ entries: [(String, YAMLNode)]) -> YAMLNode {
        YAMLNode(
            content: .mapping(entries.map { .init(key: $0.0, keyPlace: root.place, value: $0.1) }), place: root.place)
    }

    /// The cluster as an environment.yaml document.
    var environment: YAMLNode {
        let count = servers.reduce(0) { $0 + $1.count }
        let replicas = min(replicasPerMaster ?? (count >= 6 ? 1 : 0), 20)
        var cluster = [("masters", text("\(max(1, count / (1 + replicas)))"))]
        cluster.append(("replicasPerMaster", text("\(replicas)")))
        var spec = [("cluster", mapping(cluster))]
        let image = ImageVersion(of: servers[0].image)
        if let product = image.product, let version = image.written {
            spec.append(("engine", text(ImageVersion.engine(product, version).engine.rawValue)))
        }
        let options = options(of: servers[0])
        if !options.isEmpty { spec.append(("redisConf", mapping(options.map { ($0.name, text($0.value)) }))) }
        return mapping([
            ("apiVersion", text(FileHeader.apiVersion)), ("kind", text("Environment")),
            ("metadata", mapping([("name", text(ModelDirectory.stem(of: path)))])), ("spec", mapping(spec)),
        ])
    }

    /// Reports a server whose options differ from the first server's, since a model has one configuration for all.
    var difference: Diagnostic? {
        let first = options(of: servers[0])
        for server in servers.dropFirst() {
            let own = options(of: server)
            guard let other = own.first(where: { one in !first.contains { $0 == one } }) else { continue }
            let known = first.first { $0.name == other.name }?.value ?? "nothing of it"
            return Diagnostic(
                at: server.node.place, "\(other.name) \(other.value) of \(PrintableText.line(of: server.name))",
                "\(PrintableText.line(of: servers[0].name)) has \(known), and one configuration counts for all servers",
                instead: "write the same for each")
        }
        return nil
    }

    /// The options of a server's command, except those that are specific to each server.
    private func options(of server: Service) -> [(name: String, value: String)] {
        guard let line = commandLine(of: server) else { return [] }
        let lines = ServerCommandLine.lines(of: line.options, hasFile: line.file != nil, for: Engine.redis70.version)
        var found: [(name: String, value: String)] = []
        for line in lines {
            guard let words = RedisConfText.words(of: line), words.count > 1,
                let directive = RedisDirective.named(words[0].text.lowercased()), directive.isFollowed,
                !directive.isOfPlace
            else { continue }
            found.removeAll { $0.name == directive.name }
            found.append((directive.name, words.dropFirst().map(\.text).joined(separator: " ")))
        }
        return found
    }

    /// Whether anything says how many of the servers are replicas.
    var statesReplicas: Bool { replicasPerMaster != nil }

    /// The redis.conf beside the compose file that the first server has mounted.
    var configurationPath: String? { configurationPath(of: servers[0]) }

    /// Why the servers' configuration is not known; nil if the file and its mounts show all of it.
    var unreadConfiguration: String? {
        let first = configurationPath.flatMap { try? SourceFile.read($0) }
        for server in servers {
            let name = PrintableText.line(of: server.name)
            guard let line = commandLine(of: server) else {
                return "\(path) does not show how \(name) starts its server"
            }
            let own = configurationPath(of: server).flatMap { try? SourceFile.read($0) }
            if let file = line.file, own == nil {
                return "\(YAMLNode.shortened(file)) of \(name) is not beside \(path)"
            }
            let isAlike = own.flatMap { own in first.map { $0.difference(own) == nil } } ?? (own == nil && first == nil)
            guard isAlike, options(of: server).count == options(of: servers[0]).count else {
                return "\(name) has another configuration than \(PrintableText.line(of: servers[0].name))"
            }
        }
        return nil
    }

    /// Nil if the image or a script starts the server.
    private func commandLine(of server: Service) -> ServerCommandLine? {
        let words = server.words.flatMap { $0.contains(" ") ? ShellText.split($0) : [$0] }
        // The entrypoint of the official images puts redis-server before options and files.
        let isImplied = words.first.map { $0.hasPrefix("-") || $0.hasSuffix(".conf") } ?? false
        guard let start = words.firstIndex(where: { $0.hasSuffix("-server") }).map({ $0 + 1 }) ?? (isImplied ? 0 : nil)
        else { return nil }
        return ServerCommandLine(Array(words[start...].prefix { !["&&", ";", "||", "&"].contains($0) }))
    }

    /// The file that its command names, or else any mounted `.conf` file.
    private func configurationPath(of server: Service) -> String? {
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        let line = commandLine(of: server)
        if let line, line.file == nil { return nil }
        let sources = (server.node["volumes"]?.elements ?? []).compactMap { node -> String? in
            let parts = node.text?.split(separator: ":").map(String.init) ?? []
            guard let source = parts.first ?? node["source"]?.text,
                let target = parts.dropFirst().first ?? node["target"]?.text
            else { return nil }
            let directory = target.hasSuffix("/") ? target : target + "/"
            guard let file = line?.file, file.hasPrefix("/") else { return source.hasSuffix(".conf") ? source : nil }
            if file == target { return source }
            return file.hasPrefix(directory) ? "\(source)/\(file.dropFirst(directory.count))" : nil
        }
        return sources.map { name in
            name.hasPrefix("/") ? name : folder + (name.hasPrefix("./") ? String(name.dropFirst(2)) : name)
        }.first(where: SourceFile.exists)
    }
}
