import ContainerScripts
import Kubernetes
import RedisCluster
import SavedText
import SystemModel

/// What a server requires of a client: a password, TLS, or both.
struct ClientAccess {
    enum Refusal { case password, tls }

    var asksForPassword = false
    /// A file that the manifests don't show may set or remove the password.
    var isUnknown = false
    /// The variable that holds the password, where one does.
    var variable: String?
    /// Its only port requires TLS.
    var isEncrypted = false
    var login = ServerLogin()

    func refusal(of call: ClientCall, hasPassword: Bool) -> Refusal? {
        if isEncrypted, !call.usesTLS, !call.hasUnknownOptions { return .tls }
        return asksForPassword && !hasPassword && !call.asksForPassword && !call.hasUnknownOptions ? .password : nil
    }
}

extension ClientAccess {
    /// Variables from which the scripts of common images make `requirepass`.
    private static let ofImages = ["REDIS_PASSWORD", "VALKEY_PASSWORD"]
    /// A master's password is assumed to be every server's, since replicas could not connect otherwise.
    private static let directives = ["requirepass", "masterauth", "primaryauth"]

    init(_ pods: PodConfigurationReader) {
        let variables = pods.choice.variables(of: pods.container, pods.set.namespace)
        let directives = pods.conf.others.map { [$0.name] + $0.arguments }
        // What scripts write and what options say, with values that only the pods know.
        let written = pods.start.written?.lines.map { ShellText.split($0.text) } ?? []
        let options = pods.start.options.joined(separator: " ").split(separator: "--").map {
            ShellText.split(String($0))
        }
        for line in directives + written + options {
            guard let name = line.first?.lowercased(), line.count > 1 else { continue }
            let value = line[1...].joined(separator: " ")
            if Self.directives.contains(name) {
                take(value, variables)
            } else if name == "user", line[1] == "default" {
                takeUser(line)
            } else if name == "aclfile" {
                let file = pods.choice.configuration(at: line[1], in: pods.container, of: pods.set)
                if file?.node == nil { isUnknown = true }
                for line in (file?.node?.text ?? "").split(separator: "\n") {
                    let words = ShellText.split(String(line))
                    if words.starts(with: ["user", "default"]) { takeUser(words) }
                }
            }
        }
        if pods.conf.hasUnseenFiles { isUnknown = true }
        // A variable from a missing Secret may hold more options, including a password.
        let command = (pods.container.command + pods.container.arguments).joined(separator: " ")
        if !variables.isComplete, command.contains("$"), !asksForPassword { isUnknown = true }
        if pods.start.unseen != nil, let name = Self.ofImages.first(where: variables.isSet) {
            (asksForPassword, variable) = (true, name)
        }
        isEncrypted =
            pods.conf.conf.port == 0
            && directives.contains { $0[0] == "tls-port" && $0.last != "0" }
        let last = Dictionary(directives.map { ($0[0], $0.last ?? "") }) { $1 }
        if let variable {
            login.password = .variable(variable)
        } else if asksForPassword, last["requirepass"] != nil, !options.contains(where: { $0.first == "requirepass" }),
            let file = pods.start.file, Self.isPlainPath(file)
        {
            login.password = .configuration(file)
        }
        if isEncrypted { (login.tlsPort, login.tlsOptions) = (last["tls-port"].flatMap { Int($0) }, Self.tls(last)) }
    }

    /// The server's own certificate serves a client too: its peers present the same one on the cluster bus.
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

    /// Commands print it without quotes, so it must mean nothing to a shell.
    private static func isPlainPath(_ path: String) -> Bool {
        path.hasPrefix("/") && path.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "/._-".contains($0)) }
    }

    private mutating func take(_ value: String, _ variables: ContainerVariables) {
        guard !value.isEmpty, value != "\"\"", value != "''" else { return }
        asksForPassword = true
        let name = ShellText.name(in: value)
        if value.contains("$"), variables.isSet(name) { variable = name }
    }

    /// `user default on >PASSWORD ...`
    private mutating func takeUser(_ words: [String]) {
        let rules = words.dropFirst(2)
        if rules.contains("nopass") {
            asksForPassword = false
        } else if rules.contains(where: { $0.hasPrefix(">") || $0.hasPrefix("#") }) || rules.contains("off") {
            asksForPassword = true
        }
    }
}
