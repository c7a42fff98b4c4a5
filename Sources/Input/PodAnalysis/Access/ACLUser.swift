import ContainerScripts

/// A user as its ACL rules define it (acl.c, ACLSetUser). Later rules override earlier ones.
struct ACLUser {
    private(set) var isEnabled = false
    private(set) var needsPassword = true
    private(set) var passwords: [Credential] = []
    /// Whether some rule is unrecognised, or depends on a value that is only known at run time.
    private(set) var hasUnknownRules = false
    /// `+name`, `-name`, `+@category` and `-@category`, in lower case.
    private var commandRules: [String] = []
    /// A selector, in parentheses, may allow further commands.
    private var hasSelectors = false

    /// The default user of a server without ACL rules.
    static func standard(password: Credential?) -> ACLUser {
        var user = ACLUser(rules: ["on", "nopass", "+@all"], credential: { Credential($0) })
        if let password {
            user.needsPassword = true
            user.passwords = [password]
        }
        return user
    }

    /// - Parameter credential: resolves a password's text, which may refer to a variable or a file.
    init(rules: some Sequence<String>, credential: (String) -> Credential) {
        var isInSelector = false
        for rule in rules {
            if isInSelector || rule.hasPrefix("(") {
                hasSelectors = true
                isInSelector = !rule.hasSuffix(")")
            } else {
                apply(rule, credential)
            }
        }
    }

    /// Rules about keys and channels. They don't matter, because the commands that are checked use neither.
    private static let irrelevantRules: Set<String> = [
        "allkeys", "resetkeys", "allchannels", "resetchannels", "sanitize-payload", "skip-sanitize-payload",
        "clearselectors", "alldbs",
    ]

    /// Applies one rule. The prefixes `>` and `<` add and remove a password, and `#` and `!` do the same for a hash.
    /// `+` and `-` allow and deny commands. `~`, `%` and `&` begin key and channel patterns.
    private mutating func apply(_ rule: String, _ credential: (String) -> Credential) {
        let word = rule.lowercased()
        let operand = String(rule.dropFirst())
        let passwordHash = ShellText.isKnown(operand) ? Credential.digest(operand) : .reference(rule)
        switch (word, rule.first) {
        case ("on", _), ("off", _): isEnabled = word == "on"
        case ("nopass", _), ("resetpass", _):
            needsPassword = word == "resetpass"
            passwords = []
        case ("reset", _): self = ACLUser(rules: [], credential: credential)
        case ("allcommands", _): commandRules.append("+@all")
        case ("nocommands", _): commandRules.append("-@all")
        case (_, ">"):
            needsPassword = true
            passwords.append(credential(operand))
        case (_, "#"):
            needsPassword = true
            passwords.append(passwordHash)
        case (_, "<"): passwords.removeAll { $0 == credential(operand) }
        case (_, "!"): passwords.removeAll { $0 == passwordHash }
        case (_, "+"), (_, "-"):
            if ShellText.isKnown(rule) { commandRules.append(word) } else { hasUnknownRules = true }
        case (_, "~"), (_, "%"), (_, "&"): break
        default: if !Self.irrelevantRules.contains(word) { hasUnknownRules = true }
        }
    }

    /// Whether the password logs this user in; nil if the input does not show whether the passwords are equal.
    func accepts(_ password: Credential) -> Bool? {
        guard needsPassword else { return true }
        let matches = passwords.map(password.matches)
        if matches.contains(true) { return true }
        return matches.contains(nil) ? nil : false
    }

    /// Whether the user may run a command; nil if that is not known.
    ///
    /// - Parameters:
    ///   - command: such as `psync` or `cluster|failover`.
    ///   - hasSubcommands: since Redis 7, each subcommand has its own categories.
    func permits(_ command: String, hasSubcommands: Bool) -> Bool? {
        let parent = String(command.prefix { $0 != "|" })
        let categories = (hasSubcommands ? Self.categories[command] : nil) ?? Self.categories[parent]
        let coveringNames = [command, parent, "@all"] + (categories ?? [])
        // The last rule that covers the command decides.
        for rule in commandRules.reversed() {
            if coveringNames.contains(String(rule.dropFirst())) {
                if rule.hasPrefix("+") { return true }
                break
            }
            // The command's categories are unknown, so this category rule may or may not cover it.
            if categories == nil, rule.dropFirst().hasPrefix("@") { return nil }
        }
        return hasSelectors ? nil : false
    }

    /// The categories of the commands that replicas, probes and hooks send, as COMMAND INFO lists them.
    private static let categories: [String: [String]] = {
        var table = [
            "ping": ["@fast", "@connection"], "info": ["@slow", "@dangerous"],
            "role": ["@admin", "@fast", "@dangerous"], "migrate": ["@keyspace", "@write", "@slow", "@dangerous"],
        ]
        for name in ["psync", "sync", "replconf", "cluster", "config", "shutdown", "save", "bgsave"] {
            table[name] = ["@admin", "@slow", "@dangerous"]
        }
        for name in ["info", "nodes", "myid", "myshardid", "slots", "shards", "keyslot", "links"] {
            table["cluster|\(name)"] = ["@slow"]
        }
        return table
    }()
}
