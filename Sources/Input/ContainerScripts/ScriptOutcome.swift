package import Kubernetes

/// Whether a container's command does its work, although some paths can't be written and some programs can't be run.
///
/// The command is traced twice: as its author intended it, with every write succeeding, and as it actually runs in the
/// container. A command that fails only in the second trace is "refused". A refusal is fatal if it changes how the
/// script ends or whether it starts a server.
package struct ScriptOutcome {
    /// The refused command that ends the script, or keeps it from starting its server.
    package private(set) var fatal: ShellRun.Refusal?
    package let refusals: [ShellRun.Refusal]
    /// A variable that the manifests don't set, and without which the script exits. The image could set it.
    package let neededVariable: String?
    /// Whether a program such as gosu runs a command as another user.
    package let switchesUser: Bool
    package let commands: [ShellRun.Command]

    package init(
        of container: Container, variables: ContainerVariables, script: @escaping (String) -> MountedScript?,
        obstacle: @escaping (FileWrite) -> WriteObstacle?
    ) {
        var words = (container.command + container.arguments).map(variables.substituted)
        if ServerStartReader.impliesServer(container, words) { words.insert("redis-server", at: 0) }
        var intended = ShellRun(image: container.image, variables: variables, script: script)
        intended.process.directory = container.workingDirectory ?? ""
        var actual = intended
        actual.refusals.obstacle = obstacle
        let hasFailed = actual.call(ShellRun.Call(words: words[...])) == .failure
        refusals = actual.refusals.all
        neededVariable = actual.refusals.neededVariable
        switchesUser = actual.switchesUser
        commands = actual.commands
        guard let last = refusals.last else { return }
        // An unknown status, as in `exit $?`, is a failure in both traces.
        let failsAnyway = intended.call(ShellRun.Call(words: words[...])) == .failure && intended.denial == nil
        let intendedStarts = intended.serverStarts
        let actualStarts = actual.serverStarts
        let failsBecauseOfRefusal = hasFailed && !failsAnyway
        // A program that can't be run may be the one that would start the server.
        let lacksProgram = intendedStarts == 0 && actual.denial != nil
        let hasMoreErrorExits = actual.refusals.errorExits > intended.refusals.errorExits
        if actualStarts == 0, failsBecauseOfRefusal || intendedStarts > 0 {
            fatal = last
        } else if hasFailed || lacksProgram || actualStarts < intendedStarts || hasMoreErrorExits {
            fatal = last
            fatal?.isCertain = false
        }
    }

    /// The `--cluster` command that ends the script if the server is in a cluster already: `add-node` or `create`.
    /// Nil if the script may skip it at a restart, or first removes the server from its cluster.
    package var joinThatFailsAtRestart: String? {
        var mayKnowOfRestart: Bool = false
        for (index, command) in commands.enumerated() where !command.isInBackground {
            if command.discardsMembership { return nil }
            mayKnowOfRestart = mayKnowOfRestart || command.mayDetectRestart
            guard let action = command.clientCall?.clusterArguments.first, ["add-node", "create"].contains(action)
            else { continue }
            let isPiped: Bool = commands.dropFirst(index + 1).first?.readsPipe == true
            if command.mustSucceed, !isPiped, !(command.mayNotRun && mayKnowOfRestart) { return action }
        }
        return nil
    }
}

extension ShellRun.Command {
    private var namesNodesConf: Bool { words.contains { $0.contains("nodes.conf") } }

    private func sends(_ start: [String]) -> Bool {
        clientCall?.redisCommands.contains { $0.map { $0.lowercased() }.starts(with: start) } == true
    }

    fileprivate var discardsMembership: Bool { (name == "rm" && namesNodesConf) || sends(["cluster", "reset"]) }

    /// It tests a file, or asks a server about its cluster.
    fileprivate var mayDetectRestart: Bool {
        if ["test", "[", "[["].contains(name), words.contains(where: ["-f", "-e", "-s", "-d"].contains) {
            return true
        }
        if let action = clientCall?.clusterArguments.first { return ["check", "info"].contains(action) }
        return namesNodesConf
            || [["cluster", "info"], ["cluster", "nodes"], ["role"], ["info"]].contains(where: sends)
    }
}

extension ShellRun {
    fileprivate var serverStarts: Int {
        commands.count { !$0.isSubstituted && $0.pod == nil && ServerStartReader.server(in: $0) != nil }
    }
}
