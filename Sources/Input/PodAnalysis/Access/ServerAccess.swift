import ContainerScripts
import RedisCluster
package import RedisText
import SavedText
import SystemModel

/// Whether a connection, a login or a command works. A reason is a clause for a message, and never contains a secret.
enum AccessResult: Equatable {
    case works
    case fails(String, advice: String)
    case unknown(String)

    var reason: String? {
        switch self {
        case .works: nil
        case .fails(let reason, _), .unknown(let reason): reason
        }
    }

    var isFailure: Bool { if case .fails = self { true } else { false } }

    /// Turns `fails` into `unknown`, for a check that rests on incomplete input.
    var withoutCertainty: AccessResult { reason.map(Self.unknown) ?? .works }

    /// Combines results that must all work: the first failure, or else the first unknown result.
    static func all(_ results: [AccessResult]) -> AccessResult {
        results.first(where: \.isFailure) ?? results.first { $0 != .works } ?? .works
    }
}

/// Who may connect to a server, log in and run which command.
package struct ServerAccess {
    let settings: ServerSettings
    let version: ServerVersion
    /// The port without TLS: 0 if it is turned off; nil if it is only known at run time.
    let plainPort: Int?
    /// Resolves a password's text, which may refer to a variable or a file.
    let credential: (String) -> Credential
    /// The ACL users by name; nil if `aclfile` names a file that the input lacks.
    private(set) var users: [String: ACLUser]?
    /// A user is defined twice.
    private(set) var repeatsUser = false

    /// - Parameter aclFile: the lines of the file that `aclfile` names, if the input has it.
    package init(
        _ conf: RedisConfReader, aclFile: [String]? = nil,
        credential: @escaping (String) -> Credential = { Credential($0) }
    ) {
        settings = conf.settings
        version = conf.engine.version
        self.credential = credential
        plainPort = conf.isUnknown("port") ? nil : conf.conf.port
        var userDefinitions = settings.all("user").map(\.arguments)
        var password = settings["requirepass"].map { credential($0.value) }
        if settings["aclfile"] != nil {
            guard let aclFile else { return }
            userDefinitions = aclFile.map { ShellText.split($0) }.filter { $0.first == "user" }.map {
                Array($0.dropFirst())
            }
            // Loading the file resets the default user, even if the file does not define it.
            password = nil
        }
        users = ["default": .standard(password: password)]
        for words in userDefinitions where !words.isEmpty {
            users?[words[0]] = ACLUser(rules: words.dropFirst(), credential: credential)
        }
        repeatsUser = Set(userDefinitions.map(\.first)).count < userDefinitions.count
    }

    var tlsPort: Int? { settings.port("tls-port") }
    var knowsPorts: Bool {
        plainPort != nil && ["tls-port", "cluster-port"].allSatisfy { settings[$0]?.isKnown ?? true }
    }
    var replicationPort: Int? { settings.isOn("tls-replication") ? tlsPort : plainPort }
    /// The port from which the bus port is derived.
    var clusterClientPort: Int? { settings.isOn("tls-cluster") ? tlsPort : plainPort }
    var busPort: Int? { settings.port("cluster-port") ?? clusterClientPort.map { $0 + 10_000 } }

    var listensOnLoopback: Bool {
        settings["bind"].map { line in
            ["*", "0.0.0.0", "127.0.0.1", "localhost", "::"].contains(where: line.value.contains)
        } ?? true
    }

    /// Whether the default user needs no password; nil if that is unknown.
    var isOpen: Bool? { users?["default"].map { $0.isEnabled && !$0.needsPassword } }

    // MARK: Logins and commands

    /// The result of AUTH. A nil `name` means the default user, and a nil `password` that the client sends no AUTH.
    func login(user name: String?, password: Credential?) -> AccessResult {
        guard let users else { return .unknown("the input lacks the Secret or ConfigMap with the ACL file") }
        guard let password else {
            if users["default"]?.hasUnknownRules == true { return .unknown("an ACL rule can't be read") }
            return isOpen == true
                ? .works
                : .fails("the servers require a password, and it has none (NOAUTH)", advice: "give it the password")
        }
        let displayName = YAMLNode.shortened(name ?? "default")
        guard let user = users[name ?? "default"] else {
            let result = AccessResult.fails(
                "there is no ACL user \(displayName) (WRONGPASS)", advice: "define that user")
            let areAllNamesKnown = ([name ?? ""] + users.keys).allSatisfy(ShellText.isKnown)
            return areAllNamesKnown ? result : result.withoutCertainty
        }
        if user.hasUnknownRules { return .unknown("an ACL rule of user \(displayName) can't be read") }
        guard user.isEnabled else {
            return .fails("the user \(displayName) is off (WRONGPASS)", advice: "log in as a user that is on")
        }
        if name == nil, !user.needsPassword {
            return .fails(
                "it sends a password, but the default user has none, so AUTH fails",
                advice: "give the default user that password, or remove it")
        }
        switch user.accepts(password) {
        case true?: return availability(of: "auth")
        case false?:
            return .fails(
                "its password is not that of user \(displayName) (WRONGPASS)", advice: "use the same password")
        case nil: return .unknown("the input does not show that its password is that of user \(displayName)")
        }
    }

    /// Whether a user may run a command. A nil `name` means the default user.
    ///
    /// - Parameter command: in lower case, such as `psync` or `cluster|failover`.
    func running(_ command: String, as name: String?) -> AccessResult {
        let commandName = command.uppercased().replacing("|", with: " ")
        let user = YAMLNode.shortened(name ?? "default")
        let permission: AccessResult =
            switch users?[name ?? "default"]?.permits(command, hasSubcommands: version.major >= 7) {
            case true?: .works
            case false?:
                .fails(
                    "the user \(user) may not run \(commandName) (NOPERM)", advice: "use an ACL user with +\(command)")
            case nil: .unknown("the input does not show that the user \(user) may run \(commandName)")
            }
        return .all([availability(of: command), permission])
    }

    /// Fails if `rename-command` has removed the command. The new name is never printed, because it serves as a secret.
    func availability(of command: String) -> AccessResult {
        let name = command.prefix { $0 != "|" }.uppercased()
        let isRenamed = settings.all("rename-command").contains { line in
            line.arguments.first?.uppercased() == name && line.arguments.last?.uppercased() != name
        }
        return isRenamed ? .fails("rename-command has removed \(name)", advice: "delete that rename-command") : .works
    }

    // MARK: redis-cli

    /// Whether a redis-cli in the server's own pod can connect. If it can't, it exits with 1.
    func connection(of call: ClientCall) -> AccessResult {
        if call.hasJoinedPassword { return .unknown("redis-cli needs a space between -a or --pass and the password") }
        guard knowsPorts, !call.hasUnknownOptions else { return .works }
        if call.usesSocket {
            return settings["unixsocket"] != nil
                ? .works : .fails("the servers have no unixsocket", advice: "remove -s")
        }
        if ["localhost", "127.0.0.1"].contains(call.host ?? "localhost"), !listensOnLoopback {
            return .unknown("bind may leave out 127.0.0.1")
        }
        let listeningPort = call.usesTLS ? tlsPort : plainPort.flatMap { $0 > 0 ? $0 : nil }
        guard let listeningPort else {
            return call.usesTLS
                ? .fails("it uses TLS, and the servers have no tls-port", advice: "remove --tls")
                : .fails("the servers accept only TLS, and it connects without", advice: "add --tls and --cacert")
        }
        // A host that is computed at run time may expand to `HOST -p PORT`.
        let hostMaySetPort = call.port == nil && call.host.map { $0.contains("-p") && !ShellText.isKnown($0) } == true
        if let port = Int(call.port ?? "6379"), port != listeningPort, !hostMaySetPort {
            return .fails(
                "it connects to port \(port), and the servers listen on \(listeningPort)",
                advice: "add -p \(listeningPort)")
        }
        let needsCertificate = (settings["tls-auth-clients"]?.value.lowercased() ?? "yes") == "yes"
        if call.usesTLS, !call.hasCertificate, needsCertificate {
            return .fails("the servers require a client certificate, and it has none", advice: "add --cert and --key")
        }
        return call.usesTLS && !call.trustsServer ? .unknown("it has no --cacert to verify the server with") : .works
    }

    /// Whether the server accepts the call's login and commands. If not, redis-cli prints an error, but exits with 0.
    ///
    /// - Parameter password: in the representation of `ShellText`.
    func reply(to call: ClientCall, password: String?) -> AccessResult {
        let commands = call.commandNames.filter { $0 != "auth" }
        let mayLogInAnotherWay = call.logsIn || call.asksForPassword || call.hasUnknownOptions
        if password == nil, mayLogInAnotherWay {
            return .all(commands.map(availability))
        }
        let login = login(user: call.user, password: password.map(credential))
        // redis-cli goes on as the default user if AUTH fails.
        if login != .works, isOpen == true { return .all(commands.map { running($0, as: nil) }) }
        return .all([login] + commands.map { running($0, as: password == nil ? nil : call.user) })
    }
}

extension ClientCall {
    /// The commands as ACL rules name them.
    var commandNames: [String] {
        redisCommands.filter { !$0.isEmpty }.map { words in
            let hasSubcommand = ["cluster", "config", "acl", "client"].contains(words[0].lowercased())
            return words.prefix(hasSubcommand ? 2 : 1).joined(separator: "|").lowercased()
        }
    }
}
