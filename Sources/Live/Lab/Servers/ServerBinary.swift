import Glibc
import OperatingSystem
import RedisCluster
package import SystemModel

/// A redis-server or valkey-server that can be started.
package struct ServerBinary: Sendable, Equatable {
    /// The path as found. Links are not followed, because a multi-call binary behaves according to its name.
    package var path: String
    /// `redis` or `valkey`.
    package var product: String
    /// `7.0.15`
    package var version: String

    package init(path: String, product: String, version: String) {
        self.path = path
        self.product = product
        self.version = version
    }

    /// The nearest version that is modelled.
    package var engine: Engine {
        ServerVersion(product: product, version: version).map { Engine.nearest(to: $0) } ?? .redis70
    }

    private var rules: EngineRules { engine.rules }

    /// If masters do not log PFAIL, the logs can't give the first and last PFAIL. Recordings still show them.
    package var logsEveryPFail: Bool { rules.mastersLogPFail }

    /// Finds a binary by path, or by name in PATH, and queries its version.
    package init(finding name: String) throws(LabError) {
        guard let path = ServerBinary.resolve(name) else {
            throw LabError(
                "no server \(name)", "no executable has this name",
                instead: "install it (Debian: apt install redis-server), or specify one with --server PATH")
        }
        let answer = Invocation.inLab([path, "--version"]).runBriefly() ?? ""
        guard let (product, version) = ServerBinary.identity(answer) else {
            throw LabError(
                "\(path) is not a server", "it answers --version with \"\(answer.prefix { $0 != "\n" }.prefix(80))\"",
                instead: "specify a redis-server or valkey-server that runs on this host")
        }
        self.init(path: path, product: product, version: version)
    }

    /// `Redis server v=7.0.15 sha=...` and `Valkey server v=9.1.2 sha=...`.
    package static func identity(_ answer: String) -> (product: String, version: String)? {
        let words = answer.split(whereSeparator: \.isWhitespace)
        guard words.count >= 3, words[1] == "server", words[2].hasPrefix("v=") else { return nil }
        let product = words[0].lowercased()
        guard product == "redis" || product == "valkey" else { return nil }
        return (product, String(words[2].dropFirst(2)))
    }

    static func resolve(_ name: String) -> String? {
        if name.contains("/") { return isProgram(name) ? absolute(name) : nil }
        return findInPath(name)
    }

    static func findInPath(_ name: String) -> String? {
        let directories = getenv("PATH").map { String(cString: $0) } ?? "/usr/local/bin:/usr/bin:/bin"
        // `ip` lives in sbin, which may not be on the user's PATH.
        let everywhere = directories + ":/usr/sbin:/sbin"
        return everywhere.split(separator: ":").map { "\($0)/\(name)" }.first(where: isProgram)
    }

    private static func isProgram(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG && access(path, X_OK) == 0
    }

    /// Servers are started in other directories.
    private static func absolute(_ path: String) -> String {
        guard !path.hasPrefix("/"), let directory = getcwd(nil, 0) else { return path }
        defer { free(directory) }
        return String(cString: directory) + "/" + path
    }

    /// The path with links resolved, as /proc reports it; unchanged if the file does not exist.
    static func withoutLinks(_ path: String) -> String {
        guard let resolved = realpath(path, nil) else { return path }
        defer { free(resolved) }
        return String(cString: resolved)
    }

    /// The log level at which PFAIL is logged.
    var logLevel: String { rules.logsPFail ? "notice" : "debug" }

    /// `redis 7.0.15`
    package var displayName: String { "\(product) \(version)" }
}
