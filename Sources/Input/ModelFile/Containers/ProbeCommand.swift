import ContainerScripts
import Kubernetes

/// What the command of a probe asks of the server.
struct ProbeCommand {
    private(set) var demand = LivenessProbe.Demand.answer
    /// It has no timeout of its own.
    private(set) var waitsForAnswer = true
    /// The first program whose behaviour is unknown.
    private(set) var unseen: String?

    private static let clients = ["redis-cli", "valkey-cli"]
    /// Words that show that a probe checks the reply. Without them redis-cli's exit status counts, which is 0 for any
    /// reply unless `-e` is given.
    private static let judges = [
        "PONG", "grep", "[", "test ", "case ", "awk", "==", " -e ", "link_status", "cluster_state",
    ]

    static func asksServer(_ text: String) -> Bool { clients.contains(where: text.contains) }

    static func looksAtAnswer(_ text: String) -> Bool { judges.contains(where: text.contains) }

    /// A script without the lines that are comments; any other word as it is.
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
        let text = texts.map(Self.withoutComments).joined(separator: "\n")
        let names = run.commands.map(\.name)
        waitsForAnswer = !text.contains("timeout ")
        if text.contains("cluster_state") {
            demand = .state
        } else if text.contains("master_link_status") {
            demand = .link
        } else if Self.asksServer(text) || names.contains(where: PreStopHook.wires.contains) && text.contains("PING") {
            // A probe that mentions LOADING is assumed to accept it.
            demand = Self.looksAtAnswer(text) && !text.contains("LOADING") ? .dataset : .answer
        } else if names.contains(where: PreStopHook.wires.contains) || text.contains("/dev/tcp/") {
            demand = .connection
        } else if let other = names.first(where: { !PreStopHook.harmless.contains($0) && !Self.idle.contains($0) }) {
            unseen = other
        } else {
            demand = .nothing
        }
    }

    /// Programs that look at processes and files, and not at what the server says.
    private static let idle: Set<String> = ["ps", "ls", "stat", "kill", "find", "sleep", "exit"]
}
