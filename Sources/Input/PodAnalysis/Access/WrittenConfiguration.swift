import ContainerScripts
import RedisCluster
import RedisText
package import Rollouts

/// The configuration that the files give a server, before the answers of running servers override it.
package struct WrittenConfiguration: Sendable {
    /// The users and the tunable directives that a server has after a restart.
    package private(set) var startup = StartupSettings()
    /// The files show all of it.
    package var isComplete: Bool
    /// The values of each directive, and of each user as `user:NAME`. They may have passwords.
    package private(set) var lines: [String: [String]] = [:]
    package let logins: ServerLogins
    /// The directives with a value that the servers would not start with.
    package let refused: [String]

    /// - Parameter aclFile: the lines of the file that `aclfile` names, if the input has it.
    init(_ conf: RedisConfReader, access: ServerAccess, aclFile: [String]?, isComplete: Bool) {
        logins = ServerLogins(access)
        refused = conf.refusedValues.map { name, _ in name }
        self.isComplete = isComplete
        // `given` has the simulated directives, and `settings` the others.
        for given in conf.given { lines[given.name] = [given.value == "\"\"" ? "" : given.value] }
        for line in conf.settings.lines {
            let name = line.name == "user" ? "user:\(line.arguments.first ?? "")" : line.name
            lines[name, default: []].append(line.value)
        }
        for directive in TunableDirectives.all { read(directive, conf) }
        for words in (aclFile ?? []).map({ ShellText.split($0) }) where words.count > 1 && words[0] == "user" {
            lines["user:\(words[1])", default: []].append(words.dropFirst().joined(separator: " "))
        }
        if let users = access.users?.keys.sorted(), !conf.isUnknown("aclfile"),
            users.allSatisfy({ ShellText.isKnown($0) })
        {
            startup.users = users
        }
    }

    private mutating func read(_ directive: RedisDirective, _ conf: RedisConfReader) {
        let name = directive.name
        if conf.isUnknown(name) || conf.unreadDirectives.contains(name) { return startup.unknown.append(name) }
        guard let values = lines[name], let last = values.last else { return }
        // This directive has a line for each client class. For the others, the last line wins.
        let text = name == "client-output-buffer-limit" ? values.joined(separator: " ") : last
        if ShellText.isKnown(text), let value = directive.accepted(ShellText.plain(text), by: conf.engine) {
            startup.values[name] = value
        } else {
            startup.unknown.append(name)
        }
    }

    /// The directives and users that the two write differently.
    package func differences(from other: WrittenConfiguration) -> [String] {
        Set(lines.keys).union(other.lines.keys).filter { lines[$0] != other.lines[$0] }.sorted()
    }
}
