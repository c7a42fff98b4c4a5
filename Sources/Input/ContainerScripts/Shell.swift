/// The kind of shell. Shells differ in whether they exec the last command of `-c`. A shell that doesn't stays the
/// container's first process, and SIGTERM never reaches the server.
enum Shell {
    /// See optimize_connection_fork in bash's execute_cmd.c. zsh and ksh behave the same way.
    case bash
    /// busybox's shell, as in Alpine Linux.
    case ash
    /// Debian's shell, whose build leaves the optimisation out.
    case dash

    /// Nil if the word names no shell.
    ///
    /// - Parameter image: determines which shell `sh` is.
    init?(_ word: String, image: String) {
        switch word.split(separator: "/").last ?? "" {
        case "bash", "zsh", "ksh": self = .bash
        case "ash": self = .ash
        case "dash": self = .dash
        case "sh": self = image.contains("alpine") || image.contains("busybox") ? .ash : .dash
        default: return nil
        }
    }

    /// The shell that a script's shebang line names.
    init(interpreterOf text: String, image: String) {
        let line = text.hasPrefix("#!") ? text.prefix { $0 != "\n" }.dropFirst(2) : "sh"
        self = line.split(separator: " ").lazy.compactMap { Shell(String($0), image: image) }.first ?? .bash
    }

    /// Whether the script's last command replaces the shell without `exec`: measured with bash 5.2, busybox 1.35 and
    /// Debian's dash 0.5.12.
    func execsLastCommand(forLastOf script: ShellScript) -> Bool {
        guard let last = script.last, last.isAlone, script.traps.isEmpty else { return false }
        switch self {
        case .bash: return !last.isNested && !last.isRedirected && script.linesAfterLast <= 1
        case .ash: return script.linesAfterLast == 0
        case .dash: return false
        }
    }

    /// Official images based on Alpine Linux have only busybox's shell.
    static func lacksBash(_ image: String) -> Bool {
        let path = (image.split(separator: "@").first ?? "").split(separator: "/")
        let parts = (path.last ?? "").split(separator: ":")
        return parts.count == 2 && ["redis", "valkey"].contains(parts[0]) && parts[1].contains("alpine")
            && !path.contains("bitnami")
    }

    /// The name used in messages.
    var name: String {
        switch self {
        case .bash: "bash"
        case .ash: "busybox's sh"
        case .dash: "sh"
        }
    }
}
