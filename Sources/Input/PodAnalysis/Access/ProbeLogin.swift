import ContainerScripts
import ModelSources
import SavedText

/// A login by a probe of the server's container. It shows that the servers have a password, even if no file does.
struct ProbeLogin {
    /// Nil for the default user.
    let user: String?
    /// In the representation of `ShellText`; nil if the command does not show it.
    let password: String?

    /// Nil if the command does not log in.
    init?(_ command: ShellRun.Command, _ variables: ContainerVariables) {
        let call = command.clientCall
        guard call != nil || !command.isIgnorable else { return nil }
        // A program such as nc may get the Redis commands on its standard input.
        let input = ShellText.split(command.input ?? "", at: "\r\n").map { ShellText.split($0) }
        let auth = (call?.redisCommands ?? input).lazy.compactMap(Self.credentials).first
        // The arguments of AUTH are [USER] PASSWORD.
        let name = call?.user ?? auth?.dropLast().first
        user = name == "default" ? nil : name
        password = command.password ?? auth?.last ?? Self.passwordOption(in: command.words, isRedisCLI: call != nil)
        let logsIn =
            if let password { Self.mayBeSet(password, variables) } else { Self.mayHidePassword(command, variables) }
        guard logsIn else { return nil }
    }

    /// Whether redis-cli may get a password that the command does not show, as in `redis-cli $AUTH_OPTIONS ping`.
    private static func mayHidePassword(_ command: ShellRun.Command, _ variables: ContainerVariables) -> Bool {
        guard let call = command.clientCall else { return false }
        if call.asksForPassword || call.hasUnknownURI { return true }
        return command.words.contains { word in
            word.hasPrefix("$") && ["auth", "pass"].contains(where: word.lowercased().contains)
                && mayBeSet(word, variables)
        }
    }

    /// The arguments of `AUTH`, which may also be an option of `HELLO`.
    private static func credentials(in command: [String]) -> [String]? {
        command.firstIndex { $0.lowercased() == "auth" }.map { Array(command[($0 + 1)...].prefix(2)) }
    }

    /// The password in a spelling that only other clients and wrappers of redis-cli accept, such as `--password=X`.
    private static func passwordOption(in words: [String], isRedisCLI: Bool) -> String? {
        for (index, word) in words.enumerated() {
            if isRedisCLI, word.hasPrefix("-a"), word.count > 2 { return String(word.dropFirst(2).trimmingPrefix("=")) }
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            let isShort = word == "-a" && words[0].contains("cli") && !isRedisCLI
            guard isShort || ["--pass", "--password", "--auth"].contains(parts.first) else { continue }
            return parts.dropFirst().first ?? words.dropFirst(index + 1).first
        }
        return nil
    }

    /// Whether a password may be non-empty in the pod. Charts pass `-a $PASSWORD` even if that variable is not set.
    /// Only the last variable in the text is checked. A script may read it from the file that `NAME_FILE` names.
    private static func mayBeSet(_ text: String, _ variables: ContainerVariables) -> Bool {
        guard let dollar = text.lastIndex(of: "$") else { return !text.isEmpty }
        let name = ShellText.name(in: ShellText.plain(String(text[dollar...])))
        // `$(cat FILE)` is a command with unknown output, whereas `$(NAME)` is a variable for Kubernetes.
        let isCommand = text[dollar...].hasPrefix("$(") && !text[dollar...].hasPrefix("$(\(name))")
        return isCommand || !variables.isComplete || variables.isSet(name) || variables.isSet("\(name)_FILE")
    }
}

extension PodConfigurationReader {
    /// The logins of the probes, except those as ACL users that the configuration defines.
    var probeLogins: [ProbeLogin] {
        let node = finder.node(of: container, in: self.set)
        let commands = ["livenessProbe", "readinessProbe", "startupProbe"].flatMap { name in
            node?[name]?["exec"]?["command"]?.elements.map { trace($0.compactMap(\.text)).commands } ?? []
        }
        return commands.compactMap { ProbeLogin($0, variables) }.filter { login in
            login.user.map { access.users?[$0] == nil } ?? true
        }
    }
}
