import ContainerScripts
import RedisCluster
package import SavedText
package import SystemModel

extension RedisConfReader {
    /// A directive that was given.
    package struct Given {
        package var name: String
        package var value: String
        package var location: InputLocation
        /// The name of its source in listings: `redis.conf`, `ConfigMap redis`, `--set`.
        package var origin: String
        package var source: Origin
        /// The location that an edit would change. A server's reply can't be edited, so for a reply this is the
        /// overridden line.
        package var editableLocation: InputLocation?
        /// The value in the files, even if a server's answer or `--set` overrides it.
        package var writtenValue: String?
    }
}

extension RedisConfReader {
    /// An option with a variable has no known value, but it may still have more values than its directive takes. That
    /// happens if the next option lacks its dashes.
    package mutating func checkValueCount(of words: [String], at location: InputLocation) {
        guard words.count > 2, let directive = RedisDirective.named(words[0].lowercased()) else { return }
        let first = [ShellText.isKnown(words[1]) ? words[1] : "1"]
        let all = first + words.dropFirst(2).filter { ShellText.isKnown($0) }
        guard (try? directive.value(of: first, for: engine.version)) != nil,
            (try? directive.value(of: all, for: engine.version)) == nil
        else { return }
        refusedValues.append((directive.name, location))
    }
}
