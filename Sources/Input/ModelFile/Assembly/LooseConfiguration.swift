import ModelSources
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// A redis.conf next to the manifests that differs from the servers' own configuration.
enum LooseConfiguration {
    static func warnings(_ directory: ModelDirectory, _ conf: RedisConfReader, _ engine: Engine) -> [Diagnostic] {
        guard let loose = directory.redisConf, !loose.isNamed, !loose.isConfigGet else { return [] }
        var own = RedisConfReader(engine: engine, log: DiagnosticLog())
        own.read(loose.text)
        for given in own.given {
            guard let directive = RedisConf.directives.first(where: { $0.name == given.name && !$0.isHostSpecific })
            else {
                continue
            }
            // This file may be the effective one, and --set overrides any file.
            let counted = conf.given.last { $0.name == given.name }?.location
            if let counted, counted.file == nil || counted.file == given.location.file { continue }
            let written = directive.text(own.conf)
            let counting = directive.text(conf.conf)
            guard written != counting else { continue }
            return [
                Diagnostic(
                    at: given.location, "\(given.name) \(written) is ignored",
                    "the servers' own configuration takes precedence, and it has \(counting)",
                    instead: "to use this file instead, pass it on the command line too")
            ]
        }
        return []
    }
}
