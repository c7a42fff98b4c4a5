import ContainerScripts
import Foundation
import RedisCluster
import SavedText

/// A redis.conf among the model's files, with its included files.
struct NamedConfiguration {
    var path: String
    var text: RedisConfText
    /// The user named it, so it overrides the manifests.
    var isNamed: Bool
    /// It is a server's answer to CONFIG GET.
    var isConfigGet: Bool
}

/// Chooses the servers' redis.conf.
extension ModelDirectory {
    /// Adds the file with the conventional name, if it exists.
    mutating func addConfiguration(at file: String, _ log: DiagnosticLog) {
        guard SourceFile.exists(file), let source = source(at: file, log) else { return }
        configurations.add(source, file, .usual)
    }

    /// Whether most of a text's lines are directives.
    static func isRedisConf(_ file: SourceFile) -> Bool {
        var (known, others) = (0, 0)
        // In a YAML file a colon is normal syntax, not a mistyped directive.
        let joints = isYAML(file.path) ? "=" : ":="
        for line in file.lines {
            guard let first = line.first(where: { !$0.isWhitespace }), first != "#" else { continue }
            let words = line.split(maxSplits: 1, whereSeparator: \.isWhitespace)
            // Misspelt directives are reported when they are read.
            let name = plain(words[0].lowercased().prefix { !joints.contains($0) })
            if name == "sentinel" { return false }
            let isKnown = RedisDirective.named(name) != nil || words.count > 1 && name.hasPrefix("rename-command")
            if isKnown { known += 1 } else { others += 1 }
            // Stop early, because manifests can have a million lines.
            if others > 100, known < others { return false }
        }
        // The file name helps to recognise a short file with a typo.
        let isNamedSo = name(of: file.path).lowercased().contains(".conf") || name(of: file.path).hasSuffix("conf")
        return known > 0 && known >= others * 3 || isNamedSo && known + others > 0 && known * 2 >= others
    }

    /// A directive's name without lookalike characters and leading dashes. Those mistakes are reported later.
    private static func plain(_ word: some StringProtocol) -> String {
        let hyphens = "\u{2010}\u{2011}\u{2012}\u{2013}\u{2014}\u{2212}_"
        let shown = word.filter { !"\u{AD}\u{200B}\u{2060}".contains($0) }
        return String(shown.map { hyphens.contains($0) ? "-" : $0 }.drop { $0 == "-" })
    }

    /// Chooses the configuration with the highest priority. A file that another includes is part of that file.
    mutating func chooseConfiguration(_ log: DiagnosticLog) {
        // A server's reply overrides any file, but serves as the configuration file only if there is no other.
        let isConfigGet = configurations.all.isEmpty
        if isConfigGet { configurations = answers }
        let all = configurations.all
        configurations.keep { one in
            !all.contains { $0.path != one.path && $0.claim >= one.claim && $0.value.includes(one.path) }
        }
        guard let winner = configurations.winner ?? all.first else { return }
        let others = configurations.all.filter { $0.claim == winner.claim && $0.path != winner.path }
        for other in others where winner.claim != .usual {
            guard let line = winner.value.difference(other.value) else { continue }
            rejectDuplicate(
                "redis.conf", other.path, winner.path, log, at: .file(other.path, line: line, column: 1),
                isNeeded: winner.claim == .named || !hasManifests)
        }
        let folder = winner.path.lastIndex(of: "/").map { String(winner.path[..<$0]) } ?? "."
        files[winner.path] = files[winner.path] ?? winner.value
        let text = RedisConfText(file: winner.value, origin: relative(winner.path))
            .withIncludes(at: winner.path, log) { pattern in included(pattern, beside: folder, log) }
        redisConf = NamedConfiguration(
            path: winner.path, text: text, isNamed: winner.claim == .named, isConfigGet: isConfigGet)
    }

    /// The files that an include refers to. An absolute path is matched by its end, since a copy of /etc/redis/conf.d
    /// may be next to redis.conf as conf.d. Nil if there is none.
    private mutating func included(
        _ pattern: String, beside directory: String, _ log: DiagnosticLog
    ) -> [IncludedFile]? {
        let parts = pattern.split(separator: "/").map(String.init)
        guard !parts.isEmpty, !parts.contains("..") else { return nil }
        for dropped in 0..<(pattern.hasPrefix("/") ? parts.count : 1) {
            // A wildcard alone would match every file in the directory.
            if dropped > 0, dropped == parts.count - 1, ShellPattern.isOne(parts[dropped]) { break }
            let found = Self.files(matching: parts[dropped...], in: directory)
            guard !found.isEmpty else { continue }
            return found.compactMap { file in
                (files[file] ?? source(at: file, log)).map {
                    IncludedFile(path: file, text: RedisConfText(file: $0, origin: relative(file)))
                }
            }
        }
        return nil
    }

    /// Matches files one path component at a time, like glob(3).
    private static func files(matching parts: ArraySlice<String>, in directory: String) -> [String] {
        guard let part = parts.first else { return [directory] }
        var names = [part]
        if ShellPattern.isOne(part) {
            let present = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
            names = present.filter { RedisConfText.matches($0, part) }.sorted()
        }
        return names.map { directory == "." ? $0 : "\(directory)/\($0)" }.filter(SourceFile.exists).flatMap {
            files(matching: parts.dropFirst(), in: $0)
        }
    }
}

extension SourceFile {
    /// Directives that differ between the servers of one host.
    private static let ownDirectives: Set<String> = [
        "port", "tls-port", "cluster-port", "bind", "dir", "pidfile", "logfile", "unixsocket", "cluster-config-file",
        "dbfilename", "appendfilename", "appenddirname", "cluster-announce-ip", "cluster-announce-port",
        "cluster-announce-bus-port", "cluster-announce-tls-port", "cluster-announce-hostname", "syslog-ident",
    ]

    private var directives: [(words: [String], line: Int)] {
        lines.enumerated().compactMap { index, line in
            let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
            guard let name = words.first?.lowercased(), !name.hasPrefix("#"), !Self.ownDirectives.contains(name) else {
                return nil
            }
            return ([name] + words.dropFirst(), index + 1)
        }
    }

    /// Whether a redis.conf has an `include` that may refer to a file.
    fileprivate func includes(_ path: String) -> Bool {
        directives.contains { words, _ in
            guard words.count == 2, words[0] == "include", let last = words[1].split(separator: "/").last else {
                return false
            }
            return RedisConfText.matches(ModelDirectory.name(of: path), String(last))
        }
    }

    /// The first line of another redis.conf that this one lacks, ignoring per-server directives.
    func difference(_ other: SourceFile) -> Int? {
        let (own, others) = (directives, other.directives)
        if let line = others.first(where: { one in !own.contains { $0.words == one.words } }) { return line.line }
        return own.contains { one in !others.contains { $0.words == one.words } } ? 1 : nil
    }
}
