import Manifests
package import RedisText
package import SavedText
import SystemModel

/// One `--set KEY=VALUE`.
package struct Override {
    /// The part of the model that a key refers to.
    package enum KeyScope: Equatable {
        /// A path below `spec` of environment.yaml.
        case environment([String])
        /// A directive of redis.conf.
        case directive(String)
        /// A parameter of the scenario.
        case parameter(String)
        /// A setting of the workload, which `DemandReader` reads.
        case demand([String])
    }

    package var reach: KeyScope
    package var value: String
    /// The option as the user wrote it.
    var text: String

    package var location: InputLocation { .option(text) }

    /// The value as a YAML node.
    package var node: YAMLNode {
        YAMLNode(content: .scalar(value, value.isEmpty ? .quoted : .plain), location: location)
    }

    private static let shortcuts: [(key: String, path: [String])] = [
        ("engine", ["engine"]), ("kubernetes", ["kubernetes", "version"]), ("cluster.masters", ["cluster", "masters"]),
        ("cluster.replicas-per-master", ["cluster", "replicasPerMaster"]), ("cluster.zones", ["cluster", "zones"]),
        ("cluster.racks-per-zone", ["cluster", "racksPerZone"]), ("cluster.addresses", ["cluster", "addresses"]),
    ]

    /// The shortcut keys, which environment.yaml, redis.conf and scenarios don't have under these names.
    package static var keys: [String] { shortcuts.map(\.key) }

    /// Whether this is the exact name of a setting.
    package static func isKey(_ key: String) -> Bool { reach(of: key) != nil }

    /// Nil, with an error logged, if the text is not `KEY=VALUE` or the key is unknown.
    package init?(_ text: String, log: DiagnosticLog) {
        self.text = text
        guard let equals = text.firstIndex(of: "="), equals != text.startIndex else {
            log.error(
                at: .option(text), "no KEY=VALUE", "a key, an equals sign and a value are needed",
                instead: "write --set cluster-node-timeout=2000")
            return nil
        }
        let key = text[..<equals].trimmed
        value = text[text.index(after: equals)...].trimmed
        guard let reach = Self.reach(of: key) else {
            let known = Self.keys + Engine.allCases.flatMap(RedisDirectives.allNames)
            log.error(
                at: .option(text), "unknown key \"\(YAMLNode.shortened(key))\"",
                "a key is a word of rehearse help what-if, a directive of redis.conf, demand.NAME, "
                    + "environment.PATH, scenario.NAME or one of \(Self.keys.joined(separator: ", "))",
                instead: Self.advice(on: key, among: known))
            return nil
        }
        self.reach = reach
    }

    private static func advice(on key: String, among known: [String]) -> String {
        if let meant = meant(by: key, among: known) { return "did you mean \"\(meant)\"?" }
        return "rehearse man settings lists them, and rehearse scenarios lists the parameters"
    }

    /// Suggests a known key. Prefix matches win: `replicas` suggests `cluster.replicas-per-master`, not `replicaof`.
    private static func meant(by key: String, among known: [String]) -> String? {
        let whole = key.hasPrefix("cluster.") ? key : "cluster." + key
        return keys.first { $0.hasPrefix(whole) } ?? Suggestion.nearest(to: key, among: known)
    }

    private static func reach(of key: String) -> KeyScope? {
        if let shortcut = shortcuts.first(where: { Spelling.plain($0.key) == Spelling.plain(key) }) {
            return .environment(shortcut.path)
        }
        let parts = key.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard !parts.contains("") else { return nil }
        if parts.count > 1, parts[0] == "demand" { return .demand(parts.map { String($0) }) }
        if parts.count > 1, parts[0] == "environment" { return .environment(Array(parts.dropFirst())) }
        if parts.count == 2, parts[0] == "scenario" { return .parameter(parts[1]) }
        let name = EnvironmentFile.directive(key)
        // Whether the model's own servers know the directive is checked once its engine is known.
        return Engine.allCases.contains { RedisDirectives.isKnown(name, $0) } ? .directive(name) : nil
    }
}

extension RedisConfReader {
    /// Applies a `--set` that names a directive, and ignores others.
    package mutating func apply(_ override: Override) {
        guard case .directive(let name) = override.reach else { return }
        source = .option
        apply(name, value: override.value, at: override.location, origin: "--set")
    }
}
