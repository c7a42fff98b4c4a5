/// A directive of redis.conf: the versions that support it, its valid values and its effect on the model.
///
/// `all` is the one table of directives. All code that reads redis.conf, compares configurations, writes them for real
/// servers or reads them from servers takes names and values from it.
package struct RedisDirective: Sendable {
    /// How Rehearse uses the directive's value.
    package enum Use: Sendable, Equatable {
        /// It changes what is simulated.
        case simulation
        /// Used only by `capacity`.
        case sizing
        /// The value is validated, but affects neither the simulation nor the sizing.
        case nothing
    }

    /// Values that only some versions accept.
    typealias Override = (versions: DirectiveLifetime, values: DirectiveValues)

    package let name: String
    /// The older name of the setting, accepted by every version that has the setting.
    package let alias: String?
    package let use: Use
    /// Its value must never be printed.
    package let isSecret: Bool
    /// The versions that have the setting.
    package let lifetime: DirectiveLifetime
    /// The versions that accept `name`. The other versions in `lifetime` know only `alias`.
    private let renamed: DirectiveLifetime
    private let values: DirectiveValues
    private let overrides: [Override]
    private let setting: DirectiveSetting?

    /// - Parameter setting: where the model keeps the value; nil if nothing that is simulated depends on it.
    init(
        _ name: String, formerly alias: String? = nil, _ values: DirectiveValues,
        storedIn setting: DirectiveSetting? = nil, _ lifetime: DirectiveLifetime = .always,
        renamed: DirectiveLifetime = .always, overrides: Override..., use: Use? = nil, isSecret: Bool = false
    ) {
        self.name = name
        self.alias = alias
        self.values = values
        self.setting = setting
        self.lifetime = lifetime
        self.renamed = renamed
        self.overrides = overrides
        self.isSecret = isSecret
        self.use = use ?? (setting == nil ? .nothing : .simulation)
    }

    /// The names that a version accepts for the directive.
    package func names(knownTo version: ServerVersion) -> [String] {
        guard lifetime.includes(version) else { return [] }
        var names: [String] = []
        if renamed.includes(version) { names.append(name) }
        if let alias { names.append(alias) }
        return names
    }

    /// The value as CONFIG GET prints it, given the arguments that follow the name in redis.conf.
    package func value(of arguments: [String], for version: ServerVersion) throws(InvalidValue) -> String {
        let accepted = overrides.first { $0.versions.includes(version) }?.values ?? values
        return try accepted.text(of: arguments)
    }

    // MARK: Simulated directives

    package var isSimulated: Bool { setting != nil }

    /// The directive only sets a server's paths or port and does not affect cluster behaviour.
    package var isHostSpecific: Bool { setting?.isHostSpecific ?? false }

    /// The model's value in redis.conf format; empty if the directive is not modelled.
    package func text(_ conf: RedisConf) -> String { setting?.text(conf) ?? "" }

    /// Sets a value in CONFIG GET format: numbers without units, `yes` and `no`. Returns false, and changes nothing, if
    /// the model does not support it.
    package func take(_ conf: inout RedisConf, _ value: String) -> Bool { setting?.set(&conf, value) ?? false }

    /// Why `take` rejects a value that real servers accept.
    package var bound: InvalidValue {
        InvalidValue(
            why: "redis-server accepts it, but Rehearse can't simulate it: it must be from "
                + (setting?.supportedRange ?? "another range"),
            instead: "write a number in that range")
    }

    // MARK: The table

    package static let all = [
        simulatedDirectives, clusterDirectives, dataDirectives, serverDirectives, connectionDirectives, newerDirectives,
    ].flatMap { $0 }

    private static let indexByName: [String: Int] = {
        let names = all.enumerated().flatMap { index, directive in
            [directive.name, directive.alias].compactMap { $0 }.map { ($0, index) }
        }
        return Dictionary(names) { first, _ in first }
    }()

    /// Looks up a directive by any of its lower-case names.
    package static func named(_ name: String) -> RedisDirective? { indexByName[name].map { all[$0] } }

    /// Whether the table lists every directive of this version, so that a server would reject any other name. This
    /// holds between the oldest and the newest version whose config.c the table is based on.
    package static func isCovered(_ version: ServerVersion) -> Bool {
        let modelled = EngineVersion.all.filter { $0.version.product == version.product }
        let isTooOld: Bool = modelled.allSatisfy { version.isOlder(than: $0.oldestRead) }
        if isTooOld { return false }
        let isTooNew: Bool = modelled.allSatisfy { $0.version.isOlder(than: version) }
        return !isTooNew
    }
}

extension RedisConf {
    /// The directives that the model uses.
    package static let directives = RedisDirective.all.filter(\.isSimulated)

    /// The name and value of each modelled directive.
    package var texts: [(name: String, value: String)] { RedisConf.directives.map { ($0.name, $0.text(self)) } }
}
