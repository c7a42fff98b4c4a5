import ContainerScripts
package import RedisCluster
package import Rollouts
import SavedText

/// The settings and users that running servers have and their files lack, so that a restart loses them.
package struct RuntimeChanges: Sendable {
    package struct Setting: Sendable {
        /// The directive's current name, and the one that the servers know.
        package let name: String
        package let spelling: String
        package let running: String
        package let afterRestart: String
        package let isOnAllServers: Bool

        package var line: String { "\(spelling) \(Self.shown(running))" }
        package var clause: String {
            "\(spelling) is \(Self.shown(running))\(isOnAllServers ? "" : " on some servers"), and "
                + "\(Self.shown(afterRestart)) after a restart"
        }

        private static func shown(_ value: String) -> String { value.isEmpty ? "\"\"" : PrintableText.line(of: value) }
    }

    package var settings: [Setting] = []
    package var users: [String] = []

    package init() {}

    package init(of reports: [ServerReport], startingWith startup: StartupSettings, version: ServerVersion) {
        if let written = startup.users {
            users = Set(reports.flatMap(\.users)).subtracting(written + ["default"]).sorted()
        }
        // Otherwise the files have changed since the server's start, which their author wants to take effect.
        let changed = reports.filter(\.mayHaveRunConfigSet)
        for directive in TunableDirectives.all where !changed.isEmpty && !startup.unknown.contains(directive.name) {
            let name = directive.name
            for report in changed {
                let own = report.version ?? version
                guard let running = report.tunables[name],
                    let written = startup.values[name] ?? TunableDirectives.defaultValue(of: name, in: own),
                    !TunableDirectives.isSame(name, running, written)
                else { continue }
                // A server lowers maxclients by itself to fit its limit of open files.
                if name == "maxclients", Int(running) ?? 0 < Int(written) ?? 0 { continue }
                settings.append(
                    Setting(
                        name: name, spelling: directive.names(knownTo: own).first ?? name, running: running,
                        afterRestart: written, isOnAllServers: reports.allSatisfy { $0.tunables[name] == running }))
                break
            }
        }
    }

    package var objections: [Objection] {
        settings.map { Objection($0.name, $0.clause, line: $0.line) }
            + users.map { Objection("user:\($0)", "the user \(PrintableText.line(of: $0)) is in no file") }
    }
}

extension ServerReport {
    /// Before Redis 7, INFO does not count subcommands.
    fileprivate var mayHaveRunConfigSet: Bool {
        ["config|set", "config|resetstat", "config"].contains { info["cmdstat_\($0)"] != nil }
    }
}

/// The configuration that the files give a server, before the answers of running servers override it.
package struct WrittenConfiguration: Sendable {
    package private(set) var startup = StartupSettings()
    /// The files show all of it.
    package internal(set) var isComplete: Bool
    /// The values of each directive, and of each user as `user:NAME`. They may have passwords.
    private var lines: [String: [String]] = [:]

    init(_ conf: RedisConfReader, isComplete: Bool) {
        self.isComplete = isComplete
        for given in conf.given { lines[given.name] = [given.value == "\"\"" ? "" : given.value] }
        for line in conf.settings.lines {
            let name = line.name == "user" ? "user:\(line.arguments.first ?? "")" : line.name
            lines[name, default: []].append(line.value)
        }
        for directive in TunableDirectives.all { read(directive, conf) }
        let users = conf.settings.all("user").compactMap(\.arguments.first)
        if conf.settings["aclfile"] == nil, !conf.isUnknown("aclfile"), users.allSatisfy({ ShellText.isKnown($0) }) {
            startup.users = users
        }
    }

    private mutating func read(_ directive: RedisDirective, _ conf: RedisConfReader) {
        let name = directive.name
        if conf.isUnknown(name) || conf.unreadDirectives.contains(name) { return startup.unknown.append(name) }
        guard let values = lines[name], let last = values.last else { return }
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

extension LoadedModel {
    /// Nil unless the files alone decide it. An operator configures its servers after their start.
    package var startup: StartupSettings? {
        guard let writtenConfiguration, writtenConfiguration.isComplete else { return nil }
        if case .resource = owner { return nil }
        return writtenConfiguration.startup
    }
}
