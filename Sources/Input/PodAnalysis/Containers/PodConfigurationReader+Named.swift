package import ModelSources
import RedisCluster
package import RedisText
import SavedText
import SystemModel

/// A redis.conf that the user passes with the manifests is used as the servers' configuration.
extension PodConfigurationReader {
    /// Reads the file in place of the manifests' configuration. Host-specific directives, such as `dir`, still come
    /// from the manifests unless the file sets them. Returns true, meaning that the whole configuration is known.
    mutating func readUserFile(_ file: NamedConfiguration) -> Bool {
        var fromManifests = self
        fromManifests.conf = RedisConfReader(engine: engine, release: release, log: DiagnosticLog())
        _ = fromManifests.readOwnConfiguration()
        conf.isLiteral = true
        conf.read(file)
        conf.isLiteral = false
        for directive in fromManifests.conf.given where RedisDirective.named(directive.name)?.isHostSpecific == true {
            guard !conf.given.contains(where: { $0.name == directive.name }) else { continue }
            conf.takePodPath(directive.name, directive.value, at: directive.location, origin: directive.origin)
        }
        assume("\(file.path) is used instead of the configuration in the manifests, because it is on the command line")
        return true
    }
}

extension RedisConfReader {
    /// Reads a file that holds the servers' whole configuration.
    package mutating func read(_ file: NamedConfiguration) {
        let before = source
        source = file.isConfigGet ? .server : .file
        markComplete(source)
        read(file.text)
        source = before
    }
}
