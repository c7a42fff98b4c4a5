import RedisCluster
import SavedText

/// A redis.conf that the user names with the manifests is taken as the servers' configuration.
extension PodConfigurationReader {
    /// Where the pods keep their files follows their mounts, unless the file says it.
    ///
    /// Returns true: all of it was read.
    mutating func readNamed(_ file: NamedConfiguration) -> Bool {
        var mounted = self
        mounted.conf = RedisConfReader(engine: engine, release: release, log: DiagnosticLog())
        _ = mounted.readOwnConfiguration()
        conf.isLiteral = true
        conf.read(file.text)
        conf.isLiteral = false
        for place in mounted.conf.given where RedisDirective.named(place.name)?.isOfPlace == true {
            guard !conf.given.contains(where: { $0.name == place.name }) else { continue }
            conf.takePlace(place.name, place.value, at: place.place, origin: place.origin)
        }
        assume("\(file.path) is what the pods read, since it is named, whatever the manifests hold")
        return true
    }

    /// Options in the container's command override the file, as they do in the servers.
    mutating func warnOfOptions(over before: [RedisConfReader.Given]) {
        guard let file = choice.directory.redisConf, file.isNamed else { return }
        for former in before {
            guard let now = conf.given.first(where: { $0.name == former.name }), now.value != former.value else {
                continue
            }
            notes.warn(
                at: former.place, "\(former.name) \(YAMLNode.shortened(former.value))",
                "the container's command sets it to \(YAMLNode.shortened(now.value)), which wins over the file",
                instead: "write --set \(former.name)=... if the file is right")
        }
    }
}
