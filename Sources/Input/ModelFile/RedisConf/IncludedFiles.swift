import Glibc
import SavedText

/// One of the files that an `include` means.
struct IncludedFile {
    /// Unique within the model.
    var path: String
    var text: RedisConfText
}

extension RedisConfText {
    /// The most includes that are followed; hand-written files have far fewer.
    private static let inclusionLimit = 1000

    /// The lines with those of the included files where redis.conf includes them, as redis-server reads them (config.c,
    /// loadServerConfig). An include whose files are not known stays.
    ///
    /// - Parameters:
    ///   - path: of this text.
    ///   - find: the files that a pattern means, in glob's order; nil if unknown.
    func withIncludes(at path: String, _ log: DiagnosticLog, find: (String) -> [IncludedFile]?) -> RedisConfText {
        var inclusions = 0
        return withIncludes(within: [path], counting: &inclusions, log, find)
    }

    private func withIncludes(
        within chain: [String], counting inclusions: inout Int, _ log: DiagnosticLog,
        _ find: (String) -> [IncludedFile]?
    ) -> RedisConfText {
        var whole = self
        whole.lines = []
        for line in lines {
            guard let pattern = line.included, let files = find(pattern.text) else {
                whole.lines.append(line)
                continue
            }
            for file in files where inclusions <= Self.inclusionLimit {
                inclusions += 1
                let isCircle = chain.contains(file.path)
                guard !isCircle, inclusions <= Self.inclusionLimit else {
                    log.error(
                        at: line.place(column: pattern.column), "include \(YAMLNode.shortened(pattern.text))",
                        isCircle
                            ? "the file includes itself, and redis-server would never have read it"
                            : "more than \(Self.inclusionLimit) files are included",
                        instead: "delete the line")
                    continue
                }
                let path = chain + [file.path]
                whole.lines += file.text.withIncludes(within: path, counting: &inclusions, log, find).lines
            }
        }
        return whole
    }

    /// Whether a file's name matches a pattern as glob(3) has it: a leading dot must be written.
    static func matches(_ name: String, _ pattern: String) -> Bool {
        fnmatch(pattern, name, FNM_PERIOD | FNM_PATHNAME) == 0
    }
}

extension RedisConfText.Line {
    /// The file that the line includes; nil for another directive.
    fileprivate var included: (text: String, column: Int)? {
        guard let words = RedisConfText.words(of: text), words.count == 2, words[0].text.lowercased() == "include"
        else { return nil }
        return words[1]
    }
}
