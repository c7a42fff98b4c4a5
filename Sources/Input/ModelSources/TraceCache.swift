package import ContainerScripts
import Synchronization

/// The commands that a probe or a hook runs.
package struct CommandTrace: Sendable {
    package let commands: [ShellRun.Command]
    /// A program that the script needs and can't run, if there is one.
    package let denial: ShellRun.Denial?
}

/// Caches the commands that the scripts of probes and hooks run. Interpreting a script is slow, and the planner reads
/// the same cluster again for every candidate fix.
package final class TraceCache: Sendable {
    private struct Invocation: Equatable {
        let image: String
        let variables: ContainerVariables
        let command: [String]
    }

    private struct Entry {
        let invocation: Invocation
        /// The script files that the command opened, by path. The entry is valid as long as they are unchanged.
        let scripts: [String: MountedScript?]
        let trace: CommandTrace
    }

    private let entries = Mutex<[Entry]>([])

    /// The oldest entries beyond this number are dropped.
    private static let capacity = 64

    package init() {}

    package func trace(
        _ command: [String], image: String, variables: ContainerVariables, script: @escaping (String) -> MountedScript?
    ) -> CommandTrace {
        let invocation = Invocation(image: image, variables: variables, command: command)
        let similar = entries.withLock { $0.filter { $0.invocation == invocation } }
        if let known = similar.first(where: { $0.scripts.allSatisfy { script($0.key) == $0.value } }) {
            return known.trace
        }
        var scripts: [String: MountedScript?] = [:]
        var run = ShellRun(image: image, variables: variables) { path in
            let found = script(path)
            scripts.updateValue(found, forKey: path)
            return found
        }
        run.run(container: command.map(variables.substituted))
        let entry = Entry(
            invocation: invocation, scripts: scripts, trace: CommandTrace(commands: run.commands, denial: run.denial))
        entries.withLock { $0 = $0.suffix(Self.capacity) + [entry] }
        return entry.trace
    }
}
