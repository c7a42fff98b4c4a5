import JSON
import PodAnalysis
import RedisCluster
import RedisText
import SavedText

/// Cleans the free text of the servers' own objects: commands, variables, and the ConfigMaps that their pods use.
///
/// It keeps only the variables' values and the files that the model can use, and removes the passwords from those.
///
/// The initializer finds out which variables and ConfigMaps are in use. `cleaned` then rewrites the objects.
struct ServerTexts {
    private let objects: [JSONObject]
    private let isOfServers: (JSONObject) -> Bool
    private var redactor: Redactor
    private var mountedMaps: Set<String> = []
    /// The prefixes of the variables that `envFrom` creates, by ConfigMap.
    private var prefixes: [String: Set<String>] = [:]
    /// The variables that take one key of a ConfigMap, by `MAP/KEY`.
    private var variablesOfKeys: [String: Set<String>] = [:]
    /// The variables that commands, scripts and other variables refer to.
    private var usedVariables: Set<String> = []

    /// Variables that the scripts of common images and operators read.
    private static let imagePrefixes = ["REDIS", "VALKEY"]
    private static let imageVariables: Set<String> = [
        "SETUP_MODE", "SERVER_MODE", "NODE_CONF_DIR", "DATA_DIR", "TLS_MODE", "ACL_MODE", "ACL_FILE_PATH",
        "EXTERNAL_CONFIG_FILE", "PATH", "HOME", "TZ",
    ]

    init(_ objects: [JSONObject], isOfServers: @escaping (JSONObject) -> Bool, passwords: [String]) {
        self.objects = objects
        self.isOfServers = isOfServers
        redactor = Redactor(passwords: passwords)
        var texts: Set<String> = []
        for object in objects where isOfServers(object) {
            mountedMaps.formUnion(object.pod.all("configMap").map { $0.string("name") })
            for container in object.containers { texts.formUnion(register(container)) }
        }
        for map in objects where map.kind == "ConfigMap" {
            for (key, value) in map.object("data") {
                let names = variables(of: key, in: map)
                redactor.definedVariables.formUnion(names)
                if let text = value.string, !names.isEmpty || mountedMaps.contains(map.name) { texts.insert(text) }
            }
        }
        for text in texts {
            usedVariables.formUnion(ShellNames.referenced(in: text))
            redactor.definedVariables.formUnion(ShellNames.assigned(in: text))
        }
    }

    /// Notes where a container's variables come from, and returns its texts.
    private mutating func register(_ container: JSONObject) -> [String] {
        for source in container.objects("envFrom") where source["configMapRef"] != nil {
            prefixes[source.object("configMapRef").string("name"), default: []].insert(source.string("prefix"))
        }
        for variable in container.objects("env") {
            redactor.definedVariables.insert(variable.string("name"))
            let source = variable.object("valueFrom", "configMapKeyRef")
            let key = "\(source.string("name"))/\(source.string("key"))"
            variablesOfKeys[key, default: []].insert(variable.string("name"))
        }
        let commands = ([container] + container.all("exec")).flatMap { $0.strings("command") + $0.strings("args") }
        return commands + container.objects("env").map { $0.string("value") }
    }

    /// The names of the environment variables that get their value from this key of a ConfigMap.
    private func variables(of key: String, in map: JSONObject) -> [String] {
        (prefixes[map.name] ?? []).map { $0 + key } + (variablesOfKeys["\(map.name)/\(key)"] ?? [])
    }

    /// One text can reveal that a variable in another text holds a password, so this repeats until nothing new is
    /// found.
    mutating func cleaned() -> [JSONObject] {
        while true {
            let earlierFindings = redactor.findingCount
            for object in objects { _ = clean(object) }
            if redactor.findingCount == earlierFindings { break }
        }
        redactor.numberPasswords()
        let result: [JSONObject] = objects.compactMap { clean($0) }
        return result.map { scrubbed(fields: $0) }
    }

    /// Removes the known passwords from all other fields, such as labels and volumes' attributes.
    private func scrubbed(fields: JSONObject) -> JSONObject { fields.mapValues(scrubbed) }

    private func scrubbed(_ value: JSONValue) -> JSONValue {
        if case .list(let elements) = value { return .list(elements.map(scrubbed)) }
        if let fields = value.fields { return JSONValue(fields: scrubbed(fields: fields)) }
        guard let text = value.string else { return value }
        return .text(redactor.passwords.scrubbed(text, with: ImportedText.placeholder, isFreeText: false))
    }

    private mutating func clean(_ object: JSONObject) -> JSONObject? {
        if object.kind == "ConfigMap" { return clean(configMap: object) }
        guard isOfServers(object) || object.kind == "PersistentVolume" else { return object }
        var object = object
        object["spec"] = JSONValue(fields: clean(fields: object.object("spec")))
        return object
    }

    // MARK: Containers

    /// Redacts the commands, paths, mount options and variables at any depth of a spec.
    private mutating func clean(fields original: JSONObject) -> JSONObject {
        var fields = original
        for (key, value) in original where key != "env" {
            if let child = value.fields {
                fields[key] = JSONValue(fields: clean(fields: child))
            } else if let children = value.objects {
                fields[key] = JSONValue(objects: children.map { clean(fields: $0) })
            }
        }
        let command = original.strings("command")
        // `command` and `args` are redacted together, because an option and its value may be split between them.
        let words = redactor.redact(arguments: command + original.strings("args"))
        if original["command"]?.strings != nil {
            fields["command"] = JSONValue(strings: Array(words.prefix(command.count)))
        }
        if original["args"]?.strings != nil {
            fields["args"] = JSONValue(strings: Array(words.dropFirst(command.count)))
        }
        if let path = original["path"]?.string { fields["path"] = .text(redactor.redact(path)) }
        if let options = original["mountOptions"]?.strings {
            fields["mountOptions"] = JSONValue(strings: options.map { redactor.redact($0) })
        }
        if let variables = original["env"]?.objects {
            fields["env"] = JSONValue(objects: variables.map { clean(variable: $0) })
        }
        return fields
    }

    private mutating func clean(variable original: JSONObject) -> JSONObject {
        guard let value = original["value"]?.string else { return original }
        var variable = original
        variable["value"] = .text(clean(value, ofVariables: [original.string("name")]))
        return variable
    }

    private mutating func clean(_ value: String, ofVariables names: [String]) -> String {
        if let name = names.first(where: { redactor.isSecret(name: $0, value: value) }) {
            return redactor.redact(value: value, of: name)
        }
        // Flags and small numbers, such as ports, are harmless. Other values are kept only if something reads them.
        let isHarmless = value.isEmpty || SecretNames.isBoolean(value) || UInt16(value) != nil
        guard isHarmless || names.contains(where: isRead) else { return ImportedText.placeholder }
        return redactor.redact(value)
    }

    private func isRead(_ variable: String) -> Bool {
        usedVariables.contains(variable) || Self.imageVariables.contains(variable)
            || Self.imagePrefixes.contains(where: variable.hasPrefix)
    }

    // MARK: ConfigMaps

    /// The ConfigMap with only the scripts, configuration files and variables that the servers use; nil if it is
    /// unused.
    private mutating func clean(configMap map: JSONObject) -> JSONObject? {
        let isMounted = mountedMaps.contains(map.name)
        var data: [String: String] = [:]
        for (key, value) in map.object("data").compactMapValues(\.string) {
            let names = variables(of: key, in: map)
            if isMounted, Self.isScript(key, value) || Self.isConfiguration(key, value) {
                data[key] = redactor.redact(value)
            } else if !names.isEmpty {
                data[key] = clean(value, ofVariables: names)
            }
        }
        guard !data.isEmpty || prefixes[map.name] != nil else { return nil }
        return map.merging(["data": JSONValue(fields: data.mapValues(JSONValue.text))]) { _, new in new }
    }

    private static func isScript(_ name: String, _ text: String) -> Bool {
        let firstLine = text.prefix { !$0.isNewline }
        if firstLine.hasPrefix("#!") { return firstLine.contains("sh") }
        if name.hasSuffix(".sh") { return true }
        let hasExtension = name.contains(".")
        return !hasExtension && (text.contains("-cli ") || text.contains("-server "))
    }

    /// A redis.conf or an ACL file: at least half of its lines begin with a directive.
    private static func isConfiguration(_ name: String, _ text: String) -> Bool {
        let lines = text.split(whereSeparator: \.isNewline).compactMap { line -> [Substring]? in
            let trimmed = line.drop(while: \.isWhitespace)
            if trimmed.isEmpty || trimmed.first == "#" { return nil }
            return trimmed.split(maxSplits: 1, whereSeparator: \.isWhitespace)
        }
        guard !lines.isEmpty else { return name.hasSuffix(".conf") }
        let directiveCount = lines.count { words in
            words.count > 1 && RedisDirective.named(words[0].lowercased()) != nil
        }
        return 2 * directiveCount >= lines.count
    }
}
