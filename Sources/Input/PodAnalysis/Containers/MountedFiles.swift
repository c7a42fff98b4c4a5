import ContainerScripts
import Kubernetes
import Manifests
import ModelSources
import RedisText
import SavedText
import SystemModel

/// The files that ConfigMaps and Secrets mount into the containers of a StatefulSet.
extension RedisSetFinder {
    /// A value of a ConfigMap, or of a Secret.
    struct MountedFile {
        /// The name of the ConfigMap or Secret.
        var map: String
        var key: String
        var isSecret = false
        var isExecutable = false
        /// Nil if the object or its key is not among the manifests.
        var node: YAMLNode?

        /// `ConfigMap redis`.
        var object: String { "\(isSecret ? "Secret" : "ConfigMap") \(map)" }
    }

    func podSpec(of set: StatefulSet) -> YAMLNode? {
        manifests.source("StatefulSet", set.namespace, set.name)?.node["spec"]?["template"]?["spec"]
    }

    /// The manifest node of a container in a StatefulSet's pods.
    func node(of container: Container, in set: StatefulSet) -> YAMLNode? {
        podSpec(of: set)?["containers"]?.elements?.first { ($0["name"]?.text ?? "") == container.name }
    }

    /// The location of a container's command, or of its StatefulSet if it has none.
    func locationOfCommand(of container: Container, in set: StatefulSet) -> InputLocation {
        let node = node(of: container, in: set)
        return (node?["args"] ?? node?["command"])?.location ?? location(of: set)
    }

    func location(of set: StatefulSet) -> InputLocation {
        manifests.source("StatefulSet", set.namespace, set.name)?.node.location
            ?? .start(of: directory.path + "/kubernetes")
    }

    func variables(of container: Container, _ namespace: String) -> ContainerVariables {
        ContainerVariables(
            of: container, node: node(of: container, namespace), secret: { secrets.keys(of: $0, namespace) }
        ) { configMap($0, namespace) }
    }

    /// The variables of the container's own command, with the files that it finds.
    func startVariables(of container: Container, in set: StatefulSet) -> ContainerVariables {
        var variables: ContainerVariables = variables(of: container, set.namespace)
        let mounts: [InitialFiles.Mount] = container.mounts.map { mount in
            InitialFiles.Mount(path: mount.path, files: mount.subPath == nil ? files(in: mount, of: set) : nil)
        }
        // Such an annotation makes a webhook mount further volumes.
        let annotations: [YAMLNode.Entry] = template(of: set)?["metadata"]?["annotations"]?.entries ?? []
        let isInjected: Bool = annotations.contains { $0.key.contains("inject") && $0.value.text != "false" }
        let isStock: Bool = container.hasOfficialImage || container.hasBaseImage
        variables.initialFiles = InitialFiles(mounts: mounts, hasStockImage: isStock && !isInjected)
        return variables
    }

    /// The files of a ConfigMap or Secret volume; nil for another kind, or if the input does not show all of them.
    private func files(in mount: VolumeMount, of set: StatefulSet) -> [String]? {
        let volume = podSpec(of: set)?["volumes"]?.elements?.first { $0["name"]?.text == mount.volume }
        guard volume?["projected"] == nil, let map = maps(behind: mount, of: set).first,
            (volume?["configMap"] ?? volume?["secret"])?["items"] == nil
        else { return nil }
        if map.isSecret { return secrets.keys(of: map.name, set.namespace)?.keys.sorted() }
        // An import keeps only some of a ConfigMap's keys.
        guard let object = manifests.source("ConfigMap", set.namespace, map.name)?.node,
            object["metadata"]?["uid"] == nil
        else { return nil }
        return ["data", "binaryData"].flatMap { object[$0]?.entries ?? [] }.map(\.key)
    }

    /// The container's variables whose values come from Secrets.
    func hiddenVariables(of container: Container, _ namespace: String) -> HiddenVariables {
        HiddenVariables(node(of: container, namespace), secrets, namespace)
    }

    /// The manifest node of a container or init container, from the first StatefulSet in the namespace that has it.
    private func node(of container: Container, _ namespace: String) -> YAMLNode? {
        let variableNames = container.variables.map(\.name)
        for set in manifests.objects.statefulSets
        where set.namespace == namespace
            && (set.template.spec.containers + set.template.spec.initContainers).contains(container)
        {
            let spec = podSpec(of: set)
            let nodes = (spec?["containers"]?.elements ?? []) + (spec?["initContainers"]?.elements ?? [])
            return nodes.first {
                ($0["name"]?.text ?? "") == container.name
                    && ($0["env"]?.elements ?? []).compactMap { $0["name"]?.text } == variableNames
            }
        }
        return nil
    }

    /// The value that is mounted at a path of the container; nil if neither a ConfigMap nor a Secret is.
    func configuration(at path: String, in container: Container, of set: StatefulSet) -> MountedFile? {
        guard let mount = Self.innermostMount(over: path, in: container) else { return nil }
        let pathBelowMount = String(path.dropFirst(mount.path.count)).split(separator: "/").joined(separator: "/")
        let name: String
        if let subPath = mount.subPath {
            // A mount of one file names the file itself.
            name = pathBelowMount.isEmpty ? subPath : "\(subPath)/\(pathBelowMount)"
        } else if pathBelowMount.isEmpty {
            name = path.split(separator: "/").last.map(String.init) ?? path
        } else {
            name = pathBelowMount
        }
        let files = maps(behind: mount, of: set).map { map in
            let key = map.key(ofFile: name)
            return MountedFile(
                map: map.name, key: key, isSecret: map.isSecret, isExecutable: map.isExecutable(name),
                node: value(key, of: map, set.namespace))
        }
        return files.first { $0.node != nil } ?? files.first
    }

    /// The mount paths of optional Secrets that the manifests leave out.
    func mountsOfOmittedSecrets(in container: Container, of set: StatefulSet) -> [String] {
        let volumes: [YAMLNode] = (podSpec(of: set)?["volumes"]?.elements ?? []).filter { volume in
            guard let secret = volume["secret"], secret["optional"]?.kubectlBoolean == true else { return false }
            return secrets.keys(of: secret["secretName"]?.text ?? "", set.namespace) == nil
        }
        return container.mounts.filter { mount in volumes.contains { $0["name"]?.text == mount.volume } }.map(\.path)
    }

    private func maps(behind mount: VolumeMount, of set: StatefulSet) -> [MountedMap] {
        let volume = podSpec(of: set)?["volumes"]?.elements?.first { ($0["name"]?.text ?? "") == mount.volume }
        return volume.map(MountedMap.allWithSecrets) ?? []
    }

    private func value(_ key: String, of map: MountedMap, _ namespace: String) -> YAMLNode? {
        map.isSecret
            ? secrets.configuration(key, of: map.name, namespace)
            : data(of: map.name, namespace)?[key]
    }

    /// Traces the init containers and then `container`, to find out how it starts its server. Each container sees the
    /// files that the earlier ones wrote.
    func start(of container: Container, in set: StatefulSet, hostname: String? = nil) -> ServerStart {
        var files = WrittenFiles()
        let volumes = podSpec(of: set)?["volumes"]?.elements ?? []
        var emptyVolumes = Set(volumes.filter { $0["emptyDir"] != nil }.compactMap { $0["name"]?.text })
        func run(_ container: Container) -> ServerStart {
            var reader = ServerStartReader(
                image: container.image, variables: startVariables(of: container, in: set)
            ) { script(at: $0, in: container, of: set) }
            reader.files = files
            reader.identity = { Self.identity(of: $0, in: container) }
            reader.hostname = hostname
            reader.startsEmpty = { [emptyVolumes] path in
                Self.innermostMount(over: path, in: container).map { emptyVolumes.contains($0.volume) } ?? false
            }
            // Later containers may find files in the volumes that this one mounts.
            emptyVolumes.subtract(container.mounts.map(\.volume))
            defer { files = reader.files }
            return reader.read(container)
        }
        for container in set.template.spec.initContainers { _ = run(container) }
        return run(container)
    }

    /// A key for a file that is unique in the pod: its volume and the path in it, else its container and path.
    static func identity(of path: String, in container: Container) -> String {
        guard let mount = innermostMount(over: path, in: container) else { return "\(container.name):\(path)" }
        let pathBelowMount = "\(mount.subPath ?? "")/\(path.dropFirst(mount.path.count))".split(separator: "/")
        return "\(mount.volume)/\(pathBelowMount.joined(separator: "/"))"
    }

    static func innermostMount(over path: String, in container: Container) -> VolumeMount? {
        container.mounts.filter { path == $0.path || path.hasPrefix($0.path.hasSuffix("/") ? $0.path : $0.path + "/") }
            .max { $0.path.count < $1.path.count }
    }

    func script(at path: String, in container: Container, of set: StatefulSet) -> MountedScript? {
        // Scripts in Secrets are skipped, because their commands would appear in messages.
        guard let file = configuration(at: path, in: container, of: set), !file.isSecret,
            let text = file.node?.text
        else { return nil }
        return MountedScript(
            name: "\(file.key) of \(file.object)", text: text, isExecutable: file.isExecutable)
    }

    private func data(of map: String, _ namespace: String) -> YAMLNode? {
        manifests.source("ConfigMap", namespace, map)?.node["data"]
    }

    func text(of file: MountedFile) -> RedisConfText? {
        guard let node = file.node else { return nil }
        guard file.isSecret else { return text(node, ofConfigMap: file.map) }
        var text = RedisConfText(
            value: node, in: node.location.file.flatMap { directory.files[$0] }, origin: file.object)
        for index in text.lines.indices { text.lines[index].isHidden = true }
        return text
    }

    func text(_ node: YAMLNode, ofConfigMap map: String) -> RedisConfText {
        RedisConfText(value: node, in: node.location.file.flatMap { directory.files[$0] }, origin: "ConfigMap \(map)")
    }

    // MARK: Guessing the redis.conf

    /// The value that looks most like a redis.conf, from a ConfigMap that the pods mount, or else from any ConfigMap in
    /// the namespace.
    func likelyConfiguration(
        of set: StatefulSet, _ engine: Engine
    ) -> (map: String, key: String, node: YAMLNode, isMounted: Bool)? {
        let mountedMaps = set.template.spec.volumes.compactMap { volume -> String? in
            if case .configMap(let name) = volume.source { name } else { nil }
        }
        let mapsInNamespace = manifests.objects.configMaps.filter { $0.namespace == set.namespace }.map(\.name)
        let directiveNames = Set(RedisDirectives.allNames(of: engine))
        for (maps, isMounted) in [(mountedMaps, true), (mapsInNamespace.filter { !mountedMaps.contains($0) }, false)] {
            let candidates = maps.flatMap { map in
                (data(of: map, set.namespace)?.entries ?? []).map { entry in
                    let matchScore = text(entry.value, ofConfigMap: map).matchScore(to: directiveNames)
                    return (map: map, key: entry.key, node: entry.value, matchScore: matchScore)
                }
            }
            let bestScore = candidates.map(\.matchScore).max() ?? 0
            if bestScore > 0, let bestMatch = candidates.first(where: { $0.matchScore == bestScore }) {
                return (bestMatch.map, bestMatch.key, bestMatch.node, isMounted)
            }
        }
        return nil
    }

    private func mapMounted(over path: String, in container: Container, of set: StatefulSet) -> String? {
        Self.innermostMount(over: path, in: container)
            .flatMap { maps(behind: $0, of: set).first { !$0.isSecret }?.name }
    }

    /// The ConfigMap values that an include refers to: those mounted there, or one of that name in the including
    /// ConfigMap. Nil if there is none.
    ///
    /// - Parameter main: the ConfigMap and key of the main file. An absolute path at which it is not mounted is another
    ///   file, even if the name is the same.
    func included(
        _ pattern: String, from map: String, main: String, in container: Container, of set: StatefulSet
    ) -> [IncludedFile]? {
        let name = pattern.split(separator: "/").last.map(String.init) ?? pattern
        let isPattern = ShellPattern.isOne(pattern)
        var matches: [(map: String, key: String, node: YAMLNode)] = []
        if !isPattern, let file = configuration(at: pattern, in: container, of: set), let node = file.node {
            matches = [(file.map, file.key, node)]
        } else if let mapToSearch = isPattern ? mapMounted(over: pattern, in: container, of: set) : map {
            let entries = data(of: mapToSearch, set.namespace)?.entries ?? []
            matches = entries.filter { RedisConfText.matches($0.key, name) }.sorted { $0.key < $1.key }
                .map { (mapToSearch, $0.key, $0.value) }
            if !isPattern, pattern.hasPrefix("/") { matches.removeAll { "\($0.map)/\($0.key)" == main } }
        }
        guard !matches.isEmpty else { return nil }
        return matches.map { IncludedFile(path: "\($0.map)/\($0.key)", text: text($0.node, ofConfigMap: $0.map)) }
    }
}

extension RedisConfText {
    /// A redis.conf has no more lines than this.
    private static let maxLines = 10_000

    /// Scores how much the text looks like a redis.conf; 0 means not at all. A text that enables cluster mode scores
    /// highest.
    ///
    /// - Parameter directives: the names of all known directives.
    fileprivate func matchScore(to directives: Set<String>) -> Int {
        guard lines.count <= Self.maxLines else { return 0 }
        var directiveLines = 0
        var otherLines = 0
        var clusterBonus = 0
        for line in lines {
            // Like redis-server, skip comments before splitting words: they may have unpaired quotes.
            if line.text.trimmed.hasPrefix("#") { continue }
            guard let words = Self.words(of: line.text) else { return 0 }
            guard let first = words.first?.text.lowercased() else { continue }
            if directives.contains(first) { directiveLines += 1 } else { otherLines += 1 }
            if first == "cluster-enabled", words.last?.text.lowercased() == "yes" { clusterBonus = Self.maxLines }
        }
        // More than 80 % of the lines must be directives.
        return directiveLines > 4 * otherLines ? directiveLines + clusterBonus : 0
    }
}
