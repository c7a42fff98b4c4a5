import ContainerScripts
import RedisCluster
package import SavedText
package import SystemModel

extension RedisConfReader {
    /// A simulated directive that the input sets, with its value and where it comes from.
    package struct Given {
        package var name: String
        package var value: String
        package var location: InputLocation
        /// The name of its source in listings: `redis.conf`, `ConfigMap redis`, `--set`.
        package var origin: String
        package var source: Origin
        /// The line to edit in order to change the value. If the value comes from a running server, this is the line in
        /// the files that it overrides.
        package var editableLocation: InputLocation?
        /// The value in the files, even if a server's answer or `--set` overrides it.
        package var writtenValue: String?
    }
}

extension RedisConfReader {
    /// Records a command-line option that has too many values, even if some of them are variables. For example, in
    /// `--port $PORT appendonly yes` the second option lacks its dashes.
    package mutating func checkValueCount(of words: [String], at location: InputLocation) {
        guard words.count > 2, let directive = RedisDirective.named(words[0].lowercased()) else { return }
        // "1" replaces an unknown value.
        let firstValue = [ShellText.isKnown(words[1]) ? words[1] : "1"]
        let allValues = firstValue + words.dropFirst(2).filter { ShellText.isKnown($0) }
        guard (try? directive.value(of: firstValue, for: engine.version)) != nil,
            (try? directive.value(of: allValues, for: engine.version)) == nil
        else { return }
        refusedValues.append((directive.name, location))
    }
}
