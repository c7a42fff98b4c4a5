import Glibc
package import SavedText

/// One of the files that an `include` refers to.
package struct IncludedFile {
    /// Unique within the model.
    package var path: String
    package var text: RedisConfText

    package init(path: String, text: RedisConfText) {
        self.path = path
        self.text = text
    }
}

extension RedisConfText {
    /// The most includes that are followed; hand-written files have far fewer.
    private static let inclusionLimit = 1000

    /// The lines with included files expanded in place, as redis-server reads them (config.c, loadServerConfig). An
    /// include whose files are unknown is kept.
    ///
    /// - Parameters:
    ///   - path: the path of this text.
    ///   - find: returns the files that match a pattern, in glob's order; nil if unknown.
    package func withIncludes(at path: String, _ log: DiagnosticLog, find: (String) -> [IncludedFile]?) -> RedisConfText
    {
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
                let isCycle = chain.contains(file.path)
                guard !isCycle, inclusions <= Self.inclusionLimit else {
                    log.error(
                        at: line.location(column: pattern.column), "include \(YAMLNode.shortened(pattern.text))",
                        isCycle
                            ? "the file includes itself, so redis-server would never finish reading it"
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

    /// Whether a file name matches a pattern by the rules of glob(3): a leading dot must be explicit.
    package static func matches(_ name: String, _ pattern: String) -> Bool {
        fnmatch(pattern, name, FNM_PERIOD | FNM_PATHNAME) == 0
    }
}

extension RedisConfText.Line {
    /// The file that the line includes; nil for another directive.
    fileprivate var included: (text: String, column: Int)? {
        guard !text.hasPrefix("#"), let words = RedisConfText.words(of: text), words.count == 2,
            words[0].text.lowercased() == "include"
        else { return nil }
        return words[1]
    }
}
