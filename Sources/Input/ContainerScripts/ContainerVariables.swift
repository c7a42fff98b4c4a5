package import Kubernetes
package import SavedText

/// The environment variables of a container, as far as the manifests give them.
package struct ContainerVariables: Sendable, Equatable {
    /// The values that the manifests show, by variable name. `Labels` serves as a string dictionary here.
    private var values: Labels = [:]
    /// The variables that are set, whether their value is known or not.
    private var definedNames: Set<String> = []
    /// The pod fields that variables take their value from: `metadata.name`, `status.podIP`.
    private var fieldPaths: Labels = [:]
    /// False if a Secret or ConfigMap that is missing from the manifests may set more variables.
    package private(set) var isComplete: Bool
    /// The mount paths that have no TLS files, which scripts test for to choose their options.
    package var foldersWithoutCertificates: [String] = []
    /// Nil for a probe or a hook, which may find any file that the container has written.
    package var initialFiles: InitialFiles?

    /// The most bytes that substitution may add to a text: `a=$a$a` forty times would exhaust memory.
    private static let maxGrowthBytes = 65_536

    /// - Parameters:
    ///   - node: the container's manifest, which shows the source of variables whose values are unknown.
    ///   - secret: whether each value of a Secret is empty, by key; nil if the Secret is not among the manifests. The
    ///     values themselves are never requested, so no output can show them.
    ///   - configMap: looks up a ConfigMap in the pod's namespace by name; nil if it is not among the manifests.
    package init(
        of container: Container, node: YAMLNode? = nil, secret: (String) -> [String: Bool]? = { _ in nil },
        configMap: (String) -> ConfigMap?
    ) {
        isComplete = true
        // Later sources override earlier ones: those of `envFrom` in their order, then `env`.
        if let sources = node?["envFrom"]?.elements {
            for source in sources {
                let prefix = source["prefix"]?.text ?? ""
                if let name = source["secretRef"]?["name"]?.text { add(secretKeys: secret(name), prefix: prefix) }
                if let name = source["configMapRef"]?["name"]?.text { add(configMap(name), prefix: prefix) }
            }
        } else {
            for name in container.variableMaps { add(configMap(name), prefix: "") }
        }
        for variable in container.variables {
            definedNames.insert(variable.name)
            switch variable.source {
            case .text(let text): values[variable.name] = substituted(text)
            case .configMap(let map, let key): values[variable.name] = configMap(map)?.data[key]
            case .other: values[variable.name] = nil
            }
        }
        for variable in node?["env"]?.elements ?? [] { read(variable, secret) }
    }

    private mutating func add(secretKeys: [String: Bool]?, prefix: String) {
        if secretKeys == nil { isComplete = false }
        for (key, isEmpty) in secretKeys ?? [:] {
            definedNames.insert(prefix + key)
            values[prefix + key] = isEmpty ? "" : nil
        }
    }

    private mutating func add(_ map: ConfigMap?, prefix: String) {
        guard let map else {
            isComplete = false
            return
        }
        for entry in map.data.entries {
            definedNames.insert(prefix + entry.key)
            values[prefix + entry.key] = entry.value
        }
    }

    /// Reads `valueFrom`: records a reference to a pod field, or that the referenced key of a Secret is empty.
    private mutating func read(_ variable: YAMLNode, _ secret: (String) -> [String: Bool]?) {
        guard let name = variable["name"]?.text, let source = variable["valueFrom"] else { return }
        fieldPaths[name] = source["fieldRef"]?["fieldPath"]?.text
        guard let reference = source["secretKeyRef"], let key = reference["key"]?.text,
            let isEmptyByKey = reference["name"]?.text.flatMap(secret), isEmptyByKey[key] ?? false
        else { return }
        values[name] = ""
    }

    /// Returns a copy with the variables that a script sets, whose values may be unknown.
    package func overridden(by assigned: [String: String]) -> ContainerVariables {
        var variables = self
        for (name, value) in assigned {
            variables.definedNames.insert(name)
            variables.values[name] = ShellText.isKnown(value) ? ShellText.plain(value) : nil
        }
        return variables
    }

    package subscript(name: String) -> String? { values[name] }

    /// Whether the variable has a non-empty value, known or not.
    package func isSet(_ name: String) -> Bool { definedNames.contains(name) && values[name] != "" }

    func lacksCertificate(at path: String) -> Bool {
        foldersWithoutCertificates.contains(where: path.hasPrefix)
            && [".crt", ".key", ".pem"].contains(where: path.hasSuffix)
    }

    func isPodName(_ name: String) -> Bool { fieldPaths[name] == "metadata.name" }

    /// Whether a text is the pod's own name or address: `$POD_IP`, `${POD_NAME}.redis`, `$(hostname -i)`.
    package func isPodItself(_ text: String) -> Bool {
        guard text.hasPrefix("$") else { return false }
        let name = ShellText.name(in: text)
        return text.hasPrefix("$(") ? name == "hostname" : holdsPodIdentity(name)
    }

    /// Whether a variable holds the pod's own name or address. Guessed from its name if the manifest doesn't say.
    private func holdsPodIdentity(_ name: String) -> Bool {
        if let field = fieldPaths[name] { return ["metadata.name", "status.podIP", "status.podIPs"].contains(field) }
        return ["HOSTNAME", "POD_IP", "POD_NAME", "PODIP", "MY_POD_IP", "MY_POD_NAME"].contains(name)
    }

    /// Expands `$(NAME)` as the kubelet does in commands and arguments. Unknown variables are left as they are.
    package func substituted(_ text: String) -> String {
        guard text.contains("$") else { return text }
        var addedBytes = 0
        var result = ""
        var rest = text[...]
        while let dollar = rest.firstIndex(of: "$") {
            result += rest[..<dollar]
            let afterDollar = rest[rest.index(after: dollar)...]
            guard afterDollar.first == "(", let closingParenthesis = afterDollar.firstIndex(of: ")") else {
                result += "$"
                rest = afterDollar
                continue
            }
            let afterReference = afterDollar.index(after: closingParenthesis)
            let name = String(afterDollar[..<closingParenthesis].dropFirst())
            if let known = values[name] {
                addedBytes += known.utf8.count
                guard addedBytes <= Self.maxGrowthBytes else { return text }
                result += known
            } else {
                result += rest[dollar..<afterReference]
            }
            rest = rest[afterReference...]
        }
        return result + rest
    }
}
