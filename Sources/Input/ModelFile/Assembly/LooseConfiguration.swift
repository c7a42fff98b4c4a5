import ModelSources
import RedisCluster
import RedisText
import SavedText
import SystemModel

/// Warns if a redis.conf next to the manifests is ignored, and differs from the configuration that the servers use.
enum LooseConfiguration {
    /// Reports only the first directive that differs.
    static func warnings(_ directory: ModelDirectory, _ conf: RedisConfReader, _ engine: Engine) -> [Diagnostic] {
        guard let loose = directory.redisConf, !loose.isNamed, !loose.isConfigGet else { return [] }
        var looseConf = RedisConfReader(engine: engine, log: DiagnosticLog())
        looseConf.read(loose.text)
        for given in looseConf.given {
            guard let directive = RedisConf.directives.first(where: { $0.name == given.name && !$0.isHostSpecific })
            else {
                continue
            }
            // This file may be the effective one, and --set overrides any file.
            let effectiveLocation = conf.given.last { $0.name == given.name }?.location
            if let effectiveLocation, effectiveLocation.file == nil || effectiveLocation.file == given.location.file {
                continue
            }
            let written = directive.text(looseConf.conf)
            let effective = directive.text(conf.conf)
            guard written != effective else { continue }
            return [
                Diagnostic(
                    at: given.location, "\(given.name) \(written) is ignored",
                    "the servers' own configuration takes precedence, and it has \(effective)",
                    instead: "to use this file instead, pass it on the command line too")
            ]
        }
        return []
    }
}
