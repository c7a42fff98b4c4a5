/// Wrapper programs, which run the rest of their command line.
enum WrapperPrograms {
    /// For each program: the number of its own arguments, and its options that take a value.
    private static let all: [String: (arguments: Int, optionsWithValue: [String])] = [
        "exec": (0, ["-a"]), "env": (0, ["-u", "-C"]), "nice": (0, ["-n"]), "ionice": (0, ["-c", "-n"]),
        "nohup": (0, []), "ruby": (0, []), "setsid": (0, []), "stdbuf": (0, []), "command": (0, []), "builtin": (0, []),
        "time": (0, []), "timeout": (1, ["-k", "-s"]), "gosu": (1, []), "su-exec": (1, []), "setpriv": (0, []),
        "chroot": (1, []), "chrt": (1, []), "taskset": (1, []), "numactl": (0, []), "sudo": (0, ["-u", "-g"]),
        "tini": (0, ["-e", "-p"]), "dumb-init": (0, []), "catatonit": (0, []), "docker-entrypoint.sh": (0, []),
        "runuser": (0, ["-u"]),
    ]

    static let userSwitches: Set<String> = ["gosu", "su-exec", "setpriv", "runuser", "docker-entrypoint.sh"]

    /// The wrapped command; nil if the program is not a wrapper.
    static func rest(
        of words: ArraySlice<String>
    ) -> (words: ArraySlice<String>, variables: [(name: String, value: String)])? {
        guard let first = words.first, let runner = all[ShellRun.name(of: first)] else { return nil }
        var rest = words.dropFirst()
        // `command -v` only tests whether a program exists.
        if first == "command", let option = rest.first, option == "-v" || option == "-V" { return nil }
        while let option = rest.first, option.hasPrefix("-") {
            rest = rest.dropFirst(runner.optionsWithValue.contains(option) ? 2 : 1)
            if option == "--" { break }
        }
        rest = rest.dropFirst(runner.arguments)
        var variables: [(name: String, value: String)] = []
        while let word = rest.first, ShellScript.isAssignment(word) {
            let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            variables.append((String(parts[0]), String(parts[1])))
            rest = rest.dropFirst()
        }
        return (rest, variables)
    }
}
