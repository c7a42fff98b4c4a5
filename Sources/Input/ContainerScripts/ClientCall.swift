/// A parsed command line of redis-cli, valkey-cli or redis-trib.rb.
package struct ClientCall {
    /// Nil for the local server.
    package private(set) var host: String?
    package private(set) var port: String?
    package private(set) var user: String?
    package private(set) var usesSocket = false
    package private(set) var hasCertificate = false
    /// The call has `--cacert`, `--cacertdir` or `--insecure`.
    package private(set) var trustsServer = false
    private(set) var password: String?
    package private(set) var asksForPassword = false
    /// The value of `-u` is a variable that the manifests don't resolve. It may contain a password.
    package private(set) var hasUnknownURI = false
    /// It joins the password to its option, as in `--pass=VALUE`. redis-cli refuses that.
    package private(set) var hasJoinedPassword = false
    package private(set) var usesTLS = false
    /// The arguments after `--cluster`: `create HOST:PORT...`.
    package private(set) var clusterArguments: [String] = []
    /// `--cluster-replicas`
    package private(set) var replicas: Int?
    /// `--cluster-slave` or `--cluster-master-id`: the node is added as a replica.
    package private(set) var addsReplica = false
    package private(set) var masterID: String?
    /// The Redis commands that the call sends, each as a list of words.
    package private(set) var redisCommands: [[String]] = []
    /// Whether some options are known only inside the pod.
    package private(set) var hasUnknownOptions = false
    /// It sends commands that the script does not show: a Lua file, or unknown standard input.
    package private(set) var hasUnknownCommands: Bool = false

    package static let names = ["redis-cli", "valkey-cli", "redis-trib.rb", "redis-trib"]

    /// Options that take a value which does not matter here.
    private static let optionsWithValue: Set<String> = [
        "-t", "-r", "-i", "-n", "-d", "-D", "--pattern", "--count", "--sni",
        "--key", "--tls-ciphers", "--tls-ciphersuites", "--show-pushes",
        "--cluster-from", "--cluster-to", "--cluster-slots", "--cluster-timeout", "--cluster-pipeline",
        "--cluster-threshold", "--cluster-weight", "--cluster-from-user", "--cluster-from-pass", "--timeout",
    ]

    /// - Parameters:
    ///   - words: the command line, including the program name, in `ShellText` representation.
    ///   - input: standard input, with one command per line. Used if the command line has no command.
    ///   - readsInput: standard input is a pipe or a file, even if `input` is nil because its text is unknown.
    package init(_ words: ArraySlice<String>, input: String?, readsInput: Bool = false) {
        let isRedisTrib = ShellRun.name(of: words.first ?? "").hasPrefix("redis-trib")
        var rest = words.dropFirst()
        var operands: [String] = []
        while let word = rest.popFirst() {
            guard word.hasPrefix("-"), word.count > 1 else {
                // redis-cli stops parsing options at the first other word, except in cluster manager mode.
                if !isRedisTrib, clusterArguments.isEmpty {
                    // An unresolved variable before the command is taken for options: `redis-cli $OPTIONS ping`.
                    if word.hasPrefix("$"), !rest.isEmpty {
                        hasUnknownOptions = true
                        continue
                    }
                    operands = [word] + rest
                    break
                }
                operands.append(word)
                continue
            }
            read(word, &rest)
        }
        if isRedisTrib || !clusterArguments.isEmpty {
            clusterArguments += operands
        } else if hasUnknownCommands {
            // With --eval, the operands are the script's keys and arguments.
            return
        } else if !operands.isEmpty {
            redisCommands = [operands]
        } else if let input {
            redisCommands = input.split(separator: "\n").map { ShellText.split(String($0)) }
        } else {
            hasUnknownCommands = readsInput
        }
    }

    private mutating func read(_ option: String, _ rest: inout ArraySlice<String>) {
        switch option {
        case "-h": host = rest.popFirst()
        case "-a", "--pass": password = rest.popFirst()
        case "-p": port = rest.popFirst()
        case "--user": user = rest.popFirst()
        case "-s": usesSocket = rest.popFirst() != nil
        case "--cert": hasCertificate = rest.popFirst() != nil
        case "--cacert", "--cacertdir": trustsServer = rest.popFirst() != nil
        case "--eval": hasUnknownCommands = rest.popFirst() != nil
        case "--insecure": trustsServer = true
        case "--askpass": asksForPassword = true
        case "--tls": usesTLS = true
        case "-u": readURI(rest.popFirst() ?? "")
        case "--cluster":
            while let word = rest.first, !word.hasPrefix("-") {
                clusterArguments.append(word)
                rest = rest.dropFirst()
            }
        case "--cluster-replicas", "--replicas": replicas = rest.popFirst().flatMap { Int(ShellText.plain($0)) }
        case "--cluster-slave", "--cluster-replica", "--slave": addsReplica = true
        case "--cluster-master-id", "--cluster-primary-id", "--master-id":
            masterID = rest.popFirst()
            addsReplica = true
        case _ where ["-a", "--pass=", "--password="].contains(where: option.hasPrefix): hasJoinedPassword = true
        default: if Self.optionsWithValue.contains(option) { rest = rest.dropFirst() }
        }
    }

    /// Reads `redis://USER:PASSWORD@HOST:PORT/DATABASE`, in which only the host is required.
    private mutating func readURI(_ address: String) {
        hasUnknownURI = address.hasPrefix("$")
        usesTLS = usesTLS || address.hasPrefix("rediss:")
        let parts = address.split(separator: "//").last?.split(separator: "@") ?? []
        if parts.count > 1 {
            let login = parts[0].split(separator: ":", maxSplits: 1).map(String.init)
            user = login.count > 1 ? login[0] : nil
            password = login.last
        }
        let hostAndPort = parts.last
        port = hostAndPort?.split(separator: ":").dropFirst().first.map { String($0.prefix { $0 != "/" }) }
        host = hostAndPort.map { String($0.prefix { $0 != ":" && $0 != "/" }) }
    }

    /// The words of the first `CLUSTER FAILOVER` command, in lower case; nil if the call sends none.
    package var failover: [String]? {
        redisCommands.lazy.map { $0.map { $0.lowercased() } }.first { $0.starts(with: ["cluster", "failover"]) }
    }

    /// Whether the commands include `AUTH`.
    package var logsIn: Bool { redisCommands.contains { $0.first?.lowercased() == "auth" } }

    private static let readOnlyCommands: Set<String> = [
        "role", "ping", "info", "auth", "dbsize", "echo", "hello", "lastsave", "time", "wait", "get", "quit",
    ]
    private static let readOnlyClusterCommands: Set<String> = [
        "info", "nodes", "replicas", "slaves", "myid", "myshardid", "shards", "slots", "keyslot", "links",
    ]
    /// These read, or affect only the caller's own connection.
    private static let readOnlyClientCommands: Set<String> = [
        "list", "info", "id", "getname", "setname", "setinfo", "getredir", "tracking", "trackinginfo", "caching",
        "reply", "no-evict", "no-touch", "capa", "help",
    ]
    /// RESETSTAT changes only statistics.
    private static let readOnlyConfigCommands: Set<String> = ["get", "resetstat", "help"]

    /// Whether all its commands are known, and only read.
    package var isReadOnly: Bool {
        if hasUnknownCommands { return false }
        guard clusterArguments.isEmpty else { return ["check", "info", "help"].contains(clusterArguments[0]) }
        return redisCommands.allSatisfy { command in
            let words = command.prefix(2).map { $0.lowercased() }
            if words.first == "cluster" { return words.count > 1 && Self.readOnlyClusterCommands.contains(words[1]) }
            if words.first == "client" { return words.count > 1 && Self.readOnlyClientCommands.contains(words[1]) }
            if words.first == "config" { return words.count > 1 && Self.readOnlyConfigCommands.contains(words[1]) }
            return words.first.map(Self.readOnlyCommands.contains) ?? true
        }
    }

    var changesCluster: Bool { !isReadOnly && !(clusterArguments.isEmpty && redisCommands.isEmpty) }
}

extension ShellRun.Command {
    /// Nil unless the command is redis-cli or a program like it.
    package var clientCall: ClientCall? {
        guard ClientCall.names.contains(name) else { return nil }
        let readsFile = redirections.contains { if case .input(let file) = $0 { file != "/dev/null" } else { false } }
        return ClientCall(words[...], input: input, readsInput: readsPipe || readsFile)
    }
}
