import ContainerScripts
import Kubernetes

/// The check that a probe's command performs on the server.
struct ProbeCommand {
    private(set) var demand = LivenessProbe.Demand.answer
    /// The command has no timeout of its own.
    private(set) var waitsForAnswer = true
    /// The first program whose behaviour is unknown.
    private(set) var unseen: String?
    /// The command and the scripts that it runs, without comments.
    private let text: String

    private static let clients = ["redis-cli", "valkey-cli"]
    /// Words that show that a probe checks the reply. Without them redis-cli's exit status counts, which is 0 for any
    /// reply unless `-e` is given.
    private static let replyCheckWords = [
        "PONG", "grep", "[", "test ", "case ", "awk", "==", " -e ", "link_status", "cluster_state",
    ]

    private static func asksServer(_ text: String) -> Bool { clients.contains(where: text.contains) }

    private static func checksReply(_ text: String) -> Bool { replyCheckWords.contains(where: text.contains) }

    private static func checksLink(_ text: String) -> Bool {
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
            let found = script(path)
            if let found { texts.append(found.text) }
            return found
        }
        run.run(container: command.map(variables.substituted))
        text = texts.map(Self.withoutComments).joined(separator: "\n")
        let names = run.commands.map(\.name)
        waitsForAnswer = !text.contains("timeout ")
        if text.contains("cluster_state") {
            demand = .state
        } else if Self.checksLink(text) {
            demand = .link
        } else if Self.asksServer(text)
            || names.contains(where: PreStopHook.netcatPrograms.contains) && text.contains("PING")
        {
            // A probe that mentions LOADING is assumed to accept it.
            demand = Self.checksReply(text) && !text.contains("LOADING") ? .dataset : .answer
        } else if names.contains(where: PreStopHook.netcatPrograms.contains) || text.contains("/dev/tcp/") {
            demand = .connection
        } else if let other = names.first(where: { !PreStopHook.ignorable.contains($0) && !Self.idle.contains($0) }) {
            unseen = other
        } else {
            demand = .nothing
        }
    }

    /// Records what the command waits for as a readiness probe. A running server is assumed to pass any other check.
    func describe(_ probe: inout ReadinessProbe) {
        probe.waitsForLink = Self.checksLink(text)
        probe.passesWithoutMaster = probe.waitsForLink && text.contains("myself") && text.contains("fail")
        probe.waitsForState = text.contains("cluster_state")
        let ignoresAnswer = Self.asksServer(text) && !Self.checksReply(text)
        probe.passesWhileLoading = ignoresAnswer || demand == .connection
    }

    /// Programs that inspect processes and files, not the server's replies.
    private static let idle: Set<String> = ["ps", "ls", "stat", "kill", "find", "sleep", "exit"]
}
