package import ModelSources
import RedisCluster
package import RedisText
import SavedText
import SystemModel

/// A redis.conf that the user passes with the manifests is used as the servers' configuration.
extension PodConfigurationReader {
    /// The pods' file locations are derived from their mounts, unless the file sets them. Returns true, because the
    /// whole file is read.
    mutating func readNamed(_ file: NamedConfiguration) -> Bool {
        var mounted = self
        mounted.conf = RedisConfReader(engine: engine, release: release, log: DiagnosticLog())
        _ = mounted.readOwnConfiguration()
        conf.isLiteral = true
        conf.read(file)
        conf.isLiteral = false
        for directive in mounted.conf.given where RedisDirective.named(directive.name)?.isHostSpecific == true {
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
