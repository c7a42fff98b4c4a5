package import ContainerScripts
import Synchronization

/// The commands that a probe or a hook runs.
package struct CommandTrace: Sendable {
    package let commands: [ShellRun.Command]
    package let denial: ShellRun.Denial?
}

/// The traces of probes and hooks, for a cluster that is read again and again with small changes. The planner reads its
/// own long hooks for every candidate.
package final class TraceCache: Sendable {
    private struct Question: Equatable {
        let image: String
        let variables: ContainerVariables
        let command: [String]
    }

    private struct Entry {
        let question: Question
        /// The scripts that the trace has asked for, by path. It is valid as long as they are the same.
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
        let question = Question(image: image, variables: variables, command: command)
        let similar = entries.withLock { $0.filter { $0.question == question } }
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
            question: question, scripts: scripts, trace: CommandTrace(commands: run.commands, denial: run.denial))
        entries.withLock { $0 = $0.suffix(Self.capacity) + [entry] }
        return entry.trace
    }
}
