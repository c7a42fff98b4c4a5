import RedisCluster
import SystemModel

/// Lookups in the table of directives for one engine.
enum RedisDirectives {
    /// A directive that the model uses; nil for other directives, or if the engine's servers don't know it.
    static func find(_ name: String, _ engine: Engine) -> RedisDirective? {
        guard let directive = RedisDirective.named(name), directive.isSimulated, isKnown(name, engine) else {
            return nil
        }
        return directive
    }

    /// All names that a user may write for an engine's servers, for suggestions.
    static func allNames(of engine: Engine) -> [String] { allNames(of: engine.version) }

    static func allNames(of version: ServerVersion) -> [String] {
        RedisDirective.all.flatMap { $0.names(knownTo: version) }
    }

    static func isKnown(_ name: String, _ engine: Engine) -> Bool { isKnown(name, engine.version) }

    static func isKnown(_ name: String, _ version: ServerVersion) -> Bool {
        RedisDirective.named(name)?.names(knownTo: version).contains(name) ?? false
    }
}
