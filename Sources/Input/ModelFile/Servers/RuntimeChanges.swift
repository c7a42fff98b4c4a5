import PodAnalysis
package import RedisCluster
package import RedisText
package import Rollouts
import SavedText
import SystemModel

/// The settings and users that running servers have and their files lack, so that a restart loses them.
package struct RuntimeChanges: Sendable {
    package struct Setting: Sendable {
        /// The directive's name in current releases.
        package let name: String
        /// Its name in the servers' release, which may be an older one such as `slave-priority`.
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

    /// The prefix of the IDs by which a policy file refers to runtime changes.
    package static let idPrefix: String = "runtime/"

    package var settings: [Setting] = []
    package var users: [String] = []

    package init() {}

    package init(of reports: [ServerReport], startingWith startup: StartupSettings, version: ServerVersion) {
        if let written = startup.users {
            users = Set(reports.flatMap(\.users)).subtracting(written + ["default"]).sorted()
        }
        // Only servers that have run CONFIG SET count. On the others, a difference means that the files were edited
        // after the start, and that edit is meant to take effect.
        let changed = reports.filter(\.mayHaveRunConfigSet)
        for directive in TunableDirectives.all where !changed.isEmpty && !startup.unknown.contains(directive.name) {
            let name = directive.name
            for report in changed {
                let serverVersion = report.version ?? version
                guard let running = report.tunables[name],
                    let written = startup.values[name] ?? TunableDirectives.defaultValue(of: name, in: serverVersion),
                    !TunableDirectives.isSame(name, running, written)
                else { continue }
                // A server lowers maxclients by itself to fit its limit of open files.
                if name == "maxclients", Int(running) ?? 0 < Int(written) ?? 0 { continue }
                settings.append(
                    Setting(
                        name: name, spelling: directive.names(knownTo: serverVersion).first ?? name, running: running,
                        afterRestart: written, isOnAllServers: reports.allSatisfy { $0.tunables[name] == running }))
                break
            }
        }
    }

    /// One reason against a restart for each setting or user that it would lose.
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

extension LoadedModel {
    /// Records the changes in the model. Simulated servers get the files' values when they restart, but verdicts and
    /// sizing use the running values. So unless a difference is harmless, every event with a restart is undecided.
    mutating func setRuntimeChanges(_ changes: RuntimeChanges) {
        runtimeChanges = changes
        let simulated = changes.settings.filter { RedisDirective.named($0.name)?.isSimulated == true }
        model.restartDirectives = Dictionary(simulated.map { ($0.name, $0.afterRestart) }) { _, last in last }
        model.evidence.unread.removeAll { $0.id.hasPrefix(RuntimeChanges.idPrefix) }
        for objection in changes.objections {
            if case .harmless = DirectiveClass(objection.name), objection.line != nil { continue }
            let id = RuntimeChanges.idPrefix + PrintableText.line(of: objection.name.replacing(":", with: "/"))
            model.evidence.unread.append(
                UnreadItem(id: id, clause: objection.text, location: locations.model.description, scope: .restarts))
        }
    }

    /// The settings of a server that has just started. Nil if the files don't show them all, or if an operator
    /// configures the servers after their start.
    package var startup: StartupSettings? {
        guard let writtenConfiguration, writtenConfiguration.isComplete else { return nil }
        if case .resource = owner { return nil }
        return writtenConfiguration.startup
    }
}
