import ContainerScripts
import Kubernetes
import Runbook
import SavedText
import YAML

/// The commands of all containers in the manifests, including Jobs, Pods and `postStart` hooks.
struct ManifestScripts {
    /// A container, or one of its hooks, with the commands that it runs.
    struct Script {
        var run: ShellRun
        /// Where the command is written.
        var location: InputLocation
        /// The name of a script that no container runs, such as `create.sh of ConfigMap scripts`; otherwise nil.
        var unusedName: String?
        var owner: Owner?
    }

    /// The object and the container that run a script.
    struct Owner {
        let key: ObjectKey
        let status: YAMLNode?
        let template: YAMLNode
        let container: Container
        let containerNode: YAMLNode
        /// The mounted scripts, with their real modes.
        let script: (String) -> MountedScript?
    }

    private struct Object {
        var kind: String
        var namespace: String
        var name: String
        var node: YAMLNode
    }

    private let objects: [Object]
    /// Only scripts with one of these words are traced.
    private let words: [String]

    init(_ documents: [YAMLNode], about words: [String]) {
        var objects: [Object] = []
        func add(_ node: YAMLNode, kind: String?) {
            guard let kind = node["kind"]?.text ?? kind else { return }
            if kind.hasSuffix("List"), let items = node["items"]?.elements {
                for item in items { add(item, kind: String(kind.dropLast(4))) }
                return
            }
            let metadata = node["metadata"]
            objects.append(
                Object(
                    kind: kind, namespace: metadata?["namespace"]?.text ?? "default",
                    name: metadata?["name"]?.text ?? "", node: node))
        }
        for document in documents { add(document, kind: nil) }
        self.objects = objects
        self.words = words
    }

    private func isAbout(_ node: YAMLNode) -> Bool {
        if let text = node.text { return words.contains { TextBytes.has($0, in: text) } }
        return node.entries?.contains { isAbout($0.value) } ?? node.elements?.contains(where: isAbout) ?? false
    }

    private func configMap(_ name: String, _ namespace: String) -> YAMLNode? {
        objects.first { $0.kind == "ConfigMap" && $0.name == name && $0.namespace == namespace }?.node["data"]
    }

    // MARK: What runs

    var all: [Script] {
        // Objects that controllers created from a template add nothing to it.
        let telling = objects.filter { $0.kind == "ConfigMap" || Self.template(of: $0) != nil }
        guard telling.contains(where: { isAbout($0.node) }) else { return [] }
        return objects.flatMap { object -> [Script] in
            guard let template = Self.template(of: object), let spec = template["spec"] else { return [] }
            let nodes = (spec["initContainers"]?.elements ?? []) + (spec["containers"]?.elements ?? [])
            let read = PodManifest.template(of: template)
            let containers = read.spec.initContainers + read.spec.containers
            guard nodes.count == containers.count else { return [] }
            return zip(nodes, containers).flatMap { node, container in
                scripts(of: container, node, spec, object)
            }
        }
    }

    /// Pods that a controller created run the commands of its template.
    private static func template(of object: Object) -> YAMLNode? {
        switch object.kind {
        case "Pod":
            let owners = object.node["metadata"]?["ownerReferences"]?.elements ?? []
            return owners.contains { $0["kind"]?.text != "Job" } ? nil : object.node
        case "CronJob": return object.node["spec"]?["jobTemplate"]?["spec"]?["template"]
        default: return object.node["spec"]?["template"]
        }
    }

    private func scripts(
        of container: Container, _ node: YAMLNode, _ spec: YAMLNode, _ object: Object
    ) -> [Script] {
        let variables = ContainerVariables(of: container, node: node) { name in
            configMap(name, object.namespace).map { data in
                let pairs = (data.entries ?? []).compactMap { entry in entry.value.text.map { (entry.key, $0) } }
                return ConfigMap(namespace: object.namespace, name: name, data: Labels(pairs))
            }
        }
        let isMentioned = isAbout(node) || mountsScripts(spec, object.namespace)
        guard isMentioned else { return [] }
        let owner = Owner(
            key: ObjectKey(object.kind, object.node["metadata"]?["namespace"]?.text, object.name),
            status: object.node["status"], template: Self.template(of: object) ?? object.node, container: container,
            containerNode: node
        ) { file(at: $0, in: container, spec, object.namespace) }
        func script(_ words: [String], _ location: InputLocation, hostname: String?) -> Script {
            var run = ShellRun(image: container.image, variables: variables, hostname: hostname) { path in
                // A script shows the intended cluster even if it can't be run.
                owner.script(path).map { MountedScript(name: $0.name, text: $0.text) }
            }
            run.run(container: words.map(variables.substituted))
            return Script(run: run, location: location, owner: owner)
        }
        let own = (container.command + container.arguments, (node["args"] ?? node["command"] ?? node).location)
        let hook = node["lifecycle"]?["postStart"]?["exec"]?["command"]
        let hooked = hook.map { (RejoinScript.remainder(of: $0.elements?.compactMap(\.text) ?? []), $0.location) }
        let started = [own, hooked].compactMap { $0 }
        // The pods of one StatefulSet may behave differently depending on their names.
        let count = object.kind == "StatefulSet" ? object.node["spec"]?["replicas"]?.text.flatMap { Int($0) } ?? 1 : 0
        let names = (1...50).contains(count) ? (0..<count).map { "\(object.name)-\($0)" } : [nil]
        return names.flatMap { name in started.map { script($0.0, $0.1, hostname: name) } }
    }

    private func mountsScripts(_ spec: YAMLNode, _ namespace: String) -> Bool {
        (spec["volumes"]?.elements ?? []).contains { volume in
            MountedMap.all(of: volume).contains { configMap($0.name, namespace).map(isAbout) ?? false }
        }
    }

    private func file(
        at path: String, in container: Container, _ spec: YAMLNode, _ namespace: String
    ) -> MountedScript? {
        guard let mount = RedisSetFinder.innermostMount(over: path, in: container),
            let volume = spec["volumes"]?.elements?.first(where: { $0["name"]?.text == mount.volume })
        else { return nil }
        let below = path.dropFirst(mount.path.count).split(separator: "/").joined(separator: "/")
        let name = [mount.subPath, below.isEmpty ? nil : below].compactMap { $0 }.joined(separator: "/")
        for map in MountedMap.all(of: volume) {
            let key = map.key(ofFile: name)
            guard let text = configMap(map.name, namespace)?[key]?.text else { continue }
            return MountedScript(
                name: "\(key) of ConfigMap \(map.name)", text: text, isExecutable: map.isExecutable(name))
        }
        return nil
    }

    // MARK: What could run

    /// Scripts in ConfigMaps, whether or not a container runs them.
    var unused: [Script] {
        objects.filter { $0.kind == "ConfigMap" }.flatMap { map in
            (map.node["data"]?.entries ?? []).compactMap { entry in
                guard isAbout(entry.value), let text = entry.value.text else { return nil }
                var run = ShellRun(
                    image: "", variables: ContainerVariables(of: Container()) { _ in nil }, script: { _ in nil })
                run.run(container: ["bash", "-c", text])
                return Script(
                    run: run, location: entry.value.location, unusedName: "\(entry.key) of ConfigMap \(map.name)")
            }
        }
    }
}

/// A ConfigMap or Secret as a volume mounts it.
struct MountedMap {
    var name: String
    var isSecret = false
    private var items: [YAMLNode]
    /// The default mode of its files.
    private var mode: String?

    /// The ConfigMaps of a volume, or of a projected one.
    static func all(of volume: YAMLNode) -> [MountedMap] { allWithSecrets(of: volume).filter { !$0.isSecret } }

    static func allWithSecrets(of volume: YAMLNode) -> [MountedMap] {
        let sources = volume["projected"]?["sources"]?.elements ?? [volume]
        return sources.compactMap { source in
            guard let map = source["configMap"] ?? source["secret"],
                let name = (map["name"] ?? map["secretName"])?.text
            else { return nil }
            return MountedMap(
                name: name, isSecret: source["configMap"] == nil, items: map["items"]?.elements ?? [],
                mode: (map["defaultMode"] ?? volume["projected"]?["defaultMode"])?.text)
        }
    }

    /// Files of ConfigMaps and Secrets have mode 0644 by default.
    func isExecutable(_ file: String) -> Bool {
        let text = items.first { $0["path"]?.text == file }?["mode"]?.text ?? mode ?? "420"
        let isOctal = text.hasPrefix("0") && text.count > 1
        let digits = text.hasPrefix("0o") ? text.dropFirst(2) : text[...]
        return Int(digits, radix: isOctal ? 8 : 10).map { $0 & 0o111 != 0 } ?? true
    }

    /// The key whose value becomes a file.
    func key(ofFile file: String) -> String {
        items.first { $0["path"]?.text == file }?["key"]?.text ?? file
    }
}

extension PodManifest {
    /// Reads a template and discards its errors, which are reported elsewhere.
    fileprivate static func template(of node: YAMLNode) -> PodTemplate {
        ManifestFields(node, "template", ManifestNotes(log: DiagnosticLog())).map(template) ?? PodTemplate()
    }
}
