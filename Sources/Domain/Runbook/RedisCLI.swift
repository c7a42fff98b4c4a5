import Kubernetes
import RedisCluster
package import SystemModel
import Wording

/// Builds every redis-cli call that Rehearse prints or writes: for hooks, scripts and screens. A password is never
/// part of a call. It is read inside the server's container, and passed in the environment or on standard input.
package struct RedisCLI: Sendable {
    /// The use of a call, which selects its port. It matters only if the servers have both a plain port and a TLS port.
    package enum Purpose: Sendable {
        case client
        /// A replica at the address that INFO replication lists. The caller passes its port.
        case replica
        /// A command that makes servers meet, or that uses the addresses in CLUSTER NODES.
        case bus
    }

    /// `redis-cli` or `valkey-cli`.
    package let program: String
    /// Redis 4 has neither `--cluster` nor REDISCLI_AUTH.
    package let isRedis4: Bool
    private let login: ServerLogin
    private let plainPort: Int
    private let version: ServerVersion

    package init(_ model: SystemModel) {
        var image = ""
        if case .kubernetes(let deployment) = model.deployment {
            login = deployment.login
            image = String(deployment.containers[0].image.split(separator: "/").last ?? "")
        } else {
            login = ServerLogin()
        }
        version = model.engine.version
        plainPort = model.conf.port
        // The image's name takes precedence, because `--set engine` may simulate a product that the image lacks.
        let isValkey = image.contains("valkey") || (!image.contains("redis") && version.product == .valkey)
        program = isValkey ? "valkey-cli" : "redis-cli"
        isRedis4 = version.product == .redis && version.major < 5
    }

    /// The name under which the servers know a directive.
    package func name(ofDirective name: String) -> String {
        guard let directive = RedisDirective.named(name) else { return name }
        // The names with "replica" came with Redis 5. Models accept them for any version, to compare versions.
        if isRedis4, let legacyName = directive.alias { return legacyName }
        return directive.names(knownTo: version).first ?? name
    }

    // MARK: Connection

    /// The additional TLS port, if the servers use it for this purpose.
    private func secondPort(for purpose: Purpose) -> ServerLogin.SecondPort? {
        guard let second = login.secondPort else { return nil }
        switch purpose {
        case .client: return nil
        case .replica: return second.carriesReplication ? second : nil
        case .bus: return second.carriesBus ? second : nil
        }
    }

    package func port(for purpose: Purpose = .client) -> Int {
        secondPort(for: purpose)?.port ?? login.tlsPort ?? plainPort
    }

    /// The options for TLS and the ACL user, without host and port.
    package func accessOptions(for purpose: Purpose = .client) -> [String] {
        var options = secondPort(for: purpose)?.options ?? login.tlsOptions
        if let user = login.user { options += ["--user", user] }
        return options
    }

    /// `accessOptions` plus `-p PORT`, unless the port is redis-cli's default or the caller passes it.
    package func options(for purpose: Purpose = .client) -> [String] {
        let port = port(for: purpose)
        let defaultPort = 6379
        let omitsPort = port == defaultPort || purpose == .replica
        return accessOptions(for: purpose) + (omitsPort ? [] : ["-p", "\(port)"])
    }

    package var loginLine: String? { login.loginLine }

    // MARK: Calls

    /// A pipeline for a shell in the server's container, after `loginLine` has run.
    ///
    /// - Parameters:
    ///   - command: the command, as the shell reads it.
    ///   - peer: shell words that choose another server. Such a call gives up after 2 seconds.
    package func call(_ command: String, for purpose: Purpose = .client, peer: String? = nil) -> String {
        var client = ([program] + options(for: purpose)).joined(separator: " ")
        if let peer { client = "timeout 2 \(client) \(peer)" }
        return pipeline(client, command)
    }

    /// A call of the container's own server that gives up after some time.
    func call(_ command: String, timeoutSeconds: Int) -> String {
        pipeline((["timeout", "\(timeoutSeconds)", program] + options()).joined(separator: " "), command)
    }

    private func pipeline(_ client: String, _ command: String) -> String {
        guard sendsAuthOnStdin else { return "\(client) \(command)" }
        // On standard input, all arguments must be on one line.
        let inputLine = command == "\"$@\"" ? "$*" : command
        return "printf \"%s\\n\" \"AUTH \\\"$REDISCLI_AUTH\\\"\" \"\(inputLine)\" | \(client) | sed 1d"
    }

    /// Redis 4's client ignores REDISCLI_AUTH, so AUTH is sent on standard input, and `sed 1d` drops its reply.
    var sendsAuthOnStdin: Bool { isRedis4 && login.password != nil }

    /// The words after `kubectl exec POD --`, to which the command is appended.
    package func inContainer(for purpose: Purpose = .client) -> String {
        guard loginLine != nil || sendsAuthOnStdin else {
            return ([program] + options(for: purpose)).joined(separator: " ")
        }
        return "sh -c \(Phrase.shellQuoted(afterLogin(call("\"$@\"", for: purpose)))) sh"
    }

    /// The arguments of a process in the server's container that reads commands from its standard input, unless more
    /// arguments are appended.
    package func arguments(for purpose: Purpose) -> [String] {
        let commandLine = [program] + options(for: purpose)
        let hasOnlyPlainWords = commandLine.allSatisfy { Phrase.shellQuoted($0) == $0 }
        let needsShell = loginLine != nil || sendsAuthOnStdin || !hasOnlyPlainWords
        guard needsShell else { return commandLine }
        let client = commandLine.joined(separator: " ")
        let withAuth = "{ printf 'AUTH \"%s\"\\n' \"$REDISCLI_AUTH\"; cat; } | \(client) | sed 1d"
        return ["sh", "-c", afterLogin(sendsAuthOnStdin ? withAuth : "exec \(client) \"$@\""), "sh"]
    }

    package func afterLogin(_ script: String) -> String { loginLine.map { "\($0); \(script)" } ?? script }

    /// The words for a server at an address, to which the command is appended.
    package static func at(host: String, port: String, client: String) -> String {
        let address = host.hasPrefix("[") && host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
        return "\(client) -h \(Phrase.shellQuoted(address)) -p \(Phrase.shellQuoted(port))"
    }
}

extension ServerLogin {
    /// A shell line, for the server's container, that puts the password in REDISCLI_AUTH. Nil if none is needed.
    package var loginLine: String? {
        switch password {
        case nil, .variable("REDISCLI_AUTH"): return nil
        case .variable(let name): return "export REDISCLI_AUTH=\"$\(name)\""
        case .file(let path): return "export REDISCLI_AUTH=\"$(cat \(path))\""
        case .configuration(let path):
            // xargs removes the quotes.
            return "export REDISCLI_AUTH=\"$(sed -n \"s/^ *requirepass  *//p\" \(path) | tail -n 1 | xargs printf %s)\""
        case .rule(let path):
            // Extracts PASSWORD from the ACL line `user NAME ... >PASSWORD`.
            let rule = "s/^ *user  *\(user ?? "default") .*>\\([^ ]*\\).*/\\1/p"
            return "export REDISCLI_AUTH=\"$(sed -n \"\(rule)\" \(path) | tail -n 1)\""
        }
    }
}
