import ContainerScripts
import Kubernetes
import RedisCluster
import SavedText
import SystemModel

/// A server's requirements for clients: a password, TLS, or both.
struct ClientAccess {
    enum Refusal { case password, tls }

    var asksForPassword = false
    /// A file that the manifests don't show may set or remove the password.
    var isUnknown = false
    /// Its only port requires TLS.
    var isEncrypted = false
    var login = ServerLogin()

    /// The variable that holds the password, if one does.
    var variable: String? { if case .variable(let name) = login.password { name } else { nil } }

    func refusal(of call: ClientCall, hasPassword: Bool) -> Refusal? {
        if isEncrypted, !call.usesTLS, !call.hasUnknownOptions { return .tls }
        return asksForPassword && !hasPassword && !call.asksForPassword && !call.hasUnknownOptions ? .password : nil
    }
}

extension ClientAccess {
    /// Variables from which the scripts of common images set `requirepass`. With `_FILE` they name a file.
    private static let imagePasswordVariables = ["REDIS_PASSWORD", "VALKEY_PASSWORD"]
    /// A master's password is assumed to be every server's, since replicas could not connect otherwise.
    private static let directives = ["requirepass", "masterauth", "primaryauth"]

    /// An ACL rule, `user NAME on >PASSWORD ...`, and the file in the container that has it.
    private typealias Rule = (words: [String], file: String?)

    init(_ pods: PodConfigurationReader) {
        let variables = pods.choice.variables(of: pods.container, pods.set.namespace)
        let directives = pods.conf.others.map { [$0.name] + $0.arguments }
        // The directives from scripts and options, whose values may be known only inside the pods.
        let written = pods.start.written?.lines.map { ShellText.split($0.text) } ?? []
        let options = pods.start.options.joined(separator: " ").split(separator: "--").map {
            ShellText.split(String($0))
        }
        let lines = (directives + written + options).filter { $0.count > 1 }
        let hasMasterUser = lines.contains { ["masteruser", "primaryuser"].contains($0[0].lowercased()) }
        var rules: [Rule] = []
        for line in lines {
            switch line[0].lowercased() {
            // With masteruser, masterauth is the password of a user who may only replicate.
            case let name where Self.directives.contains(name) && (name == "requirepass" || !hasMasterUser):
                take(line[1...].joined(separator: " "), variables)
            case "user": rules.append((line, options.contains(line) ? nil : pods.start.file))
            case "aclfile": rules += self.rules(inFile: line[1], pods)
            default: break
            }
        }
        if pods.conf.hasUnseenFiles { isUnknown = true }
        // A variable from a missing Secret may hold more options, including a password.
        let command = (pods.container.command + pods.container.arguments).joined(separator: " ")
        if !variables.isComplete, command.contains("$"), !asksForPassword { isUnknown = true }
        takeImageVariables(variables, isScriptUnseen: pods.start.unseen != nil)
        let last = Dictionary(directives.map { ($0[0], $0.last ?? "") }) { $1 }
        if login.password == nil, asksForPassword, last["requirepass"] != nil,
            !options.contains(where: { $0.first == "requirepass" }), let file = pods.start.file, Self.isPlainPath(file)
        {
            login.password = .configuration(file)
        }
        take(rules, variables)
        // valkey-operator gives its own probes an ACL user in these variables.
        if let user = variables["VALKEY_USER"], Self.isPlainPath("/" + user), variables.isSet("VALKEYCLI_AUTH") {
            (login.user, login.password) = (user, .variable("VALKEYCLI_AUTH"))
        }
        takePorts(last, hasPlainPort: pods.conf.conf.port != 0)
    }

    // MARK: Passwords

    private mutating func take(_ value: String, _ variables: ContainerVariables) {
        guard !value.isEmpty, value != "\"\"", value != "''" else { return }
        asksForPassword = true
        login.password = Self.source(of: value, variables) ?? login.password
    }

    /// The variable or the file that a password in a script comes from.
    private static func source(of value: String, _ variables: ContainerVariables) -> ServerLogin.Password? {
        guard value.contains("$") || value.contains("`") else { return nil }
        if let read = ShellText.plain(value).firstMatch(of: /[(`](?:cat |< ?)"?([^"')` ]+)/) {
            let word = String(read.output.1)
            let path = word.hasPrefix("$") ? variables[ShellText.name(in: word)] : word
            return path.flatMap { isPlainPath($0) ? .file($0) : nil }
        }
        let name = ShellText.name(in: value)
        return variables.isSet(name) ? .variable(name) : nil
    }

    /// An image's script reads these variables. A visible script may have read the file too.
    private mutating func takeImageVariables(_ variables: ContainerVariables, isScriptUnseen: Bool) {
        guard isScriptUnseen || asksForPassword && login.password == nil else { return }
        if let path = Self.imagePasswordVariables.lazy.compactMap({ variables["\($0)_FILE"] }).first(where: {
            !$0.isEmpty
        }) {
            asksForPassword = true
            login.password = Self.isPlainPath(path) ? .file(path) : nil
        } else if isScriptUnseen, let name = Self.imagePasswordVariables.first(where: variables.isSet) {
            (asksForPassword, login.password) = (true, .variable(name))
        }
    }

    private mutating func rules(inFile path: String, _ pods: PodConfigurationReader) -> [Rule] {
        guard let text = pods.choice.configuration(at: path, in: pods.container, of: pods.set)?.node?.text else {
            isUnknown = true
            return []
        }
        return text.split(separator: "\n").map { (ShellText.split(String($0)), path) }.filter {
            $0.0.count > 1 && $0.0[0] == "user"
        }
    }

    /// The default user logs in if it can; otherwise the first user who may run every command.
    private mutating func take(_ rules: [Rule], _ variables: ContainerVariables) {
        guard let own = rules.last(where: { $0.words[1] == "default" }) else { return }
        func isAdministrator(_ rule: Rule) -> Bool {
            rule.words.contains("on") && rule.words.contains { ["+@all", "allcommands"].contains($0) }
                && !rule.words.contains {
                    ["-@all", "-@admin", "-@dangerous"].contains($0) && rule.words.last != "+@all"
                }
        }
        func password(_ rule: Rule) -> ServerLogin.Password? {
            guard let word = rule.words.first(where: { $0.hasPrefix(">") }) else { return nil }
            return Self.source(of: String(word.dropFirst()), variables)
                ?? rule.file.flatMap { Self.isPlainPath($0) ? .rule($0) : nil }
        }
        if own.words.contains("nopass"), !own.words.contains("off") {
            (asksForPassword, login.password) = (false, nil)
        } else if own.words.contains(where: { $0.hasPrefix(">") || $0.hasPrefix("#") || $0 == "off" }) {
            asksForPassword = true
            login.password = own.words.contains("off") ? nil : login.password ?? password(own)
        }
        guard !isAdministrator(own) || asksForPassword && login.password == nil else { return }
        let others = rules.filter {
            $0.words[1] != "default" && Self.isPlainPath("/" + $0.words[1]) && isAdministrator($0)
        }
        guard let rule = others.first(where: { password($0) != nil && !$0.words[1].contains("/") }) else { return }
        (login.user, login.password) = (rule.words[1], password(rule))
    }

    // MARK: TLS

    private mutating func takePorts(_ directives: [String: String], hasPlainPort: Bool) {
        guard let text = directives["tls-port"], text != "0" else { return }
        guard hasPlainPort else {
            (isEncrypted, login.tlsPort, login.tlsOptions) = (true, Int(text), Self.tls(directives))
            return
        }
        func isOn(_ name: String) -> Bool { directives[name]?.lowercased() == "yes" }
        login.secondPort = Int(text).map { port in
            ServerLogin.SecondPort(
                port: port, options: Self.tls(directives), carriesReplication: isOn("tls-replication"),
                carriesBus: isOn("tls-cluster"))
        }
    }

    /// The server's certificate also works for a client, because its peers present the same one on the cluster bus.
    private static func tls(_ directives: [String: String]) -> [String] {
        func option(_ name: String, _ files: String...) -> [String] {
            files.lazy.compactMap { directives[$0] }.first(where: isPlainPath).map { [name, $0] } ?? []
        }
        let authority = option("--cacert", "tls-ca-cert-file") + option("--cacertdir", "tls-ca-cert-dir")
        let identity =
            option("--cert", "tls-client-cert-file", "tls-cert-file")
            + option("--key", "tls-client-key-file", "tls-key-file")
        let isIdentityNeeded = directives["tls-auth-clients"]?.lowercased() ?? "yes" == "yes"
        return ["--tls"] + (authority.isEmpty ? ["--insecure"] : authority) + (isIdentityNeeded ? identity : [])
    }

    /// Commands print the path without quotes, so it must have no shell metacharacters.
    private static func isPlainPath(_ path: String) -> Bool {
        path.hasPrefix("/") && path.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "/._-".contains($0)) }
    }
}
