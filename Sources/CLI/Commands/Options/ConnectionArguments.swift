import ArgumentParser
import FoundationEssentials
import RedisClient
import Watch
import Wording

/// The options of every command that connects to a live cluster.
struct ConnectionArguments: ParsableArguments {
    @Option(help: ArgumentHelp("The ACL user to log in as. (default: the user named default)", valueName: "name"))
    var user: String?

    @Option(help: ArgumentHelp("A file whose first line is the password.", valueName: "file"))
    var passwordFile: String?

    @Flag(help: "Prompt for the password. (default: use REDIS_PASSWORD or REDISCLI_AUTH, if set)")
    var askPassword = false

    @Flag(help: "Connect with TLS.")
    var tls = false

    @Option(help: ArgumentHelp("Trust these certificate authorities instead of the system's.", valueName: "file"))
    var cacert: String?

    @Option(help: ArgumentHelp("The client certificate, if the servers require one. Needs --key.", valueName: "file"))
    var cert: String?

    @Option(help: ArgumentHelp("The certificate's private key.", valueName: "file"))
    var key: String?

    @Option(
        help: ArgumentHelp(
            "The server name to request (SNI). Certificates must match it or the server's announced hostname.",
            valueName: "name"))
    var sni: String?

    @Flag(help: "Skip certificate verification.")
    var insecure = false

    func validate() throws {
        if askPassword, passwordFile != nil {
            throw ValidationError("--password-file and --ask-password can't be used together")
        }
    }

    /// Reads the files and prompts for the password. Throws ConnectionOptionsError or PasswordError.
    func options() throws -> ConnectionOptions {
        var flags = ConnectionFlags()
        flags.tls = tls
        flags.cacert = cacert
        flags.cert = cert
        flags.key = key
        flags.sni = sni
        flags.insecure = insecure
        flags.user = user
        flags.passwordSource = passwordSource
        return try flags.options()
    }

    /// `redis-cli` with the same options, for people to run. It reads REDISCLI_AUTH by itself.
    var client: String {
        let password = passwordFile.map { "REDISCLI_AUTH=$(head -n 1 \(Phrase.shellQuoted($0))) " } ?? ""
        var words = ["redis-cli"] + tlsFlags
        let options = [("--cacert", cacert), ("--cert", cert), ("--key", key), ("--sni", sni), ("--user", user)]
        for (name, value) in options { words.appendOption(name, value.map(Phrase.shellQuoted)) }
        return password + words.joined(separator: " ")
    }

    /// The same options for another Rehearse command. They name files with secrets, but contain no secrets.
    var arguments: [String] {
        let named = [
            ("--user", user), ("--password-file", passwordFile), ("--cacert", cacert), ("--cert", cert), ("--key", key),
            ("--sni", sni),
        ]
        var arguments = tlsFlags
        for (name, value) in named { arguments.appendOption(name, value) }
        return arguments
    }

    private var tlsFlags: [String] {
        var flags: [String] = []
        if tls { flags.append("--tls") }
        if insecure { flags.append("--insecure") }
        return flags
    }

    /// The files that may be replaced while the program runs.
    var files: [String] { [passwordFile, cacert, cert, key].compactMap(\.self) }

    private var passwordSource: PasswordSource? {
        if let passwordFile { return .file(passwordFile) }
        if askPassword { return .prompt }
        let environment = ProcessInfo.processInfo.environment
        return WatchSettings.passwordVariables.first { environment[$0]?.isEmpty == false }.map { .environment($0) }
    }
}

extension ServerAddress: ExpressibleByArgument {
    public init?(argument: String) { self.init(argument) }
}
