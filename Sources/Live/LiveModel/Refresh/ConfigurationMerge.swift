import RedisCluster
import RedisText
import SavedText

/// A newly imported redis.conf, followed by the lines that the user has added or changed in the earlier one.
struct ConfigurationMerge {
    let text: String
    /// The user's directives, with the servers' value if that differs. The user's values may be passwords.
    let kept: [String]

    /// - Parameter base: the text that the earlier import wrote; nil if that is unknown.
    init(base: String?, old: String, new: String) {
        let oldLines: [Substring] = SourceFile.lines(of: old).map { line in
            line.dropLast(line.reversed().prefix(while: \.isWhitespace).count)
        }
        let newLines: [Substring] = SourceFile.lines(of: new)
        let baseLines = Set(base.map(SourceFile.lines(of:)) ?? Self.importedLines(of: oldLines))
        let edited = Set(oldLines.filter { !baseLines.contains($0) }.compactMap(Self.directive))
        // Directives such as `save` take several lines, which belong together.
        let ownLines: [Substring] = oldLines.filter { line in
            Self.directive(line).map(edited.contains) ?? (!baseLines.contains(line) && !line.isEmpty)
        }
        let measuredLines: [Substring] = newLines.filter { line in
            !line.isEmpty && Self.directive(line).map(edited.contains) != true
        }
        text = (measuredLines + ownLines).joined(separator: "\n") + "\n"
        kept = edited.sorted().compactMap { name in
            let measured: [Substring] = newLines.filter { Self.directive($0) == name }
            if measured == ownLines.filter({ Self.directive($0) == name }) { return nil }
            let values: [Substring] = measured.map { $0.drop { $0 != " " }.dropFirst() }
            let shown: String = RedisDirective.named(name) == nil ? "another directive" : name
            return values.isEmpty ? shown : "\(shown) (the servers have \(values.joined(separator: " ")))"
        }
    }

    /// Nil for a comment or an empty line.
    private static func directive(_ line: Substring) -> String? {
        guard let word = line.split(whereSeparator: \.isWhitespace).first?.lowercased(), !word.hasPrefix("#") else {
            return nil
        }
        return RedisDirective.named(word)?.name ?? word
    }

    /// Without a record, an import's lines are its heading, and the first lines of each directive that it asks for.
    private static func importedLines(of lines: [Substring]) -> [Substring] {
        guard lines.first?.hasSuffix(": the most common values.") == true else { return [] }
        let asked = Set(ServerReport.directives.map(\.name) + ["io-threads"])
        var firstIndex: [String: Int] = [:]
        return lines.indices.filter { index in
            guard let name = directive(lines[index]) else {
                return index < 2 || lines[index].hasPrefix("# The servers require a password")
            }
            let first: Int = firstIndex[name] ?? index
            firstIndex[name] = first
            let isRepeatable: Bool = name == "save" || name == "client-output-buffer-limit"
            let continues: Bool = isRepeatable && lines[first...index].allSatisfy { directive($0) == name }
            return asked.contains(name) && (first == index || continues)
        }.map { lines[$0] }
    }
}
