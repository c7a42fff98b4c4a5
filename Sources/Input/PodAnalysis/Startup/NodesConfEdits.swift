import ContainerScripts
import InputFields
import Kubernetes
import Manifests
import ModelSources
import RedisText
import SavedText

/// Finds the steps of a pod's start scripts that may reconnect the servers without redis-cli, usually by writing the
/// peers' new addresses into nodes.conf. The file is recognized by its volume, since containers may mount it anywhere.
struct NodesConfEdits {
    private let pods: PodConfigurationReader
    private let paths: ServerPaths
    private let scripts: [(container: Container, commands: [ShellRun.Command])]

    /// Programs that change a file's owner, mode or time, but not its text.
    private static let metadataPrograms: Set<String> = ["chown", "chmod", "chgrp", "touch", "mkdir"]
    private static let networkPrograms: Set<String> = ["getent", "nslookup", "dig", "host", "nc", "ping"]
    private static let interpreters: [String] = ["python", "perl", "node", "lua", "php", "sh", "bash", "ash", "dash"]
    private static let scriptSuffixes: [String] = [".sh", ".py", ".rb", ".js", ".pl"]

    init(_ pods: PodConfigurationReader) {
        self.pods = pods
        paths = ServerPaths(of: pods.container, pods.set, pods.conf.conf)
        scripts = (pods.set.template.spec.initContainers + [pods.container]).filter { !$0.words.isEmpty }.map {
            ($0, pods.trace($0.command + $0.arguments, in: $0).commands)
        }
    }

    var rewritesPeers: Bool { scripts.contains { rewritesPeers($0.commands, in: $0.container) } }

    var sleeps: Bool { scripts.contains { $0.commands.contains { $0.name == "sleep" && $0.loops == 0 } } }

    /// The first step whose effect the simulator does not know, as a clause; nil if there is none.
    func doubt(after trial: RestartTrial) -> String? {
        if rewritesPeers, !trial.isReliable {
            return trial.refreshesPeers
                ? "the start script refreshes nodes.conf from DNS, which may not have the new addresses yet"
                : "the start script edits nodes.conf, which is not modelled"
        }
        if trial.peerLookup == nil, scripts.contains(where: { waitsForPeer($0.commands) }) {
            return "the start script may wait for another pod before it starts the server, which is not modelled"
        }
        // The scripts of Bitnami's images are simulated.
        for (container, commands) in scripts where pods.bitnami == nil || container != pods.container {
            guard let action = commands.lazy.compactMap({ unseenAction(of: $0, in: container) }).first else { continue }
            return "the start script \(action), which is not modelled"
        }
        return nil
    }

    /// Whether a loop of unknown length asks for one of the pods by name.
    private func waitsForPeer(_ commands: [ShellRun.Command]) -> Bool {
        let prefix: String = pods.set.name + "-"
        return commands.prefix { !$0.words.contains(where: ServerStart.isServer) }.contains { command in
            let isQuery: Bool = command.clientCall != nil || Self.networkPrograms.contains(command.name)
            return isQuery && command.loops > 0 && !command.isInBackground
                && command.words.contains { $0.hasPrefix(prefix) && $0.dropFirst(prefix.count).first?.isNumber == true }
        }
    }

    private var fileName: Substring { paths.identity.split(separator: "/").last ?? "" }

    /// Whether a path may be that of nodes.conf.
    private func isNodesConf(_ word: String, in container: Container) -> Bool {
        let path: String = ShellText.plain(word)
        guard path.hasPrefix("/"), ShellText.isKnown(path), ShellText.isKnown(paths.identity), !path.contains("*")
        else { return path.hasSuffix(fileName) || path.contains(/nodes[^\/]*\.conf\)?$/) }
        return RedisSetFinder.identity(of: PathText.joined("/", path), in: container)
            == RedisSetFinder.identity(of: paths.identity, in: pods.container)
    }

    /// A widespread script replaces only the address in the server's own line, which reconnects nobody.
    private func rewritesPeers(_ commands: [ShellRun.Command], in container: Container) -> Bool {
        // The files that have the text of nodes.conf, with at most that change.
        var copies: Set<String> = []
        for command in commands where !Self.metadataPrograms.contains(command.name) {
            let operands: [String] = command.words.dropFirst().filter { !$0.hasPrefix("-") }
            func hasSameText(_ path: String?) -> Bool {
                path.map { copies.contains($0) || isNodesConf($0, in: container) } ?? false
            }
            let keepsPeers: Bool =
                switch command.name {
                case "sed": Self.editsOwnLine(command) && hasSameText(operands.last)
                case "cp", "mv", "cat": operands.count <= 2 && hasSameText(operands.first)
                default: false
                }
            var written: [String] = command.writtenPaths
            if ["cp", "mv"].contains(command.name), let folder = written.first {
                written += operands.dropLast().map { "\(folder)/\($0.split(separator: "/").last ?? "")" }
            }
            if keepsPeers {
                copies.formUnion(written)
                continue
            }
            copies.subtract(written)
            if written.contains(where: { isNodesConf($0, in: container) }) { return true }
            let isUnknownProgram: Bool = !command.hasKnownWrites && !command.words.contains(where: ServerStart.isServer)
            if isUnknownProgram, operands.contains(where: { $0.contains(fileName) }) { return true }
        }
        return false
    }

    /// Whether each command of a sed script is limited to the line that is flagged `myself`.
    private static func editsOwnLine(_ sed: ShellRun.Command) -> Bool {
        let scripts: [String] = sed.words.dropFirst().dropLast().filter { !$0.hasPrefix("-") && !$0.isEmpty }
        let edits: [Substring] = scripts.flatMap { ShellText.plain($0).split { $0 == ";" || $0 == "\n" } }
        return !edits.isEmpty && edits.allSatisfy { $0.contains("myself") && !$0.contains(/myself[^\/]*\/ *!/) }
    }

    /// A program whose text the manifests don't show, or that is no shell script, and that can reach nodes.conf.
    private func unseenAction(of command: ShellRun.Command, in container: Container) -> String? {
        guard !command.hasKnownWrites, !command.words.contains(where: ServerStart.isServer) else { return nil }
        let words: [String] = command.words.prefix(2).map(ShellText.plain)
        let script: String? = words.first { Self.scriptSuffixes.contains(where: $0.hasSuffix) }
        if command.isInBackground, let script { return "runs \(YAMLNode.shortened(script)) in the background" }
        let isInterpreter: Bool = Self.interpreters.contains(String(command.name.prefix { $0.isLetter }))
        let isOwnProgram: Bool = container != pods.container && !container.hasOfficialImage && words[0].hasPrefix("/")
        let hasVolume: Bool = container.mounts.contains { $0.volume == paths.identityMount?.volume }
        // If the server's own command is unknown, so is its configuration, which is reported already.
        let startsServer: Bool = container == pods.container && pods.start.untracedCommand != nil
        guard hasVolume, !startsServer, ![".", "source"].contains(command.name),
            script != nil || isInterpreter || isOwnProgram
        else { return nil }
        return "runs \(YAMLNode.shortened(script ?? words[0])) on the volume of nodes.conf"
    }
}
