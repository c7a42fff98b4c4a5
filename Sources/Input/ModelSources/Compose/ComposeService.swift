import ContainerScripts
import InputFields
import Manifests
import SavedText
import SystemModel

/// One service of a Docker Compose file. `ComposeCluster` uses it to find out whether the service runs a Redis server,
/// and with which configuration.
struct ComposeService {
    let name: String
    let node: YAMLNode
    /// The entry point, followed by the command.
    let words: [String]
    let image: String
    /// The number of its containers.
    let count: Int
    /// Its environment variables.
    let settings: [String: String]
    /// The files and folders of the host that it mounts.
    private let mounts: [(source: String, target: String)]

    /// - Parameter path: the path of the compose file, whose document is `root`.
    init(_ entry: YAMLNode.Entry, in root: YAMLNode, at path: String) {
        func words(_ node: YAMLNode?) -> [String] {
            node?.elements?.compactMap(\.text) ?? CommandWords.split(node?.text ?? "", isScript: false)
        }
        let node = entry.value
        let replicas = node["deploy"]?["replicas"] ?? node["scale"]
        var settings: [String: String] = [:]
        for variable in node["environment"]?.entries ?? [] { settings[variable.key] = variable.value.text ?? "" }
        for text in node["environment"]?.elements?.compactMap(\.text) ?? [] {
            let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
            if parts.count == 2 { settings[parts[0]] = parts[1] }
        }
        name = entry.key
        self.node = node
        self.settings = settings
        image = node["image"]?.text ?? ""
        self.words = words(node["entrypoint"]) + words(node["command"])
        count = min(max(1, replicas?.text.flatMap { Int($0) } ?? 1), ModelLimits.processes)
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        mounts = Self.mounts(of: node, in: root).map { source, target in
            let prefix = ["./", "$PWD/", "${PWD}/"].first(where: source.hasPrefix) ?? ""
            return (source.hasPrefix("/") ? source : folder + source.dropFirst(prefix.count), target)
        }
    }

    /// The source and target path of each entry of `volumes` and `configs`, in short or long syntax.
    private static func mounts(of node: YAMLNode, in root: YAMLNode) -> [(String, String)] {
        let volumes = (node["volumes"]?.elements ?? []).compactMap { volume -> (String, String)? in
            let parts = volume.text?.split(separator: ":").map(String.init) ?? []
            guard let source = parts.first ?? volume["source"]?.text,
                let target = parts.dropFirst().first ?? volume["target"]?.text
            else { return nil }
            return (source, target)
        }
        return volumes
            + (node["configs"]?.elements ?? []).compactMap { config in
                guard let name = config.text ?? config["source"]?.text, let file = root["configs"]?[name]?["file"]?.text
                else { return nil }
                return (file, config["target"]?.text ?? "/\(name)")
            }
    }

    var isServer: Bool {
        let text = words.joined(separator: " ")
        if text.contains("--sentinel") { return false }
        if text.contains("redis-server") || text.contains("valkey-server") { return true }
        let runsOtherProgram = text.contains("-cli") || text.contains("sentinel")
        let isToolImage = ["sentinel", "exporter", "insight", "commander"].contains(where: image.contains)
        return ImageVersion(of: image).product != nil && !runsOtherProgram && !isToolImage
    }

    /// The arguments of redis-server; nil if the image or a script starts the server.
    var commandLine: ServerCommandLine? {
        let words: [String] = self.words.flatMap { word -> [String] in
            // A script of `sh -c`, or an option with its value.
            let hasSeveral: Bool = word.contains("-server") || word.hasPrefix("--")
            return hasSeveral ? CommandWords.split(word, isScript: true) : [word]
        }
        // The entrypoint of the official images puts redis-server before options and files.
        let isProgramImplied = words.first.map { $0.hasPrefix("-") || $0.hasSuffix(".conf") } ?? false
        let afterProgram = words.firstIndex { $0.hasSuffix("-server") }.map { $0 + 1 }
        guard afterProgram != nil || isProgramImplied else { return nil }
        let start = afterProgram ?? 0
        let shellOperators = ["&&", ";", "||", "&", "|", ">", ">>", "2>&1"]
        let arguments = words[start...].prefix { !shellOperators.contains($0) }
        return ServerCommandLine(Array(arguments))
    }

    /// The host path of the configuration file on the server's command line. If the command line is unknown, the first
    /// mounted `.conf` file. Nil if no such file exists.
    var configurationPath: String? {
        guard let line = commandLine else {
            return mounts.map(\.source).first { $0.hasSuffix(".conf") && SourceFile.exists($0) }
        }
        guard var file = line.file else { return nil }
        if !file.hasPrefix("/") {
            // The working directory of the official images is /data.
            let workingDirectory = node["working_dir"]?.text ?? "/data"
            if file.hasPrefix("./") { file.removeFirst(2) }
            file = "\(workingDirectory)/\(file)"
        }
        let innermostFirst = mounts.sorted { $0.target.count > $1.target.count }
        let path = innermostFirst.lazy.compactMap { source, target -> String? in
            let directory = target.hasSuffix("/") ? target : target + "/"
            if file == target { return source }
            guard file.hasPrefix(directory) else { return nil }
            let hostDirectory = source.isEmpty || source.hasSuffix("/") ? source : source + "/"
            return hostDirectory + file.dropFirst(directory.count)
        }.first
        return path.flatMap { SourceFile.exists($0) ? $0 : nil }
    }

    var configuration: SourceFile? { configurationPath.flatMap { try? SourceFile.read($0) } }

    /// Its command, image, variables and configuration file.
    var texts: [String] {
        [words.joined(separator: " "), image, configuration?.text ?? ""] + settings.map { "\($0.key) \($0.value)" }
    }

    /// Whether the server has cluster mode enabled; nil if neither the compose file nor the mounted file shows that.
    var isInClusterMode: Bool? {
        let texts = texts
        if OtherTopology.enableCluster(texts) || image.contains("cluster") { return true }
        if OtherTopology(suggestedBy: texts) != .standalone { return false }
        guard let line = commandLine else {
            let runsWithDefaults = words.isEmpty && node["build"] == nil && hasOfficialImage
            return runsWithDefaults ? false : nil
        }
        guard line.options.allSatisfy(ShellText.isKnown) else { return nil }
        guard line.file != nil else { return false }
        // A missing or an included file may still enable cluster mode.
        guard let configuration, !configuration.lines.contains(where: { $0.hasPrefix("include") }) else { return nil }
        return false
    }

    private var hasOfficialImage: Bool { ["redis", "valkey/valkey"].contains(image.prefix { $0 != ":" }) }

    /// Whether its name, a variable or a cluster bus port suggests cluster mode.
    var mentionsCluster: Bool {
        let ports = (node["ports"]?.elements ?? []).compactMap(\.text)
        if ([name] + words + settings.keys).contains(where: { $0.lowercased().contains("cluster") }) { return true }
        // The bus port is the client port plus 10,000.
        let containerPorts = ports.compactMap { Int($0.split(separator: ":").last ?? "") }
        return containerPorts.contains { (10_000..<20_000).contains($0) }
    }

    var restartPolicy: RestartPolicy {
        let swarmPolicy = node["deploy"]?["restart_policy"].map { $0["condition"]?.text ?? "any" }
        // Drop the retry count of a value such as `on-failure:3`.
        switch (swarmPolicy ?? node["restart"]?.text)?.prefix(while: { $0 != ":" }) {
        case "always", "unless-stopped", "any": return .always
        case "on-failure": return .onFailure
        default: return .never
        }
    }
}
