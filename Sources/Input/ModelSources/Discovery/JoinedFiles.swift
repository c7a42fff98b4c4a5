import RedisCluster
import SavedText

/// Files that were concatenated by `cat` and piped in. Without `---` between them, the next file's first keys appear
/// twice in one mapping.
enum JoinedFiles {
    /// With more parts than this the text is read as one file.
    private static let maxParts = 200

    /// The separate files, with line numbers preserved; the text itself if it is one file or was not piped in.
    static func parts(_ file: SourceFile) -> [SourceFile] {
        guard SourceFile.isPiped(file.path) else { return [file] }
        var starts = [1]
        var seen: Set<Substring> = []
        for (index, line) in file.lines.enumerated() {
            guard let first = line.utf8.first, first != UInt8(ascii: " "), first != UInt8(ascii: "#") else { continue }
            if line.hasPrefix("---") { seen = [] }
            guard line.hasPrefix("apiVersion:") || line.hasPrefix("kind:") else { continue }
            let key = line.prefix { $0 != ":" }
            if !seen.insert(key).inserted {
                starts.append(index + 1)
                seen = [key]
            }
        }
        guard starts.count > 1, starts.count <= maxParts else { return [file] }
        return zip(starts, starts.dropFirst().map(Optional.some) + [nil]).map { file.part(from: $0, to: $1) }
    }

    /// Splits off a redis.conf among manifests: its directives are unindented lines without YAML's key and colon.
    static func withoutConfiguration(_ file: SourceFile) -> (rest: SourceFile, configuration: SourceFile)? {
        guard SourceFile.isPiped(file.path) else { return nil }
        let found = TextBytes.unindentedIndices(of: file.lines).filter { index in
            let words = file.lines[index].split(maxSplits: 1, whereSeparator: \.isWhitespace)
            return words.count == 2 && RedisDirective.named(words[0].lowercased()) != nil
        }
        guard !found.isEmpty else { return nil }
        let configurationLines = Set(found)
        func part(_ isKept: (Int) -> Bool) -> SourceFile {
            file.replacing(file.lines.enumerated().map { isKept($0.offset) ? String($0.element) : "" })
        }
        return (part { !configurationLines.contains($0) }, part(configurationLines.contains))
    }
}
