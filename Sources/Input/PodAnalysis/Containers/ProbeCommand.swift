import ContainerScripts
import Kubernetes
import SavedText

/// The check that a probe's command performs on the server. It is inferred from the programs that the command runs and
/// from keywords in its text, such as `PONG` or `cluster_state`.
struct ProbeCommand {
    private(set) var requirement = LivenessProbe.Requirement.answer
    /// The command has no timeout of its own.
    private(set) var waitsForAnswer = true
    private let commands: [ShellRun.Command]
    /// A program that can't be run.
    let denial: ShellRun.Denial?
    /// The command and the scripts that it runs, without comments.
    private let text: String

    private static let clients = ["redis-cli", "valkey-cli"]
    /// Words that show that a probe checks the reply. Without them redis-cli's exit status counts, which is 0 for any
    /// reply unless `-e` is given.
    private static let replyCheckWords = [
        "PONG", "grep", "[", "test ", "case ", "awk", "==", " -e ", "link_status", "cluster_state",
    ]

    private static func mentionsClient(_ text: String) -> Bool { clients.contains(where: text.contains) }

    private static func checksReply(_ text: String) -> Bool { replyCheckWords.contains(where: text.contains) }

    private static func checksReplicationLink(_ text: String) -> Bool {
        text.contains("master_link_status") || text.contains("master_link_down_since_seconds")
    }

    /// Removes comment lines from a script. Other words are returned unchanged.
    static func withoutComments(_ text: String) -> String {
        text.split(whereSeparator: \.isNewline).filter { $0.first { !$0.isWhitespace } != "#" }.joined(separator: "\n")
    }

    init(
        _ command: [String], image: String, variables: ContainerVariables, script: @escaping (String) -> MountedScript?
    ) {
        var texts = command
        var run = ShellRun(image: image, variables: variables) { path in
            let mountedScript = script(path)
            if let mountedScript { texts.append(mountedScript.text) }
            return mountedScript
        }
        run.run(container: command.map(variables.substituted))
        // This must follow the trace, which adds each script that it opens to `texts`.
        text = texts.map(Self.withoutComments).joined(separator: "\n")
        commands = run.commands
        denial = run.denial
        let runsNetcat = run.commands.contains { PreStopHook.netcatPrograms.contains($0.name) }
        waitsForAnswer = !text.contains("timeout ")
        if text.contains("cluster_state") {
            requirement = .state
        } else if Self.checksReplicationLink(text) {
            requirement = .link
        } else if Self.mentionsClient(text)
            || (runsNetcat && text.contains("PING"))
        {
            // A probe that mentions LOADING is assumed to accept it.
            requirement = Self.checksReply(text) && !text.contains("LOADING") ? .dataset : .answer
        } else if runsNetcat || text.contains("/dev/tcp/") {
            requirement = .connection
        } else if commands.allSatisfy(Self.isUnderstood) {
            requirement = .nothing
        }
    }

    /// Records what the command waits for as a readiness probe. A running server is assumed to pass any other check.
    func describe(_ probe: inout ReadinessProbe) {
        probe.waitsForLink = Self.checksReplicationLink(text)
        // Such a probe looks up its own master in CLUSTER NODES, and passes if that master has failed.
        probe.passesWithoutMaster = probe.waitsForLink && text.contains("myself") && text.contains("fail")
        probe.waitsForState = text.contains("cluster_state")
        let ignoresAnswer = Self.mentionsClient(text) && !Self.checksReply(text)
        probe.passesWhileLoading = ignoresAnswer || requirement == .connection
    }

    var calls: [(call: ClientCall, password: String?)] {
        commands.compactMap { command in command.clientCall.map { ($0, command.password) } }
    }

    /// Whether the probe fails if the server answers with an error.
    var rejectsErrors: Bool {
        let comparesReply = commands.contains { $0.clientCall != nil && $0.isSubstituted }
        let isChecked = comparesReply || text.contains("PONG") || text.contains(/(?s)-cli.*(grep|awk)/)
        let exitsOnErrorReply = commands.contains { $0.clientCall != nil && $0.words.contains("-e") }
        return (isChecked || exitsOnErrorReply) && !text.contains("NOAUTH")
    }

    /// Whether the probe may succeed although a call has failed.
    var hasFallback: Bool {
        ["|| true", "|| :", "|| exit 0", "|| echo", "grep -v", "grep -qv"].contains(where: text.contains)
    }

    /// Whether the probe compares a field of CLUSTER INFO with `ok`, and keeps the carriage return that ends the line.
    var keepsCarriageReturn: Bool {
        text.contains(/cluster_state[^\n]*\| *(cut -d|awk -F)/) && text.contains(/= *["']?ok["']? *\]/)
            && !["\\r", "tr ", "sed ", "xargs", "%", ":0:", "cut -c"].contains(where: text.contains)
    }

    /// Whether the probe fails on a server that is not part of a cluster yet.
    var needsFormedCluster: Bool {
        ["cluster_state:ok", "cluster_slots_assigned:16384", "cluster_slots_ok:16384"].contains(where: text.contains)
            && !["known_nodes", "slots_assigned:0", "cluster_size", "nodes.conf"].contains(where: text.contains)
    }

    /// The probe's first action that is not simulated, worded for a message: "runs curl". Nil if there is none.
    var unknownAction: String? {
        if let unknownCommand = commands.first(where: { !Self.isUnderstood($0) }) {
            guard let call = unknownCommand.clientCall else {
                return "runs \(YAMLNode.shortened(ShellText.plain(unknownCommand.name)))"
            }
            return "sends \(YAMLNode.shortened(call.commandNames.last?.uppercased() ?? "--cluster"))"
        }
        guard !calls.isEmpty else {
            let testsFiles =
                requirement == .nothing && commands.contains { ["cat", "test", "[", "ls", "stat"].contains($0.name) }
            return testsFiles ? "tests a file" : nil
        }
        guard rejectsErrors, !commands.contains(where: { $0.words.contains("-e") }) else { return nil }
        // Only replicas report master_link_status, so the probe must check the role first.
        if text.contains("master_link_status:up"), !text.lowercased().contains("role") { return "may fail on masters" }
        let grepsPongIgnoringCase = text.contains(/grep +(-\w+ +)*-\w*i/) && text.contains("pong")
        let expectsKnownReply =
            grepsPongIgnoringCase || Self.checksReplicationLink(text)
            || ["PONG", "loading", "LOADING", "cluster_state"].contains(where: text.contains)
        return expectsKnownReply ? nil : "expects an unusual reply"
    }

    private static func isUnderstood(_ command: ShellRun.Command) -> Bool {
        // --cluster check fails while any other server is away.
        if let call = command.clientCall { return call.isReadOnly && call.clusterArguments.isEmpty }
        return command.isIgnorable || inspectionPrograms.contains(command.name)
            || PreStopHook.netcatPrograms.contains(command.name)
    }

    /// Programs that inspect processes and files, not the server's replies.
    private static let inspectionPrograms: Set<String> = ["ps", "ls", "stat", "kill", "find", "sleep", "exit"]
}
