import InputFields
package import RedisText
import SavedText

/// A redis.conf among the model's files, with its included files.
package struct NamedConfiguration {
    package var path: String
    package var text: RedisConfText
    /// The user named it, so it overrides the manifests.
    package var isNamed: Bool
    /// It is a server's answer to CONFIG GET.
    package var isConfigGet: Bool
}

extension SourceFile {
    /// Directives that differ between the servers of one host.
    private static let perServerDirectives: Set<String> = [
        "port", "tls-port", "cluster-port", "bind", "dir", "pidfile", "logfile", "unixsocket", "cluster-config-file",
        "dbfilename", "appendfilename", "appenddirname", "cluster-announce-ip", "cluster-announce-port",
        "cluster-announce-bus-port", "cluster-announce-tls-port", "cluster-announce-hostname", "syslog-ident",
    ]

    private var directives: [(words: [String], line: Int)] {
        lines.enumerated().compactMap { index, line in
            let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
            guard let name = words.first?.lowercased(), !name.hasPrefix("#"), !Self.perServerDirectives.contains(name)
            else {
                return nil
            }
            return ([name] + words.dropFirst(), index + 1)
        }
    }

    /// Whether a redis.conf has an `include` that may refer to a file.
    func includes(_ path: String) -> Bool {
        directives.contains { words, _ in
            guard words.count == 2, words[0] == "include", let last = words[1].split(separator: "/").last else {
                return false
            }
            return RedisConfText.matches(PathText.name(of: path), String(last))
        }
    }

    /// The number of the first line of another redis.conf that this one lacks, ignoring per-server directives. It is 1
    /// if only this file has extra lines, and nil if the two agree.
    func difference(_ other: SourceFile) -> Int? {
        let own = directives
        let others = other.directives
        if let line = others.first(where: { one in !own.contains { $0.words == one.words } }) { return line.line }
        return own.contains { one in !others.contains { $0.words == one.words } } ? 1 : nil
    }
}
