package import RedisCluster
import SavedText
package import SystemModel

/// Lookups in the table of directives for one engine.
package enum RedisDirectives {
    /// A directive that the model uses; nil for other directives, or if the engine's servers don't know it.
    package static func find(_ name: String, _ engine: Engine) -> RedisDirective? {
        guard let directive = RedisDirective.named(name), directive.isSimulated, isKnown(name, engine) else {
            return nil
        }
        return directive
    }

    /// All names that a user may write for an engine's servers, for suggestions.
    package static func allNames(of engine: Engine) -> [String] { allNames(of: engine.version) }

    static func allNames(of version: ServerVersion) -> [String] {
        RedisDirective.all.flatMap { $0.names(knownTo: version) }
    }

    package static func isKnown(_ name: String, _ engine: Engine) -> Bool { isKnown(name, engine.version) }

    static func isKnown(_ name: String, _ version: ServerVersion) -> Bool {
        RedisDirective.named(name)?.names(knownTo: version).contains(name) ?? false
    }

    /// Why a version rejects a directive: it is unknown, has another name there, or exists only in other versions.
    static func refusal(of name: String, _ release: ServerVersion) -> (why: String, instead: String) {
        let why = "\(release.server) would not start with it"
        guard let directive = RedisDirective.named(name) else {
            let known = allNames(of: release)
            return (why, Suggestion.sentence(for: name, among: known, noun: "directive"))
        }
        if let former = directive.names(knownTo: release).first {
            return (why, "write \(former), its name in that version")
        }
        return (
            "\(why): \(directive.lifetime.displayName(to: release))",
            "delete the line, or run a version that supports it and set that as engine in environment.yaml"
        )
    }
}
